import type { Host } from '#core/fleet/fleet.js';
import { namesOf } from '#core/text/lists.js';
import { type DesiredHost, declaredServers } from '../desired.js';
import type { Member, ServerObservation } from '../observed/cluster.js';
import type { ReachedHost } from '../observed/host.js';
import { valueOr } from '../observed/known.js';
import {
  hasRecoveryRecord,
  hasSqlite,
  isServerWithDatastore,
  listReachedHosts,
  type NamedHost,
  type State,
} from './datastore-hosts.js';

// Finds the servers whose datastores conflict with a restored copy of the cluster. An apply that took the copy for the
// cluster would set those datastores aside, so the operator has to choose instead. A copy has the same identity as its
// original, so only its etcd member list gives it away.
//
// For example, n1 is restored from a disk image of the time when it was the only member, and responds while n2 and n3
// are stopped. It does not list them, so their datastores conflict with it.
//
// Hosts are given by inventory name. An *unlisted* host is one that is missing from the member list.

/** Whether the operator has already decided against the host's datastore, with `fleet-role recover` or `rejoin`. */
type IsDiscarded = (name: string) => boolean;

/** The cluster that responds, and may be a copy. */
interface RespondingCluster {
  /** What its API servers report. */
  readonly responses: readonly ServerObservation[];
  /** What was found on their hosts. */
  readonly hosts: readonly ReachedHost[];
  /** Empty on SQLite, and if no server returned the list. */
  readonly members: readonly Member[];
}

// --- While the cluster responds

/** The servers that the cluster on `servers` does not list, if that suggests that it runs from a restored copy. */
export function findServersMissingFromCopy(
  state: State,
  servers: readonly string[],
  isDiscarded: IsDiscarded,
): readonly string[] {
  const cluster = readRespondingCluster(state, servers);
  const { members } = cluster;
  // Without a member list there is nothing to compare, except on SQLite, which has no members.
  if (members.length === 0 && !cluster.hosts.some(hasSqlite)) return [];

  const selectUnlisted = (entries: readonly DesiredHost[]): readonly Host[] =>
    entries
      .map(({ host }) => host)
      .filter((host) => !isListed(host, members) && !servers.includes(host.name) && !isDiscarded(host.name));
  const hasData = (host: Host): boolean => hasDatastoreOfCluster(state, host, cluster);
  const declared = declaredServers(state.desired.hosts);

  // 1. A declared server responds. A minority of unlisted servers has merely been removed from etcd while it was down.
  //    They conflict only if they are at least as many as the members, as n2 and n3 are in the example.
  if (declared.some(({ host }) => servers.includes(host.name))) {
    const unlisted = selectUnlisted(declared).filter(hasData);
    return unlisted.length >= members.length ? namesOf(unlisted) : [];
  }

  // 2. The cluster responds only on hosts that are not declared as servers, so even one unlisted server conflicts.
  if (members.length !== 1) return namesOf(selectUnlisted(declared).filter(hasData));

  // 3. It also has a single member, as a snapshot has that was restored on an agent. The real server need not be a
  //    declared one, because the inventory may already contain its demotion, which no apply has carried out yet.
  const unlisted = selectUnlisted(state.desired.hosts).filter(hasData);
  if (unlisted.length > 0) return namesOf(unlisted);
  return findServersKnownFromNodes(selectUnlisted(declared), cluster);
}

function readRespondingCluster({ observed }: State, servers: readonly string[]): RespondingCluster {
  const responses = servers.flatMap((name) => observed.servers.get(name) ?? []);
  const hosts = servers.flatMap((name) => observed.hosts.get(name) ?? []).filter((host) => host.kind === 'reached');
  const memberLists = responses.map(({ members }) => valueOr(members, []));
  return { responses, hosts, members: memberLists.find((list) => list.length > 0) ?? [] };
}

function isListed({ nodeName, address }: Host, members: readonly Member[]): boolean {
  return members.some((member) => member.nodeName === nodeName || member.addresses.includes(address));
}

/** Whether the host could start as a server with the cluster's identity or, if it has recorded none, with its CA. */
function hasDatastoreOfCluster({ observed }: State, { name }: Host, cluster: RespondingCluster): boolean {
  const host = observed.hosts.get(name);
  if (host?.kind !== 'reached' || !mayStartAsServer(host)) return false;
  const { clusterId, serverCa } = host;
  if (clusterId !== null) return cluster.responses.some(({ identity }) => valueOr(identity, null) === clusterId);
  return serverCa !== undefined && cluster.hosts.some((server) => server.serverCa === serverCa);
}

function mayStartAsServer(host: ReachedHost): boolean {
  const allowsServer = host.roleFile === null || host.roleFile === 'server';
  return allowsServer && isServerWithDatastore(host);
}

/**
 * The real servers may be unreachable, so that their datastores cannot be seen. A restored snapshot still has their
 * Nodes. For example, the agent n4 responds as the only member, and its Nodes n1, n2 and n3 have the labels of servers.
 */
function findServersKnownFromNodes(unlisted: readonly Host[], cluster: RespondingCluster): readonly string[] {
  // A cluster that `fleet-role recover` has rebuilt from one server looks the same, but was restored on purpose.
  if (cluster.hosts.some(hasRecoveryRecord)) return [];
  const nodes = cluster.responses.map((each) => valueOr(each.nodes, null)).find((each) => each !== null);
  const withServerNode = unlisted.filter(({ name, nodeName }) => nodes?.get(nodeName ?? name)?.hasServerMetadata);
  // One such Node proves nothing, because an ordinary removal from etcd also leaves the labels on the Node at first.
  return withServerNode.length > 1 ? namesOf(withServerNode) : [];
}

// --- While the cluster does not respond

/**
 * A stopped server whose database lists no other member may be a copy. Returns that host and the other servers with the
 * same cluster identity, because none of them may be started until the operator has chosen.
 */
export function findConflictsWithStoppedCopy(state: State, isDiscarded: IsDiscarded): readonly string[] {
  const hosts = listReachedHosts(state).filter((host) => mayStartAsServer(host) && !isDiscarded(host.name));
  const copy = hosts.find(({ isOnlyMember }) => isOnlyMember);
  if (copy === undefined || copy.clusterId === null) return [];

  // The cluster may really have shrunk to one declared server, n1. A declared agent, n2, whose datastore still lists
  // other members has then merely been removed from etcd while it was down.
  const declared = declaredServers(state.desired.hosts).map(({ host }) => host.name);
  const wasRemoved = ({ name, isOnlyMember }: NamedHost): boolean =>
    declared.includes(copy.name) && !declared.includes(name) && !isOnlyMember;
  const others = hosts.filter((host) => host !== copy && host.clusterId === copy.clusterId && !wasRemoved(host));
  return others.length === 0 ? [] : namesOf([copy, ...others]);
}
