import type { Cluster } from '../fleet/fleet.js';
import { holdPlaybook } from '../fleet/tools/advice.js';
import type { ClusterPlan } from '../plan/plan.js';
import type { RecoveryGoal } from '../plan/purpose.js';
import { formatList } from '../text/lists.js';
import type { Line } from './block.js';
import { describePurpose } from './purpose.js';
import { executesSteps } from './result.js';
import type { RunReport } from './run.js';
import { findingsOf } from './selection.js';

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
  return [`Done: ${action}`, ...servers, ...risks, nextStep(cluster, voters)];
}

function nextStep({ servers, hosts }: Cluster, voters: readonly string[] | undefined): string {
  const lost = voters === undefined ? [] : servers.filter((name) => !voters.includes(name));
  if (lost.length === 0) return 'Run "fleet-role status" for the next step.';
  const remedy = `repair ${formatList(lost)} or replace ${lost.length === 1 ? 'it' : 'them'} in the inventory`;
  return `Next, ${remedy}, and run "fleet-role apply". ${holdPlaybook(hosts[0])}`;
}
