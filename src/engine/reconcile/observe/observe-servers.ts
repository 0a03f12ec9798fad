// Queries the Kubernetes API of each running server. Every query costs a kubectl process, so a server is asked only
// for what the other answers do not imply.
//
// Every server reports its own readiness and its list of etcd members. Three things are the same on all servers of a
// cluster: the Nodes, the identity (the UID of kube-system), and the record (the ConfigMap that holds the last applied
// commit). Normally only one server, the lead, is asked for those.
//
// For example, n2 is ready and lists the same members as the lead n1. So it serves n1's cluster, and n1's identity and
// record are copied to it. n3 is not ready, so it is asked for its own identity and record.

import type { LimitFunction } from 'p-limit';
import type { ClusterApi } from '#adapters/kubernetes/cluster.js';
import type { Topic } from '#adapters/kubernetes/observe.js';
import type { Host } from '#core/fleet/fleet.js';
import { type Desired, declaredServers } from '#core/state/desired.js';
import type { ServerObservation } from '#core/state/observed/cluster.js';
import { valueOr } from '#core/state/observed/known.js';
import type { Observation } from '#core/state/observed/observation.js';
import { needsNodePasswords } from './node-passwords.js';

/** The answers of each server, by its inventory name. */
type Answers = Observation['servers'];

/** `observe(host, topics)` runs one query for each topic. Without topics, it runs every query. */
type Api = Pick<ClusterApi, 'observe'>;

/** The previous answers of the servers, in a run that has held the cluster lock since. */
export interface EarlierAnswers {
  readonly servers: Answers;
  /** Their record may be reused, because the run has not written it since. */
  readonly keepsRecord: boolean;
  /** Their readiness and members may be reused: no step has changed a server, and the next step is harmless. */
  readonly keepsHealth: boolean;
}

interface ServerQueryContext {
  readonly desired: Desired;
  /** What the hosts have reported over SSH. */
  readonly hosts: Observation['hosts'];
  readonly cluster: Api;
  /** Limits how many servers are queried at the same time. */
  readonly limit: LimitFunction;
  /** The run has not completed a step yet, so its whole plan will be made from this observation. */
  readonly isFirst: boolean;
  /** Set between the steps of a run that may reuse answers. */
  readonly earlier?: EarlierAnswers | undefined;
}

/** Queries the hosts in `running`, which are those that run a k3s server. */
export async function observeServers(running: readonly Host[], context: ServerQueryContext): Promise<Answers> {
  const { desired, hosts, cluster, limit, earlier } = context;
  // The lead is preferably a host that the inventory declares as a server.
  const declared = declaredServers(desired.hosts).map(({ host }) => host);
  const lead = running.find((host) => declared.includes(host)) ?? running[0];
  if (lead === undefined) return new Map();

  // The shortcut: ask only the lead. It reads no node passwords, so its result is dropped if those are needed.
  if (earlier?.keepsHealth) {
    const refreshed = await refreshEarlierAnswers(running, lead, earlier, cluster);
    const isSufficient = (server: ServerObservation): boolean => !needsNodePasswords(server, desired, hosts);
    if (refreshed !== null && [...refreshed.values()].every(isSufficient)) return refreshed;
  }

  // The other servers occupy a slot of `limit` while they wait for the lead's answer. If the lead were not queued
  // first, they could fill every slot and deadlock.
  const pendingLead = limit(() => observeLead(lead, context));
  const answers = await limit.map(running, async (host) => {
    const answer = host === lead ? pendingLead : observeOtherServer(host, pendingLead, cluster);
    return [host.name, await answer] as const;
  });
  return new Map(answers);
}

