import { ROLES } from '../fleet/fleet.js';
import { clocksOf } from '../state/clocks.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { quorumOf } from '../state/members.js';
import { valueOr } from '../state/observation.js';
import { metricsOf, newestSnapshot, type StatusEvidence } from '../state/status-evidence.js';
import { isForeign, isObserved, membershipOf } from '../state/voters.js';
import { hasQuorum } from './quorum.js';
import type { ClusterReadings, HostStatus } from './status.js';

/** The values that describe the whole cluster. Servers of another cluster contribute nothing. */
export function clusterReadings(facts: Facts, evidence: StatusEvidence, enabled: boolean): ClusterReadings {
  const { members } = facts;
  const { datastore, expected } = membershipOf(facts);
  const servers = expected.filter((host) => !isForeign(facts, host));
  const probes = servers.flatMap(({ name }) => evidence.datastores.get(name) ?? []);
  const quorum = hasQuorum(facts, evidence);
  const isListed = members.voters.length > 0 && members.untrustedReason === null;
  const voters = isListed ? { total: members.voters.length, healthy: members.healthyVoters.length } : null;
  const isCounted = voters !== null && servers.every((host) => host.unknownReadiness === null);
  const spare = !isCounted ? null : Math.max(0, voters.healthy - quorumOf(voters.total));
  const sizes = probes.flatMap(({ bytes }) => bytes ?? []);
  const quotas = servers.flatMap(({ name }) => metricsOf(evidence, name)?.quotaBytes ?? []);
  // Every member reports the alarms of the whole cluster.
  const health = probes.map((probe) => valueOr(probe.health, null));
  const alarms = (['CORRUPT', 'NOSPACE'] as const).filter((alarm) => health.includes(alarm));
  return {
    enabled,
    datastore,
    quorum,
    voters,
    faultTolerance: quorum === false || datastore === 'sqlite' ? 0 : spare,
    databaseBytes: sizes.length === 0 ? null : Math.max(...sizes),
    quotaBytes: quotas.length === 0 ? null : Math.min(...quotas),
    alarms: alarms.length > 0 || health.includes('healthy') || datastore === 'sqlite' ? alarms : null,
    snapshot: snapshotOf(servers, evidence),
    lastApplied: lastAppliedOf(facts),
    lock: lockOf(facts, evidence),
  };
}

function snapshotOf(servers: readonly HostFacts[], evidence: StatusEvidence): ClusterReadings['snapshot'] {
  const newest = newestSnapshot(evidence, servers);
  if (newest === null) {
    const isComplete = servers.every(({ name }) => evidence.datastores.get(name)?.snapshots.kind === 'known');
    return { state: isComplete && servers.length > 0 ? 'none' : 'unknown' };
  }
  const { host, path, createdAt } = newest;
  const ageSeconds = Math.max(0, Math.floor((evidence.now - createdAt) / 1000));
  return { state: 'found', host, path, createdAt: new Date(createdAt).toISOString(), ageSeconds };
}

function lastAppliedOf({ members, state }: Facts): ClusterReadings['lastApplied'] {
  const { record, apiServers } = members;
  const relation = state.intent.appliedCommit?.relationToCompleted ?? state.intent.relation;
  if (record !== null) return { state: 'found', commit: record.commit, repository: record.repository, relation };
  const isRead = apiServers.some(({ name }) => state.observed.servers.get(name)?.record.kind === 'known');
  return { state: isRead ? 'none' : 'unknown' };
}

function lockOf(facts: Facts, { lock, now }: StatusEvidence): ClusterReadings['lock'] {
  if (lock.kind === 'unknown') return { state: 'unknown' };
  const { holder, expiresAt } = lock.value;
  // The expiry is by the holder's clock, which may agree with this machine or with the hosts.
  const earliest = now - Math.max(0, clocksOf(facts).runnerError);
  return holder === null ? { state: 'free' } : { state: expiresAt < earliest ? 'expired' : 'held', holder };
}

export function hostReadings(facts: Facts, evidence: StatusEvidence, host: HostFacts): HostStatus {
  const { name, node, current, runningRole } = host;
  // A host that stopped before its role change has only the service of its former role.
  const installed = [host.host.role, ...ROLES].find((role) => host.service(role)?.state !== 'absent');
  const service = host.service(runningRole ?? installed ?? host.host.role);
  const isUnregistered = facts.members.nodes !== null && host.host.nodeName !== null;
  const isStopped = service !== null && runningRole === null;
  const isGuarded = service?.guarded === true && current?.roleFile !== null;
  return {
    name,
    node: host.host.nodeName,
    declaredRole: host.host.role,
    runningRole,
    service: host.observation?.kind === 'unreachable' ? 'unreachable' : (service?.state ?? 'unknown'),
    // A Node stays Ready for some time after its kubelet stops.
    ready: isStopped ? false : (node?.ready ?? (isUnregistered ? false : null)),
    cordoned: node?.unschedulable ?? null,
    ...(host.isTakenOut && { takenOutSince: node?.takenOut?.since ?? null }),
    etcd: etcdStateOf(facts, evidence, host),
    k3sVersion: node?.version ?? evidence.versions.get(name) ?? null,
    guards: service === null ? 'unknown' : isGuarded ? 'active' : current?.hasGuards ? 'inactive' : 'none',
  };
}

function etcdStateOf(facts: Facts, evidence: StatusEvidence, host: HostFacts): HostStatus['etcd'] {
  const { member, current } = host;
  const metrics = metricsOf(evidence, host.name);
  if (isForeign(facts, host)) return 'foreign';
  if (current !== null && valueOr(current.tombstone, false)) return 'removed';
  if (metrics?.hasLeader === false) return 'no-leader';
  if (member !== 'voter' && member !== 'unknown') return member;
  if (metrics?.isLeader) return 'leader';
  if (host.isHealthyVoter) return 'voter';
  if (!isObserved(host)) return 'unknown';
  if (host.hasEtcdDatastore && !host.isUp('server')) return 'stopped';
  if (member === 'voter') return host.unknownReadiness === null ? 'unhealthy' : 'unknown';
  return host.hasEtcdDatastore ? 'unknown' : 'none';
}
