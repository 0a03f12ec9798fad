import type { Role } from '../fleet/fleet.js';
import type { FlagChange } from '../fleet/node-flags.js';
import type { RecoveryMarker, RecoveryRecord, RoleFile } from './host-files.js';
import type { MaintenanceRecord, NodeBeforeRestart } from './maintenance-record.js';

/** One action for one host, executed on the host, through the Kubernetes API or by the run itself. */
export type Step = StepBase & StepAction;
export type StepAction = HostAction | ClusterAction | RunnerAction;

interface StepBase {
  /** Inventory name. */
  readonly host: string;
  /** The reason for the step, as a whole sentence. */
  readonly why: string;
}

/** Actions that run on the host. All are idempotent. */
export type HostAction =
  /** Installs the guards without restarting k3s; see `restart-service`. */
  | { readonly action: 'install-guards' }
  | { readonly action: 'write-role'; readonly role: RoleFile }
  /** `like` is the peer to derive settings from if the host becomes, or stops being, the bootstrap server. */
  | {
      readonly action: 'write-join-url';
      readonly url: string;
      readonly like: string | null;
      readonly position?: ServerPosition;
    }
  /** Lists the inventory's TLS SANs in the configuration of one of the collection's systemd servers, without a restart. */
  | { readonly action: 'write-tls-sans' }
  | { readonly action: 'write-identity'; readonly identity: string }
  /** Configures the service for this role as the host's provisioning tool would. */
  | {
      readonly action: 'prepare-service';
      readonly role: Role;
      /** The peer to derive the configuration from; null if there is none. */
      readonly like: string | null;
      readonly joinUrl: string;
      readonly tlsSans: readonly string[];
      /** Makes k3s migrate from SQLite to etcd at its next start. */
      readonly toEtcd?: true;
      /** The Node is already a server's, so the host's static pods are not those of an agent. */
      readonly wasServer?: true;
      /** Applies if the host is configured for the other role. */
      readonly flags?: FlagChange;
      readonly position?: ServerPosition;
    }
  /** Copies the local-path volumes of a fenced and stopped Compose host to the data directory of this role. */
  | { readonly action: 'carry-volumes'; readonly role: Role }
  /** Removes a server's settings and units from an agent, without a restart. `like` is another agent. */
  | { readonly action: 'clean-agent'; readonly like: string | null; readonly flags?: FlagChange }
  /** Removes the group and other permissions from the host's `readableSecrets`, without a restart. */
  | { readonly action: 'protect-secrets'; readonly paths: readonly string[] }
  /** `restoresApi`: the API is down, and needs this server. */
  | { readonly action: 'start-service'; readonly role: Role; readonly restoresApi?: true }
  /** With `stopsPods`, the pods that outlive k3s are stopped as well. `isIdle`: the container runs no k3s. */
  | { readonly action: 'stop-service'; readonly role: Role; readonly stopsPods?: true; readonly isIdle?: true }
  /** Recreates the service with the guards and starts it from its existing datastore. `version` is an upgrade's target. */
  | { readonly action: 'restart-service'; readonly role: Role; readonly version?: string; readonly isRollout?: true }
  /** Moves server/db to server/db.demoted and sets the certificates aside. An older copy gets a numeric suffix. */
  | { readonly action: 'set-datastore-aside' }
  /** Deletes what a former server has left on an agent. Only the command of the same name plans it. */
  | { readonly action: 'purge-keys'; readonly paths: readonly string[] }
  /** Removes fleet-role's files, including the guards, without a restart. */
  | { readonly action: 'remove-guards' }
  | RecoveryFileAction
  | DatastoreAction;

/** What a provisioning tool's files for a server depend on. */
export interface ServerPosition {
  readonly isFirst: boolean;
  /** The tool would set `cluster-init`. */
  readonly initsEtcd: boolean;
  /** The address that the other nodes join; empty if there are none. */
  readonly endpoint: string;
}

export type RecoveryFileAction =
  | { readonly action: 'mark-recovery'; readonly marker: RecoveryMarker }
  | { readonly action: 'unmark-recovery' }
  /** Null removes the record. */
  | { readonly action: 'record-recovery'; readonly record: RecoveryRecord | null };

