// What the merge of a pull request does besides the plan that its check shows. These notices precede the plan, and the
// first of them becomes the title, because a reviewer may read nothing else.

import { byFrontEnd, optionValue } from '#core/messages/option-names.js';
import { APPLY, quoteCommands } from '#core/operations/remedy.js';
import { deletedKeysNotes } from '#core/plan/notes/former-servers.js';
import { formatList } from '#core/text/lists.js';
import type { RunReport, UnappliedChange } from '../run-report.js';
import { isUnchanged } from '../select-findings.js';
import { failsForPrerequisite, failsForReview } from '../verdict.js';
import { describePurpose } from './purpose.js';
import { describeRecordedState } from './state-record.js';

/** Each notice is a headline and its explanation. */
export function listMergeNotices(report: RunReport): readonly (readonly [string, string])[] {
  const history = [describeUnapplied, describeRecordedState];
  // The title of a red check says why it is red.
  const notices = [
    describeOtherBranch,
    describeMovedBase,
    ...(failsForPrerequisite(report) ? history.toReversed() : history),
  ];
  return notices.map((describe) => describe(report)).filter((notice) => notice !== null);
}

function describeOtherBranch({ merge, plan }: RunReport): readonly [string, string] | null {
  if (merge?.effect !== 'other-branch' || plan.clusters.every(isUnchanged)) return null;
  return [
    `Merging into ${merge.branch} changes no host.`,
    'Only the fleet branch is applied. The pull request that takes this edit there will have a plan of its own.',
  ];
}

function describeMovedBase({ movedBase }: RunReport): readonly [string, string] | null {
  if (movedBase === null) return null;
  const { branch, files } = movedBase;
  return [
    `This plan is out of date, because the inventory has changed on ${branch}.`,
    `The plan lacks the latest changes of ${formatList(files)}. Update this branch to see what the merge will do.`,
  ];
}

function describeUnapplied(report: RunReport): readonly [string, string] | null {
  const { unapplied, skippedBase } = report;
  if (!unapplied || unapplied === 'unknown') return null;
  const { retried, alternatives, origin, wasTried, awaitsReview, isBaseValid } = unapplied;
  const state = wasTried ? 'whose apply has not succeeded' : 'for which GitHub shows no apply';
  const cause = `That change is from commit ${origin.slice(0, 12)}, ${state}.`;
  if (retried.some(({ cluster, refusals }) => !cluster.valid || refusals.length > 0)) {
    const headline = 'The apply of this merge would be refused, because it includes an unapplied change.';
    // An apply from a terminal leaves no check run, so a later plan would be refused again.
    const again = byFrontEnd({
      action: 'Then re-run this check.',
      cli: `Once a terminal has applied it, add ${optionValue('base-ref', skippedBase?.slice(0, 12) ?? 'HEAD')} to this command.`,
    });
    if (retried.some(({ basis }) => basis?.record?.isForecast))
      return [headline, `${cause} Fix the cause below, or revert that commit.`];
    const mayApply = isBaseValid && retried.every(({ cluster }) => cluster.valid);
    return [headline, `${cause} Revert that commit${mayApply ? `, or run ${applyWithoutEdit()}` : ''}. ${again}`];
  }
  if (awaitsReview) {
    const accept = failsForReview(report) ? ', and re-run this check' : ' after the merge';
    return [
      `Merging does not apply a change that awaits review: ${retried.map(describePurpose).join(' ')}`,
      `${cause} While the workflow requires a reviewed plan, the apply of this merge stops too. To accept the plan, run ${quoteCommands(APPLY)}${accept}. Otherwise, revert that commit.`,
    ];
  }
  const otherwise = alternatives
    .flatMap((plan) => [
      ` If the hosts have already got to commit ${plan.base?.slice(0, 12)}, the plan is: ${describePurpose(plan)}`,
      ...deletedKeysNotes(plan.steps).map(({ message }) => ` ${message}`),
    ])
    .join('');
  if (retried.length === 0) {
    const otherWork = report.plan.clusters.filter(({ steps }) => steps.length > 0).map(describePurpose);
    return [
      ['Merging takes back a change that has not been applied completely.', ...otherWork].join(' '),
      `${cause}${otherwise}`,
    ];
  }
  const [headline, ...advice] = describeRetry(unapplied);
  return [headline, `${[cause, ...advice].join(' ')}${otherwise}`];
}

function describeRetry({ own, retried, isBaseValid }: UnappliedChange): readonly [string, ...string[]] {
  const purpose = retried.map(describePurpose).join(' ');
  // Only a state record shows whether an upgrade was refused before it began, or has failed on a node.
  const upgrades = retried.some(({ parts, basis }) => parts !== undefined && basis?.record === undefined);
  const advice = upgrades
    ? ['An upgrade that has failed on a node is not retried: follow the report of that apply.']
    : [];
  // The edit may replace the earlier change, which then must be neither applied nor reverted.
  if (own.some(({ steps }) => steps.length > 0))
    return [`Merging applies this edit together with an unapplied change: ${purpose}`, ...advice];
  if (isBaseValid) advice.push(`To apply it by itself, run ${applyWithoutEdit()}.`);
  advice.push(`If it is no longer wanted, revert that commit ${isBaseValid ? 'first' : 'on this branch'}.`);
  return [`Merging ${upgrades ? 'may retry' : 'retries'} an unapplied change: ${purpose}`, ...advice];
}

function applyWithoutEdit(): string {
  return `${quoteCommands(APPLY)}${byFrontEnd({ action: '', cli: ' on the fleet branch, without this edit' })}`;
}
