// The summary of the commands `restart` and `upgrade`.

import type { MaintenanceGoal } from '#core/plan/outline/goals.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { formatList } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';
import type { RunReport } from '../run-report.js';
import { describeAvailability, describeDisruption, formatTypicalDuration } from '../summary/impact.js';
import { type FindingLines, NOTHING_CHANGED, type Summary } from '../summary/parts.js';
import { describePurpose, isDowngrade } from '../summary/purpose.js';
import { describeCourseOfRefusedRun } from '../summary/steps-despite-refusals.js';
import { countDoneSteps, describeProgress, isUnfinished } from '../summary/unfinished-run.js';
import { executesSteps } from '../verdict.js';

export function summarizeMaintenance(
  report: RunReport,
  goal: MaintenanceGoal,
  plan: ClusterPlan,
  findings: FindingLines,
): Summary {
  const { steps, refusals } = plan;
  const { firstFinding } = findings;
  const outcome = describeRestartedHosts(goal);
  if (isUnfinished(report)) return { body: [...describeProgress(report, plan), ...outcome] };

  // If every refusal only leaves its hosts for a later run, the other hosts are restarted regardless.
  const isPartial = refusals.length > 0 && steps.length > 0 && refusals.every(({ defers }) => defers);
  if (refusals.length > 0 && !isPartial) {
    return { body: [...firstFinding, describeRefused(report, goal, plan)], closing: outcome };
  }
  if (steps.length === 0) return { body: [describeNothingToDo(goal, plan), ...firstFinding] };
  if (!executesSteps(report)) return summarizeDryRun(goal, plan, findings);
  const result = isPartial ? 'Partly done' : 'Done';
  // After "Done", the purpose "Run your command" would read as an instruction.
  const ranCommand = goal.request.allowsUnchanged && !goal.request.abandons && goal.hosts.length > 0;
  const work = ranCommand ? `Your command ran for ${formatList(goal.hosts)}.` : describePurpose(plan);
  return { body: [`${result}: ${work}`, ...outcome, ...firstFinding] };
}

/**
 * One line that says on which of the finished nodes k3s has restarted. It is omitted if k3s had to restart on all of
 * them, and did.
 */
export function describeRestartedHosts({ request, outcome }: MaintenanceGoal): readonly string[] {
  const { restarted, unchanged } = outcome;
  if (!request.allowsUnchanged && unchanged.length === 0) return [];
  const sentences: string[] = [];
  if (restarted.length > 0) sentences.push(`k3s restarted on ${formatList(restarted)}.`);
  if (unchanged.length > 0) sentences.push(`k3s did not restart on ${formatList(unchanged)}.`);
  return sentences.length === 0 ? [] : [sentences.join(' ')];
}

const nameRun = (goal: MaintenanceGoal): string => (isDowngrade(goal) ? 'downgrade' : goal.request.mode);

function describeRefused(report: RunReport, goal: MaintenanceGoal, plan: ClusterPlan): string {
  const done = countDoneSteps(plan.steps);
  if (done > 0) return `The ${nameRun(goal)} stopped after ${count(done, 'step')}.`;
  return `No node was changed. ${describeCourseOfRefusedRun(report, plan)}`.trimEnd();
}

function describeNothingToDo({ request }: MaintenanceGoal, { cluster, notes }: ClusterPlan): string {
  if (request.abandons) return `Nothing to do: ${cluster.name} has no unfinished maintenance.`;
  if (request.onlyOutdated)
    return `Nothing to do: ${request.host ? `${request.host} is not` : 'no node is'} known to lack a declared k3s setting.`;
  const skipped = notes.flatMap(({ code, hosts }) => (code === 'unreachable' ? hosts : []));
  const all = skipped.length === 0 ? 'every node' : `every node except ${formatList(skipped)}`;
  return `Nothing to do: ${request.host ?? all} runs the declared k3s version.`;
}

function summarizeDryRun(goal: MaintenanceGoal, plan: ClusterPlan, { firstFinding, preflight }: FindingLines): Summary {
  const purpose = describePurpose(plan);
  // A run that only finishes or abandons an earlier one restarts no host, so it has no impact to describe.
  if (goal.hosts.length === 0) return { body: [purpose, ...firstFinding], closing: [NOTHING_CHANGED] };
  const minutes = formatTypicalDuration(plan.steps);
  const duration = `The ${nameRun(goal)} takes about ${minutes}, plus any wait for running jobs.`;
  return {
    body: [purpose, describeDisruption(plan), ...describeAvailability(plan), ...firstFinding, ...preflight],
    closing: [`${NOTHING_CHANGED} ${duration} This command is experimental.`],
  };
}
