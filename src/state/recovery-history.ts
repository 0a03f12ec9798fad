import type { RecoveryMarker, RecoveryRecord } from '../operations/host-files.js';
import { declaredServers, hostsNamed, isOrWasServer } from './host-index.js';
import { holdsServerData, isSetUpAsAgent } from './host-signs.js';
import {
  type HostObservation,
  type Member,
  type Observation,
  type ReachedHost,
  type RecoveryFiles,
  unknown,
  valueOr,
} from './observation.js';
import type { ClusterState, Desired, DesiredHost } from './state.js';

const NO_FILES: RecoveryFiles = { marker: null, record: null };
const NO_LIST = unknown('the host runs no server');

export function recoveryFilesOf(host: HostObservation | null | undefined): RecoveryFiles {
  return host?.kind === 'reached' && host.recovery !== undefined ? valueOr(host.recovery, NO_FILES) : NO_FILES;
}

/** A marker or a record, and the host that has it. */
interface HeldFile<File extends RecoveryRecord = RecoveryRecord> {
  readonly file: File;
  readonly entry: DesiredHost;
  readonly current: ReachedHost;
}

/** The file of a recovery that no server confirms. */
export interface StrayRecovery {
  /** The inventory name of the host that has it. */
  readonly holder: string;
  readonly record: RecoveryRecord;
}

/**
 * What the hosts' markers and records say about the recoveries of a cluster. A record makes an apply stop every server
 * that lacks it, so it counts only if a server has it. An agent runs other people's jobs, and may have been used for a
 * restore drill.
 */
export class RecoveryHistory {
  /** The latest finished reset; null if there is none. */
  readonly lastReset: RecoveryRecord | null;
  /** The markers of unfinished recoveries, newest first. */
  readonly pending: readonly RecoveryMarker[];
  /** The servers that respond for the cluster as it was before the latest reset. */
  readonly oldServers: ReadonlySet<string>;
  /** The files that would change the above if they were believed, newest first. */
  readonly stray: readonly StrayRecovery[];
  readonly #desired: Desired;
  readonly #observed: Observation;

