import type { Facts } from '../facts.js';
import { notesOf } from '../notes.js';
import { valueOr } from '../observation.js';
import { supersededNotes } from '../recovery/notes.js';
import { checkRecoveries, continuation, describePending } from '../recovery/superseded.js';
import type { NoteCode, RefusalCode } from '../refusal.js';
import { clusterBlockers } from '../rules/blockers.js';
import type { StatusEvidence } from './evidence.js';
import { fleetRole, listOf, logCommand, namesOf, snapshotCommand } from './fixes.js';
import { isObserved, presumedVoters, quorumProblem } from './quorum.js';
import { type ClusterReadings, error, type StatusProblem, warning } from './status.js';

type Check = (facts: Facts, readings: ClusterReadings, evidence: StatusEvidence) => readonly StatusProblem[];

/** A status has its own advice for these refusals. */
const REPLACED: readonly (RefusalCode | NoteCode)[] = ['no-majority', 'unreachable', 'obstacle'];
/** k3s saves a snapshot every twelve hours by default. */
const SNAPSHOT_MAX_AGE_SECONDS = 25 * 3600;
const QUOTA_WARNING_RATIO = 0.8;

const checkAvailability: Check = (facts, { quorum, datastore }, evidence) => {
  const { members, hosts } = facts;
  // Any other advice would interfere with the recovery.
  const [marker] = members.recoveries.pending;
  if (marker !== undefined)
    return [
      error('recovery-pending', [marker.host], describePending(marker), fleetRole(...continuation(facts, marker))),
    ];
  const ofRecovery = checkRecoveries(facts).map(({ code, hosts, message }) => error(code, hosts, message));
  if (ofRecovery.length > 0) return ofRecovery;
  const blockers = [...supersededNotes(facts), ...clusterBlockers(facts)]
    .filter(({ code }) => !REPLACED.includes(code))
    .map(({ code, hosts, message }) => error(code, hosts, message));
  if (quorum === true && members.identity !== null) return blockers;
  if (blockers.length > 0 && quorum !== false) return blockers;
  const servers = presumedVoters(facts);
  if (servers.length === 0) {
    const message =
      'No host in the inventory is a server, so the cluster cannot be read. Add its servers to the inventory.';
    return [error('api-unavailable', [], message)];
  }
  // Each of these servers has an error of its own, and none says anything about quorum.
  if (!servers.some((host) => isObserved(host) && host.isProvisioned)) return blockers;
  if (quorum !== true && datastore !== 'sqlite') return [...blockers, quorumProblem(facts, evidence)];
  const running = hosts.filter((host) => host.isUp('server'));
  if (running.length === 0) return blockers;
  const message = `The Kubernetes API is not ready${quorum ? ', although etcd has a leader' : ''}. Fix the errors in the k3s log:`;
  return [error('api-unavailable', namesOf(running), message, ...running.map(logCommand))];
};

const ALARMS = {
  NOSPACE:
    'etcd has a NOSPACE alarm and rejects writes. Compact and defragment it or raise its quota-backend-bytes, then run "etcdctl alarm disarm".',
  CORRUPT:
    'etcd has a CORRUPT alarm. Find the member with "etcdctl alarm list", stop k3s there, and run "etcdctl alarm disarm" and "fleet-role rejoin HOST".',
};

const checkDatabase: Check = (_facts, { alarms, databaseBytes, quotaBytes }) => {
  if (alarms?.length) return alarms.map((alarm) => error('etcd-alarm', [], ALARMS[alarm]));
  const ratio = databaseBytes && quotaBytes ? databaseBytes / quotaBytes : 0;
  if (ratio < QUOTA_WARNING_RATIO) return [];
  const message = `The etcd database uses ${Math.floor(ratio * 100)}% of its quota. Restart the servers one at a time to defragment it, or raise quota-backend-bytes in their etcd-arg.`;
  return [warning('database-size', [], message)];
};

