// The problems of a status that concern the cluster as a whole. The checks are independent of each other, and their
// order is that of the report.

import { findVersionDifferences } from '../diagnosis/cluster/versions.js';
import { finding, findingToAdvice } from '../diagnosis/finding.js';
import { diagnoseCluster } from '../diagnosis/views/status.js';
import { APPLY, STATUS } from '../operations/remedy.js';
import { maintenanceNotes } from '../plan/restart/maintenance/unfinished.js';
import type { Facts } from '../state/facts.js';
import type { StatusEvidence } from '../state/observed/status-evidence.js';
import { checkAvailability } from './availability.js';
import { checkDatabase, checkServers, checkSnapshotAge } from './datastore-problems.js';
import { asWarning, error, errorFromInventory, errorFromNotice, type Fault, warning } from './fault.js';
import type { ClusterReadings } from './status-json.js';

export function findClusterProblems(
  facts: Facts,
  readings: ClusterReadings,
  evidence: StatusEvidence,
): readonly Fault[] {
  return [
    ...checkAvailability(facts, readings, evidence),
    ...checkLock(facts, readings, evidence),
    ...checkDatabase(facts, readings),
    ...checkServers(facts, evidence),
    // The diagnosed conditions that need no outage or adoption to matter.
    ...diagnoseCluster(facts, 'always'),
    ...checkSnapshotAge(facts, readings, evidence),
    ...checkPlaybook(facts),
    ...checkAdoption(facts, readings),
    ...checkUnfinishedMaintenance(facts),
    ...checkVersions(facts, evidence),
  ];
}

function checkLock({ members }: Facts, readings: ClusterReadings, { lock }: StatusEvidence): readonly Fault[] {
  // While no API responds, the lock cannot be read, and the outage is the error to report.
  if (lock.kind === 'unknown' && members.identity !== null) {
    const message =
      `The cluster lock could not be read: ${lock.why}. ` +
      'Check that "kubectl get leases --namespace=kube-system" works on a server.';
    return [error('unknown-state', [], message)];
  }
  if (readings.lock.state !== 'held') return [];
  const message =
    'Another run holds the lock and may be changing hosts. Before you fix anything, let it finish and run:';
  return [warning('locked', [], message, { kind: 'wait' }, STATUS)];
}

/** If the next playbook run would drop the guards, the hosts look healthy until then. Only the inventory shows it. */
function checkPlaybook({ state }: Facts): readonly Fault[] {
  const code = 'playbook-drops-guards';
  const warnings = state.desired.cluster.warnings.filter((each) => each.code === code);
  return warnings.map((each) => asWarning(errorFromInventory({ ...each, code })));
}

/** Checks that an apply is on record for an enabled cluster, and that its guards are active. */
function checkAdoption(facts: Facts, { enabled, lastApplied }: ClusterReadings): readonly Fault[] {
  const { hosts, members, state } = facts;
  if (lastApplied.state === 'unknown') {
    const record = state.observed.servers.get(members.apiServers[0]?.name ?? '')?.record;
    // Without a responding server, the outage is the error to report.
    if (record?.kind !== 'unknown') return [];
    return [error('unknown-state', [], `The last applied commit is unknown: ${record.why}.`)];
  }
  if (!enabled) return [];
  const guardProblems = diagnoseCluster(facts, 'adoption');
  // An adoption is recorded only once the servers' guards are active. If they are installed everywhere and only await a
  // rollout, another plain apply would change nothing, so it is not advised.
  const awaitsRollout = guardProblems.length > 0 && hosts.every(({ current }) => current?.hasGuards !== false);
  if (lastApplied.state === 'found' || awaitsRollout) return guardProblems;
  const advice = findingToAdvice(finding('No apply is on record.', 'To adopt the cluster, run:', APPLY));
  return [{ code: 'not-adopted', severity: 'warning', hosts: [], advice }];
}

function checkUnfinishedMaintenance(facts: Facts): readonly Fault[] {
  return maintenanceNotes(facts).map((note) => asWarning(errorFromNotice(note)));
}

function checkVersions(facts: Facts, { versions }: StatusEvidence): readonly Fault[] {
  const differences = findVersionDifferences(facts, versions);
  return differences.map((difference) =>
    warning('version-differs', difference.hosts, findingToAdvice(difference).text),
  );
}
