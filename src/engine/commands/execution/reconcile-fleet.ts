// Takes the observed clusters through planning, confirmation and execution, for apply, rejoin, restart, upgrade, drain
// and uncordon. Clusters are changed one after the other, so that a bad edit becomes visible before it reaches them
// all.
//
// For example, a commit changes the clusters "staging" and "production". If a step fails in staging, production is held
// back: it is not changed, and its plan gets a refusal that says why.

import { COMMANDS, type Mode } from '#core/operations/command-properties.js';
import { APPLY, MANUAL, remedyOf } from '#core/operations/remedy.js';
import type { Step } from '#core/operations/step.js';
import { type ClusterPlan, hasBegunSteps } from '#core/plan/plan.js';
import type { RunReport } from '#core/report/run-report.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { type Assessment, factsOf, planAssessed } from '#engine/reconcile/assess/assess.js';
import type { Clients } from '#engine/reconcile/clients.js';
import type { ApplyResult } from '#engine/reconcile/executor/apply-options.js';
import type { RunFailure } from '#engine/reconcile/executor/ending.js';
import { applyCluster } from '#engine/reconcile/executor/execute.js';
import { isFullyBlocked, planWithPreflight } from '#engine/reconcile/preflight/run-checks.js';
import { confirmPlans, limitToConfirmed, withConfirmedDeletions } from '../confirmation/confirm-plans.js';
import { type CommandContext, createReport } from '../invocation/context.js';
import type { FleetAccess } from './clients.js';
import { adviseRetry, describeRepeat, toFailure } from './failures.js';

/** How the commands differ in going through the clusters. */
export interface FleetOptions extends Pick<Clients, 'runCommand'> {
  /** What to do after a failure, if that is not to run the same command again. */
  readonly advice?: string | undefined;
  /**
   * Set by restart and upgrade: no cluster is changed if the plan of any is refused. That does not apply to a run that
   * resumes an unfinished one, or to a refusal that only `defers` some hosts, which means leaving them for a later run.
   */
  readonly isAllOrNothing?: boolean;
  /** Set by upgrade: a cluster whose refusals only defer some hosts does not hold back the next one. */
  readonly continuesAfterDeferral?: boolean;
  /** Set if the command makes two passes. It returns the plans of the whole command, given those of this pass. */
  readonly present?: (plans: readonly ClusterPlan[]) => readonly ClusterPlan[];
  /** Set for a second pass: what continues it, instead of the same command. */
  readonly repeat?: string;
  /** Set for a second pass that the operator has confirmed with the first: the steps that were shown for each cluster. */
  readonly confirmedSteps?: readonly (readonly Step[])[] | undefined;
}

/** One command's pass through the fleet. */
interface FleetRun {
  readonly context: CommandContext;
  readonly access: FleetAccess;
  readonly options: FleetOptions;
  readonly assessments: readonly Assessment[];
  /** The current plan of each cluster, in the order of `assessments`. Each phase may replace a plan. */
  readonly plans: ClusterPlan[];
  readonly failures: (RunFailure & { readonly cluster: string })[];
}

/** Plans every observed cluster, and then executes the plans unless this is a dry run. */
export async function reconcileFleet(
  context: CommandContext,
  access: FleetAccess,
  assessments: readonly Assessment[],
  options: FleetOptions = {},
): Promise<RunReport> {
  const plans = assessments.map(planAssessed);
  const run: FleetRun = { context, access, options, assessments, plans, failures: [] };

  if (needsEarlyPreflight(run)) await addPreflightResults(run);

  const refusedPlan = findPlanThatStopsAll(run);
  if (refusedPlan !== undefined) holdBackOthers(run, refusedPlan);

  const mayExecute = !context.settings.dryRun && refusedPlan === undefined && !plans.every(isFullyBlocked);
  if (mayExecute && (await confirm(run))) await executeInSequence(run);

  return { ...buildReport(run), isFinished: true, cancelled: context.io.signal.aborted };
}

async function confirm(run: FleetRun): Promise<boolean> {
  const { context, options, assessments, plans } = run;
  return options.confirmedSteps !== undefined || confirmPlans(context, assessments, plans, presentPlans(run));
}

function presentPlans({ options, plans }: FleetRun): readonly ClusterPlan[] {
  return options.present?.(plans) ?? plans;
}

/** There are several clusters, and they must all be changed or none. */
function isAllOrNothing({ options, plans }: FleetRun): boolean {
  return options.isAllOrNothing === true && plans.length > 1;
}

/** The executor runs the checks under the lock. They are needed earlier if the plans are shown or compared first. */
function needsEarlyPreflight(run: FleetRun): boolean {
  const { settings, io } = run.context;
  const asks = io.confirm !== undefined && run.options.confirmedSteps === undefined;
  return isAllOrNothing(run) || settings.dryRun || asks;
}

async function addPreflightResults({ context, access, assessments, plans }: FleetRun): Promise<void> {
  for (const [index, assessment] of assessments.entries()) {
    plans[index] = await context.io.during('Running the preflight checks', () =>
      planWithPreflight(assessment, access.clients()),
    );
  }
}

