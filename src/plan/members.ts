import type { Host } from '../fleet/fleet.js';
import {
  type Member,
  type NodeObservation,
  type RecordObservation,
  type ServerObservation,
  valueOr,
} from './observation.js';
import type { ClusterState, DesiredHost } from './state.js';

/** How one host stands in the cluster's list of members; `unknown` where no list is believed. */
export type MemberState = 'voter' | 'learner' | 'unstarted' | 'none' | 'unknown';

/** A cluster that answers, told from others by its identity and its list of members. */
interface Partition {
  readonly identity: string;
  /** Inventory names of the hosts that serve it. */
  readonly hosts: readonly string[];
}

/**
 * What the servers of the right cluster say of its members, Nodes and record. Servers of another cluster, one that was
 * made by accident or restored from an old snapshot, are `strays`: they are heard in nothing.
 */
export class Members {
  /** The identity of the right cluster; null where none answers, and where it is not clear which one is right. */
  readonly identity: string | null;
  /** Why nobody can say who is a member; null where the list is believed. */
  readonly untrustedReason: string | null;
  /** Other clusters that answer; more than none stops everything but a rejoin. */
  readonly foreignClusters: readonly Partition[];
  /** The hosts through which the cluster can be told something: declared servers first. */
  readonly apiServers: readonly Host[];
  readonly all: readonly Member[];
  /** By node name; null where no server tells them. */
  readonly nodes: ReadonlyMap<string, NodeObservation> | null;
  readonly record: RecordObservation | null;
  /** One server on SQLite has nobody beside it, and is no member of anything. */
  readonly isSqlite: boolean;
  readonly #hosts: readonly DesiredHost[];
  readonly #servers: ReadonlyMap<string, ServerObservation>;

