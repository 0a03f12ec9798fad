import type { RecoveryMarker, RecoveryRecord } from '#core/operations/host-files.js';
import type { ClusterState } from '../cluster-state.js';
import { type Desired, type DesiredHost, declaredServers, hostsNamed, isOrWasServer } from '../desired.js';
import type { Member } from '../observed/cluster.js';
import {
  holdsServerData,
  isSetUpAsAgent,
  type ReachedHost,
  type RecoveryFiles,
  recoveryFilesOf,
} from '../observed/host.js';
import { valueOr } from '../observed/known.js';
import type { Observation } from '../observed/observation.js';

// A recovery resets the cluster from one server, the survivor. It has no API to store its progress in, so it writes two
// files on the hosts: a marker while it is in progress, and a record of the finished reset. This file decides which of
// them to believe.
//
// For example, n1 has a record of the latest reset, and n2 was off at the time. n2 comes back without the record, so
// its datastore is superseded, and an apply stops it. If only the agent n4 had the record, it would be ignored, because
// n4 may merely have been used for a restore drill.

interface FileOnHost<File extends RecoveryRecord = RecoveryRecord> {
  readonly file: File;
  readonly entry: DesiredHost;
  readonly current: ReachedHost;
}

/** The file of a recovery that no server confirms. */
interface UnconfirmedRecovery {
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
  /** The files that are not believed, although they would change the above. They are listed newest first. */
  readonly unconfirmedFiles: readonly UnconfirmedRecovery[];
  readonly #desired: Desired;
  readonly #observed: Observation;