/** In a run that is all or nothing, the first plan that is invalid or refused. */
function findPlanThatStopsAll(run: FleetRun): ClusterPlan | undefined {
  if (!isAllOrNothing(run)) return undefined;
  // An unfinished restart or upgrade may have left a node down, which must not wait for another cluster.
  const isResuming = run.assessments.some((assessment) => currentMaintenance(factsOf(assessment)) !== null);
  if (isResuming) return undefined;
  return run.plans.find(({ cluster, refusals }) => !cluster.valid || refusals.some(({ defers }) => !defers));
}

async function executeInSequence(run: FleetRun): Promise<void> {
  for (const [index, assessment] of run.assessments.entries()) {
    const result = await executeCluster(run, assessment, index);
    run.plans[index] = result.plan;
    run.failures.push(...result.failures.map((each) => ({ ...each, cluster: result.plan.cluster.name })));
    if (stopsLaterClusters(run, assessment, result)) {
      holdBackOthers(run, result.plan, index + 1);
      return;
    }
  }
}

/** Runs the executor on the cluster whose plan is at `index`, and reports its progress. */
function executeCluster(run: FleetRun, assessment: Assessment, index: number): Promise<ApplyResult> {
  const { access, plans } = run;
  const { settings, io } = run.context;
  let report = (): RunReport => buildReport(run);
  const clients = access.clients((waitsFor, waitLimit) => io.progress(report, { waitsFor, waitLimit }));
  const wasConfirmed = io.confirm !== undefined;
  const shownEarlier = run.options.confirmedSteps?.[index];
  const shown = shownEarlier ?? plans[index]?.steps ?? [];
  const limit = limitToConfirmed(shown, { hasStarted: shownEarlier !== undefined });
  const asConfirmed = (each: Assessment): Assessment => (wasConfirmed ? withConfirmedDeletions(each, shown) : each);
  return io.during('Checking the cluster', () =>
    applyCluster(asConfirmed(assessment), {
      ...clients,
      runCommand: run.options.runCommand,
      checkSteps: wasConfirmed ? limit : undefined,
      signal: io.signal,
      retryTimeoutSeconds: settings.stepTimeout,
      assess: async (input) => asConfirmed(await access.assess(input, clients)),
      progress(plan, change) {
        report = () => buildReport({ ...run, plans: plans.with(index, plan()) });
        io.progress(report, { change });
      },
    }),
  );
}

function stopsLaterClusters(run: FleetRun, assessment: Assessment, { plan, failures }: ApplyResult): boolean {
  if (failures.length > 0) return true;
  if (plan.refusals.length === 0) return false;
  if (run.options.continuesAfterDeferral && plan.refusals.every(({ defers }) => defers)) return false;
  // Otherwise, a refusal that precedes every change to its cluster says nothing about the other clusters.
  return isAllOrNothing(run) || hasBegunChanges(assessment, plan);
}

/** This run has started a step in the cluster, or an earlier run of the same commit has. */
function hasBegunChanges(assessment: Assessment, plan: ClusterPlan): boolean {
  if (hasBegunSteps(plan)) return true;
  const { record } = factsOf(assessment).members;
  return record?.pending?.commits.includes(assessment.intent.head) === true;
}

/** Refuses the other plans that have steps, from `firstIndex` on, because the plan `cause` cannot finish. */
function holdBackOthers({ context, plans }: FleetRun, cause: ClusterPlan, firstIndex = 0): void {
  for (const [index, plan] of plans.entries()) {
    if (index >= firstIndex && plan !== cause) plans[index] = holdBack(plan, cause, context.intent.mode);
  }
}

/** Refuses a plan that has steps, because the command `mode` cannot finish the plan `cause`. */
export function holdBack(plan: ClusterPlan, cause: ClusterPlan, mode: Mode): ClusterPlan {
  if (plan.steps.length === 0) return plan;
  const isApply = COMMANDS[mode].run === 'apply';
  const { name } = cause.cluster;
  const reason = isApply ? `the apply to ${name} did not finish` : `the ${mode} of ${name} could not finish`;
  const message = `${plan.cluster.name} was not changed, because ${reason}. Resolve that, then run this again.`;
  const hosts = [...new Set([...plan.steps, ...plan.changes].map(({ host }) => host))];
  const remedy = isApply ? remedyOf(APPLY) : MANUAL;
  return { ...plan, refusals: [{ code: 'earlier-cluster', message, hosts, remedy }, ...plan.refusals] };
}

function buildReport(run: FleetRun): RunReport {
  const { context, options, failures } = run;
  const repeat = options.repeat ?? describeRepeat(context);
  const reported = failures.map((each) => {
    const failure = { ...toFailure(each, options.advice ?? adviseRetry(repeat)), cluster: each.cluster };
    return options.advice === undefined ? failure : { ...failure, isFinal: true };
  });
  return { ...createReport(context, presentPlans(run)), failures: reported, repeat };
}
