import type { LimitFunction } from 'p-limit';
import type { ClusterApi } from '../../cluster/cluster.js';
import type { Topic } from '../../cluster/observe.js';
import type { Host } from '../../fleet/fleet.js';
import type { Hosts } from '../../hosts/hosts.js';
import { type Desired, declaredServers } from '../../state/desired.js';
import { isNamedLike } from '../../state/node-names/evidence.js';
import type { ServerObservation } from '../../state/observed/cluster.js';
import { valueOr } from '../../state/observed/known.js';
import type { Observation } from '../../state/observed/observation.js';
import { isInQuorum } from '../../state/observed/status-evidence.js';

// Each question costs a kubectl process, so a server is asked only what no other answer implies. Every server reports
// its own member list and readiness. The identity, the last-applied record and the Nodes are the same on all servers of
// a cluster, so only the lead server, which is the first declared one, reports those.
//
// For example, n2 is ready and lists the same members as the lead server n1, so it serves n1's cluster. n3 is not
// ready, so it is also asked which cluster it serves.

/** The previous answers of the servers, in a run that has held the lock since. */
export interface EarlierAnswers {
  readonly servers: Observation['servers'];
  /** The run has not written the last-applied record since. */
  readonly keepsRecord: boolean;
  /** No step has changed a server since, and the next steps do not depend on the servers' health. */
  readonly keepsHealth: boolean;
}

/**
 * Queries the API of each of the running servers in `serving`.
 * @param isFirst Set before a run's first step, for the observation that its whole plan is made from.
 * @param hosts The hosts' own observations, which show whether node passwords are needed to tell them apart.
 */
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
    hasDownOrDemotedNode(server) || hasUnconfirmedName(server, desired, hosts);

  // If the servers' health may be kept, one question about the Nodes is enough.
  if (earlier?.keepsHealth) {
    const updated = await updateNodes(serving, lead, earlier, cluster);
    if (updated !== null && ![...updated.values()].some(needsPasswords)) return updated;
  }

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

  // The lead server is queued first, because the others hold their place in `limit` while they wait for its answer.
  const pendingLead = limit(observeLead);
  const answers = await limit.map(serving, async (host) => {
    if (host === lead) return [host.name, await pendingLead] as const;
    const own = await cluster.observe(host, ['members', 'ready']);
    const ofLead = await pendingLead;
    let server = await withIdentity(host, own, ofLead, cluster);
    const isCoveredByLead = ofLead.nodes.kind === 'known' && clusterKey(server) === clusterKey(ofLead);
    if (server.identity.kind === 'known' && !isCoveredByLead) server = await cluster.observe(host);
    return [host.name, server] as const;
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
  // The topic `objects` is the cluster's identity and its last-applied record.
  const { identity, record, kubectlError } = isSame ? reference : await cluster.observe(host, ['objects']);
  if (kubectlError === undefined) return { ...server, identity, record };
  return { ...server, identity, record, kubectlError };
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

/**
 * Equal for the servers of one cluster. The identity is not enough: a restored cluster keeps it, with other members.
 */
function clusterKey(server: ServerObservation): string {
  return `${valueOr(server.identity, '')} ${memberNames(server)}`;
}

/** The sorted names as one string, for comparison. */
export function memberNames({ members }: ServerObservation): string {
  return valueOr(members, [])
    .map(({ name }) => name)
    .sort()
    .join();
}

/** The planner may need the node password of a Node that is not Ready, and of a former server's Node. */
function hasDownOrDemotedNode({ nodes, members }: ServerObservation): boolean {
  const hasLeftEtcd = (name: string): boolean =>
    members.kind === 'known' && !members.value.some(({ nodeName }) => nodeName === name);
  return [...valueOr(nodes, [])].some(([name, node]) => !node.ready || (node.hasServerMetadata && hasLeftEtcd(name)));
}

/**
 * Whether some host reports a node name that only its node password can confirm. On a mesh, neither the inventory name
 * nor the address of a host need match its Node.
 */
function hasUnconfirmedName({ nodes }: ServerObservation, desired: Desired, hosts: Observation['hosts']): boolean {
  const hostsByAddress = Map.groupBy(desired.hosts, ({ host }) => host.address);
  return desired.hosts.some((entry) => {
    const { name, nodeName: declaredName, address } = entry.host;
    const current = hosts.get(name);
    const reportedName = current?.kind === 'reached' ? current.nodeName : null;
    if (declaredName !== null || reportedName === null || isNamedLike(entry, reportedName)) return false;
    const node = valueOr(nodes, null)?.get(reportedName);
    if (node === undefined) return false;
    const isConfirmedByAddress = node.addresses?.includes(address) && hostsByAddress.get(address)?.length === 1;
    return !isConfirmedByAddress;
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
