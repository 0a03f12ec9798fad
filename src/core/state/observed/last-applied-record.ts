import { parseK3sVersion, versionsDiffer } from '#core/fleet/k3s-version.js';
import type { MaintenanceRecord, WayBack } from '#core/operations/restart-record.js';

/** The apply record, which the cluster stores: the last complete apply, and the work that is unfinished. */
export interface LastAppliedRecord {
  readonly commit: string;
  readonly repository: string;
  readonly pending?: PendingWork | undefined;
  /** Set while a restart or an upgrade is unfinished. */
  readonly maintenance?: MaintenanceRecord | undefined;
  /** The versions of the upgrades that have failed or were abandoned, separated by commas. No apply installs them. */
  readonly haltedUpgrade?: string | undefined;
  readonly wayBack?: WayBack | undefined;
}

/** What runs have left for a later one. Hosts are given by inventory name. */
export interface PendingWork {
  /** The commits that began to change hosts after the last complete apply, oldest first. */
  readonly commits: readonly string[];
  /** The latest of them that changed a role. */
  readonly latest: string | null;
  /** Hosts that were stopped or started, and have not been seen in service since. */
  readonly unverified: readonly string[];
  /** Agents that were unreachable when their files or their role had to change. */
  readonly deferred: readonly string[];
  /** Hosts that were unreachable when they were removed, each with a commit that lists it. */
  readonly removed: readonly { readonly host: string; readonly commit: string }[];
}

export const NO_PENDING_WORK: PendingWork = { commits: [], latest: null, unverified: [], deferred: [], removed: [] };

/** Compares by value, whatever the order of the keys. */
export function isSameWork(one: PendingWork, other: PendingWork): boolean {
  const keys = [...Object.keys(NO_PENDING_WORK), 'host', 'commit'];
  return JSON.stringify(one, keys) === JSON.stringify(other, keys);
}

export function isCommit(value: unknown): boolean {
  return typeof value === 'string' && /^(?:[0-9a-f]{40}|[0-9a-f]{64})$/.test(value);
}

/** The exact releases among the versions that the cluster has stored. */
export function listReleases(target: string | null | undefined): readonly string[] {
  return (target?.split(', ') ?? []).filter((each) => parseK3sVersion(each) !== null);
}

/** Whether a version is one of those that the cluster has stored, however either is spelt. */
export function isAmong(version: string, target: string | null | undefined): boolean {
  return listReleases(target).some((each) => !versionsDiffer(each, version));
}
