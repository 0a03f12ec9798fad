// The summary of the commands `drain` and `uncordon`. A drain marks a node as taken out, so that its machine can be
// turned off. An uncordon removes that mark, and returns the node to service.

import { describeTolerance } from '#core/diagnosis/lost-hosts/failed-voters.js';
import { quoteCommands, uncordon } from '#core/operations/remedy.js';
import { hasGainedTaint } from '#core/plan/notes/taints.js';
import type { TakeOutGoal } from '#core/plan/outline/goals.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { quoteWords } from '#core/text/quoting.js';
import type { RunReport } from '../run-report.js';
import { type FindingLines, NOTHING_CHANGED, type Summary } from '../summary/parts.js';
import { describePurpose } from '../summary/purpose.js';
import { describeProgress, isUnfinished } from '../summary/unfinished-run.js';
import { executesSteps } from '../verdict.js';

export function summarizeDrainOrUncordon(
  report: RunReport,
  goal: TakeOutGoal,
  plan: ClusterPlan,
  { firstFinding, preflight }: FindingLines,
): Summary {
  const [host = ''] = goal.hosts;
  const isDrain = goal.kind === 'drain';
  if (isUnfinished(report)) {
    const progress = describeProgress(report, plan);
    return { body: isDrain ? [...progress, describeIncompleteDrain(goal)] : progress };
  }
  if (plan.refusals.length > 0) {
    const consequence = isDrain ? describeIncompleteDrain(goal) : describeRefusedUncordon(report, host, plan);
    return { body: [...firstFinding, consequence] };
  }
  if (plan.steps.length === 0) return { body: [`Nothing to do: ${host} is in service.`, ...firstFinding] };

  const caveats = isDrain ? describeShutdownRisks(goal, plan) : describeRemainingCordon(goal, plan);
  if (!executesSteps(report)) {
    const body = [describePurpose(plan), ...describeImpact(plan), ...caveats, ...firstFinding, ...preflight];
    return { body, closing: [NOTHING_CHANGED] };
  }
  if (isDrain) {
    const next = `When you have finished with the machine, run ${quoteCommands(uncordon(host))}.`;
    const result = plan.notes.some(({ failure }) => failure !== undefined)
      ? `${host} stays taken out. Repair that workload, and repeat the drain before you turn the machine off.`
      : `Done: ${host} is taken out, and can be turned off.`;
    return { body: [result, ...caveats, ...firstFinding, next] };
  }
  const takesPods = caveats.length === 0 && !hasGainedTaint(plan, host);
  return { body: [`Done: ${host} is ${takesPods ? 'back in service' : 'ready'}.`, ...caveats, ...firstFinding] };
}

/**
 * A drain that does not succeed may have printed "Drained HOST" before it lifted the cordon again. The report therefore
 * says explicitly that the machine must not be turned off.
 */
export function describeIncompleteDrain({ hosts: [host], wasTakenOut }: TakeOutGoal): string {
  if (wasTakenOut) return `${host} stays taken out, but this run has not confirmed that it can be turned off.`;
  return `${host} is not ready to be turned off.`;
}

function describeRefusedUncordon(report: RunReport, host: string, { steps }: ClusterPlan): string {
  const refused = `${host} cannot return to service yet.`;
  const hasRun = executesSteps(report);
  const removesMark = steps.some(({ action, state }) => action === 'take-back' && (state === 'done' || !hasRun));
  if (!removesMark) return refused;
  const mark = hasRun ? 'It is no longer taken out' : "The uncordon still removes the node's taken-out mark";
  return `${refused} ${mark}, so that an apply can repair and uncordon it.`;
}

/** Other plans say "HOST is drained". In a dry run of `drain`, that would read as the result, so it is omitted. */
function describeImpact({ impact }: ClusterPlan): readonly string[] {
  const { drained, restarted, started, interrupted } = impact;
  if (drained.length > 0) {
    return [`Running GitHub Actions jobs ${interrupted.length > 0 ? 'are interrupted' : 'finish first'}.`];
  }
  return [...restarted, ...started].map((host) => `k3s ${started.includes(host) ? 'starts' : 'restarts'} on ${host}.`);
}

/** What turning the machine off means for its jobs and, if it is a server, for the API. */
function describeShutdownRisks({ hosts: [host], tolerance }: TakeOutGoal, { impact }: ClusterPlan): readonly string[] {
  const risks: string[] = [];
  if (impact.drained.length === 0) {
    risks.push('It is not drained, so turning it off ends any job that still runs there.');
  }
  if (tolerance !== null) {
    const effect = tolerance < 0 ? 'the API is unavailable' : `the cluster ${describeTolerance(tolerance)}`;
    risks.push(`While ${host} is off, ${effect}.`);
  }
  return risks;
}

function describeRemainingCordon({ hosts: [host], node }: TakeOutGoal, { steps }: ClusterPlan): readonly string[] {
  if (!steps.some((step) => 'nodeOutcome' in step && step.nodeOutcome === 'stays-cordoned')) return [];
  const command = quoteWords('kubectl', 'uncordon', node);
  return [`${host} keeps a cordon that is not fleet-role's. To lift it, run ${command}.`];
}
