import type { Datastore, Host } from '../fleet/fleet.js';
import { declaredServers, hostsNamed } from './host-index.js';
import { isSetUpAsAgent } from './host-signs.js';
import {
  type LastAppliedRecord,
  type Member,
  type NodeObservation,
  type ReachedHost,
  type ServerObservation,
  valueOr,
} from './observation.js';
import { RecoveryHistory } from './recovery-history.js';
import { hasSplitOff, rivalsInOutage, rivalsOf, rivalsOfStoppedCopy, unlistedHolders } from './rivals.js';
import { rejoinTarget } from './run.js';
import type { ClusterState, DesiredHost } from './state.js';

// Decides which of the responding servers belong to the managed cluster, and takes the member list only from them.
// Servers are grouped by cluster identity and member names. The group whose identity most declared servers have recorded
// in their files is the managed cluster. If no group clearly wins, the cluster counts as not responding.
//
// For example, n1 is wiped, and a playbook bootstraps it again. n1 then responds with a new identity and one member,
// while n2 and n3 respond with the identity that both have recorded. The member list comes from n2 and n3, and n1 is a
// foreign cluster. That stays so if n2 and n3 are down: the only server that responds does not win by default.

/** A host's etcd membership; `unknown` if there is no trusted member list. */
export type MemberState = 'voter' | 'learner' | 'unstarted' | 'none' | 'unknown';

/** A group of servers that report the same cluster identity and member list. */
interface Partition {
  readonly identity: string;
  /** Inventory names of the hosts that serve it. */
  readonly hosts: readonly string[];
}

/**
 * The members, Nodes and apply record of the managed cluster. Responses from a foreign cluster, such as one that was
 * bootstrapped by accident or restored from an old snapshot, are ignored. So are those from the servers that a recovery
 * left behind.
 */
export class Members {
  /** Null if no server responds, or if it is unclear which cluster is the managed one. */
  readonly identity: string | null;
  /** Why the member list cannot be trusted; null if it can. */
  readonly untrustedReason: string | null;
  /** A foreign cluster blocks everything except a rejoin. */
  readonly foreignClusters: readonly Partition[];
  /** The servers of the foreign clusters that cannot be the managed one, even if that does not respond. */
  readonly strayServers: readonly string[];
  /** A record on a host or in the cluster shows which cluster is the managed one. False before the first apply. */
  readonly isIdentityRecorded: boolean;
  /** The hosts whose datastore may be the cluster's and conflicts with another. See rivals.ts. */
  readonly rivalServers: readonly string[];
  /** The hosts that serve the cluster's API, with declared servers first. */
  readonly apiServers: readonly Host[];
  readonly all: readonly Member[];
  /** By node name; null if no server returned the list. */
  readonly nodes: ReadonlyMap<string, NodeObservation> | null;
  readonly record: LastAppliedRecord | null;
  /** The managed cluster's datastore, whatever stray files other hosts have; null if no host shows it. */
  readonly datastore: Datastore | null;
  readonly recoveries: RecoveryHistory;
  readonly #hosts: readonly DesiredHost[];
  readonly #servers: ReadonlyMap<string, ServerObservation>;

