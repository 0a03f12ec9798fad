// The values that a status shows for the cluster and for each host, without any judgement. Null means unknown.

import { ROLES } from '#core/fleet/fleet.js';
import { quorumOf } from '#core/state/etcd/members.js';
import { estimateMembership, isForeign, isObserved } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { compareClocks } from '#core/state/observed/clocks.js';
import type { ServiceObservation } from '#core/state/observed/host.js';
import { valueOr } from '#core/state/observed/known.js';
import {
  type DatastoreEvidence,
  metricsOf,
  newestSnapshot,
  type StatusEvidence,
} from '#core/state/observed/status-evidence.js';
import { hasQuorum } from './quorum.js';
import type { ClusterReadings, HostStatus } from './status-json.js';

/** The values that describe the whole cluster. Servers of another cluster contribute nothing. */
export function readClusterValues(facts: Facts, evidence: StatusEvidence, enabled: boolean): ClusterReadings {
  const { members } = facts;
  const { datastore, expected } = estimateMembership(facts);
  const servers = expected.filter((host) => !isForeign(facts, host));
  const probes = servers.flatMap(({ name }) => evidence.datastores.get(name) ?? []);
  const quorum = hasQuorum(facts, evidence);
  const hasTrustedList = members.voters.length > 0 && members.untrustedReason === null;
  const voters = hasTrustedList ? { total: members.voters.length, healthy: members.healthyVoters.length } : null;
  const sizes = probes.flatMap(({ bytes }) => bytes ?? []);
  const quotas = servers.flatMap(({ name }) => metricsOf(evidence, name)?.quotaBytes ?? []);
  return {
    enabled,
    datastore,
    quorum,
    voters,
    faultTolerance: quorum === false || datastore === 'sqlite' ? 0 : computeFaultTolerance(voters, servers),
    databaseBytes: sizes.length === 0 ? null : Math.max(...sizes),
    quotaBytes: quotas.length === 0 ? null : Math.min(...quotas),
    alarms: readAlarms(probes, datastore),
    snapshot: readNewestSnapshot(servers, evidence),
    lastApplied: readLastApplied(facts),
    lock: readLock(facts, evidence),
  };
}

/** How many more voters may fail; null unless the health of every server is known. */
function computeFaultTolerance(voters: ClusterReadings['voters'], servers: readonly HostFacts[]): number | null {
  if (voters === null || servers.some((host) => host.unknownReadiness !== null)) return null;
  return Math.max(0, voters.healthy - quorumOf(voters.total));
}

/** Every member reports the alarms of the whole cluster, so one healthy member proves that there are none. */
function readAlarms(
  probes: readonly DatastoreEvidence[],
  datastore: ClusterReadings['datastore'],
): ClusterReadings['alarms'] {
  const health = probes.map((probe) => valueOr(probe.health, null));
  const alarms = (['CORRUPT', 'NOSPACE'] as const).filter((alarm) => health.includes(alarm));
  const isKnown = alarms.length > 0 || health.includes('healthy') || datastore === 'sqlite';
  return isKnown ? alarms : null;
}

function readNewestSnapshot(servers: readonly HostFacts[], evidence: StatusEvidence): ClusterReadings['snapshot'] {
  const newest = newestSnapshot(evidence, servers);
  if (newest === null) {
    const areAllListed = servers.every(({ name }) => evidence.datastores.get(name)?.snapshots.kind === 'known');
    return { state: areAllListed && servers.length > 0 ? 'none' : 'unknown' };
  }
  const { host, path, createdAt } = newest;
  const ageSeconds = Math.max(0, Math.floor((evidence.now - createdAt) / 1000));
  return { state: 'found', host, path, createdAt: new Date(createdAt).toISOString(), ageSeconds };
}

function readLastApplied({ members, state }: Facts): ClusterReadings['lastApplied'] {
  const { record, isRecordKnown } = members;
  const relation = state.intent.appliedCommit?.relationToCompleted ?? state.intent.relation;
  if (record !== null) return { state: 'found', commit: record.commit, repository: record.repository, relation };
  return { state: isRecordKnown ? 'none' : 'unknown' };
}