  constructor({ desired, observed }: Pick<ClusterState, 'desired' | 'observed'>) {
    this.#desired = desired;
    this.#observed = observed;
    // A server that was removed while it was off may return with a marker. `recover` no longer contacts such a host, so
    // nothing could give that recovery up.
    const markers = this.#listFiles('marker').filter(({ entry }) => entry.listedAt === undefined);
    const records = this.#listFiles('record');

    this.lastReset = records.find((held) => this.#isRecordConfirmed(held, [...markers, ...records]))?.file ?? null;
    this.oldServers = new Set(this.lastReset === null ? [] : this.#findOldServers(this.lastReset));
    const lastId = this.lastReset?.id ?? 0;

    // A host is marked before it gets the record, so a record without a marker shows that the recovery ended.
    const hasEnded = records.some(
      ({ file, current }) => file.id === lastId && recoveryFilesOf(current).marker?.id !== lastId,
    );
    const openMarkers = markers.filter(({ file: { id } }) => id > lastId || (id === lastId && !hasEnded));
    const confirmedIds = openMarkers.filter((held) => this.#isMarkerConfirmed(held)).map(({ file }) => file.id);
    const isBelieved = ({ file }: FileOnHost): boolean => file.id === lastId || confirmedIds.includes(file.id);
    this.pending = openMarkers.filter(isBelieved).map(({ file }) => file);

    const ignoredRecords = records.filter(({ file }) => file.id > lastId && !this.#describesServers(file));
    const ignoredMarkers = openMarkers.filter((held) => !isBelieved(held));
    this.unconfirmedFiles = [...ignoredRecords, ...ignoredMarkers].map(({ file, entry }) => ({
      holder: entry.host.name,
      record: file,
    }));
  }

  get isUnfinished(): boolean {
    return this.pending.length > 0;
  }

  /** A recovery has restored a snapshot and has not ended, so the last-applied record may still be the snapshot's. */
  get isRestoreUnfinished(): boolean {
    return this.pending.some(({ id, snapshot }) => id === this.lastReset?.id && snapshot !== null);
  }

  /** Whether the host has the record of the latest reset. True if there was none. */
  isCurrent(name: string): boolean {
    return this.lastReset === null || this.#hasRecord(name, this.lastReset);
  }

  #hasRecord(name: string, { id }: RecoveryRecord): boolean {
    return recoveryFilesOf(this.#observed.hosts.get(name)).record?.id === id;
  }

  /** The files of this cluster, newest first. */
  #listFiles<Kind extends keyof RecoveryFiles>(kind: Kind): readonly FileOnHost<NonNullable<RecoveryFiles[Kind]>>[] {
    const { isLive, hosts } = this.#observed;
    if (!isLive) return [];
    // A plan asks at each of its steps, and most clusters have no such file.
    const holders: string[] = [];
    for (const [name, host] of hosts) if (recoveryFilesOf(host)[kind] !== null) holders.push(name);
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
    // The host with the file agrees with itself, so a record of an unlisted survivor needs most of the datastores.
    if (!this.#isListed(record.host)) return agreeing * 2 > identities.length;
    return agreeing > 0 || identities.length === 0;
  }

  #isListed(name: string): boolean {
    return hostsNamed(this.#desired.hosts, [name]).length > 0;
  }

  /** A marker only keeps other runs out, so any host that may be a server can confirm it. */
  #isMarkerConfirmed(held: FileOnHost): boolean {
    return isOnServer(held) || holdsServerData(held.current, true) || this.#isSurvivorAway(held.file);
  }

  /** A record needs more proof the more it would stop. `all` has the markers and records of every host. */
  #isRecordConfirmed(held: FileOnHost, all: readonly FileOnHost[]): boolean {
    const { file, entry, current } = held;
    const wouldStop = this.#findOldServers(file);
    // A record without an identity may be any cluster's, unless it names a listed host.
    if (file.identity === null && !this.#isListed(file.host)) return false;
    const isOnOtherHost = all.some(
      (other) => other.entry !== entry && other.file.id === file.id && other.file.host === file.host,
    );
    if (!isOnOtherHost && this.#mayBePromotedDrill(held)) return false;
    if (wouldStop.length === 0) return isOnServer(held) || this.#isSurvivorAway(file);

    // The record would stop servers that respond, so it must be on a server that has an etcd datastore.
    if (!isOnServer(held) || valueOr(current.datastore, null) !== 'etcd') return false;
    // A survivor cannot serve the cluster that it replaced. If it seems to, its address may lead to another machine.
    const stopsSurvivor = wouldStop.includes(file.host);
    const stopsDeclaredServer = hostsNamed(this.#desired.hosts, wouldStop).some(isOrWasServer);
    if (!stopsSurvivor && !stopsDeclaredServer) return true;

    // An edit may have made a server of a drill's machine. A real survivor was a member, or has told other hosts.
    const oldMembers = wouldStop.flatMap((name) => this.#membersOn(name));
    const wasMember = oldMembers.some(
      ({ name, nodeName }) => name === file.formerMember || nodeName === current.nodeName,
    );
    return wasMember || isOnOtherHost;
  }

  /**
   * In an outage, an operator promotes an agent that once restored a snapshot as a drill. That edit must not cost the
   * stopped servers their datastores. The record shows that the host was no member, and the base that it was an agent.
   */
  #mayBePromotedDrill({ file, entry }: FileOnHost): boolean {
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
    const server = this.#observed.servers.get(name);
    return server === undefined ? [] : valueOr(server.members, []);
  }

  /**
   * The servers that respond for the cluster as it was before this reset. It has the same identity as the recovered
   * cluster, but no etcd member in common with it.
   */
  #findOldServers(record: RecoveryRecord): readonly string[] {
    const { identity, formerMember, member } = record;
    const servers = [...this.#observed.servers].flatMap(([name, server]) =>
      server.identity.kind === 'known' && (identity === null || server.identity.value === identity) ? name : [],
    );
    const recovered = servers.filter(
      (name) => this.#hasRecord(name, record) && !this.#memberNamesOn(name).includes(formerMember ?? ''),
    );
    const members = new Set([member, ...recovered.flatMap((name) => this.#memberNamesOn(name))]);
    return servers.filter(
      (name) => !recovered.includes(name) && !this.#memberNamesOn(name).some((each) => members.has(each)),
    );
  }
}

/** An agent whose promotion is pending is no server yet. */
function isOnServer({ entry, current }: FileOnHost): boolean {
  return isOrWasServer(entry) && !isSetUpAsAgent(current);
}

/** Of two files of one recovery, the one that has the survivor's new member was written later. */
function newestFirst(a: RecoveryRecord, b: RecoveryRecord): number {
  return b.id - a.id || Number(a.member === null) - Number(b.member === null);
}