  constructor({ desired, observed, intent }: ClusterState) {
    this.#hosts = desired.hosts;
    const rejoined = rejoinTarget(intent);
    this.recoveries = new RecoveryHistory({ desired, observed });
    const servers = new Map([...observed.servers].filter(([name]) => !this.recoveries.oldServers.has(name)));
    const partitions = partitionsOf(hostsNamed(desired.hosts, servers.keys()), servers, observed);
    const recorded = countRecordedIdentities(desired.hosts, observed, rejoined);
    this.isIdentityRecorded =
      recorded.size > 0 || [...servers.values()].some(({ record }) => valueOr(record, null) !== null);
    const strays = partitions.filter((partition) => isStray(partition, recorded, observed));
    this.strayServers = strays.flatMap(({ hosts }) => hosts);
    const state = { desired, observed };
    const candidates = partitions.filter((partition) => !strays.includes(partition));
    const isOffshoot = ({ hosts }: Partition): boolean =>
      !this.isIdentityRecorded && candidates.some((other) => hasSplitOff(state, hosts, other.hosts));
    const likeliest = primaryPartition(
      candidates.filter((partition) => !isOffshoot(partition)),
      recorded,
      rejoined,
    );
    // A recovery, or the operator's rejoin of a server that responds, has already decided against its datastore.
    const isOutdated = (name: string): boolean =>
      !this.recoveries.isCurrent(name) ||
      this.recoveries.oldServers.has(name) ||
      (name === rejoined && servers.has(name));
    const holders = !observed.isLive
      ? []
      : likeliest === null
        ? rivalsOfStoppedCopy(state, isOutdated)
        : unlistedHolders(state, likeliest.hosts, isOutdated);
    if (this.isIdentityRecorded || !observed.isLive || holders.length > 0) this.rivalServers = holders;
    else if (partitions.length === 0) this.rivalServers = rivalsInOutage(state);
    else this.rivalServers = likeliest === null ? [] : rivalsOf(state, likeliest.hosts);
    const primary = this.rivalServers.length > 0 ? null : likeliest;
    this.identity = primary?.identity ?? null;
    this.foreignClusters = partitions.filter((partition) => partition !== primary);
    this.#servers = new Map([...observed.servers].filter(([name]) => primary?.hosts.includes(name)));
    const stays = ({ host, leaving }: DesiredHost): boolean => host.role === 'server' && !leaving;
    const serving = hostsNamed(desired.hosts, this.#servers.keys());
    this.apiServers = [...serving.filter(stays), ...serving.filter((entry) => !stays(entry))].map(({ host }) => host);
    const responses = this.apiServers.map(({ name }) => this.#servers.get(name) as ServerObservation);
    this.all = valueOr(responses.find(({ members }) => members.kind === 'known')?.members ?? NOT_QUERIED, []);
    this.nodes = valueOr(responses.find(({ nodes }) => nodes.kind === 'known')?.nodes ?? NOT_QUERIED, null);
    this.record = valueOr(responses.find(({ record }) => record.kind === 'known')?.record ?? NOT_QUERIED, null);
    this.datastore = datastoreOf({ desired, observed }, primary);
    this.untrustedReason = this.isSqlite || primary === null ? null : this.#checkMemberList(responses);
  }

  /** Returns a reason if the list is missing, has a duplicate, or omits a server that serves the API. */
  #checkMemberList(responses: readonly ServerObservation[]): string | null {
    const failed = responses.find(({ members }) => members.kind === 'unknown')?.members;
    if (this.all.length === 0) return failed?.kind === 'unknown' ? failed.why : 'no server returned the member list';
    const names = this.all.flatMap(({ nodeName }) => nodeName ?? []);
    const duplicate = names.find((name, index) => names.indexOf(name) !== index);
    if (duplicate !== undefined) return `two members belong to node ${duplicate}`;
    const [missing] = this.misnamedServers;
    return missing === undefined
      ? null
      : `${missing.name} serves the API as node ${missing.nodeName}, but the members are ${names.join(', ')}`;
  }

  /** The hosts that serve the API, and so have a member, although no member has their node name. */
  get misnamedServers(): readonly Host[] {
    const isListed = ({ nodeName }: Host): boolean => this.all.some((member) => member.nodeName === nodeName);
    return this.all.length === 0 ? [] : this.apiServers.filter((host) => host.nodeName !== null && !isListed(host));
  }

  /** A server that starts under a new name registers a second Node, but keeps its member. Returns that member. */
  memberBehind(node: string): Member | undefined {
    const name = this.nodes?.get(node)?.member;
    return this.all.find((member) => member.name === name && member.nodeName !== node);
  }

  /** An apply has begun to change hosts since the last complete one. It was interrupted, or is still running. */
  get hasUnfinishedApply(): boolean {
    return (this.record?.pending?.commits.length ?? 0) > 0;
  }

  /** A SQLite cluster has one server and no etcd members. */
  get isSqlite(): boolean {
    return this.datastore === 'sqlite';
  }

  get voters(): readonly Member[] {
    return this.all.filter((member) => member.name !== '' && !member.learner);
  }

  get healthyVoters(): readonly Member[] {
    return this.voters.filter((member) => this.isHealthy(member));
  }

  get hasQuorum(): boolean {
    return this.voters.length > 0 && this.healthyVoters.length >= quorumOf(this.voters.length);
  }

  servesForeignCluster(name: string): boolean {
    return this.foreignClusters.some(({ hosts }) => hosts.includes(name));
  }

  memberOf(host: Host): Member | null {
    return this.all.find((member) => isMemberOf(member, host)) ?? null;
  }

  stateOf(host: Host): MemberState {
    if (this.identity === null || this.untrustedReason !== null || this.isSqlite) return 'unknown';
    const member = this.memberOf(host);
    // A host without a container does not show its node name. Its address can prove a membership, but not rule one out.
    if (member === null) return host.nodeName === null ? 'unknown' : 'none';
    return member.name === '' ? 'unstarted' : member.learner ? 'learner' : 'voter';
  }

  /** The inventory name of a member's host; null if the host is not in the inventory. */
  hostOf(member: Member): string | null {
    const entry = this.#hosts.find(({ host }) => isMemberOf(member, host));
    return entry?.host.name ?? null;
  }

  /** The members that belong to no host of the inventory, or to one whose node name is unknown or wrong. */
  get unmatched(): readonly Member[] {
    return this.all.filter((member) => this.hostOf(member) === null);
  }

  /** No member is left over that could belong to a host whose node name is unknown or wrong. True without a list. */
  get areAllMatched(): boolean {
    return this.unmatched.length === 0;
  }

  /** Whether the member's own API server reports ready. Unknown state is never healthy. */
  isHealthy(member: Member): boolean {
    const server = this.#servers.get(this.hostOf(member) ?? '');
    return server !== undefined && valueOr(server.ready, false);
  }
}

function hasDatastore({ hosts }: ClusterState['observed'], name: string, datastore: Datastore): boolean {
  const current = hosts.get(name);
  return current?.kind === 'reached' && valueOr(current.datastore, null) === datastore;
}

/** The servers that respond for the cluster decide. Without them, any sign of etcd does, because k3s never leaves etcd. */
function datastoreOf(
  { desired, observed }: Pick<ClusterState, 'desired' | 'observed'>,
  primary: Partition | null,
): Datastore | null {
  const has =
    (datastore: Datastore) =>
    (name: string): boolean =>
      hasDatastore(observed, name, datastore);
  if (primary !== null) return primary.hosts.some(has('sqlite')) ? 'sqlite' : 'etcd';
  const declared = declaredServers(desired.hosts).map(({ host }) => host.name);
  const servers = [...observed.hosts].flatMap(([name, current]) =>
    current.kind === 'reached' && valueOr(current.services, null)?.agent.state !== 'running' ? name : [],
  );
  if (servers.some(has('etcd'))) return 'etcd';
  // Only etcd voters record the cluster identity. A host that was not inspected may be one, even if declared an agent.
  const mayHavePeers =
    declared.length > 1 ||
    [...observed.hosts.values()].some(
      (host) => host.kind !== 'reached' || (host.datastore.kind !== 'known' && !isSetUpAsAgent(host)),
    );
  if (mayHavePeers && countRecordedIdentities(desired.hosts, observed, null).size > 0) return 'etcd';
  return servers.some(has('sqlite')) ? 'sqlite' : null;
}

/** Matches by node name, or by address if either node name is unknown. */
function isMemberOf({ nodeName, addresses }: Member, host: Host): boolean {
  return nodeName === null || host.nodeName === null ? addresses.includes(host.address) : nodeName === host.nodeName;
}

export function quorumOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

const NOT_QUERIED = { kind: 'unknown', why: 'no server was queried' } as const;

/** Groups servers by cluster. A restored cluster keeps its identity, so member names are compared too. */
function partitionsOf(
  hosts: readonly DesiredHost[],
  servers: ReadonlyMap<string, ServerObservation>,
  observed: ClusterState['observed'],
): readonly Partition[] {
  const partitions = new Map<string, { readonly identity: string; readonly hosts: string[] }>();
  for (const { host } of hosts) {
    const server = servers.get(host.name);
    if (server?.identity.kind !== 'known') continue;
    // A server without a member list counts with the first list of its identity.
    const { value: identity } = server.identity;
    const listed = [server, ...servers.values()].find(
      (other) => other.members.kind === 'known' && valueOr(other.identity, null) === identity,
    );
    const names = valueOr(listed?.members ?? NOT_QUERIED, []).map(({ name, addresses }) => name || addresses.join());
    // A server that is restored from a disk image taken before the migration to etcd has the same identity, but no member.
    const isOnSqlite = hasDatastore(observed, host.name, 'sqlite');
    const key = `${identity} ${isOnSqlite ? 'sqlite' : names.sort().join()}`;
    const partition = partitions.get(key) ?? { identity, hosts: [] };
    partition.hosts.push(host.name);
    partitions.set(key, partition);
  }
  return [...partitions.values()];
}

/**
 * Counts the declared servers that have recorded each cluster identity, excluding the target of a rejoin. If none of
 * them is a managed server yet, the servers whose demotion is pending count instead.
 */
function countRecordedIdentities(
  hosts: readonly DesiredHost[],
  observed: ClusterState['observed'],
  rejoined: string | null,
): ReadonlyMap<string, number> {
  const { hosts: observations, isLive } = observed;
  const reached = (entries: readonly DesiredHost[]): readonly ReachedHost[] =>
    entries.flatMap(({ host }) => {
      const current = observations.get(host.name);
      return current?.kind === 'reached' && host.name !== rejoined && !hasLeftoverIdentity(observed, host.name)
        ? current
        : [];
    });
  // An agent whose promotion is pending may have the file of another cluster.
  const declared = reached(declaredServers(hosts)).filter((host) => !isSetUpAsAgent(host));
  const witnesses =
    declared.some(({ clusterId, roleFile }) => clusterId !== null || roleFile === 'server') || !isLive
      ? declared
      : reached(hosts).filter(
          ({ datastore, tombstone, roleFile }) =>
            valueOr(datastore, null) === 'etcd' && !valueOr(tombstone, true) && roleFile !== 'agent',
        );
  const recorded = new Map<string, number>();
  for (const { clusterId } of witnesses)
    if (clusterId !== null) recorded.set(clusterId, (recorded.get(clusterId) ?? 0) + 1);
  return recorded;
}

/** The host has recorded one identity, but serves another together with a server that has recorded that one. */
function hasLeftoverIdentity({ hosts, servers }: ClusterState['observed'], name: string): boolean {
  const recordedOn = (each: string): string | null => {
    const current = hosts.get(each);
    return current?.kind === 'reached' ? current.clusterId : null;
  };
  const servedOn = (each: string): string | null => valueOr(servers.get(each)?.identity ?? NOT_QUERIED, null);
  const served = servedOn(name);
  if (served === null || (recordedOn(name) ?? served) === served) return false;
  return [...servers.keys()].some((other) => servedOn(other) === served && recordedOn(other) === served);
}

/** Whether the hosts' files rule out that the partition is the managed cluster. */
function isStray(
  { identity, hosts }: Partition,
  recorded: ReadonlyMap<string, number>,
  observed: ClusterState['observed'],
): boolean {
  if (recorded.size > 0) return !recorded.has(identity);
  // A SQLite server records no identity, but adoption leaves a role file there and a record in its cluster.
  const isAdopted = hosts.some((name) => valueOr(observed.servers.get(name)?.record ?? NOT_QUERIED, true) !== null);
  if (isAdopted) return false;
  if ([...observed.servers.values()].some(({ record }) => valueOr(record, null) !== null)) return true;
  const owners = [...observed.hosts].flatMap(([name, current]) =>
    current.kind === 'reached' && current.roleFile === 'server' && valueOr(current.datastore, 'none') === 'sqlite'
      ? name
      : [],
  );
  return owners.length > 0 && !owners.some((name) => hosts.includes(name));
}

/** The partition whose identity most declared servers have recorded. The number of servers breaks a tie. */
function primaryPartition(
  partitions: readonly Partition[],
  recorded: ReadonlyMap<string, number>,
  rejoined: string | null,
): Partition | null {
  const votes = (partition: Partition): number => recorded.get(partition.identity) ?? 0;
  const servers = (partition: Partition): number => partition.hosts.filter((name) => name !== rejoined).length;
  const [first, second] = partitions.toSorted((a, b) => votes(b) - votes(a) || servers(b) - servers(a));
  if (first === undefined || servers(first) === 0) return null;
  // The most recorded identity wins even if only one of its servers responds.
  const hasMostVotes = [...recorded.values()].every((count) => count <= votes(first));
  const isUnambiguous = second === undefined || votes(first) > votes(second) || servers(first) > servers(second);
  return hasMostVotes && isUnambiguous ? first : null;
}