function readLock(facts: Facts, { lock, now }: StatusEvidence): ClusterReadings['lock'] {
  if (lock.kind === 'unknown') return { state: 'unknown' };
  const { holder, isSwap, expiresAt } = lock.value;
  if (holder === null) return { state: 'free' };
  // The holder has computed the expiry from its own clock, which may agree with this machine or with the hosts. The
  // lock counts as expired only if it has by both.
  const earliestNow = now - Math.max(0, compareClocks(facts).runnerError);
  return { state: expiresAt < earliestNow && !isSwap ? 'expired' : 'held', holder };
}

export function readHostStatus(facts: Facts, evidence: StatusEvidence, host: HostFacts): HostStatus {
  const { name, node, runningRole } = host;
  const service = findRelevantService(host);
  return {
    name,
    node: host.host.nodeName,
    declaredRole: host.host.role,
    runningRole,
    service: host.observation?.kind === 'unreachable' ? 'unreachable' : (service?.state ?? 'unknown'),
    ready: readReadiness(facts, host, service),
    cordoned: node?.unschedulable ?? null,
    ...(host.isTakenOut && { takenOutSince: node?.takenOut?.since ?? null }),
    etcd: readEtcdState(facts, evidence, host),
    k3sVersion: node?.version ?? evidence.versions?.get(name) ?? null,
    guards: readGuards(facts, host, service),
  };
}

/** The service that runs, or else one that is installed. The declared role is preferred. Null if it is unknown. */
function findRelevantService(host: HostFacts): ServiceObservation | null {
  const declaredRole = host.host.role;
  // A host that stopped before its role change has only the service of its former role.
  const installedRole = [declaredRole, ...ROLES].find((role) => host.service(role)?.state !== 'absent');
  return host.service(host.runningRole ?? installedRole ?? declaredRole);
}

function readReadiness({ members }: Facts, host: HostFacts, service: ServiceObservation | null): boolean | null {
  // A Node stays Ready for some time after its kubelet stops.
  const isStopped = service !== null && host.runningRole === null;
  if (isStopped) return false;
  if (host.node !== null) return host.node.ready;
  const isKnownToLackNode = members.nodes !== null && host.host.nodeName !== null;
  return isKnownToLackNode ? false : null;
}

function readGuards(facts: Facts, host: HostFacts, service: ServiceObservation | null): HostStatus['guards'] {
  if (service === null) return 'unknown';
  // Without a role file, the guards let either role start. A stranded file may be the join URL or a fence.
  const hasFiles = host.hasRoleFile && !host.current?.roleVolume?.hasStrandedFiles && !lacksJoinUrl(facts, host);
  if (service.guarded && hasFiles) return 'active';
  return host.current?.hasGuards ? 'inactive' : 'none';
}

/** The collection's first server has no join URL. If it lost its datastore, it would start a cluster beside its peers. */
export function lacksJoinUrl(facts: Facts, host: HostFacts): boolean {
  const hasPeers = facts.members.all.length > 1 || estimateMembership(facts).expected.some((other) => other !== host);
  return hasPeers && host.current?.roleFile === 'server' && host.current.joinUrl === '';
}

/** What the host itself shows takes precedence over the member list, which may be out of date or unavailable. */
function readEtcdState(facts: Facts, evidence: StatusEvidence, host: HostFacts): HostStatus['etcd'] {
  const { member, current } = host;
  const metrics = metricsOf(evidence, host.name);
  if (isForeign(facts, host)) return 'foreign';
  if (current !== null && valueOr(current.tombstone, false)) return 'removed';
  if (metrics?.hasLeader === false) return 'no-leader';
  if (member !== 'voter' && member !== 'unknown') return member;

  // The host is a voter, or may be one, so what remains to tell is its health.
  if (metrics?.isLeader) return 'leader';
  if (host.isHealthyVoter) return 'voter';
  if (!isObserved(host)) return 'unknown';
  if (host.hasEtcdDatastore && !host.isUp('server')) return 'stopped';
  if (member === 'voter') return host.unknownReadiness === null ? 'unhealthy' : 'unknown';
  return host.hasEtcdDatastore ? 'unknown' : 'none';
}
