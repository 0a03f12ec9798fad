import type { Role } from '../fleet/fleet.js';
import type { RoleFile } from './observation.js';

/** One thing done on one host, or through the cluster's API about it. */
export type Step = StepBase & (HostAction | ClusterAction);

interface StepBase {
  /** Inventory name. */
  readonly host: string;
  /** Why, for people: the end of a sentence. */
  readonly why: string;
}

/** What is done on the host itself. Each only makes true what it says: one that is true already changes nothing. */
export type HostAction =
  /** The guards lie there and meet whatever starts next. k3s is not restarted: see `restart-service`. */
  | { readonly action: 'install-guards' }
  | { readonly action: 'write-role'; readonly role: RoleFile }
  /** `like`: a server of the kind that it is now, where it becomes the first one for its tool, or is it no more; else null. */
  | { readonly action: 'write-join-url'; readonly url: string; readonly like: string | null }
  | { readonly action: 'write-identity'; readonly identity: string }
  /** The host has what it needs to start k3s in this role, as its own provisioning tool would have left it. */
  | {
      readonly action: 'prepare-service';
      readonly role: Role;
      /** The host in that role that it takes after; null where there is none. */
      readonly like: string | null;
      readonly joinUrl: string;
      readonly tlsSans: readonly string[];
      /** A server alone: k3s moves its data from SQLite to etcd at the next start. */
      readonly toEtcd?: true;
    }
  | { readonly action: 'start-service'; readonly role: Role }
  | { readonly action: 'stop-service'; readonly role: Role }
  /** Made anew with the guards and started again, from its own datastore. */
  | { readonly action: 'restart-service'; readonly role: Role }
  /** server/db becomes server/db.demoted, its certificates beside it; an older one there gets a number first. */
  | { readonly action: 'set-datastore-aside' }
  /** fleet-role leaves: its files and guards go, nothing is restarted. */
  | { readonly action: 'remove-guards' };

/** What is done through the API of the cluster. */
export type ClusterAction =
  /** `waits`: for the jobs that run there; else they go with all other pods. */
  | { readonly action: 'drain'; readonly waits: boolean }
  | { readonly action: 'uncordon' | 'settle' | 'cancel-removal' | 'delete-node' }
  | { readonly action: 'snapshot' }
  | { readonly action: 'remove-member' | 'confirm-removed'; readonly member: string }
  | { readonly action: 'await-voter'; readonly identity: string }
  | { readonly action: 'await-ready'; readonly role: Role }
  /** `server`: all that a server left on its Node; `removal`: only what an earlier removal left. */
  | { readonly action: 'clean-node'; readonly of: 'server' | 'removal' };

export type Action = Step['action'];
