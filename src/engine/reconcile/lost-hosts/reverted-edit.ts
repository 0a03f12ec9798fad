// Removing the member of a lost host cannot be undone, and a run may be working on an old commit. So a run whose edit
// declares a host lost first looks whether a newer commit of the fleet branch has withdrawn that declaration.
//
// For example, commit B declares n3 lost. While its apply waits for the lock, n3 comes back, and commit C reverts B.
// The apply of B finds C, and the planner refuses to remove n3.

import type { Repository } from '#adapters/git/repository.js';
import { countInLostHosts } from '#core/fleet/diff/lost-hosts.js';
import type { Cluster } from '#core/fleet/fleet.js';
import { UserError } from '#core/messages/errors.js';
import { findClusterAtBase } from '#core/plan/inputs/plan-inputs.js';
import type { Withdrawal } from '#core/state/cluster-state.js';
import type { Desired } from '#core/state/desired.js';
import { isDeclaredLost } from '#core/state/lost-hosts/declared-lost.js';
import type { Fleets } from '#engine/revisions/read-fleets.js';

/** Undefined if the edit declares no host lost, or if every newer commit still does. */
export async function findWithdrawal(
  desired: Desired,
  fleets: Fleets,
  repository: Pick<Repository, 'placeOf'>,
): Promise<Withdrawal | undefined> {
  const lostHosts = desired.hosts.filter((entry) => isDeclaredLost(desired, entry)).map(({ host }) => host.name);
  if (lostHosts.length === 0) return undefined;
  try {
    for (const commit of await fleets.newerCommits()) {
      const { fleet, unreadable } = await fleets.at(commit);
      const newer = findClusterAtBase(fleet, desired.cluster, fleets.head);
      const clusterProblem = newer?.readable === false ? newer.problems[0]?.message : undefined;
      const why = unreadable ?? clusterProblem;
      if (why !== undefined) return { kind: 'unknown', hosts: lostHosts, why };

      const withdrawn = lostHosts.filter((name) => !isStillLost(name, desired.cluster, newer));
      if (withdrawn.length === 0) continue;
      const place = await repository.placeOf(commit, fleets.head.commit);
      return { kind: 'withdrawn', hosts: withdrawn, commit, place };
    }
    return undefined;
  } catch (error) {
    // The run may have drained a node by now, which a refusal returns to service and an exception would not.
    if (error instanceof UserError) return { kind: 'unknown', hosts: lostHosts, why: error.message };
    throw error;
  }
}

/** A host is listed as lost once for each outage, so the newer commit must list it at least as often. */
function isStillLost(name: string, cluster: Cluster, newer: Cluster | null): boolean {
  if (newer === null || newer.servers.includes(name)) return false;
  return countInLostHosts(newer, name) >= countInLostHosts(cluster, name);
}