  constructor({ desired, observed }: Pick<ClusterState, 'desired' | 'observed'>) {
    this.#desired = desired;
    this.#observed = observed;
    const [markers, records] = [this.#filesOf('marker'), this.#filesOf('record')];
    this.lastReset = records.find((held) => this.#isConfirmed(held, [...markers, ...records]))?.file ?? null;
    const latest = this.lastReset?.id ?? 0;
    // A host is marked before it gets the record, so a record without a marker shows that the recovery ended.
    const hasEnded = records.some(
      ({ file, current }) => file.id === latest && recoveryFilesOf(current).marker?.id !== latest,
    );
    const open = markers.filter(({ file: { id } }) => id > latest || (id === latest && !hasEnded));
    // A marker only keeps other runs out, so any host that may be a server can confirm it.
    const begun = open.filter(
      (held) => isServer(held) || holdsServerData(held.current, true) || this.#isSurvivorAway(held.file),
    );
    const isBegun = ({ file }: HeldFile): boolean =>
      file.id === latest || begun.some((each) => each.file.id === file.id);
    this.pending = open.filter(isBegun).map(({ file }) => file);
    this.oldServers = new Set(this.lastReset === null ? [] : this.#findOldServers(this.lastReset));
    this.stray = [
      ...records.filter(({ file }) => file.id > latest && !this.#describesServers(file)),
      ...open.filter((held) => !isBegun(held)),
    ].map(({ file, entry }) => ({ holder: entry.host.name, record: file }));
  }

  /** Whether the host has the record of the latest reset. True if there was none. */
  isCurrent(name: string): boolean {
    return this.lastReset === null || this.#holds(name, this.lastReset);
  }

  #holds(name: string, { id }: RecoveryRecord): boolean {
    return recoveryFilesOf(this.#observed.hosts.get(name)).record?.id === id;
  }

  /** The files of this cluster, newest first. */
  #filesOf<Kind extends keyof RecoveryFiles>(kind: Kind): readonly HeldFile<NonNullable<RecoveryFiles[Kind]>>[] {
    const { isLive, hosts } = this.#observed;
    // A plan asks at each of its steps, and most clusters have no such file.
    const holders: string[] = [];
    for (const [name, host] of isLive ? hosts : []) if (recoveryFilesOf(host)[kind] !== null) holders.push(name);
    return hostsNamed(this.#desired.hosts, holders)
      .flatMap((entry) => {
        const current = hosts.get(entry.host.name);
        const file = recoveryFilesOf(current)[kind];
        return current?.kind === 'reached' && file !== null ? [{ file, entry, current }] : [];
      })
      .filter(({ file }) => this.#isOfCluster(file))
      .toSorted((a, b) => newestFirst(a.file, b.file));
  }

  /** A host that comes from another cluster may still have that cluster's files, including its identity. */
  #isOfCluster(record: RecoveryRecord): boolean {
    if (record.identity === null) return true;
    const { hosts, servers } = this.#observed;
    const recorded = [...hosts.values()].flatMap((host) => (host.kind === 'reached' && host.clusterId ? host : []));
    const served = [...servers.values()].flatMap(({ identity }) => valueOr(identity, []));
    if (served.includes(record.identity)) return true;
    const identities = [
      ...served,
      ...recorded.filter((host) => holdsServerData(host, true)).map(({ clusterId }) => clusterId),
    ];
    const agreeing = identities.filter((identity) => identity === record.identity).length;
    // The holder agrees with itself, so a record of an unlisted survivor needs most of the datastores.
    if (hostsNamed(this.#desired.hosts, [record.host]).length === 0) return agreeing * 2 > identities.length;
    return agreeing > 0 || identities.length === 0;
  }

  #isConfirmed(held: HeldFile, all: readonly HeldFile[]): boolean {
    const { file, entry, current } = held;
    const opposed = this.#findOldServers(file);
    const hasData = valueOr(current.datastore, null) === 'etcd';
    // A record without an identity may be any cluster's, unless it names a listed host.
    if (file.identity === null && hostsNamed(this.#desired.hosts, [file.host]).length === 0) return false;
    const isShared = all.some(
      (other) => other.entry !== entry && other.file.id === file.id && other.file.host === file.host,
    );
    if (!isShared && this.#mayBePromotedDrill(held)) return false;
    if (opposed.length === 0) return isServer(held) || this.#isSurvivorAway(file);
    if (!isServer(held) || !hasData) return false;
    // A survivor cannot serve the cluster that it replaced. If it seems to, its address may lead to another machine.
    const isContradicted = opposed.includes(file.host);
    if (!isContradicted && !hostsNamed(this.#desired.hosts, opposed).some(isOrWasServer)) return true;
    // An edit may have made a server of a drill's machine. A real survivor was a member, or has told other hosts.
    const oldMembers = opposed.flatMap((name) => this.#membersOn(name));
    const wasMember = oldMembers.some(
      ({ name, nodeName }) => name === file.formerMember || nodeName === current.nodeName,
    );
    return wasMember || isShared;
  }

  /**
   * In an outage, an operator promotes an agent that once restored a snapshot as a drill. That edit must not cost the
   * stopped servers their datastores. The record shows that the host was no member, and the base that it was an agent.
   */
  #mayBePromotedDrill({ file, entry }: HeldFile): boolean {
    if (file.formerMember !== null || file.host !== entry.host.name || entry.before?.role !== 'agent') return false;
    return [...this.#observed.hosts].some(
      ([name, host]) =>
        name !== file.host &&
        host.kind === 'reached' &&
        valueOr(host.datastore, null) === 'etcd' &&
        !isSetUpAsAgent(host),
    );
  }

  /** While the survivor cannot be asked, its cluster may be running, so the old servers must not be started. */
  #isSurvivorAway({ host }: RecoveryRecord): boolean {
    const observation = this.#observed.hosts.get(host);
    const isAway = observation?.kind !== 'reached' || observation.services.kind === 'unknown';
    return isAway && hostsNamed(this.#desired.hosts, [host]).some(isOrWasServer);
  }

  /** The declared servers already run the cluster that this recovery made, so believing it would change nothing. */
  #describesServers(record: RecoveryRecord): boolean {
    const { member } = record;
    if (this.#findOldServers(record).length > 0) return false;
    const lists = declaredServers(this.#desired.hosts).map(({ host }) => this.#memberNamesOn(host.name));
    return member !== null && lists.some((names) => names.includes(member));
  }

  #memberNamesOn(name: string): readonly string[] {
    return this.#membersOn(name).flatMap((member) => member.name || []);
  }

  #membersOn(name: string): readonly Member[] {
    return valueOr(this.#observed.servers.get(name)?.members ?? NO_LIST, []);
  }

  /** Both sides have the same cluster identity, but no etcd member in common. */
  #findOldServers(record: RecoveryRecord): readonly string[] {
    const { identity, formerMember, member } = record;
    const servers = [...this.#observed.servers].flatMap(([name, server]) =>
      server.identity.kind === 'known' && (identity === null || server.identity.value === identity) ? name : [],
    );
    const recovered = servers.filter(
      (name) => this.#holds(name, record) && !this.#memberNamesOn(name).includes(formerMember ?? ''),
    );
    const members = new Set([member, ...recovered.flatMap((name) => this.#memberNamesOn(name))]);
    return servers.filter(
      (name) => !recovered.includes(name) && !this.#memberNamesOn(name).some((each) => members.has(each)),
    );
  }
}

/** An agent whose promotion is pending is no server yet. */
function isServer({ entry, current }: HeldFile): boolean {
  return isOrWasServer(entry) && !isSetUpAsAgent(current);
}

function newestFirst(a: RecoveryRecord, b: RecoveryRecord): number {
  return b.id - a.id || Number(a.member === null) - Number(b.member === null);
}

/** Such as `2026-03-01 12:00:00 UTC`. */
export function formatTime(seconds: number): string {
  return `${new Date(seconds * 1000).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
}
