import { withCosts } from '../diagnosis/advice/costs.js';
import { createDirectory, readLog, restartService, saveSnapshot } from '../diagnosis/advice/host-commands.js';
import { adviseOutage, formerServers, hostsWithLeftoverGuards } from '../diagnosis/advice/outage.js';
import { versionDifferences } from '../diagnosis/cluster/versions.js';
import { adviceOf, finding } from '../diagnosis/finding.js';
import { clusterProblemsOf } from '../diagnosis/views/status.js';
import { APPLY, adviseInWords, quoteCommands, STATUS } from '../operations/remedy.js';
import { maintenanceNotes } from '../plan/maintenance/unfinished.js';
import { supersededNotes } from '../plan/recovery/notes.js';
import { advisePending, checkRecoveries } from '../plan/recovery/superseded.js';
import { blockersBesidesOutage } from '../plan/rules/blockers.js';
import type { Facts } from '../state/facts.js';
import { valueOr } from '../state/observation.js';
import type { StatusEvidence } from '../state/status-evidence.js';
import { isForeign, isObserved, membershipOf, sqliteOwners, votersToStart } from '../state/voters.js';
import { namesOf } from '../text/lists.js';
import { quorumProblem } from './quorum.js';
import { type ClusterReadings, error, errorOf, type Fault, inventoryError, refusalError, warning } from './status.js';

type Check = (facts: Facts, readings: ClusterReadings, evidence: StatusEvidence) => readonly Fault[];

/** k3s saves a snapshot every twelve hours by default. */
const SNAPSHOT_MAX_AGE_SECONDS = 25 * 3600;
const QUOTA_WARNING_RATIO = 0.8;

const checkAvailability: Check = (facts, { quorum, datastore }, evidence) => {
  const { members, hosts } = facts;
  // Any other advice would interfere with the recovery.
  const [marker] = members.recoveries.pending;
  if (marker !== undefined) return [errorOf('recovery-pending', [marker.host], advisePending(facts, marker))];
  const ofRecovery = checkRecoveries(facts).map(refusalError);
  if (ofRecovery.length > 0) return ofRecovery;
  const causes = clusterProblemsOf(facts, 'outage');
  if (causes.length > 0) return causes;
  const refusals = blockersBesidesOutage(facts);
  const blockers = [...supersededNotes(facts), ...refusals.filter(({ situation }) => !situation)].map(refusalError);
  // The status reports that as its situation.
  if (refusals.some(({ situation }) => situation === 'slow-api')) return blockers;
  // Each server of a second cluster then has an error of its own.
  if (quorum === true && members.identity !== null) return blockers.filter(({ code }) => code !== 'two-identities');
  // A recovery would be refused for the same reason.
  if (blockers.some(({ code }) => code === 'unsupported-server') && votersToStart(facts).length === 0) return blockers;
  if (blockers.length > 0 && quorum !== false) return blockers;
  const guarded = hostsWithLeftoverGuards(facts);
  if (guarded.length > 0) return [errorOf('no-majority', namesOf(guarded), adviseOutage(facts, evidence))];
  const former = formerServers(facts);
  if (former.length > 0) return [errorOf('api-unavailable', namesOf(former), adviseOutage(facts, evidence))];
  const servers = membershipOf(facts).expected;
  if (servers.length === 0) {
    const message =
      'No host in the inventory is a server, so the cluster cannot be read. Add its servers to the inventory.';
    return [error('api-unavailable', [], message)];
  }
  // Each of these servers has an error of its own, and none says anything about quorum.
  const isBlank = !servers.some((host) => isObserved(host) && host.isProvisioned);
  if (isBlank && !hosts.some((host) => host.isSuperseded && host.hasEtcdDatastore)) return blockers;
  if (quorum !== true && datastore !== 'sqlite') return [...blockers, quorumProblem(facts, evidence)];
  // A failing server with another cluster's datastore would serve that cluster once its error is fixed.
  const own = datastore === 'sqlite' ? sqliteOwners(facts) : hosts.filter((host) => !isForeign(facts, host));
  const running = own.filter((host) => host.isUp('server'));
  if (running.length === 0) return blockers;
  const message = `The Kubernetes API is not ready${quorum ? ', although etcd has a leader' : ''}. Fix the errors in the k3s log:`;
  return [error('api-unavailable', namesOf(running), message, ...running.map(readLog))];
};

/** k3s ships no etcdctl. At each start, it defragments its member and clears that member's NOSPACE alarm. */
function alarmError(facts: Facts, alarm: 'NOSPACE' | 'CORRUPT'): Fault {
  const servers = membershipOf(facts).certain.filter((host) => host.isUp('server'));
  const restarts = servers.map((host) => restartService(host, 'server'));
  const messages = {
    NOSPACE: `etcd has a NOSPACE alarm and rejects writes. A restart of k3s defragments its member and clears its alarm. If the alarm returns, raise quota-backend-bytes in the servers' etcd-arg. Restart one server at a time, and wait until it is back before the next: ${quoteCommands(...restarts)}.`,
    CORRUPT:
      'etcd has a CORRUPT alarm. Install etcdctl, which k3s does not include. Find the member with "etcdctl alarm list". Stopping it ends its jobs, and the API too unless the other servers have quorum, so bring those back first. Then stop k3s there, and run "etcdctl alarm disarm" and "fleet-role rejoin HOST".',
  };
  // The restarts are not listed as a block, because running them all at once would lose quorum.
  const advice = adviseInWords(messages[alarm], ...(alarm === 'NOSPACE' ? restarts : []));
  return errorOf('etcd-alarm', [], withCosts(facts, advice));
}

