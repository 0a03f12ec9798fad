import type { ClusterPlan } from '../plan/plan.js';
import type { MaintenanceGoal } from '../plan/purpose.js';
import { formatList } from '../text/lists.js';
import { count } from '../text/sentences.js';
import type { Line } from './block.js';
import { availability, disruption, minutesOf } from './impact.js';
import { describePurpose } from './purpose.js';
import { executesSteps } from './result.js';
import type { RunReport } from './run.js';
import { despiteRefusals } from './waivers.js';

/** The summary of a restart or an upgrade that has ended without a failed step. `warnings` begins with any refusal. */
export function maintenanceSummary(
  report: RunReport,
  goal: MaintenanceGoal,
  plan: ClusterPlan,
  warnings: readonly Line[],
  checks: readonly Line[],
): readonly Line[] {
  const { request, hosts } = goal;
  const outcome = describeOutcome(goal);
  const { steps, refusals, cluster } = plan;
  const done = steps.filter(({ state }) => state === 'done').length;
  const isPartial = refusals.length > 0 && steps.length > 0 && refusals.every(({ defers }) => defers);
  if (isPartial && executesSteps(report)) return [`Partly done: ${describePurpose(plan)}`, ...outcome, ...warnings];
  if (refusals.length > 0 && !isPartial)
    return [
      ...warnings,
      done === 0
        ? `No node was changed. ${despiteRefusals(report, plan)}`.trimEnd()
        : `The ${request.mode} stopped after ${count(done, 'step')}.`,
      ...outcome,
    ];
  if (steps.length === 0) {
    const why = request.abandons
      ? `${cluster.name} has no unfinished maintenance`
      : `${request.host ?? 'every node'} runs the declared k3s version`;
    return [`Nothing to do: ${why}.`, ...warnings];
  }
  const headline = describePurpose(plan);
  if (executesSteps(report)) return [`Done: ${headline}`, ...outcome, ...warnings];
  if (hosts.length === 0) return [headline, ...warnings, 'This run has changed nothing.'];
  return [
    headline,
    disruption(plan),
    ...availability(plan),
    ...warnings,
    ...checks,
    `This run has changed nothing. The ${request.mode} takes about ${minutesOf(steps)}, plus any wait for running jobs. This command is experimental.`,
  ];
}

/** Which of the finished nodes have restarted. Empty where all of them had to. */
export function describeOutcome({ request, outcome: { restarted, unchanged } }: MaintenanceGoal): readonly string[] {
  if (!request.allowsUnchanged && unchanged.length === 0) return [];
  const sentences = [
    ...(restarted.length === 0 ? [] : [`k3s restarted on ${formatList(restarted)}.`]),
    ...(unchanged.length === 0 ? [] : [`k3s did not restart on ${formatList(unchanged)}.`]),
  ];
  return sentences.length === 0 ? [] : [sentences.join(' ')];
}
