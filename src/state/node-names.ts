import type { Host } from '../fleet/fleet.js';
import { valueOr } from './observation.js';
import type { ClusterState, Desired, DesiredHost } from './state.js';

/** The names in an offline plan depend only on the inventory, so they are the same at every step. */
const namedStates = new WeakMap<Desired, Desired>();

/**
 * Fills in the node names that the inventory omits. A reachable host reports its own, and an offline plan uses the
 * inventory name. An unreachable host is matched to an etcd member by address, or else to an unclaimed Node by name
 * or address.
 */
export function withNodeNames(state: ClusterState): ClusterState {
  const { desired, observed } = state;
  const cached = namedStates.get(desired);
  if (cached !== undefined && !observed.isLive) return { ...state, desired: cached };
  const taken = new Set(desired.hosts.flatMap(({ before }) => (before === null ? [] : assumedNodeName(before))));
  const assumed = ({ host, before }: DesiredHost): string =>
    before !== null ? assumedNodeName(before) : taken.has(host.name) ? `${host.name} (new)` : host.name;
  const explicitName = ({ host }: DesiredHost): string | null => {
    const observation = observed.hosts.get(host.name);
    return host.nodeName ?? (observation?.kind === 'reached' ? observation.nodeName : null);
  };
  const explicitNames = new Set(desired.hosts.map(explicitName));
  const servers = [...observed.servers.values()];
  const members = servers.flatMap((server) => valueOr(server.members, []));
  const isNode = (name: string): boolean => servers.some(({ nodes }) => valueOr(nodes, null)?.has(name));
  const inferName = (entry: DesiredHost): string | null => {
    const member = members.find(({ addresses }) => addresses.includes(entry.host.address));
    const owners = new Set(
      servers.flatMap(({ nodes }) =>
        [...valueOr(nodes, [])].flatMap(([node, { addresses }]) =>
          addresses?.includes(entry.host.address) ? node : [],
        ),
      ),
    );
    const [owner] = owners.size === 1 ? owners : [];
    const assumedName = assumed(entry);
    // k3s lowercases the hostname, and inventory names often include a domain.
    const short = assumedName.toLowerCase().split('.')[0] ?? '';
    const name = member?.nodeName ?? [assumedName, short].find(isNode) ?? owner ?? assumedName;
    // An etcd member that matches no host may belong to this one, so the name is then uncertain.
    const isKnown = isNode(name) || members.every(({ nodeName }) => explicitNames.has(nodeName));
    return isKnown && !explicitNames.has(name) ? name : null;
  };
  const named = (entry: DesiredHost): Host => {
    const isUnreachable = observed.hosts.get(entry.host.name)?.kind === 'unreachable';
    const other = !observed.isLive ? assumed(entry) : isUnreachable ? inferName(entry) : null;
    return { ...entry.host, nodeName: explicitName(entry) ?? other };
  };
  const hosts = desired.hosts.map((entry) => ({ ...entry, host: named(entry) }));
  const result = { ...desired, hosts };
  if (!observed.isLive) namedStates.set(desired, result);
  return { ...state, desired: result };
}

/** The node name to use for a host that was not observed. */
export function assumedNodeName(host: Host): string {
  return host.nodeName ?? host.name;
}
