import type { LimitFunction } from 'p-limit';
import type { ClusterApi } from '../cluster/cluster.js';
import type { Topic } from '../cluster/observe.js';
import type { Host } from '../fleet/fleet.js';
import type { Hosts } from '../hosts/hosts.js';
import { declaredServers } from '../state/host-index.js';
import { isNamedLike } from '../state/node-evidence.js';
import { type Observation, type ServerObservation, valueOr } from '../state/observation.js';
import type { Desired } from '../state/state.js';
import { isInQuorum } from '../state/status-evidence.js';

// Each question costs a kubectl process, so a server is asked only what no other answer implies. Every server reports its
// own member list and readiness. The identity, the last-applied record and the Nodes are the same on all servers of a
// cluster, so only the lead server, which is the first declared one, reports those.
//
// For example, n2 is ready and lists the same members as the lead server n1, so it serves n1's cluster. n3 is not ready,
// so it is also asked which cluster it serves.

/** The previous answers of the servers, in a run that has held the lock since. */
export interface EarlierAnswers {
  readonly servers: Observation['servers'];
  /** The run has not written the last-applied record since. */
  readonly keepsRecord: boolean;
  /** No step has changed a server since, and the next steps do not depend on the servers' health. */
  readonly keepsHealth: boolean;
}

/** `isFirst` is set for the observation that a plan is made from. */
export async function observeServers(
  serving: readonly Host[],
  desired: Desired,
  cluster: Pick<ClusterApi, 'observe'>,
  limit: LimitFunction,
  isFirst: boolean,
  hosts: Observation['hosts'] = new Map(),
  earlier?: EarlierAnswers,
): Promise<Observation['servers']> {
  const declared = declaredServers(desired.hosts).map(({ host }) => host);
  const lead = serving.find((host) => declared.includes(host)) ?? serving[0];
  if (lead === undefined) return new Map();
  const needsPasswords = (server: ServerObservation): boolean =>
    mayNeedPasswords(server) || hasUnconfirmedName(server, desired, hosts);
  const observeLead = async (): Promise<ServerObservation> => {
    // A plan predicts states in which a node password matters, so its observation has the passwords in any case.
    if (isFirst) return cluster.observe(lead);
    const previous = earlier?.keepsRecord ? earlier.servers.get(lead.name) : undefined;
    const own = await cluster.observe(lead, ['nodes', 'members', 'ready']);
    const server = await withIdentity(lead, own, previous, cluster);
    if (server.identity.kind === 'unknown' || !needsPasswords(server)) return server;
    const { nodes, members } = await cluster.observe(lead, ['nodes', 'members', 'passwords']);
    return { ...server, nodes, members };
  };
  const updated = earlier?.keepsHealth ? await updateNodes(serving, lead, earlier, cluster) : null;
  if (updated !== null && ![...updated.values()].some(needsPasswords)) return updated;

  const leadAnswer = limit(observeLead);
  const answers = await limit.map(serving, async (host) => {
    if (host === lead) return [host.name, await leadAnswer] as const;
    const own = await cluster.observe(host, ['members', 'ready']);
    const listed = await leadAnswer;
    const server = await withIdentity(host, own, listed, cluster);
    const hasOtherNodes = listed.nodes.kind === 'unknown' || clusterOf(server) !== clusterOf(listed);
    return [
      host.name,
      server.identity.kind === 'known' && hasOtherNodes ? await cluster.observe(host) : server,
    ] as const;
  });
  return new Map(answers);
}

/**
 * k3s gives each etcd member a random name, so a ready server that lists the same members as `reference` uses the same
 * datastore. Any other server has to say for itself which cluster it serves.
 */
async function withIdentity(
  host: Host,
  server: ServerObservation,
  reference: ServerObservation | undefined,
  cluster: Pick<ClusterApi, 'observe'>,
): Promise<ServerObservation> {
  const isSame = reference !== undefined && sharesDatastore(server, reference);
  const { identity, record, kubectlError } = isSame ? reference : await cluster.observe(host, ['objects']);
  return { ...server, identity, record, ...(kubectlError !== undefined && { kubectlError }) };
}

function sharesDatastore(server: ServerObservation, reference: ServerObservation): boolean {
  const areAnswered = [server.members, reference.identity, reference.record].every(({ kind }) => kind === 'known');
  return areAnswered && valueOr(server.ready, false) && memberNames(server) === memberNames(reference);
}

/** The earlier answers with the current Nodes and record. Null unless they showed one cluster of ready servers. */
async function updateNodes(
  serving: readonly Host[],
  lead: Host,
  { servers, keepsRecord }: EarlierAnswers,
  cluster: Pick<ClusterApi, 'observe'>,
): Promise<Observation['servers'] | null> {
  const previous = servers.get(lead.name);
  if (previous === undefined) return null;
  const healthy = [...servers].filter(
    ([name, server]) => serving.some((host) => host.name === name) && sharesDatastore(server, previous),
  );
  if (healthy.length < serving.length) return null;
  const topics: readonly Topic[] = keepsRecord ? ['nodes'] : ['nodes', 'objects'];
  const current = await cluster.observe(lead, topics);
  const { record } = keepsRecord ? previous : current;
  if (current.nodes.kind === 'unknown' || record.kind === 'unknown') return null;
  return new Map(healthy.map(([name, server]) => [name, { ...server, nodes: current.nodes, record }]));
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

/** A node password matters for a Node that is not Ready, and for that of a former server. */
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

/** If every API server has timed out, only etcd itself shows whether they are busy or the cluster has lost quorum. */
export async function withEtcdLeaders(
  serving: readonly Host[],
  servers: Observation['servers'],
  hosts: Pick<Hosts, 'probeDatastore'>,
): Promise<Observation['servers']> {
  if ([...servers.values()].some(({ identity }) => identity.kind === 'known')) return servers;
  const probed = new Map(servers);
  await Promise.all(
    serving.map(async (host) => {
      const server = servers.get(host.name);
      if (server?.ready.kind !== 'unknown' || server.kubectlError !== undefined) return;
      if (isInQuorum(await hosts.probeDatastore(host))) probed.set(host.name, { ...server, hasEtcdLeader: true });
    }),
  );
  return probed;
}
