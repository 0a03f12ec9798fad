import type { DatastoreAction } from '#core/operations/step.js';
import type { Known } from '../observed/known.js';
import type { EtcdHealth, HostProbes } from '../observed/preflight-evidence.js';

/** The options of a run in recover mode, and what it found on the hosts before its first step. */
export interface RecoveryRequest {
  /** The ID of the recovery that this run starts or continues. */
  readonly id: number;
  /** Unique to this run. */
  readonly run: string;
  /** The etcd snapshot to restore; null to reset the survivor's own database. */
  readonly snapshot: string | null;
  /** Restore that snapshot even if the cluster has quorum, or would regain it once its servers are started. */
  readonly rewinds: boolean;
  /** The hosts that had no etcd member when this run last saw the old cluster respond. Absent if it never has. */
  readonly nonMembers?: readonly string[] | undefined;
  /** Give up the unfinished recovery instead of continuing it. */
  readonly abandons: boolean;
  readonly timeoutSeconds: number;
  readonly evidence: RecoveryEvidence;
}

/** All maps are by inventory name. */
export interface RecoveryEvidence {
  /** For the survivor, and for every other server that has a datastore. */
  readonly datastores: ReadonlyMap<string, Known<SourceEvidence>>;
  /** For the running servers. etcd may have quorum although no API server responds. */
  readonly etcd: ReadonlyMap<string, Known<EtcdHealth>>;
  /** The hash of the cluster CA that each node trusts, where it could be read. */
  readonly authorities: ReadonlyMap<string, string>;
  /** For the declared servers of a cluster that still works. */
  readonly probes?: HostProbes;
  /** The node names of the members that the inventory lacks, if they may be running the cluster by themselves. */
  readonly unlistedMajority?: readonly string[];
  /** In an outage: a host that reaches a ready API at a server that fleet-role cannot see. Null if none does. */
  readonly routeToApi?: Known<string | null>;
}

export const NO_EVIDENCE: RecoveryEvidence = { datastores: new Map(), etcd: new Map(), authorities: new Map() };

/** The source of a recovery is the snapshot if one was requested, and otherwise the server's own database. */
export interface SourceEvidence {
  readonly path: string;
  /** `damaged`: a snapshot does not match its checksum. */
  readonly source: 'intact' | 'missing' | 'damaged';
  /** etcd could not open the server's own database, whichever the source is. */
  readonly hasDamagedDatabase: boolean;
  /** When the source was last written, in seconds since 1970. */
  readonly modified: number | null;
  /** Whether the source has bootstrap data for the server's token. */
  readonly token: 'matches' | 'differs' | 'missing';
  /** The source lacks the expected cluster identity. */
  readonly isForeign: boolean;
  /** The server's own etcd member name; null if it could not be read. */
  readonly member: string | null;
  /** The etcd member names in the server's own database. They may include recently removed ones. */
  readonly members?: readonly string[] | undefined;
  /** The peer URL of each of those members or, if the database is gone, of each member in the snapshot. */
  readonly peerUrls?: Readonly<Record<string, string>> | undefined;
  /** The hash of the server's cluster CA; null if it could not be read. */
  readonly authority: string | null;
  /** The disk space that the recovery needs on this server, and the space that it has. */
  readonly neededBytes: number;
  readonly freeBytes: number;
}

export function hasDamagedDatabase({ datastores }: Pick<RecoveryEvidence, 'datastores'>, host: string): boolean {
  const found = datastores.get(host);
  return found?.kind === 'known' && found.value.hasDamagedDatabase;
}

/** Where the survivor's datastore is copied to, relative to the k3s server directory. */
export function backupName(id: number): string {
  return `db.before-recovery-${id}`;
}

export function datastoreAction(
  action: DatastoreAction['action'],
  { id, snapshot, timeoutSeconds }: RecoveryRequest,
): DatastoreAction {
  return { action, id, snapshot, timeoutSeconds };
}
