import { memoize } from '#core/cache/memoize.js';
import { listsNoServer } from '#core/diagnosis/outage/former-servers.js';
import { createHostProblemCheck, diagnoseCluster, findRootCause } from '#core/diagnosis/views/status.js';
import { withCause } from '#core/operations/advice.js';
import { noticeAsAdvice } from '#core/operations/refusal.js';
import { checkCommandDeadline } from '#core/plan/restart/maintenance/unfinished.js';
import { findSqliteServers, mayBeServer } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { errorFromAdvice, type Fault } from './fault.js';
import type { ClusterReadings } from './status-json.js';

/** Why the host cannot be reached or read, if that is so. */
const findAccessProblem = createHostProblemCheck('access');
/** What would go wrong later on a host whose k3s works. */
const findLatentProblem = createHostProblemCheck('leftover');
const listOutageCauses = memoize((facts: Facts) => diagnoseCluster(facts, 'outage'));

/** The first problem of a host. Later ones usually follow from it. */
export function findHostProblem(facts: Facts, readings: ClusterReadings, host: HostFacts): Fault | null {
  if (isCoveredByClusterProblem(facts, readings, host)) return findAccessProblem(facts, host);
  const problem = findRootCause(facts, host);
  if (problem === null) return findLatentProblem(facts, host);
  // If an interrupted restart may still be at work on the host, the fix is to wait for it.
  const runningRestart = checkCommandDeadline(facts).find(({ hosts }) => hosts.includes(host.name));
  if (runningRestart === undefined) return problem;
  const advice = withCause(`${host.name} is out of service.`, noticeAsAdvice(runningRestart));
  return errorFromAdvice('maintenance-pending', runningRestart.hosts, advice);
}

/**
 * Whether another problem, usually one of the whole cluster, says what to do with this host. Advice on the host's own
 * health could contradict that, so only a problem with reaching the host is reported.
 */
function isCoveredByClusterProblem(facts: Facts, { quorum }: ClusterReadings, host: HostFacts): boolean {
  const { isSqlite, recoveries } = facts.members;
  // A SQLite server needs no quorum.
  const awaitsQuorum = quorum !== true && !(isSqlite && findSqliteServers(facts).includes(host)) && mayBeServer(host);
  // A flag such as `disable-etcd` makes a server run only a part of its role.
  const isPartialServer = host.isUp('server') && host.service('server')?.splitFlag !== undefined;
  const isInDiagnosedOutage = listOutageCauses(facts).length > 0 && host.isUp('server');
  const isRecoveryUnresolved = recoveries.isUnfinished || recoveries.unconfirmedFiles.length > 0;
  return (
    awaitsQuorum ||
    listsNoServer(facts) ||
    isPartialServer ||
    isInDiagnosedOutage ||
    isRecoveryUnresolved ||
    hasDoubtfulName(facts, host) ||
    host.isSuperseded
  );
}

/**
 * Whether the host has changed its node name, or another host reports that name too. What the cluster shows under the
 * name may then not be about this host.
 */
function hasDoubtfulName({ nodeMapping, members }: Facts, { name }: HostFacts): boolean {
  if (members.misnamedServers.some((each) => each.name === name)) return true;
  return [...nodeMapping.conflicts.values()].some(({ other }) => other === name);
}
