// The commands `restart` and `upgrade` store their progress in the cluster, so that a later run can resume them. These
// types are a stored format, so their keys must not change.

export const MAINTENANCE_MODES = ['restart', 'upgrade'] as const;
export type MaintenanceMode = (typeof MAINTENANCE_MODES)[number];

/** An unfinished restart or upgrade, as the cluster stores it. Hosts are given by inventory name. */
export interface MaintenanceRecord {
  readonly mode: MaintenanceMode;
  /** The HOST argument; null if the command covers every host. */
  readonly host: string | null;
  /** Every cluster that the invocation covers. */
  readonly clusters: readonly string[];
  /** The declared k3s versions of an upgrade, separated by commas. */
  readonly target: string | null;
  /** Whether the operator's own command restarts k3s. That command is not stored, because it may contain a secret. */
  readonly usesCommand: boolean;
  /** Set once a run of this restart has had `allow-unchanged`, with which the command need not restart k3s. */
  readonly allowsUnchanged?: true;
  /** Set if the restart covers only the nodes that do not run a declared k3s setting. */
  readonly onlyOutdated?: true | undefined;
  /** For a restart with a command: the commit in which that command has run for the finished hosts. */
  readonly commit?: string | undefined;
  /** `HOST:PATH` of the etcd snapshot or the SQLite backup from before the first server, as in `WayBack`. */
  readonly snapshot: string | null;
  /** The hosts that are not finished, in the order of their restarts, including the active one. */
  readonly pending: readonly string[];
  readonly finished: readonly string[];
  /** Those of `finished` on which k3s did not restart. */
  readonly unchanged?: readonly string[];
  /** The host in progress, if there is one. */
  readonly active: ActiveHost | null;
}

/** Whether the record is from the same command with the same HOST argument. */
export function isRecordOf(
  record: MaintenanceRecord,
  { mode, host }: Pick<MaintenanceRecord, 'mode' | 'host'>,
): boolean {
  return record.mode === mode && record.host === host;
}

/** What the servers return to if an upgrade fails. It outlasts the record of any one attempt. */
export interface WayBack {
  /** The last k3s release that was verified on all servers. */
  readonly release: string;
  /** `HOST:PATH` of the latest etcd snapshot or SQLite backup that this release can read. */
  readonly backup: string | null;
  /** When that backup was saved, in milliseconds since 1970. Null if an earlier release of fleet-role has saved it. */
  readonly savedAt: number | null;
}

/** The host whose restart has begun, as it was beforehand. */
export interface ActiveHost extends NodeBeforeRestart {
  readonly host: string;
  /** Identifies the k3s process. Another value shows that k3s has restarted. */
  readonly instance: string;
  /** The name of its etcd member; null if it has none. */
  readonly member: string | null;
  /** Whether its guards were active. */
  readonly guarded: boolean;
  /** Until then, in milliseconds since 1970, the restart or command may be at work. Null once it has returned. */
  readonly deadline: number | null;
  /** The attempt failed, so it is repeated even if k3s has restarted. */
  readonly failed: boolean;
  /** Set if the node was not back in time. If it has come back since, a later run normally only verifies it. */
  readonly isLate?: boolean;
  /** Set if the node was verified and returned to service, and only the wait for its workloads has timed out. */
  readonly awaitsWorkloads?: boolean | undefined;
  /** Set if k3s restarted or stopped in an earlier attempt, so `instance` is not the process from before the first. */
  readonly hasRestarted?: true;
}

/** What a node is compared with after its restart. A value that is absent is not compared. */
export interface NodeBeforeRestart {
  /** The kubelet's version. */
  readonly version?: string | undefined;
  /** The release of an upgrade out of turn, an apply's repair or a failed trial. `version` is then not compared. */
  readonly target?: string | undefined;
  /** The release on which the kubelet has failed to start the pod of a trial. */
  readonly failedTrial?: string | undefined;
  /** The Node's first InternalIP. */
  readonly address?: string | undefined;
  readonly reachesKubelet?: boolean;
  readonly taints?: readonly string[] | undefined;
}
