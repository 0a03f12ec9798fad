// What the merge of a pull request does besides the plan that its check shows. These notices precede the plan, and the
// first of them becomes the title, because a reviewer may read nothing else.

import { byFrontEnd, optionValue } from '../../messages/option-names.js';
import { APPLY, quoteCommands } from '../../operations/remedy.js';
import { formatList } from '../../text/lists.js';
import type { RunReport } from '../run-report.js';
import { isUnchanged } from '../select-findings.js';
import { describePurpose } from './purpose.js';

/** Each notice is a headline and its explanation. */
export function listMergeNotices(report: RunReport): readonly (readonly [string, string])[] {
  return [describeOtherBranch(report), describeMovedBase(report), describeUnapplied(report)].filter(
    (notice) => notice !== null,
  );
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

function describeUnapplied({
  unapplied,
  skippedBase,
  plan: { clusters },
}: RunReport): readonly [string, string] | null {
  if (!unapplied || unapplied === 'unknown') return null;
  const { retried, alternatives, failedCommit } = unapplied;
  const cause =
    failedCommit === null
      ? 'No run on GitHub has applied the latest inventory of the base branch.'
      : `The apply of commit ${failedCommit.slice(0, 12)} has not succeeded.`;
  if (retried.some(({ cluster, refusals }) => !cluster.valid || refusals.length > 0)) {
    // An apply from a terminal leaves no check run, so a later plan would be refused again.
    const again = byFrontEnd({
      action: 'Then run this check again.',
      cli: `Once a terminal has applied it, add ${optionValue('base-ref', skippedBase?.slice(0, 12) ?? 'HEAD')} to this command.`,
    });
    return [
      'The apply of this merge would be refused, because it includes an unapplied change.',
      `${cause} Revert that change, or finish it with ${quoteCommands(APPLY)}. ${again}`,
    ];
  }
  const otherwise = alternatives
    .map(
      (plan) =>
        ` If the hosts have already got to commit ${plan.base?.slice(0, 12)}, the plan is: ${describePurpose(plan)}`,
    )
    .join('');
  if (retried.length === 0) {
    const otherWork = clusters.filter(({ steps }) => steps.length > 0).map(describePurpose);
    return [
      ['Merging takes back a change that has not been applied completely.', ...otherWork].join(' '),
      `${cause}${otherwise}`,
    ];
  }
  // The check runs do not show whether an upgrade was refused before it began, or has failed on a node.
  const upgrades = retried.some(({ parts }) => parts !== undefined);
  const exception = upgrades
    ? ' An upgrade that has failed on a node is not retried: follow the report of that apply.'
    : '';
  return [
    `Merging ${upgrades ? 'may retry' : 'retries'} an unapplied change: ${retried.map(describePurpose).join(' ')}`,
    `${cause}${exception} To apply that change by itself, run ${quoteCommands(APPLY)}. If it is no longer wanted, revert it before you merge this edit.${otherwise}`,
  ];
}
