import { failsDriftCheck } from '#core/diagnosis/views/drift.js';
import { COMMANDS, changesHosts } from '#core/operations/command-properties.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import type { RunReport } from './run-report.js';

const RESULTS = ['failed', 'refused', 'drifted', 'applied', 'planned', 'unchanged'] as const;

/** The outcome of a run. With several clusters, the earliest result in `RESULTS` takes precedence. */
export type Result = (typeof RESULTS)[number] | 'healthy' | 'unhealthy';

export interface Verdict {
  readonly result: Result;
  /** Whether a plan has steps, or an apply completed any. */
  readonly changed: boolean;
  readonly exitCode: 0 | 1;
  readonly conclusion: 'success' | 'failure' | 'cancelled';
}

export function computeVerdict(report: RunReport): Verdict {
  const { plan, failures, cancelled, status } = report;
  if (status !== undefined) {
    return status.healthy
      ? { result: 'healthy', changed: false, exitCode: 0, conclusion: 'success' }
      : { result: 'unhealthy', changed: false, exitCode: 1, conclusion: 'failure' };
  }
  const results = new Set(plan.clusters.map((cluster) => computeClusterResult(report, cluster)));
  if (failures.length > 0 || cancelled) results.add('failed');
  if (failsForReview(report) || failsForPrerequisite(report)) results.add('refused');
  const result = RESULTS.find((one) => results.has(one)) ?? 'unchanged';
  const steps = plan.clusters.flatMap((cluster) => cluster.steps);
  const isSuccess = result === 'applied' || result === 'planned' || result === 'unchanged';
  const changed = executesSteps(report) ? steps.some(({ state }) => state === 'done') : steps.length > 0;
  if (isSuccess) return { result, changed, exitCode: 0, conclusion: 'success' };
  return { result, changed, exitCode: 1, conclusion: cancelled ? 'cancelled' : 'failure' };
}

function computeClusterResult(report: RunReport, plan: ClusterPlan): Result {
  const { cluster, refusals, steps, notes, basis } = plan;
  const { mode } = report.plan;
  if (COMMANDS[mode].report === 'explanation') return 'unchanged';
  if (!cluster.valid) return toleratesInventoryErrors(report, plan) ? 'unchanged' : 'refused';
  // `move` writes its edit whatever a record says, because a run from a terminal may have outdated that record.
  if (basis?.record?.isRefused) return basis.record.mayBeRepair || report.isDraft ? 'planned' : 'refused';
  // A pull request that leaves the inventory alone may be the repair of the workflow, which a required check must admit.
  if (refusals.length > 0)
    return report.skippedBase && toleratesInventoryErrors(report, plan) ? 'unchanged' : 'refused';
  if (notes.some(({ failure }) => failure !== undefined)) return 'failed';
  if (steps.length === 0) return notes.some(failsDriftCheck) ? 'drifted' : 'unchanged';
  if (COMMANDS[mode].report === 'drift') return 'drifted';
  if (!executesSteps(report)) return 'planned';
  // An apply that leaves steps unfinished without a refusal has failed.
  return steps.every(({ state }) => state === 'done') ? 'applied' : 'failed';
}

/** Whether a stop for review makes a plan red. The manual apply that ends it needs a valid inventory. */
export function failsForReview(report: RunReport): boolean {
  const { unapplied } = report;
  return editsInventory(report) && unapplied !== 'unknown' && unapplied?.awaitsReview === true && unapplied.isBaseValid;
}

/** Whether a plan is red because its apply needs a host that was unavailable, or the last applied commit. */
export function failsForPrerequisite(report: RunReport): boolean {
  const records = report.plan.clusters.flatMap(({ basis }) => basis?.record ?? []);
  return (
    editsInventory(report) && records.some(({ lacksPrerequisite, mayBeRepair }) => lacksPrerequisite && !mayBeRepair)
  );
}

/** Any other pull request may be the repair of the workflow, which a manual run needs first. */
function editsInventory({ sameInventory, isDraft }: RunReport): boolean {
  return !sameInventory && !isDraft;
}

/** An inventory error that existed before fails neither an unrelated pull request nor a run on an unmanaged cluster. */
function toleratesInventoryErrors(report: RunReport, { cluster }: ClusterPlan): boolean {
  if (!report.sameInventory) return false;
  if (COMMANDS[report.plan.mode].report === 'proposal') return report.isPullRequest === true;
  // A file that cannot be parsed may be the one that enables fleet-role.
  return cluster.isEnabled === false && !cluster.problems.some(({ code }) => code === 'bad-syntax');
}

/** Whether the run executes its steps, instead of only showing them. */
export function executesSteps({ plan, dryRun }: Pick<RunReport, 'plan' | 'dryRun'>): boolean {
  return changesHosts(plan.mode) && !dryRun;
}
