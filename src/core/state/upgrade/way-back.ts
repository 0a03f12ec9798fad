import { isOlderThan, oldestOf } from '#core/fleet/k3s-version.js';
import { mayGoBackInPlace } from '#core/fleet/upgrade/upgrade-path.js';
import type { WayBack } from '#core/operations/restart-record.js';
import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { currentMaintenance } from '../restart/maintenance-progress.js';
import { serverVersions } from './out-of-turn.js';
import { findFailedNode, isHalted, listTriedReleases } from './progress.js';

// The *way back* of an upgrade is the last release that was verified on all servers, with a backup that this release
// can read. The cluster stores it when an upgrade begins, and later attempts keep it until a release is verified.
//
// For example, v1.36.2 breaks the workloads of the only server, and so does v1.36.3. The way back is still v1.35.6,
// with the backup from before the first attempt.

/** What is on record for the unfinished upgrade, or else for the last one. */
export function recordedWayBack(facts: Facts): WayBack {
  const stored = facts.members.record?.wayBack ?? readEarlierFormat(facts);
  // The host of the backup may have lost its datastore to a role change.
  const holder = facts.host(stored.backup?.slice(0, stored.backup.indexOf(':/')) ?? '');
  return holder?.isMember || holder?.isOnSqlite ? stored : { ...stored, backup: null, savedAt: null };
}

/** Whether the backup of the recorded way back was saved on this host. */
export function hasRecordedBackup({ members }: Facts, { name }: HostFacts): boolean {
  return members.record?.wayBack?.backup?.startsWith(`${name}:/`) === true;
}

/**
 * Whether the owner may need a snapshot on this host to undo an upgrade: while one is unfinished, while a node runs a
 * halted release, and after one that the servers cannot undo in place. A new snapshot is no substitute, because the old
 * release could not read it.
 */
export function mayHoldWayBack(facts: Facts, host: HostFacts): boolean {
  const { maintenance, wayBack } = facts.members.record ?? {};
  const versions = facts.hosts.flatMap(({ nodeVersion }) => nodeVersion || []);
  if (maintenance !== undefined || versions.some((each) => isHalted(facts, each))) return true;
  if (wayBack === undefined || !hasRecordedBackup(facts, host)) return false;
  return versions.some((each) => !mayGoBackInPlace(each, wayBack.release, true));
}

/** Earlier releases of fleet-role stored only the backup, so the release is taken from a node that is not finished. */
function readEarlierFormat(facts: Facts): WayBack {
  const { snapshot = null, active, pending = [] } = currentMaintenance(facts) ?? {};
  const unfinished = active?.version ?? facts.host(pending[0] ?? '')?.node?.version ?? '';
  return { release: oldestOf([...serverVersions(facts).values(), unfinished]), backup: snapshot, savedAt: null };
}

/**
 * The way back of an upgrade that begins now. It has no backup yet if it can use a new one, because a run that is
 * killed before it records a SQLite backup must not leave one from months ago in its place.
 */
export function nextWayBack(facts: Facts): WayBack {
  const [release, recorded] = [findVerifiedRelease(facts), recordedWayBack(facts)];
  const keepsBackup = !canGoBackFromNow(facts) && recorded.release === release;
  return keepsBackup ? recorded : { release, backup: null, savedAt: null };
}

/**
 * Whether the last verified release could read a backup that is saved now. A release that has exited at its start
 * counts too, because it may have converted the datastore first.
 */
export function canGoBackFromNow(facts: Facts): boolean {
  const release = findVerifiedRelease(facts);
  const failed = findFailedServer(facts);
  const opened = [...serverVersions(facts).values(), ...(failed ? listTriedReleases(facts, failed) : [])];
  return opened.every(
    (each) => !isOlderThan(release, each) || mayGoBackInPlace(each, release, !facts.members.isSqlite),
  );
}

/** The oldest release that a server runs. After a failure on a server, that one may never have been verified. */
function findVerifiedRelease(facts: Facts): string {
  const versions = serverVersions(facts);
  const oldest = oldestOf(versions.values());
  const awaitsFix = isHalted(facts, oldest) && currentMaintenance(facts)?.pending.some((name) => versions.has(name));
  return awaitsFix || findFailedServer(facts) !== undefined ? recordedWayBack(facts).release : oldest;
}

function findFailedServer(facts: Facts): HostFacts | undefined {
  const failed = findFailedNode(facts);
  return failed?.isMember || failed?.isOnSqlite ? failed : undefined;
}