/** Servers that are down have an error already. */
const checkProbes: Check = ({ hosts }, _readings, { datastores }) =>
  hosts.flatMap((host) => {
    const { name } = host;
    const probe = datastores.get(name);
    if (probe === undefined || !isObserved(host) || host.isOnSqlite) return [];
    const problems: StatusProblem[] = [];
    const unread = [probe.metrics, probe.health].find((each) => each.kind === 'unknown');
    if (host.isHealthyVoter && unread !== undefined) {
      const message = `etcd's metrics listener on ${name} could not be read: ${unread.why}. Include http://127.0.0.1:2381 in listen-metrics-urls in its etcd-arg.`;
      problems.push(error('unknown-state', [name], message));
    } else if (host.isHealthyVoter && valueOr(probe.health, null) === 'unhealthy') {
      const message = `etcd fails its health check on ${name}. Check "etcdctl alarm list", and fix the error in the log:`;
      problems.push(error('etcd-alarm', [name], message, logCommand(host)));
    }
    if (probe.snapshots.kind === 'unknown' && host.runningRole !== 'agent' && host.isProvisioned) {
      const message = `The snapshots on ${name} could not be listed: ${probe.snapshots.why}. Fix that, or correct its etcd-snapshot-dir.`;
      problems.push(error('unknown-state', [name], message));
    }
    return problems;
  });

const checkSnapshot: Check = ({ hosts }, { snapshot }) => {
  const server = hosts.find((host) => host.isHealthyVoter);
  const isRecent = snapshot.state === 'found' && snapshot.ageSeconds <= SNAPSHOT_MAX_AGE_SECONDS;
  if (server === undefined || isRecent) return [];
  const message = 'No etcd snapshot of the last day was found. Check etcd-snapshot-schedule-cron, and save one now:';
  return [warning('no-recent-snapshot', [], message, snapshotCommand(server))];
};

const checkUnlisted: Check = ({ state, hosts, members }) => {
  // An unidentified host may be the owner.
  if (hosts.some(({ host }) => host.nodeName === null) && hosts.some(({ current }) => current === null)) return [];
  const ghosts = notesOf(state).filter(({ code }) => code === 'ghost-member');
  const problems = ghosts.map(({ code, message }) => error(code, [], message));
  for (const member of members.all.filter((each) => each.name === '' && members.hostOf(each) === null)) {
    const message = `An etcd member at ${member.addresses.join(', ')} was added but has not started. Start k3s there, or wait for k3s to evict the member.`;
    problems.push(error('pending-change', [], message));
  }
  const listed = new Set([...hosts.map(({ host }) => host), ...members.all].map(({ nodeName }) => nodeName));
  const nodes = [...(members.nodes?.keys() ?? [])].filter((name) => !listed.has(name));
  if (nodes.length === 0) return problems;
  const message = `These Nodes are not in the inventory and were not checked: ${nodes.join(', ')}. Add their hosts to the inventory, or run "kubectl delete node NAME" for those that are gone.`;
  return [...problems, warning('unlisted-node', [], message)];
};

const checkAdoption: Check = ({ hosts, members, state }, { enabled, lastApplied }) => {
  const record = state.observed.servers.get(members.apiServers[0]?.name ?? '')?.record;
  if (lastApplied.state === 'unknown' && record?.kind === 'unknown')
    return [error('unknown-state', [], `The last applied commit is unknown: ${record.why}.`)];
  if (!enabled || lastApplied.state === 'unknown') return [];
  if (lastApplied.state === 'none')
    return [warning('not-adopted', [], 'No apply is on record. To adopt the cluster, run:', fleetRole('apply'))];
  const unguarded = hosts.filter((host) => host.isUp('server') && !host.service('server')?.guarded);
  if (unguarded.length === 0) return [];
  const message = `The guards are not active on ${listOf(unguarded)}. To activate them, which may restart one server at a time, run:`;
  return [warning('guards-not-in-force', namesOf(unguarded), message, fleetRole('apply', '--rollout'))];
};

const checkLock: Check = ({ members }, readings, { lock }) => {
  if (lock.kind === 'unknown' && members.identity !== null) {
    const message = `The cluster lock could not be read: ${lock.why}. Check that "kubectl get leases --namespace=kube-system" works on a server.`;
    return [error('unknown-state', [], message)];
  }
  if (readings.lock.state !== 'held') return [];
  const message =
    'Another run holds the lock and may be changing hosts. Before you fix anything, let it finish and run:';
  return [warning('locked', [], message, fleetRole('status'))];
};

const CHECKS: readonly Check[] = [
  checkAvailability,
  checkLock,
  checkDatabase,
  checkProbes,
  checkUnlisted,
  checkSnapshot,
  checkAdoption,
];

export const clusterProblems: Check = (...input) => CHECKS.flatMap((check) => check(...input));
