import type { ClusterAction } from '../../operations/step.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';

/**
 * The drain before a `restart-service`. Pods outlive a restart of the systemd unit, so on the only node an eviction would
 * stop them for nothing. The only server keeps its DNS pod: while the API is down, a new one that failed could not start
 * again, and a node that had missed the move could not learn of it.
 */
export function drainForRestart({ members, hosts }: Facts, host: HostFacts): ClusterAction {
  if (!host.runsUnderSystemd) return host.drainAction;
  if (members.nodes?.size === 1) return { ...host.drainAction, keepsPods: true };
  const isOnlyServer = hosts.every((each) => each.isUp('server') === (each === host));
  return { ...host.drainAction, ...(isOnlyServer && { keepsDns: true }) };
}
