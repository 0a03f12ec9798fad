import type { Datastore, Host } from '#core/fleet/fleet.js';
import type { ClusterState } from '../cluster-state.js';
import { type DesiredHost, hostsNamed } from '../desired.js';
import type { Member, NodeObservation, ServerObservation } from '../observed/cluster.js';
import { type Known, valueOr } from '../observed/known.js';
import type { LastAppliedRecord } from '../observed/last-applied-record.js';
import { RecoveryHistory } from '../recovery/history.js';
import { chooseManagedCluster, inferDatastore, type ServerGroup } from './managed-cluster.js';

/**
 * A host's etcd membership.
 * - `unstarted`: the member was added, but has never run, so it has no name yet.
 * - `unknown`: there is no trusted member list, or the host cannot be looked up in it.
 */
export type MemberState = 'voter' | 'learner' | 'unstarted' | 'none' | 'unknown';

/**
 * The members, Nodes and apply record of the managed cluster. Responses from a foreign cluster, such as one that was
 * bootstrapped by accident or restored from an old snapshot, are ignored. So are those from the servers that a recovery
 * has superseded.
 */
export class Members {
  /** The UID of kube-system. Null if no server responds, or if it is unclear which cluster is the managed one. */
  readonly identity: string | null;
  /** Why the member list cannot be trusted; null if it can. */
  readonly untrustedReason: string | null;
  /** All other clusters that respond. A foreign cluster blocks everything except a rejoin. */
  readonly foreignClusters: readonly ServerGroup[];
  /** The servers of the foreign clusters that cannot be the managed one, even if that does not respond. */
  readonly ruledOutServers: readonly string[];
  /** A record on a host or in the cluster shows which cluster is the managed one. False before the first apply. */
  readonly isIdentityRecorded: boolean;
  /** The hosts whose datastore may be the cluster's and conflicts with another, so that the operator must choose. */
  readonly conflictingDatastores: readonly string[];
  /** The hosts that serve the cluster's API, with declared servers first. */
  readonly apiServers: readonly Host[];
  /** The etcd members; empty on SQLite, and if no server returned the list. */
  readonly all: readonly Member[];
  /** By node name; null if no server returned the list. */
  readonly nodes: ReadonlyMap<string, NodeObservation> | null;
  /** Null if the cluster has no apply record, or if no server returned it. */
  readonly record: LastAppliedRecord | null;
  /** A server has returned the apply record, or has answered that there is none. */
  readonly isRecordKnown: boolean;
  /** The managed cluster's datastore, whatever stale files other hosts have; null if no host shows it. */
  readonly datastore: Datastore | null;
  readonly recoveries: RecoveryHistory;
  readonly #hosts: readonly DesiredHost[];
  /** The responses of `apiServers`, by inventory name. */
  readonly #servers: ReadonlyMap<string, ServerObservation>;

  constructor(state: ClusterState) {
    const { desired, observed } = state;
    this.#hosts = desired.hosts;
    this.recoveries = new RecoveryHistory(state);

    const choice = chooseManagedCluster(state, this.recoveries);
    const { managed } = choice;
    this.identity = managed?.identity ?? null;
    this.foreignClusters = choice.foreign;
    this.ruledOutServers = choice.ruledOut.flatMap(({ hosts }) => hosts);
    this.isIdentityRecorded = choice.isIdentityRecorded;
    this.conflictingDatastores = choice.conflictingDatastores;
    this.datastore = inferDatastore(state, managed);

    this.#servers = new Map([...observed.servers].filter(([name]) => managed?.hosts.includes(name)));
    this.apiServers = declaredServersFirst(hostsNamed(desired.hosts, this.#servers.keys()));
    const responses = this.apiServers.flatMap(({ name }) => this.#servers.get(name) ?? []);
    this.all = firstKnown(responses.map(({ members }) => members)) ?? [];
    this.nodes = firstKnown(responses.map(({ nodes }) => nodes));
    this.record = firstKnown(responses.map(({ record }) => record));
    this.isRecordKnown = responses.some(({ record }) => record.kind === 'known');
    this.untrustedReason = this.isSqlite || managed === null ? null : this.#checkMemberList(responses);
  }

  /** Returns a reason if the list is missing, has a duplicate, or omits a server that serves the API. */
  #checkMemberList(responses: readonly ServerObservation[]): string | null {
    if (this.all.length === 0) {
      const failure = responses.map(({ members }) => members).find((members) => members.kind === 'unknown');
      return failure?.why ?? 'no server returned the member list';
    }
    const names = this.all.flatMap(({ nodeName }) => nodeName ?? []);
    const duplicate = names.find((name, index) => names.indexOf(name) !== index);
    if (duplicate !== undefined) return `two members belong to node ${duplicate}`;
    const [missing] = this.misnamedServers;
    if (missing === undefined) return null;
    return `${missing.name} serves the API as node ${missing.nodeName}, but the members are ${names.join(', ')}`;
  }

  /** A server that is known to belong to the managed cluster responds. The API of a foreign cluster does not count. */
  get isApiUp(): boolean {
    return this.identity !== null;
  }

  /** The hosts that serve the API, and so have a member, although no member has their node name. */
  get misnamedServers(): readonly Host[] {
    const isListed = ({ nodeName }: Host): boolean => this.all.some((member) => member.nodeName === nodeName);
    return this.all.length === 0 ? [] : this.apiServers.filter((host) => host.nodeName !== null && !isListed(host));
  }

  /** A server that starts under a new name registers a second Node, but keeps its member. Returns that member. */
  findMemberUnderOtherName(node: string): Member | undefined {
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

  servesApi(name: string): boolean {
    return this.apiServers.some((server) => server.name === name);
  }

  servesForeignCluster(name: string): boolean {
    return this.foreignClusters.some(({ hosts }) => hosts.includes(name));
  }

  memberOf(host: Host): Member | null {
    return this.all.find((member) => isMemberOf(member, host)) ?? null;
  }

  stateOf(host: Host): MemberState {
    if (!this.isApiUp || this.untrustedReason !== null || this.isSqlite) return 'unknown';
    const member = this.memberOf(host);
    // A host without a container does not show its node name. Its address can prove a membership, but not rule one out.
    if (member === null) return host.nodeName === null ? 'unknown' : 'none';
    if (member.name === '') return 'unstarted';
    return member.learner ? 'learner' : 'voter';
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

function declaredServersFirst(entries: readonly DesiredHost[]): readonly Host[] {
  const isDeclared = ({ host, leaving }: DesiredHost): boolean => host.role === 'server' && !leaving;
  return [...entries.filter(isDeclared), ...entries.filter((entry) => !isDeclared(entry))].map(({ host }) => host);
}

function firstKnown<T>(answers: readonly Known<T>[]): T | null {
  return answers.find((answer) => answer.kind === 'known')?.value ?? null;
}

/** Matches by node name, or by address if either node name is unknown. */
function isMemberOf({ nodeName, addresses }: Member, host: Host): boolean {
  return nodeName === null || host.nodeName === null ? addresses.includes(host.address) : nodeName === host.nodeName;
}

export function quorumOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}
