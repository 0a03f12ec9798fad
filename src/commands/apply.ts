import { unreviewed } from '../github/reviewed-plan.js';
import { APPLY, remedyOf } from '../operations/remedy.js';
import { makePlan } from '../plan/make-plan.js';
import type { ClusterPlan } from '../plan/plan.js';
import type { Assessment } from '../reconcile/assess.js';
import type { RunFailure } from '../reconcile/ending.js';
import { type ApplyResult, applyCluster } from '../reconcile/execute.js';
import { isFullyBlocked, planWithPreflight } from '../reconcile/preflight.js';
import type { Failure, RunReport } from '../report/run.js';
import { describeStep } from '../report/text.js';
import { Facts } from '../state/facts.js';
import type { Review } from '../state/state.js';
import { withClients } from './clients.js';
import { confirmPlans, limitTo } from './confirmation.js';
import { type CommandContext, createReport } from './context.js';
import { checkSource } from './source.js';

const ADVICE =
  'Fix the cause and run the same commit again. The next run observes the hosts and performs only the remaining steps.';

/** Changes the hosts to match the inventory. */
export async function apply(context: CommandContext): Promise<RunReport> {
  if (!context.settings.requireReviewedPlan) return reconcileFleet(context);
  return reconcileFleet({ ...context, intent: { ...context.intent, review: await loadReview(context) } });
}

/** Observes and plans every cluster, then executes the plans unless this is a dry run. */
export async function reconcileFleet(context: CommandContext): Promise<RunReport> {
  const { settings, io } = context;
  await checkSource(context);
  return withClients(context, async (access) => {
    const assessments = await access.assessAll();
    const plans = assessments.map(({ input, intent, observed }) => makePlan(input, intent, observed));
    // An apply runs the checks under the lock. A plan that is shown beforehand needs them too.
    for (const [index, assessment] of settings.dryRun || io.confirm !== undefined ? assessments.entries() : [])
      plans[index] = await planWithPreflight(assessment, access.clients());
    const failures: RunFailure[] = [];
    const report = (): RunReport => ({
      ...createReport(context, plans),
      failures: failures.map((each) => toFailure(each, ADVICE)),
    });
    const isBlocked = assessments.every((each, index) => plans[index] && isFullyBlocked(each, plans[index]));
    const proceeds = !settings.dryRun && !isBlocked && (await confirmPlans(context, assessments, plans));
    // Clusters are changed in sequence, so a bad edit becomes visible before it reaches all of them.
    for (const [index, assessment] of proceeds ? assessments.entries() : []) {
      const clients = access.clients((waitsFor) => io.progress({ ...report(), waitsFor }));
      const applied = await applyCluster(assessment, {
        ...clients,
        ...(io.confirm !== undefined && { checkSteps: limitTo(plans[index]?.steps ?? []) }),
        signal: io.signal,
        retryTimeoutSeconds: settings.stepTimeout,
        assess: (input) => access.assess(input, clients),
        progress(plan) {
          plans[index] = plan;
          io.progress(report());
        },
      });
      plans[index] = applied.plan;
      failures.push(...applied.failures);
      if (!isLeftUnfinished(assessment, applied)) continue;
      for (const [later, plan] of plans.entries()) if (later > index) plans[later] = heldBack(plan, applied.plan);
      break;
    }
    return { ...report(), isFinished: true, cancelled: io.signal.aborted };
  });
}

/** A refusal that precedes every change to its cluster says nothing about the other clusters. */
function isLeftUnfinished({ input, intent, observed }: Assessment, { plan, failures }: ApplyResult): boolean {
  const { record } = new Facts({ desired: input.desired, intent, observed }).members;
  const hasBegun =
    plan.steps.some(({ state }) => state !== 'to-come') || record?.pending?.commits.includes(intent.head) === true;
  return failures.length > 0 || (plan.refusals.length > 0 && hasBegun);
}

function heldBack(plan: ClusterPlan, { cluster: earlier }: ClusterPlan): ClusterPlan {
  if (plan.steps.length === 0) return plan;
  const message = `${plan.cluster.name} was not changed, because the apply to ${earlier.name} did not finish. Resolve that, then run this again.`;
  const hosts = [...new Set([...plan.steps, ...plan.changes].map(({ host }) => host))];
  return {
    ...plan,
    refusals: [{ code: 'earlier-cluster', message, hosts, remedy: remedyOf(APPLY) }, ...plan.refusals],
  };
}

async function loadReview({ fleets: { head }, io }: CommandContext): Promise<Review> {
  if (io.findReview !== undefined) return io.findReview(head.commit, head.inventory);
  return unreviewed('Only a workflow of the fleet repository can look up the reviewed plan.');
}

export function toFailure(failure: RunFailure, advice: string): Failure {
  if (failure.kind !== 'step') return { step: null, reason: failure.reason, advice };
  const { step, reason } = failure;
  return { step: `${step.action} ${step.host}`, reason: `${describeStep(step)}: ${reason}`, advice };
}
