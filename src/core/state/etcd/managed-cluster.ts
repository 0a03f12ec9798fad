import type { Datastore } from '#core/fleet/fleet.js';
import type { ClusterState } from '../cluster-state.js';
import { type DesiredHost, declaredServers, hostsNamed } from '../desired.js';
import type { ServerObservation } from '../observed/cluster.js';
import { isSetUpAsAgent, type ReachedHost } from '../observed/host.js';
import { valueOr } from '../observed/known.js';
import type { Observation } from '../observed/observation.js';
import type { RecoveryHistory } from '../recovery/history.js';
import { rejoinTarget } from '../run-kind.js';
import { findMixedDatastoresInOutage, findOtherClusterDatastores, hasSplitOff } from './conflicting-datastores.js';
import { findConflictsWithStoppedCopy, findServersMissingFromCopy } from './restored-copies.js';
import { hasUnfinishedMigration } from './unfinished-migration.js';

// Decides which of the responding servers belong to the managed cluster. Servers are grouped by cluster identity and
// member names. The group whose identity most declared servers have recorded in their files is the managed cluster. If
// no group clearly wins, the cluster counts as not responding.
//
// For example, n1 is wiped, and a playbook bootstraps it again. n1 then responds with a new identity and one member,
// while n2 and n3 respond with the identity that both have recorded. n2 and n3 are the managed cluster, and n1 is a
// foreign one. That stays so if n2 and n3 are down: the only server that responds does not win by default.

/** The servers that report the same cluster identity and member list. */
export interface ServerGroup {
  readonly identity: string;
  /** Inventory names. */
  readonly hosts: readonly string[];
}

interface ClusterChoice {
  /** Null if no server responds, or if it is unclear which group is the managed cluster. */
  readonly managed: ServerGroup | null;
  /** All other groups. */
  readonly foreign: readonly ServerGroup[];
  /** The foreign groups that cannot be the managed cluster, even if that does not respond. */
  readonly ruledOut: readonly ServerGroup[];
  /** A record on a host or in a cluster shows which cluster is the managed one. */
  readonly isIdentityRecorded: boolean;
  /** The hosts whose datastore may be the cluster's and conflicts with another. If there is any, `managed` is null. */
  readonly conflictingDatastores: readonly string[];
}

/** By inventory name. */
type Servers = ReadonlyMap<string, ServerObservation>;

/** For each cluster identity, the number of hosts that have recorded it. */
type Votes = ReadonlyMap<string, number>;

export function chooseManagedCluster(state: ClusterState, recoveries: RecoveryHistory): ClusterChoice {
  const { desired, observed, intent } = state;
  const rejoined = rejoinTarget(intent);
  // The servers that a recovery has superseded take no part, and nor does an etcd that has only a part of the data.
  const takesPart = (name: string): boolean =>
    !recoveries.oldServers.has(name) && !hasUnfinishedMigration(observed, name);
  const servers = new Map([...observed.servers].filter(([name]) => takesPart(name)));
  const groups = groupServers(state, servers);

  const votes = countRecordedIdentities(desired.hosts, observed, rejoined);
  const isIdentityRecorded = votes.size > 0 || [...servers.values()].some(hasApplyRecord);
  const ruledOut = groups.filter((group) => isRuledOut(group, votes, observed));
  const remaining = groups.filter((group) => !ruledOut.includes(group));
  // Without any record, only the Nodes can show that one cluster was bootstrapped on the hosts of another.
  const isOffshoot = ({ hosts }: ServerGroup): boolean =>
    !isIdentityRecorded && remaining.some((other) => hasSplitOff(state, hosts, other.hosts));
  const candidates = remaining.filter((group) => !isOffshoot(group));
  const likeliest = findClearWinner(candidates, votes, rejoined);

  // A recovery, or the operator's rejoin of a server that responds, has already decided against its datastore.
  const isDiscarded = (name: string): boolean =>
    !recoveries.isCurrent(name) || recoveries.oldServers.has(name) || (name === rejoined && servers.has(name));
  const findConflicts = (): readonly string[] => {
    if (!observed.isLive) return [];
    const withCopy =
      likeliest === null
        ? findConflictsWithStoppedCopy(state, isDiscarded)
        : findServersMissingFromCopy(state, likeliest.hosts, isDiscarded);
    // A recorded identity tells different clusters apart, but not a copy from its original.
    if (withCopy.length > 0 || isIdentityRecorded) return withCopy;
    if (groups.length === 0) return findMixedDatastoresInOutage(state);
    return likeliest === null ? [] : findOtherClusterDatastores(state, likeliest.hosts);
  };
  const conflictingDatastores = findConflicts();

  const managed = conflictingDatastores.length > 0 ? null : likeliest;
  const foreign = groups.filter((group) => group !== managed);
  return { managed, foreign, ruledOut, isIdentityRecorded, conflictingDatastores };
}

