// The checks of a status that concern etcd's database and its snapshots.

import { addDisruptionWarnings } from '#core/diagnosis/advice/disruption-warnings.js';
import { createDirectory, readLog, restartService, saveSnapshot } from '#core/diagnosis/advice/host-commands.js';
import { commandFor } from '#core/messages/option-names.js';
import { type Advice, advise, adviseInWords, withCause } from '#core/operations/advice.js';
import { quoteCommands } from '#core/operations/remedy.js';
import { estimateMembership, isObserved } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { valueOr } from '#core/state/observed/known.js';
import type { DatastoreEvidence, StatusEvidence } from '#core/state/observed/status-evidence.js';
import { asWarning, error, errorFromAdvice, type Fault, warning } from './fault.js';
import type { ClusterReadings } from './status-json.js';

/** k3s saves a snapshot every twelve hours by default. */
const SCHEDULE = '0 */12 * * *';
const SNAPSHOT_MAX_AGE_SECONDS = 25 * 3600;
const QUOTA_WARNING_RATIO = 0.8;

/** Reports etcd's alarms or, if there are none, a database that is close to its quota. */
export function checkDatabase(facts: Facts, { alarms, databaseBytes, quotaBytes }: ClusterReadings): readonly Fault[] {
  if (alarms?.length) {
    return alarms.map((alarm) => {
      const advice = alarm === 'NOSPACE' ? adviseOnNoSpace(facts) : adviseOnCorruption();
      return errorFromAdvice('etcd-alarm', [], addDisruptionWarnings(facts, advice));
    });
  }
  const ratio = databaseBytes && quotaBytes ? databaseBytes / quotaBytes : 0;
  if (ratio < QUOTA_WARNING_RATIO) return [];
  const cause = `The etcd database uses ${Math.floor(ratio * 100)}% of its quota.`;
  const fix = "Raise quota-backend-bytes in the servers' etcd-arg, or defragment it with a drained restart:";
  const advice = withCause(cause, advise(fix, { kind: 'maintenance', mode: 'restart' }));
  return [asWarning(errorFromAdvice('database-size', [], advice))];
}

/** k3s ships no etcdctl. At each start, it defragments its member and clears that member's NOSPACE alarm. */
function adviseOnNoSpace(facts: Facts): Advice {
  const servers = estimateMembership(facts).certain.filter((host) => host.isUp('server'));
  const restarts = servers.map((host) => restartService(host, 'server'));
  const text =
    'etcd has a NOSPACE alarm and rejects writes. A restart of k3s defragments its member and clears its alarm. ' +
    "If the alarm returns, raise quota-backend-bytes in the servers' etcd-arg. " +
    `Restart one server at a time, and wait until it is back before the next: ${quoteCommands(...restarts)}.`;
  // The restarts are not listed as a block, because running them all at once would lose quorum.
  return adviseInWords(text, ...restarts);
}

function adviseOnCorruption(): Advice {
  return adviseInWords(
    'etcd has a CORRUPT alarm. Install etcdctl, which k3s does not include. Find the member with "etcdctl ' +
      'alarm list". Bring back any other server that is down, or the API may stop. Stop k3s on the corrupt ' +
      `member, which ends its jobs. Then run "etcdctl alarm disarm" and ${commandFor('rejoin', 'HOST')}.`,
  );
}

/** Checks the etcd member and the snapshot directory of each server that was probed. */
export function checkServers({ hosts }: Facts, { datastores }: StatusEvidence): readonly Fault[] {
  return hosts.flatMap((host) => {
    const probe = datastores.get(host.name);
    if (probe === undefined || !isObserved(host) || host.isOnSqlite) return [];
    return [...checkMemberHealth(host, probe), ...checkSnapshotDirectory(host, probe)];
  });
}

function checkMemberHealth(host: HostFacts, probe: DatastoreEvidence): readonly Fault[] {
  // A server that is down has an error already.
  if (!host.isHealthyVoter) return [];
  const unread = [probe.metrics, probe.health].find((each) => each.kind === 'unknown');
  if (unread !== undefined) {
    const message =
      `etcd's metrics listener on ${host.name} could not be read: ${unread.why}. ` +
      'Include http://127.0.0.1:2381 in listen-metrics-urls in its etcd-arg.';
    return [error('unknown-state', [host.name], message)];
  }
  if (valueOr(probe.health, null) !== 'unhealthy') return [];
  const message = `etcd fails its health check on ${host.name}. Fix the error in the log:`;
  return [error('etcd-alarm', [host.name], message, readLog(host))];
}

function checkSnapshotDirectory(
  host: HostFacts,
  { missingSnapshotDir, snapshots }: DatastoreEvidence,
): readonly Fault[] {
  const { name } = host;
  if (missingSnapshotDir !== undefined && host.isUp('server') && scheduleOf(host) !== null) {
    const message =
      `${name} cannot save snapshots: its etcd-snapshot-dir ${missingSnapshotDir} does not exist, ` +
      'and k3s does not create it. Mount it, or run:';
    return [warning('snapshot-directory', [name], message, createDirectory(host, missingSnapshotDir))];
  }
  if (snapshots.kind !== 'unknown') return [];
  // The listing is expected to fail on an agent, on a host without k3s, and on one whose containers were removed.
  if (host.runningRole === 'agent' || !host.isProvisioned || host.current?.takenDown) return [];
  const cause = `The snapshots on ${name} could not be listed: ${snapshots.why}.`;
  return [error('unknown-state', [name], `${cause} Fix that, or correct its etcd-snapshot-dir.`)];
}

/** The schedule of snapshots with which k3s last started on the server; null if it saves none. */
function scheduleOf({ node }: HostFacts): string | null {
  const flagValue = (name: string): string | undefined => node?.flags?.findLast(({ flag }) => flag === name)?.value;
  if (/^[t1]/i.test(flagValue('etcd-disable-snapshots') ?? '')) return null;
  return flagValue('etcd-snapshot-schedule-cron') ?? SCHEDULE;
}

/** Warns if no server has a snapshot of the last day, although k3s should have saved one. */
export function checkSnapshotAge(
  facts: Facts,
  { snapshot }: ClusterReadings,
  evidence: StatusEvidence,
): readonly Fault[] {
  // A new cluster has no snapshot until the schedule's first turn.
  const newSince = snapshot.state === 'none' ? evidence.now - SNAPSHOT_MAX_AGE_SECONDS * 1000 : Infinity;
  const isNew = ({ node }: HostFacts): boolean => Date.parse(node?.readinessSince ?? '') > newSince;
  const server = facts.hosts.find((host) => host.isHealthyVoter && scheduleOf(host) === SCHEDULE && !isNew(host));
  const isRecent = snapshot.state === 'found' && snapshot.ageSeconds <= SNAPSHOT_MAX_AGE_SECONDS;
  // A server whose snapshots could not be listed, such as one that is asleep, may have the newest snapshot.
  const areAllListed = estimateMembership(facts).expected.every(
    ({ name }) => evidence.datastores.get(name)?.snapshots.kind === 'known',
  );
  if (server === undefined || isRecent || !areAllListed) return [];
  const message = 'No etcd snapshot of the last day was found. Check etcd-snapshot-schedule-cron, and save one now:';
  const apiPort = facts.state.desired.cluster.settings?.apiPort;
  return [warning('no-recent-snapshot', [], message, saveSnapshot(server, apiPort))];
}
