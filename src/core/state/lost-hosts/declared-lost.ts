import { addsLostHost } from '#core/fleet/diff/lost-hosts.js';
import type { ClusterState } from '../cluster-state.js';
import type { Desired, DesiredHost } from '../desired.js';
import type { Member } from '../observed/cluster.js';

/** Whether the edit that the run applies adds the host to `fleet_role_lost_hosts`. */
export function isDeclaredLost({ cluster, base, isFirstApply }: Desired, { host }: DesiredHost): boolean {
  if (isFirstApply && host.role === 'agent' && cluster.lostHosts?.includes(host.name)) return true;
  return base !== null && addsLostHost(base, cluster, host.name);
}

/**
 * Whether the edit declares the host lost, and etcd agrees, because the other members hear nothing from its `member`.
 */
export function isLostAndSilent({ desired, observed }: ClusterState, entry: DesiredHost, member: Member): boolean {
  return isDeclaredLost(desired, entry) && observed.activity?.get(member.name) === 'silent';
}
