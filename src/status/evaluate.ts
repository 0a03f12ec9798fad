import { hostsWithLeftoverGuards } from '../diagnosis/advice/outage.js';
import { isWritingCommand } from '../operations/remedy.js';
import { Facts } from '../state/facts.js';
import type { ClusterState } from '../state/state.js';
import type { StatusEvidence } from '../state/status-evidence.js';
import { withoutLeftoverVolumes } from './candidates.js';
import { clusterProblems } from './cluster-problems.js';
import { hostProblem } from './host-problems.js';
import { leftoverKeyWarnings } from './leftover-keys.js';
import { leftoverVolumeWarnings } from './leftover-volumes.js';
import { clusterReadings, hostReadings } from './readings.js';
import { type Candidate, type ClusterStatus, inventoryError, type StatusProblem } from './status.js';
import { workloadProblems } from './workload-problems.js';

/** The planner's view of a cluster, without the options of an apply and its limits on the commit and the runner. */
export function statusFacts({ desired, observed, intent }: ClusterState): Facts {
  const neutral = {
    allowRollback: true,
    forceUnreachable: false,
    skipGuards: false,
    skipsRollout: true,
  };
  return new Facts({ desired, observed, intent: { ...intent, ...neutral, runsOn: [], runnerUnknown: undefined } });
}

/** `enabled` is the declared setting. `facts` treats every cluster as enabled, so that its hosts are observed. */
export function evaluateStatus(
  facts: Facts,
  evidence: StatusEvidence,
  candidates: readonly Candidate[],
  enabled: boolean,
): ClusterStatus {
  const { cluster } = facts.state.desired;
  const readings = clusterReadings(facts, evidence, enabled);
  const hosts = cluster.valid ? facts.hosts : [];
  // Without a cluster, the problems of its hosts would only bury the cause.
  const judged = hosts.length > 0 && hostsWithLeftoverGuards(facts).length > 0 ? [] : hosts;
  const faults = [
    ...(cluster.valid ? clusterProblems(facts, readings, evidence) : cluster.problems.map(inventoryError)),
    ...judged.flatMap((host) => hostProblem(facts, readings, host) ?? []),
    ...workloadProblems(facts, evidence.workloads),
  ];
  const healthy = readings.quorum === true && !faults.some(({ severity }) => severity === 'error');
  const problems = [
    ...faults,
    ...leftoverVolumeWarnings(facts, evidence),
    ...leftoverKeyWarnings(facts, evidence, healthy),
  ].map((problem) => (enabled ? problem : afterEnabling(problem)));
  const { error: errors = [], warning: warnings = [] } = Object.groupBy(problems, ({ severity }) => severity);
  return {
    name: cluster.name,
    healthy,
    ...readings,
    hosts: hosts.map((host) => hostReadings(facts, evidence, host)),
    candidates: candidates.map((each) => withoutLeftoverVolumes(each, evidence)),
    problems: [...errors, ...warnings],
  };
}

/** The commands that change hosts need fleet-role to be enabled. */
function afterEnabling(problem: StatusProblem): StatusProblem {
  const { message, remedy } = problem;
  if (!remedy.actions.some(isWritingCommand)) return problem;
  return {
    ...problem,
    message: message.replace(/[.:]?$/, ' (commit fleet_role_enabled: true first)$&'),
    remedy: { ...remedy, actions: [{ kind: 'enable' }, ...remedy.actions] },
  };
}
