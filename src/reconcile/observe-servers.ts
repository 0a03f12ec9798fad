import type { LimitFunction } from 'p-limit';
import type { ClusterApi } from '../cluster/cluster.js';
import type { Depth } from '../cluster/observe.js';
import type { Host } from '../fleet/fleet.js';
import { declaredServers } from '../state/host-index.js';
import { isNamedLike } from '../state/node-evidence.js';
import { type Observation, type ServerObservation, valueOr } from '../state/observation.js';
import type { Desired } from '../state/state.js';

/**
 * Every server is asked for its identity, members and readiness. The Nodes are the same on all servers of a cluster, and
 * the planner reads them from the first declared one, so only that one lists them. Nothing is kept from earlier
 * observations.
 *
 * A node password matters only for a Node that is not Ready, that of a former server, or one that nothing else ties to its
 * host. A plan predicts such states, so the observation `isFirst` has the passwords in any case.
 */
export async function observeServers(
  serving: readonly Host[],
  desired: Desired,
  cluster: Pick<ClusterApi, 'observe'>,
  limit: LimitFunction,
  isFirst: boolean,
  hosts: Observation['hosts'] = new Map(),
): Promise<Observation['servers']> {
  const declared = declaredServers(desired.hosts).map(({ host }) => host);
  const lead = serving.find((host) => declared.includes(host)) ?? serving[0];
  const query = (hosts: readonly Host[], depthOf: (host: Host) => Depth): Promise<[string, ServerObservation][]> =>
    limit.map(hosts, async (host) => [host.name, await cluster.observe(host, depthOf(host))]);
  const first = new Map(await query(serving, (host) => (host !== lead ? 'own' : isFirst ? 'all' : 'nodes')));
  const listed = first.get(lead?.name ?? '');
  const isIncomplete = (host: Host): boolean => {
    const server = first.get(host.name);
    if (server?.identity.kind !== 'known' || listed === undefined) return false;
    if (host === lead) return !isFirst && (mayNeedPasswords(server) || hasUnconfirmedName(server, desired, hosts));
    return (
      server.nodes.kind === 'unknown' && (listed.nodes.kind === 'unknown' || clusterOf(server) !== clusterOf(listed))
    );
  };
  return new Map([...first, ...(await query(serving.filter(isIncomplete), () => 'all'))]);
}

/** A restored cluster keeps its identity, but has other members. */
function clusterOf({ identity, members }: ServerObservation): string {
  return [
    valueOr(identity, ''),
    ...valueOr(members, [])
      .map(({ name }) => name)
      .sort(),
  ].join();
}

function mayNeedPasswords({ nodes, members }: ServerObservation): boolean {
  const isMember = (name: string): boolean => valueOr(members, null)?.some(({ nodeName }) => nodeName === name) ?? true;
  return [...valueOr(nodes, [])].some(([name, node]) => !node.ready || (node.hasServerMetadata && !isMember(name)));
}

/** On a mesh, neither the inventory name nor the address of a host need match its Node. */
function hasUnconfirmedName({ nodes }: ServerObservation, desired: Desired, hosts: Observation['hosts']): boolean {
  const users = Map.groupBy(desired.hosts, ({ host }) => host.address);
  return desired.hosts.some((entry) => {
    const { name, nodeName, address } = entry.host;
    const current = hosts.get(name);
    const reported = current?.kind === 'reached' ? current.nodeName : null;
    if (nodeName !== null || reported === null || isNamedLike(entry, reported)) return false;
    const node = valueOr(nodes, null)?.get(reported);
    return node !== undefined && !(node.addresses?.includes(address) && users.get(address)?.length === 1);
  });
}
