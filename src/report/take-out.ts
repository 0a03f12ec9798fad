import { describeTolerance } from '../diagnosis/cluster/lost-voters.js';
import { quoteCommands, uncordon } from '../operations/remedy.js';
import type { ClusterPlan } from '../plan/plan.js';
import type { TakeOutGoal } from '../plan/purpose.js';
import { quoteWords } from '../text/quoting.js';
import type { Line } from './block.js';
import { describePurpose } from './purpose.js';
import { executesSteps } from './result.js';
import type { RunReport } from './run.js';

/** The summary of a drain or an uncordon that has ended without a failed step. `warnings` begins with any refusal. */
export function takeOutSummary(
  report: RunReport,
  goal: TakeOutGoal,
  plan: ClusterPlan,
  warnings: readonly Line[],
  checks: readonly Line[],
): readonly Line[] {
  const [host = ''] = goal.hosts;
  if (plan.refusals.length > 0)
    return [...warnings, goal.kind === 'drain' ? describeUncleared(goal) : describeRefusedReturn(report, host, plan)];
  if (plan.steps.length === 0) return [`Nothing to do: ${host} is in service.`, ...warnings];
  const effects = goal.kind === 'drain' ? risksOf(goal, plan) : remainingCordon(goal, plan);
  if (!executesSteps(report))
    return [
      describePurpose(plan),
      ...effectOnJobs(plan),
      ...effects,
      ...warnings,
      ...checks,
      'This run has changed nothing.',
    ];
  if (goal.kind === 'uncordon')
    return [`Done: ${host} is ${effects.length === 0 ? 'back in service' : 'ready'}.`, ...effects, ...warnings];
  const next = `When you have finished with the machine, run ${quoteCommands(uncordon(host))}.`;
  return [`Done: ${host} is taken out, and can be turned off.`, ...effects, ...warnings, next];
}

/** For a drain that has not succeeded. Its progress may have shown "Drained HOST" before the cordon was lifted again. */
export function describeUncleared({ hosts: [host], wasTakenOut }: TakeOutGoal): string {
  return wasTakenOut
    ? `${host} stays taken out, but this run has not confirmed that it can be turned off.`
    : `${host} is not cleared to be turned off.`;
}

function describeRefusedReturn(report: RunReport, host: string, plan: ClusterPlan): string {
  const hasRun = executesSteps(report);
  if (!plan.steps.some(({ action, state }) => action === 'take-back' && (state === 'done' || !hasRun)))
    return `${host} cannot return to service yet.`;
  const mark = hasRun ? 'It is no longer taken out' : 'The uncordon still removes its mark as taken out';
  return `${host} cannot return to service yet. ${mark}, so that an apply can repair and uncordon it.`;
}

/** The usual "HOST is drained" of a plan would read as the result here. */
function effectOnJobs(plan: ClusterPlan): readonly string[] {
  const { drained, restarted, started, interrupted } = plan.impact;
  if (drained.length > 0)
    return [`Running GitHub Actions jobs ${interrupted.length > 0 ? 'are interrupted' : 'finish first'}.`];
  return [...restarted, ...started].map((host) => `k3s ${started.includes(host) ? 'starts' : 'restarts'} on ${host}.`);
}

function risksOf({ hosts: [host], tolerance }: TakeOutGoal, { impact }: ClusterPlan): readonly string[] {
  const pods =
    impact.drained.length > 0 ? [] : ['It is not drained, so turning it off ends any job that still runs there.'];
  if (tolerance === null) return pods;
  return [
    ...pods,
    `While ${host} is off, ${tolerance < 0 ? 'the API is unavailable' : `the cluster ${describeTolerance(tolerance)}`}.`,
  ];
}

function remainingCordon({ hosts: [host], node }: TakeOutGoal, { steps }: ClusterPlan): readonly string[] {
  return steps.some((step) => 'staysCordoned' in step)
    ? [`${host} keeps a cordon that is not fleet-role's. To lift it, run ${quoteWords('kubectl', 'uncordon', node)}.`]
    : [];
}
