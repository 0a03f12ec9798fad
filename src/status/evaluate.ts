import { hostsWithLeftoverGuards } from '../diagnosis/advice/outage.js';
import { blocksEveryRun } from '../diagnosis/situation.js';
import { isWritingCommand } from '../operations/remedy.js';
import { withObstaclesFirst } from '../plan/fix-order.js';
import { planNextApply } from '../plan/next-apply.js';
import type { PlanInput } from '../plan/plan-inputs.js';
import { Facts } from '../state/facts.js';
import type { ClusterState } from '../state/state.js';
import type { StatusEvidence } from '../state/status-evidence.js';
import { type CheckedCandidate, publishedCandidate } from './candidates.js';
import { clusterProblems } from './cluster-problems.js';
import { hostProblem } from './host-problems.js';
import { leftoverKeyWarnings } from './leftover-keys.js';
import { leftoverVolumeWarnings } from './leftover-volumes.js';
import { obsoleteLostHosts } from './lost-hosts.js';
import { leavingHostProblem, withEachFixOnce, withPlannedFix, withPlannedStarts } from './planned-fixes.js';
import { clusterReadings, hostReadings } from './readings.js';
import { explainBy, situationOf } from './situation.js';
import { type ClusterStatus, type Fault, inventoryError, publishedProblem } from './status.js';
import { workloadProblems } from './workload-problems.js';

/**
 * Finds the problems of the cluster and of each host, gives them the fixes that an apply would, and puts the situation
 * that explains them first. `state` treats every cluster as enabled, so that its hosts are observed.
 */
export function evaluateStatus(
  input: PlanInput,
  state: ClusterState,
  evidence: StatusEvidence,
  candidates: readonly CheckedCandidate[],
): ClusterStatus {
  const facts = new Facts(state);
  const { cluster } = state.desired;
  const enabled = cluster.isEnabled === true && !input.preview;
  const readings = clusterReadings(facts, evidence, enabled);
  const apply = planNextApply(input, state, readings.lock.state === 'held');
  const hosts = cluster.valid ? facts.hosts : [];
  // Without a cluster, the problems of its hosts would only bury the cause.
  const judged = hosts.length > 0 && hostsWithLeftoverGuards(facts).length > 0 ? [] : hosts;
  const ofCluster = cluster.valid ? clusterProblems(facts, readings, evidence) : cluster.problems.map(inventoryError);
  const isPlanned = enabled && (apply.situation === null || !blocksEveryRun(apply.situation));
  const ofHosts = judged.flatMap((host) => {
    // A host that reports another's node name puts that one in doubt too, so it keeps its own error.
    if (host.entry.leaving && !facts.ties.conflicts.has(host.name)) return leavingHostProblem(host, apply) ?? [];
    const problem = hostProblem(facts, readings, host);
    if (problem === null) return [];
    return isPlanned ? withPlannedFix(problem, host, apply) : problem;
  });
  const found = [
    ...ofCluster.map((problem) => (isPlanned ? withPlannedStarts(problem, apply) : problem)),
    ...ofHosts,
    ...workloadProblems(facts, evidence.workloads),
    ...leftoverVolumeWarnings(facts, evidence),
    ...obsoleteLostHosts(facts),
  ];
  const situation = situationOf(apply, evidence);
  const isFaultless = readings.quorum === true && !found.some(({ severity }) => severity === 'error');
  const healthy = isFaultless && situation?.kind !== 'slow-api';
  const ordered = withObstaclesFirst(facts, withEachFixOnce(found), ({ advice }) => advice.remedy);
  const all = [...ordered, ...leftoverKeyWarnings(facts, evidence, healthy)];
  const problems = situation === null ? all : explainBy(situation, all, facts);
  const { error: errors = [], warning: warnings = [] } = Object.groupBy(problems, ({ severity }) => severity);
  return {
    name: cluster.name,
    healthy,
    ...(situation !== null && { situation: situation.kind }),
    ...readings,
    hosts: hosts.filter(({ entry }) => !entry.leaving).map((host) => hostReadings(facts, evidence, host)),
    candidates: candidates.map((each) => publishedCandidate(each, evidence)),
    problems: [...errors, ...warnings].map((problem) => publishedProblem(enabled ? problem : afterEnabling(problem))),
  };
}

/** The commands that change hosts need fleet-role to be enabled. */
function afterEnabling(problem: Fault): Fault {
  const { advice } = problem;
  const { text, remedy } = advice;
  if (!remedy.actions.some(isWritingCommand)) return problem;
  const actions = [{ kind: 'enable' } as const, ...remedy.actions];
  // The remark goes before the closing full stop or colon.
  const remarked = text.replace(/[.:]?$/, ' (commit fleet_role_enabled: true first)$&');
  return { ...problem, advice: { ...advice, text: remarked, remedy: { ...remedy, actions } } };
}
