import type { LimitFunction } from 'p-limit';
import type { ClusterApi } from '../cluster/cluster.js';
import type { Depth } from '../cluster/observe.js';
import type { Host } from '../fleet/fleet.js';
import { declaredServers } from '../state/host-index.js';
import { isNamedLike } from '../state/node-evidence.js';
import { type Observation, type ServerObservation, valueOr } from '../state/observation.js';
import type { Desired } from '../state/state.js';

/**
 * Every server is asked for its members and its readiness. The servers of one cluster have the same identity, record and
 * Nodes, so only the lead server, which is the first declared one, is asked for those. Nothing is kept from earlier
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
  const first = new Map(await query(serving, (host) => (host !== lead ? 'health' : isFirst ? 'all' : 'nodes')));
  const listed = first.get(lead?.name ?? '');
  await limit.map(serving, async (host) => {
    const own = first.get(host.name);
    if (host === lead || own === undefined || listed === undefined) return;
    const { identity, record, kubectlError } = isPeerOf(own, listed) ? listed : await cluster.observe(host, 'identity');
    first.set(host.name, { ...own, identity, record, ...(kubectlError !== undefined && { kubectlError }) });
  });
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

/**
 * k3s gives each etcd member a random name, so a ready server that lists the same members as the lead server uses the
 * same datastore. Any other server has to say for itself which cluster it serves.
 */
function isPeerOf(server: ServerObservation, lead: ServerObservation): boolean {
  const areAnswered = [server.members, lead.identity, lead.record].every(({ kind }) => kind === 'known');
  return areAnswered && valueOr(server.ready, false) && memberNames(server) === memberNames(lead);
}

/** A restored cluster keeps its identity, but has other members. */
function clusterOf(server: ServerObservation): string {
  return `${valueOr(server.identity, '')} ${memberNames(server)}`;
}

export function memberNames({ members }: ServerObservation): string {
  return valueOr(members, [])
    .map(({ name }) => name)
    .sort()
    .join();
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
