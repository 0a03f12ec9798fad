// The problems of a status that concern the cluster as a whole. The checks are independent of each other, and their
// order is that of the report.

import { findOwnPod } from '#core/diagnosis/cluster/own-pod.js';
import { findOutdatedSettings } from '#core/diagnosis/cluster/settings.js';
import { findAgentsAhead, findVersionDifferences } from '#core/diagnosis/cluster/versions.js';
import { type ClusterFinding, finding, findingToAdvice } from '#core/diagnosis/finding.js';
import { diagnoseCluster } from '#core/diagnosis/views/status.js';
import { optionValue } from '#core/messages/option-names.js';
import type { NoteCode } from '#core/operations/code-properties.js';
import { APPLY, quoteCommands, STATUS } from '#core/operations/remedy.js';
import { badReleaseNotes } from '#core/plan/restart/maintenance/bad-release.js';
import { maintenanceNotes } from '#core/plan/restart/maintenance/unfinished.js';
import type { Facts } from '#core/state/facts.js';
import type { StatusEvidence } from '#core/state/observed/status-evidence.js';
import { describeSwap } from '#core/state/role-controller.js';
import { listOf, namesOf } from '#core/text/lists.js';
import { checkAvailability } from './availability.js';
import { withBlockedRestarts } from './blocked-restarts.js';
import { checkDatabase, checkServers, checkSnapshotAge } from './datastore-problems.js';
import {
  asWarning,
  error,
  errorFromAdvice,
  errorFromInventory,
  errorFromNotice,
  type Fault,
  warning,
} from './fault.js';
import { lacksJoinUrl } from './readings.js';
import type { ClusterReadings } from './status-json.js';

/**
 * `facts` is what any run observes. `evidence` is what a status collects besides, such as the lock and the snapshots,
 * and `readings` is the summary of both that the report shows.
 */
export function findClusterProblems(
  facts: Facts,
  readings: ClusterReadings,
  evidence: StatusEvidence,
): readonly Fault[] {
  const badRelease = badReleaseNotes(facts, evidence.damage ?? null).map(errorFromNotice);
  const problems = [
    ...checkAvailability(facts, readings, evidence),
    ...checkLock(facts, readings, evidence),
    // No other restart can begin until this one is over.
    ...(badRelease.length > 0 ? [] : maintenanceNotes(facts).map(errorFromNotice).map(asWarning)),
    ...checkDatabase(facts, readings),
    ...checkServers(facts, evidence),
    ...toErrors('runs-on-node', findOwnPod(facts, evidence.runsOn ?? [])).map(asWarning),
    // Conditions such as a Node that the inventory does not list, a wrong clock or an expiring certificate.
    ...diagnoseCluster(facts, 'always'),
    ...checkSnapshotAge(facts, readings, evidence),
    ...checkPlaybook(facts),
    ...checkApplyRecord(facts, readings),
    ...checkAdoption(facts, readings),
    ...badRelease,
    ...toErrors('version-skew', findAgentsAhead(facts)),
    ...toErrors('version-differs', findVersionDifferences(facts, evidence.versions)).map(asWarning),
    ...toErrors('settings-outdated', findOutdatedSettings(facts)).map(asWarning),
  ];
  return readings.enabled ? withBlockedRestarts(facts, problems) : problems;
}

function checkLock({ members }: Facts, readings: ClusterReadings, { lock, now }: StatusEvidence): readonly Fault[] {
  // The cluster's identity is read from its API. While that is down, the outage is the only error to report.
  if (lock.kind === 'unknown' && members.isApiUp) {
    const message =
      `The cluster lock could not be read: ${lock.why}. ` +
      'Check that "kubectl get leases --namespace=kube-system" works on a server.';
    return [error('unknown-state', [], message)];
  }
  if (readings.lock.state !== 'held') return [];
  if (lock.kind === 'known' && lock.value.isSwap) {
    // The expiry is NaN if the swap's Lease has been deleted.
    if (lock.value.expiresAt >= now) return [warning('locked', [], describeSwap(false), { kind: 'wait' })];
    return [error('locked', [], describeSwap(true))];
  }
  const message =
    'Another run holds the lock and may be changing hosts. Before you fix anything, let it finish and run:';
  return [warning('locked', [], message, { kind: 'wait' }, STATUS)];
}

function toErrors(code: NoteCode, findings: readonly ClusterFinding[]): readonly Fault[] {
  return findings.map((found) => errorFromAdvice(code, found.hosts, findingToAdvice(found)));
}

/**
 * Warns if the next run of the operator's playbook would recreate the containers without their guards. The hosts look
 * healthy until then, so the warning comes from the validation of the inventory.
 */