/** A restored cluster keeps its identity, so member names are compared too. */
function groupServers({ desired, observed }: ClusterState, servers: Servers): readonly ServerGroup[] {
  const groups = new Map<string, { readonly identity: string; readonly hosts: string[] }>();
  for (const { host } of hostsNamed(desired.hosts, servers.keys())) {
    const server = servers.get(host.name);
    if (server?.identity.kind !== 'known') continue;
    const identity = server.identity.value;
    // A server without a member list counts with the first list of its identity.
    const listing = [server, ...servers.values()].find(
      (other) => other.members.kind === 'known' && valueOr(other.identity, null) === identity,
    );
    const members = listing === undefined ? [] : valueOr(listing.members, []);
    const memberNames = members.map(({ name, addresses }) => name || addresses.join());
    // A server that is restored from a disk image taken before the migration to etcd has the same identity, but no
    // member.
    const isOnSqlite = hasDatastore(observed, host.name, 'sqlite');
    const key = `${identity} ${isOnSqlite ? 'sqlite' : memberNames.sort().join()}`;
    const group = groups.get(key) ?? { identity, hosts: [] };
    group.hosts.push(host.name);
    groups.set(key, group);
  }
  return [...groups.values()];
}

/**
 * Counts the declared servers that have recorded each cluster identity, excluding the target of a rejoin. If none of
 * them is a managed server yet, the servers whose demotion is pending count instead.
 */
function countRecordedIdentities(hosts: readonly DesiredHost[], observed: Observation, rejoined: string | null): Votes {
  const credibleAmong = (entries: readonly DesiredHost[]): readonly ReachedHost[] =>
    entries.flatMap(({ host: { name } }) => {
      const current = observed.hosts.get(name);
      return current?.kind === 'reached' && name !== rejoined && !hasOutdatedIdentity(observed, name) ? current : [];
    });
  // An agent whose promotion is pending may have the file of another cluster.
  let counted = credibleAmong(declaredServers(hosts)).filter((host) => !isSetUpAsAgent(host));
  const hasManagedServer = counted.some(({ clusterId, roleFile }) => clusterId !== null || roleFile === 'server');
  if (observed.isLive && !hasManagedServer) {
    counted = credibleAmong(hosts).filter(
      ({ datastore, tombstone, roleFile }) =>
        valueOr(datastore, null) === 'etcd' && !valueOr(tombstone, true) && roleFile !== 'agent',
    );
  }
  const votes = new Map<string, number>();
  for (const { clusterId } of counted) if (clusterId !== null) votes.set(clusterId, (votes.get(clusterId) ?? 0) + 1);
  return votes;
}

/** The host has recorded one identity, but serves another together with a server that has recorded that one. */
function hasOutdatedIdentity({ hosts, servers }: Observation, name: string): boolean {
  const recordedOn = (each: string): string | null => {
    const current = hosts.get(each);
    return current?.kind === 'reached' ? current.clusterId : null;
  };
  const servedOn = (each: string): string | null => {
    const server = servers.get(each);
    return server === undefined ? null : valueOr(server.identity, null);
  };
  const served = servedOn(name);
  const recorded = recordedOn(name);
  if (served === null || recorded === null || recorded === served) return false;
  return [...servers.keys()].some((other) => servedOn(other) === served && recordedOn(other) === served);
}

