// The ending of the terminal's report for a run that has failed or was cancelled. It says how far the run came, why it
// stopped, which nodes it has left out of service, and how to continue.

import { shellWords } from '../operations/remedy.js';
import { sentence } from '../text/sentences.js';
import { type Block, type Retry, retryBlock, textBlocks } from './block.js';
import { describeIncompleteDrain } from './commands/drain-and-uncordon.js';
import { describeRestartedHosts } from './commands/restart-and-upgrade.js';
import type { RunReport } from './run-report.js';
import { listReportedFailures } from './select-findings.js';
import { describeNodesOutOfService } from './summary/node-states.js';
import {
  describeNothingToResume,
  describeStop,
  findWayBackToSqlite,
  hasBegunUpgrade,
  hasEndedMaintenance,
} from './summary/unfinished-run.js';
import { executesSteps } from './verdict.js';

/** `host` and `retry` are the HOST argument and the options of this run, which the command to continue repeats. */
export function interruptionBlocks(report: RunReport, host: string | null, retry?: Retry): readonly Block[] {
  const { mode, clusters } = report.plan;
  const failures = listReportedFailures(report);
  const hasFailed = failures.length > 0;
  const steps = clusters.flatMap((plan) => plan.steps).filter(({ isRollback }) => !isRollback);
  const lines = [
    describeStop(report, clusters),
    ...failures.map(({ cause }) => sentence(cause)),
    ...clusters.flatMap(({ purpose: [goal] }) => (goal?.kind === 'restart' ? describeRestartedHosts(goal) : [])),
    ...clusters.flatMap(({ purpose: [goal] }) => (goal?.kind === 'drain' ? describeIncompleteDrain(goal) : [])),
    ...clusters.flatMap(describeNodesOutOfService),
  ];
  if (!executesSteps(report)) return textBlocks(lines);
  if (clusters.some(findWayBackToSqlite)) return textBlocks([...lines, 'Follow the advice on the migration above.']);
  // Once a restart or an upgrade has deleted its record of progress, the same command would begin anew.
  if (hasEndedMaintenance(steps)) return textBlocks([...lines, describeNothingToResume()]);

  if (clusters.some(hasBegunUpgrade))
    return textBlocks([...lines, failures[0]?.fix ?? `To continue, run ${report.repeat}.`]);

  // Repeating the command does not fix a final failure, so that failure's advice takes the place of the command.
  const finalFailure = failures.find(({ isFinal }) => isFinal);
  if (finalFailure !== undefined) {
    if (finalFailure.fix !== null) lines.push(finalFailure.fix);
    return textBlocks(lines);
  }
  const command = shellWords(host === null ? ['fleet-role', mode] : ['fleet-role', mode, host]);
  return [...textBlocks(lines), retryBlock(hasFailed ? 'Fix the cause, then' : 'To continue,', command, retry)];
}
