// What the merge of a pull request does besides the plan that its check shows. These notices precede the plan, and the
// first of them becomes the title, because a reviewer may read nothing else.

import { APPLY, quoteCommands } from '../../operations/remedy.js';
import { formatList } from '../../text/lists.js';
import type { RunReport } from '../run-report.js';
import { describePurpose } from './purpose.js';

/** Each notice is a headline and its explanation. */
export function listMergeNotices(report: RunReport): readonly (readonly [string, string])[] {
  return [describeMovedBase(report), describeUnapplied(report)].filter((notice) => notice !== null);
}

function describeMovedBase({ movedBase }: RunReport): readonly [string, string] | null {
  if (movedBase === null) return null;
  const { branch, files } = movedBase;
  return [
    `This plan is out of date, because the inventory has changed on ${branch}.`,
    `The plan lacks the latest changes of ${formatList(files)}. Update this branch to see what the merge will do.`,
  ];
}

function describeUnapplied({ unapplied }: RunReport): readonly [string, string] | null {
  if (!unapplied || unapplied === 'unknown') return null;
  const { retried, failedCommit } = unapplied;
  const cause =
    failedCommit === null
      ? 'No run on GitHub has applied the latest inventory of the base branch.'
      : `The apply of commit ${failedCommit.slice(0, 12)} has not succeeded.`;
  if (retried.length === 0) {
    return [
      'Merging takes back a change that has not been applied completely.',
      `${cause} The merge undoes only what has been done on the hosts, which may be less than the plan below.`,
    ];
  }
  // The check runs do not show whether an upgrade was refused before it began, or has failed on a node.
  const upgrades = retried.some(({ parts }) => parts !== undefined);
  const exception = upgrades
    ? ' An upgrade that has failed on a node is not retried: follow the report of that apply.'
    : '';
  return [
    `Merging ${upgrades ? 'may retry' : 'retries'} an unapplied change: ${retried.map(describePurpose).join(' ')}`,
    `${cause}${exception} To apply that change by itself, run ${quoteCommands(APPLY)}. If it is no longer wanted, revert it before you merge this pull request.`,
  ];
}
