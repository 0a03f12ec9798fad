import type { Host } from '../../fleet/fleet.js';
import { namesOf } from '../../text/lists.js';
import { haveDifferentCas } from '../certificates/ca-rotation.js';
import type { ClusterState } from '../cluster-state.js';
import { type DesiredHost, declaredServers } from '../desired.js';
import { type ReachedHost, recoveryFilesOf } from '../observed/host.js';
import { valueOr } from '../observed/known.js';

// Finds conflicting datastores: two of them may each be the cluster's, and nothing shows which one is. An apply would
// set one of them aside, so the operator has to choose instead. Datastores conflict in two ways.
//
// 1. They belong to different clusters, and no host has recorded the cluster identity yet. The cluster that responds,
//    or has the most servers, may be one that a playbook bootstrapped by accident. What does tell the two apart is
//    that the older one still has a Node for each host that was reinstalled, while the newer one has none for a server
//    that never joined it.
//
//    For example, n1 and n2 are wiped, and a playbook creates a new cluster there. n3 has the only copy of the data,
//    but no quorum. The new cluster has no Node n3, so the datastore of n3 conflicts with it.
//
// 2. One is a restored copy of the other. A copy has the same identity, so only its member list gives it away.
//
//    For example, n1 is restored from an image of the time when it was the only member, and responds while n2 and n3
//    are stopped. It does not list them, so their datastores conflict with it.
//
// Hosts are given by inventory name. `servers` are the hosts on which the seemingly managed cluster responds.

type State = Pick<ClusterState, 'desired' | 'observed'>;
type NamedHost = ReachedHost & { readonly name: string };

/** Whether a recovery or a rejoin has already decided against the host's datastore. */
type IsDiscarded = (name: string) => boolean;

function listReachedHosts({ observed }: State): readonly NamedHost[] {
  return [...observed.hosts].flatMap(([name, host]) => (host.kind === 'reached' ? { name, ...host } : []));
}

function runsAgent({ services }: ReachedHost): boolean {
  return valueOr(services, null)?.agent.state === 'running';
}

function hasUsableDatastore({ datastore, tombstone }: ReachedHost): boolean {
  return valueOr(datastore, 'none') !== 'none' && !valueOr(tombstone, false);
}

function isServerWithDatastore(host: ReachedHost): boolean {
  return hasUsableDatastore(host) && !runsAgent(host);
}

function hasSqlite({ datastore }: ReachedHost): boolean {
  return valueOr(datastore, null) === 'sqlite';
}

function hasRecoveryRecord(host: ReachedHost): boolean {
  return recoveryFilesOf(host).record !== null;
}

// --- Different clusters

/** Whether the cluster on `later` was bootstrapped on hosts that had belonged to the cluster on `earlier`. */
export function hasSplitOff(state: State, later: readonly string[], earlier: readonly string[]): boolean {
  return (
    later.every((name) => hasNodeFor(state, earlier, name) === true) &&
    earlier.every((name) => hasNodeFor(state, later, name) === false)
  );
}

/** Whether the cluster that responds on `servers` has a Node for the host; null if it did not list its Nodes. */
function hasNodeFor({ desired, observed }: State, servers: readonly string[], name: string): boolean | null {
  const nodeName = desired.hosts.find(({ host }) => host.name === name)?.host.nodeName ?? name;
  const nodes = servers.map((each) => observed.servers.get(each)?.nodes).find((each) => each?.kind === 'known');
  return nodes?.value.has(nodeName) ?? null;
}

/** The other hosts whose datastore may be the real one, although a cluster responds on `servers`. */
export function findOtherClusterDatastores(state: State, servers: readonly string[]): readonly string[] {
  const reached = listReachedHosts(state);
  const responding = reached.filter(({ name }) => servers.includes(name));
  const agentCas = new Set(reached.filter(runsAgent).flatMap(({ trustedCa }) => trustedCa ?? []));
  const isTrustedByAgents = ({ serverCa }: ReachedHost): boolean => serverCa !== undefined && agentCas.has(serverCa);
  const lacksAgents = responding.every((host) => host.serverCa !== undefined && !isTrustedByAgents(host));

  const isConflicting = (host: NamedHost): boolean => {
    const sharesCa = responding.some((each) => each.serverCa !== undefined && !haveDifferentCas(each, host));
    if (host.serverCa !== undefined && sharesCa) return false;

    // The agent on such a host has joined the cluster that responds, so its Node proves nothing. Its datastore
    // conflicts unless its CA was issued later. That shows an accident of the installation, such as a first run without
    // a URL.
    if (isDisplacedServer(host) && !responding.some((each) => hasLaterCa(host, each))) return true;
    if (!isServerWithDatastore(host)) return false;
    if (hasNodeFor(state, servers, host.name) === false) return true;

    // The agents may trust this host's CA instead of the responding cluster's. An agent's CA can also belong to a
    // cluster that was bootstrapped by accident. Such a cluster responds, so consider only the servers that do not.
    const responds = state.observed.servers.get(host.name)?.identity.kind === 'known';
    return lacksAgents && isTrustedByAgents(host) && !responds;
  };
  return namesOf(reached.filter((host) => !responding.includes(host) && isConflicting(host)));
}

/**
 * A playbook has started an agent on a host that still has a server and its datastore. That happens if the inventory is
 * edited before the adoption, and the datastore may then be the only one with the cluster's data.
 */
