import { isUnapplied } from '../diagnosis/views/drift.js';
import { COMMANDS, changesHosts } from '../operations/command-properties.js';
import type { RunReport } from './run.js';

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

/** The verdict of a finished run. */
export function verdictOf(report: RunReport): Verdict {
  const { plan, failures, cancelled, status } = report;
  if (status !== undefined) {
    return status.healthy
      ? { result: 'healthy', changed: false, exitCode: 0, conclusion: 'success' }
      : { result: 'unhealthy', changed: false, exitCode: 1, conclusion: 'failure' };
  }
  const results = new Set(plan.clusters.map((cluster) => clusterResult(report, cluster)));
  if (failures.length > 0 || cancelled) results.add('failed');
  const result = RESULTS.find((one) => results.has(one)) ?? 'unchanged';
  const steps = plan.clusters.flatMap((cluster) => cluster.steps);
  const isSuccess = result === 'applied' || result === 'planned' || result === 'unchanged';
  return {
    result,
    changed: executesSteps(report) ? steps.some(({ state }) => state === 'done') : steps.length > 0,
    exitCode: isSuccess ? 0 : 1,
    conclusion: cancelled ? 'cancelled' : isSuccess ? 'success' : 'failure',
  };
}

function clusterResult(
  report: RunReport,
  { cluster, refusals, steps, notes }: RunReport['plan']['clusters'][number],
): Result {
  const { mode } = report.plan;
  if (COMMANDS[mode].report === 'explanation') return 'unchanged';
  // An existing inventory error fails neither an unrelated pull request nor an apply to an unmanaged cluster.
  const isPreexisting =
    report.sameInventory &&
    (COMMANDS[mode].report === 'proposal' ? report.isPullRequest === true : cluster.isEnabled === false);
  if (!cluster.valid) return isPreexisting ? 'unchanged' : 'refused';
  if (refusals.length > 0) return 'refused';
  if (steps.length === 0) return notes.some(isUnapplied) ? 'drifted' : 'unchanged';
  if (COMMANDS[mode].report === 'drift') return 'drifted';
  if (!executesSteps(report)) return 'planned';
  // An apply that leaves steps unfinished without a refusal has failed.
  return steps.every(({ state }) => state === 'done') ? 'applied' : 'failed';
}

/** Whether the run executes its steps. */
export function executesSteps({ plan, dryRun }: Pick<RunReport, 'plan' | 'dryRun'>): boolean {
  return changesHosts(plan.mode) && !dryRun;
}
