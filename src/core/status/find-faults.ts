// The one list of what can be wrong with a cluster. A status reports all of it, and a drift check adds to its own
// findings what code-properties.ts selects.

import { listHostsWithoutLogin } from '#core/diagnosis/cluster/no-login.js';
import { listHostsWithOrphanedGuards } from '#core/diagnosis/outage/orphaned-guards.js';
import { blocksEveryRun } from '#core/diagnosis/situation.js';
import { isUnapplied } from '#core/diagnosis/views/drift.js';
import { inlineCommands } from '#core/operations/advice.js';
import { type NoteCode, propertiesOf } from '#core/operations/code-properties.js';
import type { Note } from '#core/operations/refusal.js';
import type { NextApply } from '#core/plan/next-apply/plan-next-apply.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import type { Facts } from '#core/state/facts.js';
import type { StatusEvidence } from '#core/state/observed/status-evidence.js';
import { findClusterProblems } from './cluster-problems.js';
import { errorFromInventory, type Fault } from './fault.js';
import { findHostProblem } from './host-problems.js';
import { checkLeftoverVolumes } from './leftover-volumes.js';
import { checkLostHostList } from './lost-hosts/obsolete-entries.js';
import { findLeavingHostProblem, withPlannedFix, withPlannedStarts } from './planned-fixes.js';
import { findWorkloadProblems } from './pods.js';
import { readClusterValues } from './readings.js';
import type { ClusterReadings } from './status-json.js';

/** Without `apply`, each fault keeps the fix of its detector. */
export function findFaults(
  facts: Facts,
  readings: ClusterReadings,
  evidence: StatusEvidence,
  apply?: NextApply,
): readonly Fault[] {
  const { cluster } = facts.state.desired;
  // The planner's fixes are of use only if an apply could run.
  const runnable = readings.enabled && !(apply?.situation && blocksEveryRun(apply.situation)) ? apply : undefined;
  const ofCluster = cluster.valid
    ? findClusterProblems(facts, readings, evidence)
    : cluster.problems.map(errorFromInventory);
  const ofHosts = listExaminedHosts(facts).flatMap((host) => {
    // A host that reports another's node name puts that one in doubt too, so it keeps its error even while it leaves.
    const hasNameConflict = facts.nodeMapping.conflicts.has(host.name);
    if (host.entry.leaving && !hasNameConflict) return (apply && findLeavingHostProblem(facts, host, apply)) ?? [];
    const problem = findHostProblem(facts, readings, host);
    if (problem === null) return [];
    return runnable ? withPlannedFix(problem, host, runnable) : problem;
  });
  return [
    ...ofCluster.map((problem) => (runnable ? withPlannedStarts(problem, runnable) : problem)),
    // Two hosts with exchanged addresses have the same problem.
    ...new Map(ofHosts.map((each) => [`${each.hosts.toSorted()} ${each.advice.text}`, each])).values(),
    ...findWorkloadProblems(facts, evidence.workloads),
    ...checkLeftoverVolumes(facts, evidence),
    ...checkLostHostList(facts),
  ];
}

function listExaminedHosts(facts: Facts): Facts['hosts'] {
  // If every login has failed, one problem of the cluster covers all hosts.
  if (!facts.state.desired.cluster.valid || listHostsWithoutLogin(facts).length > 0) return [];
  // If only the guards are left of a cluster, as after an uninstall, the problems of its hosts would bury that cause.
  return listHostsWithOrphanedGuards(facts).length > 0 ? [] : facts.hosts;
}

/** The notes of a drift check's plan, led by the faults that it has to report. A fault replaces a note with its code. */
export function withFaults(plan: ClusterPlan, facts: Facts, evidence: StatusEvidence): readonly Note[] {
  const { steps, refusals, notes } = plan;
  if (facts.state.desired.cluster.isEnabled !== true) return notes;
  const differs = steps.length + refusals.length > 0 || notes.some(isUnapplied);
  const faults = findFaults(facts, readClusterValues(facts, evidence, true), evidence);
  const added = faults.flatMap(({ code, severity, hosts, advice }): Note | [] => {
    const { nightly, fixedBy, isIndependent } = propertiesOf({ code });
    const isError = severity === 'error';
    if (nightly === null || (nightly === 'compared' && (differs || !isError))) return [];
    // The plan may have a rollout as steps, and an unfinished upgrade as a refusal. It then has no note on them.
    const mayBePlanned = fixedBy === 'rollout' || refusals.some((each) => each.code === code);
    if (differs && mayBePlanned && !notes.some((each) => each.code === code)) return [];
    // While etcd rejects writes, the apply that would correct the drift cannot even take the lock.
    return { code: code as NoteCode, hosts, ...inlineCommands(advice), isError, isSituation: differs && isIndependent };
  });
  // The plan's note on an unfinished upgrade knows neither the head nor a bad release, so it always gives way.
  const others = notes.filter(({ code }) => code !== 'maintenance-pending');
  return [...added, ...others.filter(({ code }) => !added.some((each) => each.code === code))];
}