export function isDisplacedServer(host: ReachedHost): boolean {
  const services = valueOr(host.services, null);
  if (services === null || services.server.state === 'absent') return false;
  return ['running', 'starting'].includes(services.agent.state) && hasUsableDatastore(host) && host.roleFile === null;
}

function hasLaterCa({ serverBundle: one }: ReachedHost, { serverBundle: other }: ReachedHost): boolean {
  return one !== undefined && other !== undefined && one.issuedAt > other.issuedAt;
}

/** For when no server responds: every host with a datastore, if these are not all of one cluster. */
export function findMixedDatastoresInOutage(state: State): readonly string[] {
  const hosts = listReachedHosts(state).filter(isServerWithDatastore);
  // A recovery record shows that a reset has chosen its survivor. A marker is not enough, because the survivor may have
  // lost its datastore since, and bootstrapped another.
  if (hosts.some(hasRecoveryRecord)) return [];
  // Adoption leaves a role file on the server of a SQLite cluster. That file does not outweigh an etcd datastore, which
  // all other code takes for the cluster's.
  if (hosts.every(hasSqlite) && hosts.some(({ roleFile }) => roleFile === 'server')) return [];
  const areMixed = hosts.some((one) => hosts.some((other) => haveDifferentCas(one, other)));
  return areMixed ? namesOf(hosts) : [];
}

// --- Restored copies

function mayStartAsServer(host: ReachedHost): boolean {
  return isServerWithDatastore(host) && (host.roleFile ?? 'server') === 'server';
}

/** The servers that the cluster on `servers` does not list, if that suggests that it runs from a restored copy. */
export function findServersMissingFromCopy(
  state: State,
  servers: readonly string[],
  isDiscarded: IsDiscarded,
): readonly string[] {
  const { desired, observed } = state;
  const responses = servers.flatMap((name) => observed.servers.get(name) ?? []);
  const members = responses.map((each) => valueOr(each.members, [])).find(({ length }) => length > 0) ?? [];
  const responding = servers
    .flatMap((name) => observed.hosts.get(name) ?? [])
    .filter((host) => host.kind === 'reached');
  // Without a member list there is nothing to compare, except on SQLite, which has no members.
  if (members.length === 0 && !responding.some(hasSqlite)) return [];

  const isUnlisted = ({ name, nodeName, address }: Host): boolean => {
    const isListed = members.some((member) => member.nodeName === nodeName || member.addresses.includes(address));
    return !isListed && !servers.includes(name) && !isDiscarded(name);
  };
  const unlistedAmong = (entries: readonly DesiredHost[]): readonly Host[] =>
    entries.map(({ host }) => host).filter(isUnlisted);
  const hasClusterData = ({ name }: Host): boolean => {
    const host = observed.hosts.get(name);
    if (host?.kind !== 'reached' || !mayStartAsServer(host)) return false;
    if (host.clusterId !== null) return responses.some(({ identity }) => valueOr(identity, null) === host.clusterId);
    return host.serverCa !== undefined && responding.some(({ serverCa }) => serverCa === host.serverCa);
  };

  // If a declared server responds, a few unlisted servers have merely been removed while they were down. They conflict
  // only if they are at least as many as the listed members.
  const declared = declaredServers(desired.hosts);
  if (declared.some(({ host }) => servers.includes(host.name))) {
    const unlisted = unlistedAmong(declared).filter(hasClusterData);
    return unlisted.length < members.length ? [] : namesOf(unlisted);
  }

  // No declared server responds, so a single unlisted one conflicts. If there is only one member, any host may be the
  // real server, because its demotion may be committed too.
  const hasOneMember = members.length === 1;
  const unlisted = unlistedAmong(hasOneMember ? desired.hosts : declared).filter(hasClusterData);
  if (unlisted.length > 0) return namesOf(unlisted);

  // A snapshot that was restored on an agent has one member, and still has the Nodes of the servers, which may be
  // unreachable. The survivor of a recovery looks the same, but its record explains that.
  if (!hasOneMember || responding.some(hasRecoveryRecord)) return [];
  const nodes = responses.map((each) => valueOr(each.nodes, null)).find((each) => each !== null);
  const former = unlistedAmong(declared).filter(
    ({ name, nodeName }) => nodes?.get(nodeName ?? name)?.hasServerMetadata,
  );
  return former.length > 1 ? namesOf(former) : [];
}

/**
 * For when the managed cluster does not respond, and a stopped server's database lists no other member. Returns that
 * host and the servers that it does not list, because none of them may be started until the operator has chosen.
 */
export function findConflictsWithStoppedCopy(state: State, isDiscarded: IsDiscarded): readonly string[] {
  const hosts = listReachedHosts(state).filter((host) => mayStartAsServer(host) && !isDiscarded(host.name));
  const copy = hosts.find(({ isOnlyMember }) => isOnlyMember);
  if (copy === undefined || copy.clusterId === null) return [];
  const declared = declaredServers(state.desired.hosts).map(({ host }) => host.name);
  // If the only member is a declared server, a declared agent whose datastore lists other members has merely been
  // removed while it was down.
  const wasRemoved = ({ name, isOnlyMember }: NamedHost): boolean =>
    declared.includes(copy.name) && !declared.includes(name) && !isOnlyMember;
  const others = hosts.filter((host) => host !== copy && host.clusterId === copy.clusterId && !wasRemoved(host));
  return others.length === 0 ? [] : namesOf([copy, ...others]);
}
