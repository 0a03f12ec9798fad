import type { Role } from '#core/fleet/fleet.js';

// Under Compose, each role has a container and mounts of its own, so a Node that keeps its name does not keep its disk.
// For example, when an agent is promoted, its local-path volumes have to be copied from the agent's mount to the
// server's.

/** Where k3s keeps local-path volumes, as a container sees it. */
export const STORAGE = '/var/lib/rancher/k3s/storage';
/** The start of the name of every copy of that directory that was set aside. */
export const RETIRED_STORAGE = 'storage.retired';

export interface NodeStorage {
  /** The role whose mounts have the node's current data. Null if nothing on the host says so. */
  readonly holder: Role | null;
  /** Each role has its own `STORAGE`, and one can be copied to the other. */
  readonly isSeparate: boolean;
  /** How far an interrupted run got with a copy. */
  readonly phase: 'copying' | 'copied' | null;
}

/** Whether the local-path volumes must be copied before k3s may start in `role`. */
export function needsVolumeCopy(storage: NodeStorage | undefined, role: Role): boolean {
  return storage?.isSeparate === true && storage.holder !== role;
}

/** Local-path volumes in the mount of the role that the host does not run, which nothing has set aside. */
export interface LeftoverVolumes {
  /** The Docker volume or the directory of the host. */
  readonly source: string;
  /** The names of their directories. */
  readonly names: readonly string[];
  /** The node has data under the same names. The command then sets the leftovers aside, and otherwise restores them. */
  readonly isDuplicate: boolean;
  readonly command: string;
}

/** The measurements for a copy of the local-path volumes to the other role's mount. */
export interface StorageCopy {
  readonly bytes: number;
  /** Of the file system that receives the copy. */
  readonly freeBytes: number;
  readonly totalBytes: number;
  /** Deletes the copies that were set aside. */
  readonly reclaimCommand: string;
  /** There are such copies. */
  readonly hasRetired: boolean;
}

/** Asks a host what a new container would do to the node's files. */
export interface StorageRequest {
  /** The role of the node's next container. */
  readonly role: Role;
  /** The current container has that role too. */
  readonly isRestart: boolean;
  /** The paths on the node that pods use. The answer says which of them would be lost. */
  readonly paths: readonly string[];
  /** Gives up measuring the volumes after a few seconds. */
  readonly isBrief?: true;
}

/** What a new container does to the files of a node. */
export interface StorageEvidence {
  /** Null if there is nothing to copy. */
  readonly copy: StorageCopy | 'unmeasured' | null;
  readonly leftovers: readonly LeftoverVolumes[];
  /**
   * Those of the requested paths whose files the new container will not have. `isEmpty` is false if that is unknown.
   */
  readonly lostPaths: readonly { readonly path: string; readonly isEmpty: boolean }[];
  /** The imported images and image archives that the new role will not have. */
  readonly lostImages: readonly string[];
}

export const UNAFFECTED_STORAGE: StorageEvidence = { copy: null, leftovers: [], lostPaths: [], lostImages: [] };

export function isWithin(path: string, directory: string): boolean {
  return `${path}/`.startsWith(directory.replace(/\/?$/, '/'));
}
