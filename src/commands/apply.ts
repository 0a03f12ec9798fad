import { unreviewed } from '../github/reviewed-plan.js';
import { COMMANDS, type Mode } from '../operations/command-properties.js';
import type { MaintenanceRecord } from '../operations/maintenance-record.js';
import { APPLY, MANUAL, remedyOf } from '../operations/remedy.js';
import { makePlan } from '../plan/make-plan.js';
import type { ClusterPlan } from '../plan/plan.js';
import type { ApplyResult } from '../reconcile/apply-options.js';
import { type Assessment, factsOf } from '../reconcile/assess.js';
import type { RunFailure } from '../reconcile/ending.js';
import { applyCluster } from '../reconcile/execute.js';
import type { Clients } from '../reconcile/observe.js';
import { isFullyBlocked, planWithPreflight } from '../reconcile/preflight.js';
import type { Failure, RunReport } from '../report/run.js';
import { describeStep } from '../report/text.js';
import { maintenanceOf } from '../state/maintenance.js';
import type { Review } from '../state/state.js';
import { type FleetAccess, withClients } from './clients.js';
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

/** How a command differs from an apply in going through the clusters. */
export interface FleetRun extends Pick<Clients, 'runCommand'> {
  /** What to do after a failure. */
  readonly advice: string;
  /** The advice is to run the command with other options. */
  readonly needsOtherOptions?: boolean;
  /** A refusal in any cluster holds back all of them. */
  readonly isAllOrNothing?: boolean;
  /** Chooses or renews the first observations, before anything is planned. */
  readonly select?: (
    assessments: readonly Assessment[],
    access: FleetAccess,
  ) => readonly Assessment[] | Promise<readonly Assessment[]>;
}

/** Observes and plans every cluster, then executes the plans unless this is a dry run. */
export async function reconcileFleet(
  context: CommandContext,
  { advice, needsOtherOptions = false, isAllOrNothing = false, select = (all) => all, runCommand }: FleetRun = {
    advice: ADVICE,
  },
): Promise<RunReport> {
  const { settings, io } = context;
  const { mode } = context.intent;
  await checkSource(context);
  return withClients(context, async (access) => {
    const assessments = await select(await access.assessAll(), access);
    const plans = assessments.map(({ input, intent, observed }) => makePlan(input, intent, observed));
    const isJoint = isAllOrNothing && plans.length > 1;
    // An apply runs the checks under the lock. A plan that is shown beforehand needs them too.
    for (const [index, assessment] of isJoint || settings.dryRun || io.confirm !== undefined
      ? assessments.entries()
      : [])
      plans[index] = await io.during('Running the preflight checks', () =>
        planWithPreflight(assessment, access.clients()),
      );
    const failures: RunFailure[] = [];
    const report = (): RunReport => ({
      ...createReport(context, plans),
      failures: failures.map((each) => ({ ...toFailure(each, advice), ...(needsOtherOptions && { isFinal: true }) })),
    });
    // A node that an earlier run left down must not wait for another cluster.
    const refused =
      isJoint &&
      !assessments.some(maintenanceIn) &&
      plans.find(({ cluster, refusals }) => !cluster.valid || refusals.some(({ defers }) => !defers));
    for (const [index, plan] of plans.entries())
      if (refused && plan !== refused) plans[index] = heldBack(plan, refused, mode);
    const isBlocked = plans.every(isFullyBlocked);
    const proceeds = !settings.dryRun && !refused && !isBlocked && (await confirmPlans(context, assessments, plans));
    // Clusters are changed in sequence, so a bad edit becomes visible before it reaches all of them.
    for (const [index, assessment] of proceeds ? assessments.entries() : []) {
      const clients = access.clients((waitsFor, waitLimit) => io.progress({ ...report(), waitsFor, waitLimit }));
      const applied = await io.during('Checking the cluster', () =>
        applyCluster(assessment, {
          ...clients,
          runCommand,
          ...(io.confirm !== undefined && { checkSteps: limitTo(plans[index]?.steps ?? []) }),
          signal: io.signal,
          retryTimeoutSeconds: settings.stepTimeout,
          assess: (input) => access.assess(input, clients),
          progress(plan) {
            plans[index] = plan;
            io.progress(report());
          },
        }),
      );
      plans[index] = applied.plan;
      failures.push(...applied.failures);
      // An upgrade shows in the versions. The next restart would repeat the clusters after an unfinished one.
      if (
        COMMANDS[mode].upgrades &&
        applied.failures.length === 0 &&
        applied.plan.refusals.every(({ defers }) => defers)
      )
        continue;
      if (!isLeftUnfinished(assessment, applied) && !(isJoint && applied.plan.refusals.length > 0)) continue;
      for (const [later, plan] of plans.entries()) if (later > index) plans[later] = heldBack(plan, applied.plan, mode);
      break;
    }
    return { ...report(), isFinished: true, cancelled: io.signal.aborted };
  });
}

/** A refusal that precedes every change to its cluster says nothing about the other clusters. */
function isLeftUnfinished(assessment: Assessment, { plan, failures }: ApplyResult): boolean {
  const { record } = factsOf(assessment).members;
  const hasBegun =
    plan.steps.some(({ state }) => state !== 'to-come') ||
    record?.pending?.commits.includes(assessment.intent.head) === true;
  return failures.length > 0 || (plan.refusals.length > 0 && hasBegun);
}

export function maintenanceIn(assessment: Assessment): MaintenanceRecord | null {
  return maintenanceOf(factsOf(assessment));
}

function heldBack(plan: ClusterPlan, { cluster: earlier }: ClusterPlan, mode: Mode): ClusterPlan {
  if (plan.steps.length === 0) return plan;
  const isApply = COMMANDS[mode].run === 'apply';
  const cause = isApply
    ? `the apply to ${earlier.name} did not finish`
    : `the ${mode} of ${earlier.name} could not finish`;
  const message = `${plan.cluster.name} was not changed, because ${cause}. Resolve that, then run this again.`;
  const hosts = [...new Set([...plan.steps, ...plan.changes].map(({ host }) => host))];
  return {
    ...plan,
    refusals: [
      { code: 'earlier-cluster', message, hosts, remedy: isApply ? remedyOf(APPLY) : MANUAL },
      ...plan.refusals,
    ],
  };
}

async function loadReview({ fleets: { head }, io }: CommandContext): Promise<Review> {
  if (io.findReview !== undefined) return io.findReview(head.commit, head.inventory);
  return unreviewed('Only a workflow of the fleet repository can look up the reviewed plan.');
}

export function toFailure(failure: RunFailure, advice: string): Failure {
  if (failure.kind !== 'step')
    return { step: null, reason: failure.reason, advice, isFinal: failure.kind === 'diverged' };
  const { step, reason, precedesCancellation = false } = failure;
  return {
    step: `${step.action} ${step.host}`,
    reason: `${describeStep(step)}: ${reason}`,
    advice,
    precedesCancellation,
  };
}
