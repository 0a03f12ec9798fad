import { memoize } from '#core/cache/memoize.js';
import type { Datastore } from '#core/fleet/fleet.js';
import { haveDifferentCas } from '../certificates/ca-rotation.js';
import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';

// Estimates which hosts are the cluster's etcd voters. That is easy while a server returns the member list, but in an
// outage only the hosts' files and the inventory are left.
//
// For example, no API server responds. n1 and n2 have the cluster's etcd datastore, the declared server n3 is
// unreachable, and so is the declared agent n4. n1 and n2 are `certain`, n3 is `expected` as well, and n4 is only
// `possible`.

/**
 * Which hosts vote in the managed cluster. With a trusted member list, the three lists are equal. Without one, each
 * includes the one before it.
 */
export interface Membership {
  readonly datastore: Datastore | null;
  /** Listed as voters, or seen to hold this cluster's etcd datastore. Only these may be started to regain quorum. */
  readonly certain: readonly HostFacts[];
  /** The declared servers too. They estimate the size of the cluster, and never justify a reset. */
  readonly expected: readonly HostFacts[];
  /** Every host that is not ruled out. A reset must fence them all. */
  readonly possible: readonly HostFacts[];
}

export const estimateMembership = memoize((facts: Facts): Membership => {
  const { hosts, members } = facts;
  const { datastore } = members;
  if (members.voters.length > 0 && members.untrustedReason === null) {
    const listed = new Set(members.voters.map((member) => members.hostOf(member)));
    const voters = hosts.filter(({ name }) => listed.has(name));
    return { datastore, certain: voters, expected: voters, possible: voters };
  }
  const possible = hosts.filter((host) => mayBeServer(host) && !host.isSuperseded);
  const holdsData = (host: HostFacts): boolean => host.hasEtcdDatastore || (members.isSqlite && host.isOnSqlite);
  const expected = possible.filter((host) => host.desiredRole === 'server' || holdsData(host));
  const certain = expected.filter((host) => isObserved(host) && host.hasEtcdDatastore && !isForeign(facts, host));
  return { datastore, certain, expected, possible };
});

/**
 * Whether the host may be a server of this cluster, of the one before a recovery, or of another. The inventory rules
 * nothing out, because a committed demotion may never have been applied.
 */
export function mayBeServer(host: HostFacts): boolean {
  // A host gets the role file of an agent only after its member has been removed.
  const isRuledOut = isObserved(host) || host.runningRole === 'agent' || host.current?.roleFile === 'agent';
  return hasSignOfServer(host) || !isRuledOut;
}

/** The inventory or the host itself suggests that it is, or has been, a server. */
export function hasSignOfServer(host: HostFacts): boolean {
  if (host.runningRole === 'agent') return false;
  const roles = [host.host.role, host.entry.before?.role, host.current?.roleFile];
  return roles.includes('server') || host.hasServerData || host.isUp('server');
}

/** The host was reached, and its services and datastore could be read. */
export function isObserved(host: HostFacts): boolean {
  return host.current !== null && host.unknownState === null;
}

/** Whether the host serves another cluster, is superseded, or has a datastore with another identity or CA. */
export function isForeign(facts: Facts, host: HostFacts): boolean {
  if (facts.members.servesForeignCluster(host.name) || host.isSuperseded) return true;
  if (!host.hasEtcdDatastore || host.runningRole === 'agent') return false;
  return hasForeignCa(facts, host) || hasForeignIdentity(facts, host);
}

/**
 * The record of the identity can outlive its datastore, and a reinstalled host has none. A cluster that such a host has
 * bootstrapped still has a CA of its own, which differs from that of the servers that are known to be the cluster's.
 */
function hasForeignCa({ members, hosts }: Facts, host: HostFacts): boolean {
  const hasRecordedIdentity = ({ current }: HostFacts): boolean => current?.clusterId != null;
  const isKnownServer = (other: HostFacts): boolean => {
    if (members.isApiUp) return members.servesApi(other.name);
    // In an outage, the servers with a recorded identity count, but only against a host that has none.
    if (hasRecordedIdentity(host)) return false;
    return other.hasEtcdDatastore && other.runningRole !== 'agent' && hasRecordedIdentity(other);
  };
  const servers = hosts.filter((other) => isKnownServer(other) && other.current?.serverCa !== undefined);
  return servers.length > 0 && servers.every(({ current }) => haveDifferentCas(current, host.current));
}

function hasForeignIdentity({ members, hosts }: Facts, host: HostFacts): boolean {
  const recorded = host.current?.clusterId ?? null;
  if (recorded === null) return false;
  if (members.isApiUp) {
    return recorded !== members.identity && !members.servesApi(host.name);
  }
  // In an outage, an identity is foreign if more servers have recorded another. An agent may have the file of another
  // cluster, so it does not count.
  const identities = hosts.filter(hasSignOfServer).flatMap(({ current }) => current?.clusterId ?? []);
  const copies = Map.groupBy(identities, (identity) => identity);
  const ownCount = copies.get(recorded)?.length ?? 0;
  return [...copies.values()].some(({ length }) => length > ownCount);
}

/** The hosts whose `state.db` may be the cluster's. The role file tells the server from a host with a stale one. */
export function findSqliteServers(facts: Facts): readonly HostFacts[] {
  const { possible } = estimateMembership(facts);
  const hosts = possible.filter((host) => host.isOnSqlite && !isForeign(facts, host));
  const adopted = hosts.filter(({ current }) => current?.roleFile === 'server');
  if (adopted.length > 0) return adopted;
  // In a managed cluster, the server has that role file, so it may be one of the hosts that were not observed.
  const hasRoleFiles = facts.hosts.some(({ hasRoleFile }) => hasRoleFile);
  if (hasRoleFiles && !possible.every(isObserved)) return [];
  // The inventory may have been edited before the adoption, so a host that still tries to serve counts as well.
  return hosts.filter((host) => host.desiredRole === 'server' || host.isUp('server'));
}