  constructor({ desired, observed, intent }: ClusterState) {
    this.#hosts = desired.hosts;
    this.isSqlite = [...observed.servers.keys()].some((name) => {
      const now = observed.hosts.get(name);
      return now?.kind === 'reached' && valueOr(now.datastore, 'none') === 'sqlite';
    });
    const rejoined = intent.mode === 'rejoin' ? intent.host : null;
    const sides = sidesOf(desired.hosts, observed.servers);
    const right = rightSide(sides, writtenBy(desired.hosts, observed, rejoined), rejoined);
    this.identity = right?.identity ?? null;
    this.foreignClusters = sides.filter((side) => side !== right);
    this.#servers = new Map([...observed.servers].filter(([name]) => right?.hosts.includes(name)));
    const stays = ({ host, leaving }: DesiredHost): boolean => host.role === 'server' && !leaving;
    const serving = desired.hosts.filter(({ host }) => this.#servers.has(host.name));
    this.apiServers = [...serving.filter(stays), ...serving.filter((entry) => !stays(entry))].map(({ host }) => host);
    const told = this.apiServers.map(({ name }) => this.#servers.get(name) as ServerObservation);
    this.all = valueOr(told.find(({ members }) => members.kind === 'known')?.members ?? NOT_TOLD, []);
    this.nodes = valueOr(told.find(({ nodes }) => nodes.kind === 'known')?.nodes ?? NOT_TOLD, null);
    this.record = valueOr(told.find(({ record }) => record.kind === 'known')?.record ?? NOT_TOLD, null);
    this.untrustedReason = this.isSqlite || right === null ? null : this.#doubt(told);
  }

  /** Why the list cannot be believed: nobody tells it, or it leaves out somebody who serves the cluster. */
  #doubt(told: readonly ServerObservation[]): string | null {
    const silent = told.find(({ members }) => members.kind === 'unknown')?.members;
    if (this.all.length === 0) return silent?.kind === 'unknown' ? silent.why : 'no server returned the member list';
    const names = this.all.flatMap(({ nodeName }) => nodeName ?? []);
    const twice = names.find((name, index) => names.indexOf(name) !== index);
    if (twice !== undefined) return `two members belong to node ${twice}`;
    const missing = this.apiServers.find((host) => host.nodeName !== null && !names.includes(host.nodeName));
    return missing === undefined
      ? null
      : `${missing.name} serves the API as node ${missing.nodeName}, but the members are ${names.join(', ')}`;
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

  memberOf(host: Host): Member | null {
    return this.all.find((member) => isMemberOf(member, host)) ?? null;
  }

  stateOf(host: Host): MemberState {
    if (this.identity === null || this.untrustedReason !== null || this.isSqlite || host.nodeName === null)
      return 'unknown';
    const member = this.memberOf(host);
    if (member === null) return 'none';
    return member.name === '' ? 'unstarted' : member.learner ? 'learner' : 'voter';
  }

  /** Inventory name of a member's host; null for one that no host of the inventory is. */
  hostOf(member: Member): string | null {
    const entry = this.#hosts.find(({ host }) => isMemberOf(member, host));
    return entry?.host.name ?? null;
  }

  /** Its own API says that it is ready: unknown is never healthy. */
  isHealthy(member: Member): boolean {
    const server = this.#servers.get(this.hostOf(member) ?? '');
    return server !== undefined && valueOr(server.ready, false);
  }
}

/** By node name; by address where one of the two has none yet. */
function isMemberOf({ nodeName, addresses }: Member, host: Host): boolean {
  return nodeName === null || host.nodeName === null ? addresses.includes(host.address) : nodeName === host.nodeName;
}

export function quorumOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

const NOT_TOLD = { kind: 'unknown', why: 'nobody was asked' } as const;

/** The clusters that answer. A restored one keeps its identity, so the names of its members count as well. */
function sidesOf(hosts: readonly DesiredHost[], servers: ReadonlyMap<string, ServerObservation>): readonly Partition[] {
  const sides = new Map<string, { readonly identity: string; readonly hosts: string[] }>();
  for (const { host } of hosts) {
    const server = servers.get(host.name);
    if (server?.identity.kind !== 'known') continue;
    // A server without a member list counts with the first list of its identity.
    const { value: identity } = server.identity;
    const listed = [server, ...servers.values()].find(
      (other) => other.members.kind === 'known' && valueOr(other.identity, null) === identity,
    );
    const names = valueOr(listed?.members ?? NOT_TOLD, []).map(({ name, addresses }) => name || addresses.join());
    const key = `${identity} ${names.sort().join()}`;
    const side = sides.get(key) ?? { identity, hosts: [] };
    side.hosts.push(host.name);
    sides.set(key, side);
  }
  return [...sides.values()];
}

/** By identity: how many declared servers have it written down as their cluster, but for the one that is rejoined. */
function writtenBy(
  hosts: readonly DesiredHost[],
  { hosts: seen }: ClusterState['observed'],
  rejoined: string | null,
): ReadonlyMap<string, number> {
  const written = new Map<string, number>();
  for (const { host, leaving } of hosts) {
    const now = seen.get(host.name);
    if (leaving || host.role !== 'server' || host.name === rejoined) continue;
    if (now?.kind === 'reached' && now.cluster !== null) written.set(now.cluster, (written.get(now.cluster) ?? 0) + 1);
  }
  return written;
}

/** The side that most declared servers have written down; of several with that identity the one with most servers. */
function rightSide(
  sides: readonly Partition[],
  written: ReadonlyMap<string, number>,
  rejoined: string | null,
): Partition | null {
  const votes = (side: Partition): number => written.get(side.identity) ?? 0;
  const servers = (side: Partition): number => side.hosts.filter((name) => name !== rejoined).length;
  const [first, second] = sides.toSorted((a, b) => votes(b) - votes(a) || servers(b) - servers(a));
  if (first === undefined || servers(first) === 0) return null;
  // What most have written down is right even while only one server of it answers.
  const most = [...written.values()].every((count) => count <= votes(first));
  const isAlone = second === undefined || votes(first) > votes(second) || servers(first) > servers(second);
  return most && isAlone ? first : null;
}