function hasApplyRecord({ record }: ServerObservation): boolean {
  return valueOr(record, null) !== null;
}

/** Whether the hosts' files, or another cluster's apply record, rule out that the group is the managed cluster. */
function isRuledOut({ identity, hosts }: ServerGroup, votes: Votes, observed: Observation): boolean {
  if (votes.size > 0) return !votes.has(identity);
  // Earlier releases recorded no identity on SQLite, but left a role file there and an apply record in the cluster.
  const mayHaveApplyRecord = hosts.some((name) => {
    const record = observed.servers.get(name)?.record;
    return record?.kind !== 'known' || record.value !== null;
  });
  if (mayHaveApplyRecord) return false;
  if ([...observed.servers.values()].some(hasApplyRecord)) return true;
  const adoptedServers = [...observed.hosts]
    .filter(([, host]) => host.kind === 'reached' && host.roleFile === 'server')
    .map(([name]) => name)
    .filter((name) => hasDatastore(observed, name, 'sqlite'));
  return adoptedServers.length > 0 && !adoptedServers.some((name) => hosts.includes(name));
}

/** The group whose identity has the most votes. The number of servers breaks a tie. */
function findClearWinner(groups: readonly ServerGroup[], votes: Votes, rejoined: string | null): ServerGroup | null {
  const votesFor = (group: ServerGroup): number => votes.get(group.identity) ?? 0;
  const sizeOf = (group: ServerGroup): number => group.hosts.filter((name) => name !== rejoined).length;
  const [first, second] = groups.toSorted((a, b) => votesFor(b) - votesFor(a) || sizeOf(b) - sizeOf(a));
  if (first === undefined || sizeOf(first) === 0) return null;
  // An identity with more votes wins even if none of its servers responds, and then no group does.
  const hasMostVotes = [...votes.values()].every((count) => count <= votesFor(first));
  const isUnambiguous = second === undefined || votesFor(first) > votesFor(second) || sizeOf(first) > sizeOf(second);
  return hasMostVotes && isUnambiguous ? first : null;
}

/** The kind of the managed cluster's datastore; null if no host shows it. */
export function inferDatastore({ desired, observed }: ClusterState, managed: ServerGroup | null): Datastore | null {
  const anyHas = (names: readonly string[], datastore: Datastore): boolean =>
    names.some((name) => hasDatastore(observed, name, datastore));
  if (managed !== null) return anyHas(managed.hosts, 'sqlite') ? 'sqlite' : 'etcd';

  // The cluster does not respond. Any evidence of etcd decides, because k3s never goes back from etcd to SQLite.
  const possibleServers = [...observed.hosts]
    .filter(([, host]) => host.kind === 'reached' && valueOr(host.services, null)?.agent.state !== 'running')
    .map(([name]) => name);
  if (anyHas(possibleServers, 'etcd')) return 'etcd';
  // A recorded identity suggests etcd, unless it was recorded on SQLite. A host that was not inspected may be a voter,
  // even if it is declared an agent.
  const hasUninspectedHost = [...observed.hosts.values()].some(
    (host) => host.kind !== 'reached' || (host.datastore.kind !== 'known' && !isSetUpAsAgent(host)),
  );
  const mayHavePeers = declaredServers(desired.hosts).length > 1 || hasUninspectedHost;
  const possibleVoters = desired.hosts.filter(({ host }) => {
    const current = observed.hosts.get(host.name);
    return current?.kind !== 'reached' || !current.wasOnSqlite;
  });
  if (mayHavePeers && countRecordedIdentities(possibleVoters, observed, null).size > 0) return 'etcd';
  return anyHas(possibleServers, 'sqlite') ? 'sqlite' : null;
}

function hasDatastore({ hosts }: Observation, name: string, datastore: Datastore): boolean {
  const current = hosts.get(name);
  return current?.kind === 'reached' && valueOr(current.datastore, null) === datastore;
}
