// Explains why a cluster is not available. An outage usually fits several explanations, and their fixes conflict. For
// example, etcd has no quorum while a recovery is unfinished, but the usual fix, starting the stopped servers, would
// interfere with that recovery. The explanations are therefore tried from the most specific to the most general.

import { readLog } from '#core/diagnosis/advice/host-commands.js';
import { adviseOutage } from '#core/diagnosis/outage/advice.js';
import { adviseListingServers, adviseUnlistedApi, listFormerServers } from '#core/diagnosis/outage/former-servers.js';
import { suggestFailedUpgrade } from '#core/diagnosis/outage/lost-quorum.js';
import { listHostsWithOrphanedGuards } from '#core/diagnosis/outage/orphaned-guards.js';
import { suggestDamagedSqlite } from '#core/diagnosis/outage/sqlite-backup.js';
import { diagnoseCluster } from '#core/diagnosis/views/status.js';
import { supersededNotes } from '#core/plan/recovery/notes.js';
import { adviseUnfinishedRecovery, checkRecoveries } from '#core/plan/recovery/unfinished.js';
import { blockersBesidesOutage } from '#core/plan/rules/blockers.js';
import { votersToStart } from '#core/state/etcd/regaining-quorum.js';
import { estimateMembership, findSqliteServers, isForeign, isObserved } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { StatusEvidence } from '#core/state/observed/status-evidence.js';
import { namesOf } from '#core/text/lists.js';
import { error, errorFromAdvice, errorFromNotice, type Fault } from './fault.js';
import { explainLostQuorum } from './quorum.js';
import type { ClusterReadings } from './status-json.js';

export function checkAvailability(facts: Facts, readings: ClusterReadings, evidence: StatusEvidence): readonly Fault[] {
  // 1. A recovery comes first, because any other advice would interfere with it.
  const recoveryErrors = listRecoveryErrors(facts);
  if (recoveryErrors.length > 0) return recoveryErrors;

  // 2. A cause of the outage that the diagnosis recognizes has a more precise fix than the general ones below.
  const knownCauses = diagnoseCluster(facts, 'outage');
  if (knownCauses.length > 0) return knownCauses;

  // 3. Blockers are the reasons, besides an outage, for which an apply would refuse the whole cluster. A stale commit
  // or a slow API is left out here, because the status reports it as its situation.
  const refusals = blockersBesidesOutage(facts);
  const ordinaryRefusals = refusals.filter(({ situation }) => !situation);
  const blockers = [...supersededNotes(facts), ...ordinaryRefusals].map(errorFromNotice);
  if (refusals.some(({ situation }) => situation === 'slow-api')) return blockers;
  const isAvailable = readings.quorum === true && facts.members.isApiUp;
  // Beside an available cluster, each server of a second cluster has an error of its own.
  if (isAvailable) return blockers.filter(({ code }) => code !== 'two-identities');
  if (blockersExplainOutage(facts, readings, blockers)) return blockers;

  // 4. The inventory may have no server that could serve the cluster. That error replaces the blockers.
  const missingServers = explainMissingServers(facts, evidence);
  if (missingServers !== null) return [missingServers];

  // 5. Otherwise the servers themselves do not work.
  return explainFailingServers(facts, readings, evidence, blockers);
}

function listRecoveryErrors(facts: Facts): readonly Fault[] {
  const [marker] = facts.members.recoveries.pending;
  if (marker !== undefined)
    return [errorFromAdvice('recovery-pending', [marker.host], adviseUnfinishedRecovery(facts, marker))];
  return checkRecoveries(facts).map(errorFromNotice);
}

/** Whether the blockers are all that there is to report. Only a proven loss of quorum needs advice beyond them. */
function blockersExplainOutage(facts: Facts, { quorum }: ClusterReadings, blockers: readonly Fault[]): boolean {
  // With no stopped voter to start, the advice would be a recovery, which an unsupported server prevents too.
  const hasUnsupportedServer = blockers.some(({ code }) => code === 'unsupported-server');
  if (hasUnsupportedServer && votersToStart(facts).length === 0) return true;
  return blockers.length > 0 && quorum !== false;
}

function explainMissingServers(facts: Facts, evidence: StatusEvidence): Fault | null {
  const listServers = adviseListingServers(facts);
  const unlistedApi = adviseUnlistedApi(facts, evidence);
  // Containers keep running under a hung Docker engine. Such a server explains that API, and has an error of its own.
  const hasHungServer = facts.hosts.some(
    (host) => host.desiredRole === 'server' && host.current?.engine?.state === 'hung',
  );
  if (unlistedApi !== null && hasHungServer) return null;
  // If the inventory lists no server at all, the advice on that also covers an edit that replaces them.
  if (unlistedApi !== null) return errorFromAdvice('api-unavailable', [], listServers ?? unlistedApi);
  // No datastore is left, as after an uninstall, but the guards of the former cluster remain.
  const guarded = listHostsWithOrphanedGuards(facts);
  if (guarded.length > 0) return errorFromAdvice('no-majority', namesOf(guarded), adviseOutage(facts, evidence));
  // An inventory edit has taken the only hosts with a datastore out of service.
  const former = listFormerServers(facts);
  if (former.length > 0) return errorFromAdvice('api-unavailable', namesOf(former), adviseOutage(facts, evidence));
  return listServers === null ? null : errorFromAdvice('api-unavailable', [], listServers);
}

function explainFailingServers(
  facts: Facts,
  { quorum, datastore }: ClusterReadings,
  evidence: StatusEvidence,
  blockers: readonly Fault[],
): readonly Fault[] {
  // A server that could not be observed, or has no k3s, gets an error of its own and says nothing about quorum.
  const hasInstalledServer = estimateMembership(facts).expected.some((host) => isObserved(host) && host.isProvisioned);
  const hasSupersededDatastore = facts.hosts.some((host) => host.isSuperseded && host.hasEtcdDatastore);
  if (!hasInstalledServer && !hasSupersededDatastore) return blockers;
  if (quorum !== true && datastore !== 'sqlite') return [...blockers, explainLostQuorum(facts, evidence)];

  // The datastore is not the problem, so the fix is in the logs of the running servers. A server with another cluster's
  // datastore is left out, because it would serve that cluster once its error is fixed.
  const ownHosts =
    datastore === 'sqlite' ? findSqliteServers(facts) : facts.hosts.filter((host) => !isForeign(facts, host));
  const running = ownHosts.filter((host) => host.isUp('server'));
  if (running.length === 0) return blockers;
  const although = quorum ? ', although etcd has a leader' : '';
  const hints = quorum ? '' : suggestFailedUpgrade(facts, running) + suggestDamagedSqlite(running);
  const message = `The Kubernetes API is not ready${although}. ${hints}Fix the errors in the k3s log:`;
  return [error('api-unavailable', namesOf(running), message, ...running.map(readLog))];
}
