import type { Damage } from '../pods/comparison.js';
import type { Workloads } from '../pods/workloads.js';
import type { LeftoverKeys } from '../purge-keys.js';
import type { LeftoverVolumes } from '../volumes.js';
import { type Known, valueOr } from './known.js';
import type { EtcdHealth } from './preflight-evidence.js';

/** What an etcd member reports about itself. It needs neither quorum nor the Kubernetes API. */
export interface EtcdMetrics {
  readonly hasLeader: boolean;
  readonly isLeader: boolean;
  /** The index of the last committed Raft entry. It reads 0 after a restart without quorum. */
  readonly commitIndex: number | null;
  readonly quotaBytes: number | null;
  /** The size of all Raft messages from each peer, by `Member.id`. */
  readonly receivedBytes?: ReadonlyMap<number, number> | undefined;
}

interface SnapshotFile {
  /** As k3s sees it: under Compose, a path in the container. */
  readonly path: string;
  /** Milliseconds since 1970. */
  readonly createdAt: number;
}

export interface DatastoreEvidence {
  readonly metrics: Known<EtcdMetrics>;
  readonly health: Known<EtcdHealth>;
  /** The size of the etcd or SQLite database. */
  readonly bytes: number | null;
  /** When etcd last wrote its log, in seconds since 1970. */
  readonly walModified?: number | undefined;
  /** etcd could not open the database. It is checked only in an outage, if the member does not answer. */
  readonly isDamaged?: boolean;
  /** A custom `etcd-snapshot-dir` that does not exist. k3s creates only the default one. */
  readonly missingSnapshotDir?: string | undefined;
  readonly snapshots: Known<readonly SnapshotFile[]>;
}

/** What a status needs in addition to the observation. A drift check reads less. Maps are by inventory name. */
export interface StatusEvidence {
  /** For each reachable host that is declared as a server, runs one or has a datastore. */
  readonly datastores: ReadonlyMap<string, DatastoreEvidence>;
  /** These two are as in `RecoveryEvidence`. */
  readonly unlistedMajority?: readonly string[];
  readonly routeToApi?: Known<string | null>;
  /** The installed k3s versions of the hosts whose Node could not be read. */
  readonly versions?: ReadonlyMap<string, string | null> | undefined;
  /** For each host that is only an agent. */
  readonly keys?: ReadonlyMap<string, Known<LeftoverKeys>> | undefined;
  /** For each Compose host whose roles have separate local-path volumes. */
  readonly volumes?: ReadonlyMap<string, Known<readonly LeftoverVolumes[]>> | undefined;
  readonly lock: Known<{ readonly holder: string | null; readonly isSwap: boolean; readonly expiresAt: number }>;
  /** Null while the API is down. */
  readonly workloads: Workloads | null;
  /** Null unless an upgrade is unfinished. */
  readonly damage?: Damage | null;
  /** The nodes of this run's own pods. The status is evaluated as for a runner outside the cluster. */
  readonly runsOn?: readonly string[];
  /** Milliseconds since 1970. */
  readonly now: number;
}

export function metricsOf({ datastores }: StatusEvidence, host: string): EtcdMetrics | null {
  const metrics = datastores.get(host)?.metrics;
  return metrics === undefined ? null : valueOr(metrics, null);
}

/**
 * Whether a member is part of a quorum; null if that is unknown. It reports a lost leader only after its election
 * timeout, but fails its health check at once.
 */
export function isInQuorum(probe: DatastoreEvidence | undefined): boolean | null {
  if (probe?.metrics.kind !== 'known') return null;
  if (!probe.metrics.value.hasLeader) return false;
  return valueOr(probe.health, 'unhealthy') === 'unhealthy' ? null : true;
}

export function newestSnapshot(
  { datastores }: StatusEvidence,
  hosts: readonly { readonly name: string }[],
): (SnapshotFile & { readonly host: string }) | null {
  const all = hosts.flatMap(({ name }) => {
    const snapshots = datastores.get(name)?.snapshots;
    return snapshots?.kind === 'known' ? snapshots.value.map((file) => ({ ...file, host: name })) : [];
  });
  return all.toSorted((a, b) => b.createdAt - a.createdAt)[0] ?? null;
}
