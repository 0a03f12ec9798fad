import type { Role } from '#core/fleet/fleet.js';

// The content of the files that steps write on a host. These are stored formats, so their keys must not change.

/** The role that the guards allow to start. `nobody` allows neither; null (no role file) allows both. */
export type RoleFile = Role | 'nobody' | null;

/** Marks a recovery in progress. It replaces the cluster lock while there is no API. */
export interface RecoveryMarker {
  /** The start of the recovery in seconds since 1970. A later recovery always has a greater ID. */
  readonly id: number;
  /** The inventory name of the server that the cluster is recovered from. */
  readonly host: string;
  /** The snapshot that is restored; null if the recovery keeps that server's own data. */
  readonly snapshot: string | null;
  /** The cluster identity; null if no host had recorded it. */
  readonly identity: string | null;
  /** That server's etcd member name before the reset. Only the old cluster still lists it. */
  readonly formerMember: string | null;
  /** Its member name after the reset; null until the recovered cluster has responded. */
  readonly member: string | null;
  /** The run that may take the next step. */
  readonly run: string;
  /** The host's record from before this recovery, which an abandoned recovery restores. */
  readonly previous?: RecoveryRecord | undefined;
}

/** Records a finished reset. A host gets it only once it has no datastore from before that reset. */
export type RecoveryRecord = Omit<RecoveryMarker, 'run' | 'previous'>;