async function observeLead(lead: Host, context: ServerQueryContext): Promise<ServerObservation> {
  const { desired, hosts, cluster, isFirst, earlier } = context;
  // A plan also predicts later states, in which the node passwords may matter. So the first observation reads it all.
  if (isFirst) return cluster.observe(lead);

  const previous = earlier?.keepsRecord ? earlier.servers.get(lead.name) : undefined;
  const own = await cluster.observe(lead, ['nodes', 'members', 'ready']);
  const server = await addIdentityAndRecord(lead, own, previous, cluster);

  const isApiUp = server.identity.kind === 'known';
  if (isApiUp && needsNodePasswords(server, desired, hosts)) {
    // The passwords arrive as a field of each Node. The members are read again so that they are as recent as the Nodes.
    const { nodes, members } = await cluster.observe(lead, ['nodes', 'members', 'passwords']);
    return { ...server, nodes, members };
  }
  return server;
}

async function observeOtherServer(
  host: Host,
  pendingLead: Promise<ServerObservation>,
  cluster: Api,
): Promise<ServerObservation> {
  const own = await cluster.observe(host, ['members', 'ready']);
  const lead = await pendingLead;
  const server = await addIdentityAndRecord(host, own, lead, cluster);

  // If the lead could not list the Nodes, or serves another cluster, this server is asked for everything.
  const isApiUp = server.identity.kind === 'known';
  const hasLeadListedItsNodes = lead.nodes.kind === 'known' && isSameCluster(server, lead);
  if (isApiUp && !hasLeadListedItsNodes) return cluster.observe(host);
  return server;
}

/** Copies the identity and the record from `reference` if possible, and otherwise asks `host` for them. */
async function addIdentityAndRecord(
  host: Host,
  server: ServerObservation,
  reference: ServerObservation | undefined,
  cluster: Api,
): Promise<ServerObservation> {
  const mayCopy = reference !== undefined && mayCopyFrom(server, reference);
  // The topic `objects` is the identity and the record.
  const { identity, record, kubectlError, sshError } = mayCopy ? reference : await cluster.observe(host, ['objects']);
  if (sshError !== undefined) return { ...server, identity, record, sshError };
  if (kubectlError === undefined) return { ...server, identity, record };
  return { ...server, identity, record, kubectlError };
}

/**
 * Whether the identity and the record of `reference` are known, and hold for `server` too. k3s gives each etcd member a
 * random name, so a ready server that lists the same members belongs to the same etcd cluster.
 */
function mayCopyFrom(server: ServerObservation, reference: ServerObservation): boolean {
  const areKnown = [server.members, reference.identity, reference.record].every(({ kind }) => kind === 'known');
  return areKnown && valueOr(server.ready, false) && memberListKey(server) === memberListKey(reference);
}

/**
 * Returns the earlier answers with the lead's current Nodes and record. Returns null if the lead does not report those,
 * or if some running server was not a ready server of the lead's cluster in the earlier answers.
 */
async function refreshEarlierAnswers(
  running: readonly Host[],
  lead: Host,
  { servers, keepsRecord }: EarlierAnswers,
  cluster: Api,
): Promise<Answers | null> {
  const earlierLead = servers.get(lead.name);
  if (earlierLead === undefined) return null;
  const stillRunning = [...servers].filter(([name]) => running.some((host) => host.name === name));
  const reusable = stillRunning.filter(([, server]) => mayCopyFrom(server, earlierLead));
  if (reusable.length < running.length) return null;

  const topics: readonly Topic[] = keepsRecord ? ['nodes'] : ['nodes', 'objects'];
  const current = await cluster.observe(lead, topics);
  const { nodes } = current;
  const record = keepsRecord ? earlierLead.record : current.record;
  if (nodes.kind === 'unknown' || record.kind === 'unknown') return null;
  return new Map(reusable.map(([name, server]) => [name, { ...server, nodes, record }]));
}

/** The identity alone is not enough: a cluster that was restored from a snapshot keeps it, but has other members. */
function isSameCluster(a: ServerObservation, b: ServerObservation): boolean {
  return valueOr(a.identity, '') === valueOr(b.identity, '') && memberListKey(a) === memberListKey(b);
}

/** A string that is equal for two servers that list the same etcd members. */
export function memberListKey({ members }: ServerObservation): string {
  const names = valueOr(members, []).map(({ name }) => name);
  return names.sort().join();
}
