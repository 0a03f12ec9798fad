// The ConfigMap kube-system/fleet-role, in which runs leave five things for later runs: the last applied commit, the
// work that is still pending, the progress of a restart or an upgrade, the versions of halted upgrades, and the way
// back. An upgrade also keeps its baseline there (pods/baseline.ts). See docs/development/stored-formats.md.

import { MAINTENANCE_MODES, type MaintenanceRecord, type WayBack } from '#core/operations/restart-record.js';
import type { StepResult } from '#core/operations/step-result.js';
import { type Known, known, unknown } from '#core/state/observed/known.js';
import {
  isCommit,
  isSameWork,
  type LastAppliedRecord,
  NO_PENDING_WORK,
  type PendingWork,
} from '#core/state/observed/last-applied-record.js';
import { despiteOutage } from './kubectl/api-outage.js';
import type { Servers } from './kubectl/failover.js';
import { create, mergePatch } from './kubectl/kubectl.js';
import type { ClusterOptions } from './options.js';

const RECORD = ['configmap', 'fleet-role', '--namespace=kube-system'];

/**
 * Part of a merge patch for `data`. It deletes the keys of stored format 1, which would otherwise go stale. That
 * format's Lease and cordon annotation need no conversion.
 */
const WITHOUT_FORMAT_1_KEYS = { started: null, begun: null, group: null, identity: null } as const;

/** Writes the last-applied record, or deletes it if the cluster is no longer managed. */
export function record(
  servers: Servers,
  isManaged: boolean,
  options: ClusterOptions,
  pending = NO_PENDING_WORK,
): Promise<StepResult> {
  const data = { ...WITHOUT_FORMAT_1_KEYS, ...options.record, run: options.run, pending: formatPending(pending) };
  return despiteOutage(options, () =>
    isManaged ? patchOrCreate(servers, data) : servers.execute(['delete', ...RECORD, '--ignore-not-found']),
  );
}

/** Replaces the pending work, and keeps the last applied commit. */
export function recordPending(servers: Servers, pending: PendingWork, options: ClusterOptions): Promise<StepResult> {
  return despiteOutage(options, () => patchOrCreate(servers, { pending: formatPending(pending) }));
}

/** What outlasts the record of one upgrade. A value that is undefined stays as it is, and null deletes it. */
export interface UpgradeHistory {
  readonly haltedUpgrade?: string | null | undefined;
  readonly wayBack?: WayBack | undefined;
}

/** Stores the progress of a restart or an upgrade. Null deletes it. */
export function recordMaintenance(
  servers: Servers,
  maintenance: MaintenanceRecord | null,
  options: ClusterOptions,
  { haltedUpgrade, wayBack }: UpgradeHistory = {},
): Promise<StepResult> {
  const data = {
    maintenance: maintenance && JSON.stringify(maintenance),
    ...(haltedUpgrade !== undefined && { haltedUpgrade }),
    ...(wayBack !== undefined && { wayBack: JSON.stringify(wayBack) }),
  };
  return despiteOutage(options, () => patch(servers, data));
}

export async function patchOrCreate(
  servers: Servers,
  data: Readonly<Record<string, string | null>>,
): Promise<StepResult> {
  const patched = await patch(servers, data);
  if (patched.ok || !patched.reason.includes('(NotFound)')) return patched;
  const metadata = { name: 'fleet-role', namespace: 'kube-system' };
  // The patch below reports any error that matters.
  await servers.run([create({ apiVersion: 'v1', kind: 'ConfigMap', metadata })]);
  return patch(servers, data);
}

function patch(servers: Servers, data: Readonly<Record<string, string | null>>): Promise<StepResult> {
  if (!data.baseline) return servers.execute(mergePatch(RECORD, { data }));
  // Linux limits an argument to 128 KiB, which a baseline can exceed.
  return servers.execute(['patch', ...RECORD, '--type=merge', '--patch-file=/dev/stdin'], JSON.stringify({ data }));
}

