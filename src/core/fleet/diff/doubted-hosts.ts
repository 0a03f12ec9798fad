import { doubtedMembers } from '../discovery/doubts.js';
import { discoverWithoutPins } from '../discovery/find-clusters.js';
import { allHosts, type Cluster, type Fleet, type Host } from '../fleet.js';
import type { ReadFleet } from '../read-fleet.js';

/**
 * Removes from the base the hosts that were only guessed to be agents, and that the head's first pin leaves out.
 *
 * For example, discovery counts a NAS that is listed under `k3s_cluster` as an agent. The commit that enables
 * fleet-role pins the groups without it. The NAS was never a node that fleet-role managed, so that commit must not
 * remove it from the cluster.
 */
export function withoutDoubtedHosts(base: Fleet, { fleet, inventory }: ReadFleet): Fleet {
  const isGuessed = ({ isEnabled, hasExplicitGroups }: Cluster): boolean => !isEnabled && !hasExplicitGroups;
  const isHeadPinned = fleet.clusters.some(({ pinnedAt }) => pinnedAt !== undefined);
  if (inventory === null || !isHeadPinned || !base.clusters.some(isGuessed)) return base;
  const members = new Set(allHosts(fleet).map(({ name }) => name));
  const doubted = new Set(
    discoverWithoutPins(inventory).flatMap((each) => doubtedMembers(inventory, each).map(({ name }) => name)),
  );
  const isLeftOut = ({ name, role }: Host): boolean => role !== 'server' && doubted.has(name) && !members.has(name);
  const clusters = base.clusters.map((cluster) => ({
    ...cluster,
    hosts: cluster.hosts.filter((host) => !(isGuessed(cluster) && isLeftOut(host))),
  }));
  return { ...base, clusters };
}