/** Works on the datastore of a fenced and stopped server. For one recovery `id`, each takes effect at most once. */
export interface DatastoreAction {
  readonly action: 'back-up-datastore' | 'reset-cluster' | 'undo-reset';
  readonly id: number;
  readonly snapshot: string | null;
  readonly timeoutSeconds: number;
}

/** Actions that use the Kubernetes API. */
export type ClusterAction =
  /** With `waits`, running GitHub Actions jobs finish first. Otherwise they are evicted with the other pods. */
  | {
      readonly action: 'drain';
      readonly waits: boolean;
      /** An existing cordon becomes fleet-role's, which lifts it after the change. */
      readonly takesCordon?: true;
      /** The node's API server will stop, so the jobs on other nodes that may use it finish first too. */
      readonly stopsApi?: true;
      /** Nothing is evicted, because the pods outlive the restart and have no other node. */
      readonly keepsPods?: true;
      /** The node's DNS pods are neither handed over nor evicted. */
      readonly keepsDns?: true;
      /** The node gets a server's baseline, although it is still an agent. */
      readonly becomesServer?: true;
    }
  /** Stores what the node is compared with after its restart. That record is discarded with the baseline. */
  | { readonly action: 'record-node'; readonly before: NodeBeforeRestart }
  /** Marks the node as taken out, and cordons it if no drain has. No run lifts that cordon before a `take-back`. */
  | { readonly action: 'take-out' }
  /** Removes that mark. The node stays cordoned, as after any restart that has yet to be verified. */
  | { readonly action: 'take-back' }
  /** Unless it `precedesWait` for the node's workloads, it also discards their baseline. */
  | { readonly action: 'uncordon'; readonly precedesWait?: true }
  /** Waits until the node's workloads are as ready as their baseline says. `skips` only discards the baseline. */
  | {
      readonly action: 'await-workloads';
      readonly ifUnready: 'fails' | 'warns' | 'skips';
      /** Pods that the node does not admit are not awaited, as with `warns`. */
      readonly acceptsStranded?: true;
      /** The node keeps a cordon that is not fleet-role's. */
      readonly staysCordoned?: true;
      /** While this or another node is taken out, pods that fit no node are not awaited. `this` keeps the baseline. */
      readonly takenOut?: 'this' | 'other';
    }
  | { readonly action: 'cancel-removal' | 'delete-node' }
  /** Waits until the other healthy voters, or else the host itself, have been continuously healthy for `seconds`. */
  | { readonly action: 'settle'; readonly seconds: number }
  | { readonly action: 'snapshot' }
  | {
      readonly action: 'sync-taints' | 'sync-labels';
      readonly add: readonly string[];
      readonly remove: readonly string[];
    }
  /** Deletes the stored hash of the node password. k3s stores a new one when the node next connects. */
  | { readonly action: 'reset-node-password' }
  | { readonly action: 'remove-member' | 'confirm-removed'; readonly member: string }
  | { readonly action: 'await-voter'; readonly identity: string }
  /** With `version`, the Node also gets some time to report it. With `reachesKubelet`, the API must reach its kubelet. */
  | { readonly action: 'await-ready'; readonly role: Role; readonly version?: string; readonly reachesKubelet?: true }
  /** `server` removes all server metadata from the Node; `removal` only the annotations of an earlier removal. */
  | { readonly action: 'clean-node'; readonly of: 'server' | 'removal' };

/** Actions of a restart or an upgrade that the run carries out itself. */
export type RunnerAction =
  /** Runs the operator's command, which restarts k3s on the host. */
  | { readonly action: 'run-command'; readonly role: Role; readonly version?: string; readonly timeoutSeconds: number }
  | { readonly action: 'await-deadline'; readonly deadline: number }
  | { readonly action: 'record-maintenance'; readonly record: MaintenanceRecord }
  | { readonly action: 'end-maintenance' };

export type Action = Step['action'];

/** Unlike any other stop, this one interrupts nothing. */
export function stopsIdleService(step: Step): boolean {
  return step.action === 'stop-service' && step.isIdle === true;
}
