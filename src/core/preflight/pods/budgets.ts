import { bareOption, optionValue } from '#core/messages/option-names.js';
import { findBudgets } from '#core/state/pods/scheduling.js';
import {
  type DisruptionBudget,
  isReplica,
  isTerminating,
  keyOf,
  listObjects,
  type Pod,
} from '#core/state/pods/workloads.js';
import { listNames } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';
import { type Disruption, haveSameController } from './disruption.js';
import { failIfAny, type NodeResult, reportUnread, warnIfAny } from './results.js';

// Predicts whether PodDisruptionBudgets will let a drain finish. A budget that allows no disruption now may allow one
// in a minute, so that is only a warning. The check fails only if no wait could help.
//
// For example, a Deployment has two replicas and `minAvailable: 2`. No replica can ever be evicted, so the check fails
// before the node is cordoned. `budget.slack` is the number of pods that a budget lets be down at once, here zero.

interface BlockedPods {
  /** No wait would let these pods leave. */
  readonly permanently: { readonly pod: string; readonly cause: string }[];
  /** For each pod, as it is printed: the replicas on dead nodes that have used up its budget. */
  readonly byDeadReplicas: Map<string, readonly Pod[]>;
  /** The budget allows no disruption now, but may later. */
  readonly forNow: string[];
}

export function checkBudgets(disruption: Disruption): readonly NodeResult[] {
  const { pods, budgets } = disruption.workloads;
  if (pods.kind === 'unknown') return reportUnread('pods', pods, { isRequired: false });
  if (budgets.kind === 'unknown') return reportUnread('PodDisruptionBudgets', budgets, { isRequired: false });
  if (disruption.keepsBlocked) return reportKeptPods(disruption);
  const blocked = findBlockedPods(disruption, budgets.value);
  return [
    ...reportPermanentBlocks(disruption, blocked),
    ...reportDeadReplicas(disruption, blocked),
    ...warnIfAny(
      `PodDisruptionBudgets block the eviction of these pods from ${disruption.node}`,
      blocked.forNow,
      `Add a replica or relax the budget, or the drain fails after ${bareOption('step-timeout')}. Ignore this if ` +
        'a controller relaxes the budget when the node is cordoned.',
    ),
  ];
}

function findBlockedPods(disruption: Disruption, budgets: readonly DisruptionBudget[]): BlockedPods {
  const blocked: BlockedPods = { permanently: [], byDeadReplicas: new Map(), forNow: [] };
  for (const pod of disruption.evictedPods) {
    const [budget, ...others] = findBudgets(pod, budgets);
    if (budget === undefined) continue;
    const names = [budget, ...others].map(keyOf).join(' and ');
    // The Eviction API rejects a pod with several budgets, whatever they allow.
    const cause = others.length > 0 ? 'overlap' : explainPermanentBlock(pod, budget, disruption);
    if (cause !== null) {
      blocked.permanently.push({ pod: keyOf(pod), cause: `${names} ${cause}` });
      continue;
    }
    const dead = listBlockingDeadReplicas(pod, budget, disruption);
    if (dead.length > 0) blocked.byDeadReplicas.set(`${keyOf(pod)} (${names})`, dead);
    else if (budget.disruptionsAllowed === 0) blocked.forNow.push(`${keyOf(pod)} (${names} allows no disruption)`);
  }
  return blocked;
}

function reportKeptPods({ node, keptPods }: Disruption): readonly NodeResult[] {
  const evidence = `Unless they can leave by then, these pods keep running on ${node}: ${listObjects(keptPods.map(keyOf))}.`;
  return keptPods.length === 0 ? [] : [{ status: 'pass', evidence, fix: null }];
}

function reportPermanentBlocks({ node, isRemoved }: Disruption, { permanently }: BlockedPods): readonly NodeResult[] {
  const byCause = [...Map.groupBy(permanently, ({ cause }) => cause)];
  const effectOfNoDrain = isRemoved
    ? 'ends the pods regardless'
    : 'leaves the pods in place, and interrupts runner jobs under Compose';
  return failIfAny(
    `PodDisruptionBudgets can never allow the eviction of these pods from ${node}`,
    byCause.map(([cause, group]) => `${listObjects(group.map(({ pod }) => pod))} (${cause})`),
    'Relax the budget until all these pods can be down at once. If the budget sets minAvailable, you can add ' +
      `replicas on other nodes instead. Or set ${optionValue('drain', 'none')} for one run, which ${effectOfNoDrain}.`,
  ).map((failure) => ({ ...failure, namesOverride: true }));
}