const checkDatabase: Check = (facts, { alarms, databaseBytes, quotaBytes }) => {
  if (alarms?.length) return alarms.map((alarm) => alarmError(facts, alarm));
  const ratio = databaseBytes && quotaBytes ? databaseBytes / quotaBytes : 0;
  if (ratio < QUOTA_WARNING_RATIO) return [];
  const message = `The etcd database uses ${Math.floor(ratio * 100)}% of its quota. Raise quota-backend-bytes in the servers' etcd-arg, or defragment it with a drained restart:`;
  return [warning('database-size', [], message, { kind: 'maintenance', mode: 'restart' })];
};

/** Servers that are down have an error already. */
const checkProbes: Check = ({ hosts }, _readings, { datastores }) =>
  hosts.flatMap((host) => {
    const { name } = host;
    const probe = datastores.get(name);
    if (probe === undefined || !isObserved(host) || host.isOnSqlite) return [];
    const problems: Fault[] = [];
    const unread = [probe.metrics, probe.health].find((each) => each.kind === 'unknown');
    if (host.isHealthyVoter && unread !== undefined) {
      const message = `etcd's metrics listener on ${name} could not be read: ${unread.why}. Include http://127.0.0.1:2381 in listen-metrics-urls in its etcd-arg.`;
      problems.push(error('unknown-state', [name], message));
    } else if (host.isHealthyVoter && valueOr(probe.health, null) === 'unhealthy') {
      const message = `etcd fails its health check on ${name}. Fix the error in the log:`;
      problems.push(error('etcd-alarm', [name], message, readLog(host)));
    }
    if (probe.missingSnapshotDir !== undefined && host.isUp('server')) {
      const message = `${name} cannot save snapshots: its etcd-snapshot-dir ${probe.missingSnapshotDir} does not exist, and k3s does not create it. Mount it, or run:`;
      problems.push(warning('snapshot-directory', [name], message, createDirectory(host, probe.missingSnapshotDir)));
    } else if (
      probe.snapshots.kind === 'unknown' &&
      host.runningRole !== 'agent' &&
      host.isProvisioned &&
      !host.current?.takenDown
    ) {
      const message = `The snapshots on ${name} could not be listed: ${probe.snapshots.why}. Fix that, or correct its etcd-snapshot-dir.`;
      problems.push(error('unknown-state', [name], message));
    }
    return problems;
  });

const checkSnapshot: Check = (facts, { snapshot }, { datastores }) => {
  const { hosts, state } = facts;
  const server = hosts.find((host) => host.isHealthyVoter);
  const isRecent = snapshot.state === 'found' && snapshot.ageSeconds <= SNAPSHOT_MAX_AGE_SECONDS;
  // A server that is asleep may have the newest snapshot.
  const isComplete = membershipOf(facts).expected.every(({ name }) => datastores.get(name)?.snapshots.kind === 'known');
  if (server === undefined || isRecent || !isComplete) return [];
  const message = 'No etcd snapshot of the last day was found. Check etcd-snapshot-schedule-cron, and save one now:';
  return [warning('no-recent-snapshot', [], message, saveSnapshot(server, state.desired.cluster.settings?.apiPort))];
};

const checkConditions: Check = (facts) => clusterProblemsOf(facts, 'always');

const checkAdoption: Check = (facts, { enabled, lastApplied }) => {
  const { hosts, members, state } = facts;
  const record = state.observed.servers.get(members.apiServers[0]?.name ?? '')?.record;
  if (lastApplied.state === 'unknown' && record?.kind === 'unknown')
    return [error('unknown-state', [], `The last applied commit is unknown: ${record.why}.`)];
  if (!enabled || lastApplied.state === 'unknown') return [];
  const unguarded = clusterProblemsOf(facts, 'adoption');
  // An adoption is recorded only once the servers' guards are active, so another plain apply would change nothing.
  const awaitsRollout = unguarded.length > 0 && hosts.every(({ current }) => current?.hasGuards !== false);
  if (lastApplied.state === 'none' && !awaitsRollout)
    return [
      {
        code: 'not-adopted',
        severity: 'warning',
        hosts: [],
        advice: adviceOf(finding('No apply is on record.', 'To adopt the cluster, run:', APPLY)),
      },
    ];
  return unguarded;
};

/** The hosts look healthy until the playbook runs, so only the inventory shows this. */
const checkPlaybook: Check = ({ state }) =>
  state.desired.cluster.warnings
    .filter(({ code }) => code === 'playbook-drops-guards')
    .map((each) => ({ ...inventoryError({ ...each, code: 'playbook-drops-guards' }), severity: 'warning' }));

const checkLock: Check = ({ members }, readings, { lock }) => {
  if (lock.kind === 'unknown' && members.identity !== null) {
    const message = `The cluster lock could not be read: ${lock.why}. Check that "kubectl get leases --namespace=kube-system" works on a server.`;
    return [error('unknown-state', [], message)];
  }
  if (readings.lock.state !== 'held') return [];
  const message =
    'Another run holds the lock and may be changing hosts. Before you fix anything, let it finish and run:';
  return [warning('locked', [], message, { kind: 'wait' }, STATUS)];
};

const checkMaintenance: Check = (facts) =>
  maintenanceNotes(facts).map((note) => ({ ...refusalError(note), severity: 'warning' }));

const checkVersions: Check = (facts, _readings, { versions }) =>
  versionDifferences(facts, versions).map((found) => warning('version-differs', found.hosts, adviceOf(found).text));

const CHECKS: readonly Check[] = [
  checkAvailability,
  checkLock,
  checkDatabase,
  checkProbes,
  checkConditions,
  checkSnapshot,
  checkPlaybook,
  checkAdoption,
  checkMaintenance,
  checkVersions,
];

export const clusterProblems: Check = (...input) => CHECKS.flatMap((check) => check(...input));