function checkPlaybook({ state }: Facts): readonly Fault[] {
  const code = 'playbook-drops-guards';
  const warnings = state.desired.cluster.warnings.filter((each) => each.code === code);
  return warnings.map((each) => asWarning(errorFromInventory({ ...each, code })));
}

/** Reports a failure to read the record in which the cluster stores the last applied commit. */
function checkApplyRecord({ members, state }: Facts, { lastApplied }: ClusterReadings): readonly Fault[] {
  if (lastApplied.state !== 'unknown') return [];
  const [server] = members.apiServers;
  // Without a responding server, the outage is the only error to report.
  if (server === undefined) return [];
  // `lastApplied` says only that no server could read the record. The first server's own response has the reason.
  const record = state.observed.servers.get(server.name)?.record;
  if (record?.kind !== 'unknown') return [];
  return [error('unknown-state', [], `The last applied commit is unknown: ${record.why}.`)];
}

/** Reports that the cluster is not adopted yet, that guards are inactive, or that turning off has left files behind. */
function checkAdoption(facts: Facts, { enabled, lastApplied }: ClusterReadings): readonly Fault[] {
  if (lastApplied.state === 'unknown') return [];
  if (!enabled) return checkFilesAfterTurningOff(facts);
  const guardWarnings = diagnoseCluster(facts, 'adoption');
  const isAdoptionRecorded = lastApplied.state === 'found';
  // A first apply installs the guards, but records the adoption only once they are active, which may take a rollout.
  // Until then, the operator needs the advice on that rollout, because another plain apply would change nothing.
  const areGuardsInstalled = facts.hosts.every(({ current }) => current === null || current.hasGuards);
  const awaitsRollout = areGuardsInstalled && guardWarnings.length > 0;
  if (isAdoptionRecorded) return [...checkRoleVolumes(facts), ...checkJoinUrls(facts), ...guardWarnings];
  if (awaitsRollout) return guardWarnings;

  // The adoption installs the guards, so this warning replaces those about them.
  const advice = findingToAdvice(finding('No apply is on record.', 'To adopt the cluster, run:', APPLY));
  return [{ code: 'not-adopted', severity: 'warning', hosts: [], advice }];
}

/** A release of fleet-role that did not know the role volume has left its files there when it was turned off. */
function checkFilesAfterTurningOff({ hosts, isAdopted }: Facts): readonly Fault[] {
  const affected = hosts.filter(({ current }) => current?.roleVolume !== undefined && current.managedFiles === 'own');
  if (isAdopted || affected.length === 0) return [];
  // An apply contacts the hosts of a disabled cluster only if its base enables fleet-role.
  const message = `fleet-role is turned off, but its files remain on ${listOf(affected)}. To remove them, run ${quoteCommands(APPLY)} with ${optionValue('base-ref', 'COMMIT')}, where COMMIT is the last one that enables fleet-role.`;
  return [warning('pending-change', namesOf(affected), message)];
}

/**
 * When the collection replaces fleet-role.d with a volume, its playbook copies only the role and the join URL. A release
 * of fleet-role that did not know the volume has written nothing there.
 */
function checkRoleVolumes({ hosts }: Facts): readonly Fault[] {
  const affected = hosts.filter(({ current, isHealthyVoter, isOnSqlite, runningRole }) => {
    if (current?.roleVolume === undefined || current.obstacle !== null) return false;
    const lacksIdentity = (isHealthyVoter || isOnSqlite) && current.clusterId === null;
    return (
      current.roleVolume.hasStrandedFiles || (runningRole !== null && (current.roleFile === null || lacksIdentity))
    );
  });
  if (affected.length === 0) return [];
  const cause = `The volume that k3s reads on ${listOf(affected)} lacks some of fleet-role's files, as after an update of the collection.`;
  const advice = findingToAdvice(finding(cause, 'To restore them, run:', APPLY));
  return [{ code: 'guards-not-in-force', severity: 'warning', hosts: namesOf(affected), advice }];
}

/** A recovery clears its survivor's join URL, and restores it at its end. */
function checkJoinUrls(facts: Facts): readonly Fault[] {
  if (facts.members.recoveries.isUnfinished) return [];
  const affected = facts.hosts.filter((host) => lacksJoinUrl(facts, host) && facts.joinUrls.desiredFor(host) !== '');
  if (affected.length === 0) return [];
  const advice = findingToAdvice(
    finding(`The guards on ${listOf(affected)} have no join URL.`, 'To restore it, run:', APPLY),
  );
  return [{ code: 'guards-not-in-force', severity: 'warning', hosts: namesOf(affected), advice }];
}