function reportDeadReplicas({ node }: Disruption, { byDeadReplicas }: BlockedPods): readonly NodeResult[] {
  const deadNodes = [...new Set([...byDeadReplicas.values()].flat().map((pod) => pod.node))];
  const names = listNames(deadNodes);
  const are = deadNodes.length === 1 ? 'is' : 'are';
  return failIfAny(
    `Replicas on ${names}, which ${are} down, use up the PodDisruptionBudgets of these pods on ${node}`,
    [...byDeadReplicas.keys()],
    `Bring ${names} back, choose a node without such a replica, or relax the budget until the change is done.`,
  );
}

/** Why no wait would let the pod leave, as the rest of a sentence about the budget; null if a wait may. */
function explainPermanentBlock(pod: Pod, budget: DisruptionBudget, disruption: Disruption): string | null {
  const { workloads, clusterPods, otherNodes } = disruption;
  // Kubernetes evicts a pod that is not ready without using up the budget.
  if (!pod.ready || workloads.nodes.kind === 'unknown') return null;
  const leaving = listReadyLeavingPods(budget, disruption);
  if (leaving.length <= budget.disruptionsAllowed) return null;
  if (otherNodes.nodes.length === 0 && leaving.length > budget.slack) return 'needs it, and there is no other node';

  // A Kubernetes operator may fail over after the cordon, and then relax its budget or move the label that the budget
  // selects. A block is therefore certain only for a budget without an owner that covers all replicas of a workload.
  const replicas = clusterPods.filter((each) => haveSameController(each, pod));
  const coversAllReplicas = replicas.every((each) => covers(budget, each) || each.phase === 'Pending');
  if (budget.owner !== null || !isReplica(pod) || !coversAllReplicas) return null;
  if (budget.slack <= 0) return 'requires every replica';

  // Once the replicas that fit no other node have used up the budget, no further pod can leave.
  const stuck = listStuckReplicas(pod, budget, disruption);
  const [first] = stuck;
  if (first === undefined || stuck.filter((each) => each !== pod).length < budget.slack) return null;
  const fit = stuck.length === 1 ? 'fits' : 'fit';
  return `lets ${count(budget.slack, 'pod')} be down, but ${stuck.length} ${fit} no other node: ${otherNodes.explain(first)}`;
}

/**
 * The replicas that fit no other node, and so stay down until the uncordon. Those that are Pending already count too.
 */
function listStuckReplicas(pod: Pod, budget: DisruptionBudget, disruption: Disruption): readonly Pod[] {
  const { node, clusterPods, otherNodes } = disruption;
  const isHereOrUnscheduled = (each: Pod): boolean => each.node === node || each.node === '';
  const replicas = clusterPods.filter((each) => haveSameController(each, pod) && isHereOrUnscheduled(each));
  const candidates = new Set([...listReadyLeavingPods(budget, disruption), ...replicas]);
  return [...candidates].filter((each) => !otherNodes.admits(each));
}

/**
 * The replicas on dead nodes, if they leave the budget no room for this pod. Kubernetes replaces a StatefulSet's pod
 * only once its Node is deleted. It replaces a Deployment's after some minutes, but that helps only if another node
 * admits it.
 */
function listBlockingDeadReplicas(pod: Pod, budget: DisruptionBudget, disruption: Disruption): readonly Pod[] {
  const { clusterPods, otherNodes, deadNodes = [] } = disruption;
  if (!pod.ready || budget.owner !== null || deadNodes.length === 0) return [];
  const staysDown = (each: Pod): boolean =>
    each.controller?.kind === 'StatefulSet' || (isReplica(each) && !isTerminating(each) && !otherNodes.admits(each));
  const dead = clusterPods.filter((each) => deadNodes.includes(each.node) && covers(budget, each) && staysDown(each));
  const stuck = listStuckReplicas(pod, budget, disruption).filter((each) => each !== pod);
  return dead.length + stuck.length >= budget.slack ? dead : [];
}

function listReadyLeavingPods(budget: DisruptionBudget, { evictedPods }: Disruption): readonly Pod[] {
  return evictedPods.filter((pod) => covers(budget, pod) && pod.ready);
}

function covers(budget: DisruptionBudget, pod: Pod): boolean {
  return findBudgets(pod, [budget]).length > 0;
}
