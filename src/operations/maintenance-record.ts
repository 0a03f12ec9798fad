export const MAINTENANCE_MODES = ['restart', 'upgrade'] as const;
export type MaintenanceMode = (typeof MAINTENANCE_MODES)[number];

/** An unfinished restart or upgrade, as the cluster stores it. Hosts are given by inventory name. */
export interface MaintenanceRecord {
  readonly mode: MaintenanceMode;
  /** The HOST argument. */
  readonly host: string | null;
  /** Every cluster that the invocation covers. */
  readonly clusters: readonly string[];
  /** The declared k3s versions of an upgrade, separated by commas. */
  readonly target: string | null;
  /** The command itself is not stored, because it may contain a secret. */
  readonly usesCommand: boolean;
  /** A run of this restart was told that the command need not restart k3s. */
  readonly allowsUnchanged?: true;
  /** `HOST:PATH` of the etcd snapshot from before the first node. */
  readonly snapshot: string | null;
  /** The hosts that are not finished, in the order of their turns, including the active one. */
  readonly pending: readonly string[];
  readonly finished: readonly string[];
  /** Those of `finished` on which k3s did not restart. */
  readonly unchanged?: readonly string[];
  readonly active: ActiveHost | null;
}

/** The host whose restart has begun, as it was beforehand. */
export interface ActiveHost extends NodeBeforeRestart {
  readonly host: string;
  readonly instance: string;
  readonly member: string | null;
  readonly guarded: boolean;
  /** Until then, in milliseconds since 1970, the restart or command may be at work. Null once it has returned. */
  readonly deadline: number | null;
  /** The attempt failed, so it is repeated even if k3s has restarted. */
  readonly failed: boolean;
  /** The node was not back in time. It is only verified if it has come back since. */
  readonly isLate?: boolean;
  /** k3s restarted or stopped in an earlier attempt, so `instance` is not the process that the turn began with. */
  readonly hasRestarted?: true;
}

/** The Node's kubelet version and first InternalIP, and whether the API could reach its kubelet. */
export interface NodeBeforeRestart {
  readonly version?: string | undefined;
  readonly address?: string | undefined;
  readonly reachesKubelet?: boolean;
}