function formatPending(pending: PendingWork): string | null {
  return isSameWork(pending, NO_PENDING_WORK) ? null : JSON.stringify(pending);
}

/** Parses the ConfigMap's keys. Without a commit, it counts as no record. */
export function parseRecord(
  commit = '',
  repository = '',
  pendingText = '',
  maintenanceText = '',
  haltedUpgrade = '',
  wayBackText = '',
): Known<LastAppliedRecord | null> {
  if (commit === '') return known(null);
  const pending = pendingText === '' ? undefined : parsePending(pendingText);
  const maintenance = maintenanceText === '' ? undefined : parseMaintenance(maintenanceText);
  const wayBack = wayBackText === '' ? undefined : parseWayBack(wayBackText);
  if (!isCommit(commit) || repository === '' || pending === null || maintenance === null || wayBack === null) {
    return unknown(
      'the last-applied record (ConfigMap kube-system/fleet-role) is damaged. Delete it, and the next apply will recreate it',
    );
  }
  let parsed: LastAppliedRecord = { commit, repository };
  if (pending !== undefined) parsed = { ...parsed, pending };
  if (maintenance !== undefined) parsed = { ...parsed, maintenance };
  if (haltedUpgrade !== '') parsed = { ...parsed, haltedUpgrade };
  if (wayBack !== undefined) parsed = { ...parsed, wayBack };
  return known(parsed);
}

/** Null if the text is malformed. */
function parseWayBack(text: string): WayBack | null {
  try {
    const { release, backup, savedAt }: WayBack = JSON.parse(text);
    const isValid = isText(release) && (backup === null || isText(backup)) && Number.isFinite(savedAt ?? 0);
    return isValid ? { release, backup, savedAt } : null;
  } catch {
    return null;
  }
}

/** Null if the text is malformed. */
function parsePending(text: string): PendingWork | null {
  try {
    const { commits, latest, unverified, deferred, removed }: PendingWork = JSON.parse(text);
    const isValid =
      [commits, unverified, deferred].every(Array.isArray) &&
      (latest === null || isCommit(latest)) &&
      [...commits, ...removed.map(({ commit }) => commit)].every(isCommit) &&
      [...unverified, ...deferred, ...removed.map(({ host }) => host)].every((name) => typeof name === 'string');
    return isValid ? { commits, latest, unverified, deferred, removed } : null;
  } catch {
    return null;
  }
}

/** Null if the text is malformed. */
function parseMaintenance(text: string): MaintenanceRecord | null {
  try {
    const stored: MaintenanceRecord = JSON.parse(text);
    const { mode, host, target, usesCommand, snapshot, clusters, pending, finished, active } = stored;
    const { allowsUnchanged, onlyOutdated, commit, unchanged } = stored;
    const isValid =
      MAINTENANCE_MODES.includes(mode) &&
      typeof usesCommand === 'boolean' &&
      [clusters, pending, finished, unchanged ?? []].every((names) => names.every(isText)) &&
      [host, target, snapshot].every((each) => each === null || isText(each)) &&
      hasValidActiveHost(stored);
    if (!isValid) return null;
    let parsed: MaintenanceRecord = { mode, host, target, usesCommand, snapshot, clusters, pending, finished, active };
    if (allowsUnchanged === true) parsed = { ...parsed, allowsUnchanged };
    if (onlyOutdated === true) parsed = { ...parsed, onlyOutdated };
    if (isText(commit)) parsed = { ...parsed, commit };
    if (unchanged) parsed = { ...parsed, unchanged };
    return parsed;
  } catch {
    return null;
  }
}

/** The host in progress, if there is one, must be a pending host, and its deadline a valid time. */
function hasValidActiveHost({ active, pending }: MaintenanceRecord): boolean {
  if (active === null) return true;
  const hasValidDeadline = active.deadline === null || new Date(active.deadline).getTime() === active.deadline;
  return pending.includes(active.host) && isText(active.instance) && hasValidDeadline;
}

function isText(value: unknown): boolean {
  return typeof value === 'string';
}
