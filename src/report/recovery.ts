import { holdPlaybook } from '../fleet/tools/advice.js';
import type { ClusterPlan } from '../plan/plan.js';
import type { RecoveryGoal } from '../plan/purpose.js';
import type { Line } from './block.js';
import { describePurpose } from './purpose.js';
import { executesSteps } from './result.js';
import type { RunReport } from './run.js';
import { findingsOf } from './selection.js';
import { formatList } from './text.js';

export const EXPERIMENTAL = 'Recovery is experimental: it has not been run against real k3s.';

/** The first lines of the report on a recovery that is planned, refused or complete. */
export function recoverySummary(
  report: RunReport,
  goal: RecoveryGoal,
  plan: ClusterPlan,
  refusals: readonly Line[],
): readonly Line[] {
  const { cluster, steps } = plan;
  const abandons = goal.kind === 'abandon-recovery';
  const isRefused = plan.refusals.length > 0;
  if (steps.length === 0)
    return isRefused ? refusals : [`Nothing to do: no recovery of ${cluster.name} is in progress.`];
  const { risks } = findingsOf(plan);
  const voters = abandons ? undefined : steps.at(-1)?.voters?.after;
  const servers = voters === undefined ? [] : [`etcd members afterwards: ${formatList(voters)}.`];
  const action = describePurpose(plan);
  if (!executesSteps(report)) return [...refusals, action, EXPERIMENTAL, ...risks, ...servers];
  if (isRefused) return [...refusals, `Unfinished: ${action}`];
  const next = abandons
    ? 'Run "fleet-role status" for the next step.'
    : `Next, replace any lost server in the inventory, and run "fleet-role apply". ${holdPlaybook(cluster.hosts[0])}`;
  return [`Done: ${action}`, ...servers, ...risks, next];
}
