import { bareOption, optionValue } from '../../options.js';
import { budgetsOf } from '../../state/scheduling.js';
import { abbreviate, type DisruptionBudget, isReplica, isTerminating, keyOf, type Pod } from '../../state/workloads.js';
import { listNames } from '../../text/lists.js';
import { type Finding, fail, isSibling, type Subject, unread, warn } from './subject.js';

export function checkBudgets(subject: Subject): readonly Finding[] {
  const { workloads, node, pods, isRemoved } = subject;
  const { budgets } = workloads;
  if (workloads.pods.kind === 'unknown') return unread('pods', workloads.pods, { isRequired: false });
  if (budgets.kind === 'unknown') return unread('PodDisruptionBudgets', budgets, { isRequired: false });
  const never: { readonly pod: string; readonly cause: string }[] = [];
  const blocked: string[] = [];
  const usedUp = new Map<string, readonly Pod[]>();
  for (const pod of pods) {
    const [budget, ...others] = budgetsOf(pod, budgets.value);
    if (budget === undefined) continue;
    const names = [budget, ...others].map(keyOf).join(' and ');
    // The Eviction API rejects a pod with several budgets, whatever they allow.
    const cause = others.length > 0 ? 'overlap' : permanentBlock(pod, budget, subject);
    const dead = cause === null ? deadReplicasBlocking(pod, budget, subject) : [];
    if (cause !== null) never.push({ pod: keyOf(pod), cause: `${names} ${cause}` });
    else if (dead.length > 0) usedUp.set(`${keyOf(pod)} (${names})`, dead);
    else if (budget.disruptionsAllowed === 0) blocked.push(`${keyOf(pod)} (${names} allows no disruption)`);
  }
  const deadNodes = [...new Set([...usedUp.values()].flat().map((pod) => pod.node))];
  const undrained = isRemoved
    ? 'ends the pods regardless'
    : 'leaves the pods in place, and interrupts runner jobs under Compose';
  return [
    ...fail(
      `PodDisruptionBudgets can never allow the eviction of these pods from ${node}`,
      [...Map.groupBy(never, ({ cause }) => cause)].map(
        ([cause, own]) => `${abbreviate(own.map(({ pod }) => pod))} (${cause})`,
      ),
      `Relax the budget until all of them can be down at once, or add replicas on other nodes if it sets minAvailable. Or set ${optionValue('drain', 'none')}, which ${undrained}.`,
    ),
    ...fail(
      `Replicas on ${listNames(deadNodes)}, which ${deadNodes.length === 1 ? 'is' : 'are'} down, use up the PodDisruptionBudgets of these pods on ${node}`,
      [...usedUp.keys()],
      `Bring ${listNames(deadNodes)} back, choose a node without such a replica, or relax the budget until the change is done.`,
    ),
    ...warn(
      `PodDisruptionBudgets block the eviction of these pods from ${node}`,
      blocked,
      `Add a replica or relax the budget, unless its operator releases it after a cordon. Otherwise the drain fails after ${bareOption('step-timeout')}.`,
    ),
  ];
}

/** Why no wait would let the pod leave, as the rest of a sentence about the budget; null if one may. */
function permanentBlock(pod: Pod, budget: DisruptionBudget, subject: Subject): string | null {
  const { workloads, active, pods, elsewhere } = subject;
  const isCovered = (each: Pod): boolean => budgetsOf(each, [budget]).length > 0;
  // Kubernetes evicts an unready pod without using up the budget.
  const leaving = pods.filter((each) => isCovered(each) && each.ready);
  if (!pod.ready || leaving.length <= budget.disruptionsAllowed || workloads.nodes.kind === 'unknown') return null;
  if (elsewhere.nodes.length === 0 && leaving.length > budget.slack) return 'needs it, and there is no other node';
  // An operator may fail over after the cordon, and then relax its budget or move the label that the budget selects.
  const siblings = active.filter((each) => isSibling(each, pod));
  if (budget.hasOwner || !isReplica(pod) || !siblings.every((each) => isCovered(each) || each.phase === 'Pending'))
    return null;
  if (budget.slack <= 0) return 'requires every replica';
  // Once the stuck replicas have used up the budget, no further pod can leave.
  const stuck = stuckReplicas(pod, budget, subject);
  const [first] = stuck;
  if (first === undefined || stuck.filter((each) => each !== pod).length < budget.slack) return null;
  const count = `${stuck.length} ${stuck.length === 1 ? 'fits' : 'fit'}`;
  return `lets ${budget.slack} be down, but ${count} no other node: ${elsewhere.explain(first)}`;
}

/** Each replica without another node stays down until the uncordon, and so does one that an earlier drain left Pending. */
function stuckReplicas(pod: Pod, budget: DisruptionBudget, { node, active, pods, elsewhere }: Subject): readonly Pod[] {
  const leaving = pods.filter((each) => budgetsOf(each, [budget]).length > 0 && each.ready);
  const siblings = active.filter((each) => isSibling(each, pod) && (each.node === '' || each.node === node));
  return [...new Set([...leaving, ...siblings])].filter((each) => !elsewhere.admits(each));
}

/**
 * The replicas on dead nodes, if they leave the budget no room for this pod. Kubernetes replaces a StatefulSet's pod only
 * once its Node is deleted. It replaces a Deployment's after some minutes, but that helps only if another node admits it.
 */
function deadReplicasBlocking(pod: Pod, budget: DisruptionBudget, subject: Subject): readonly Pod[] {
  const { active, elsewhere, deadNodes = [] } = subject;
  if (!pod.ready || budget.hasOwner || deadNodes.length === 0) return [];
  const staysDown = (each: Pod): boolean =>
    each.controller?.kind === 'StatefulSet' || (isReplica(each) && !isTerminating(each) && !elsewhere.admits(each));
  const dead = active.filter(
    (each) => deadNodes.includes(each.node) && budgetsOf(each, [budget]).length > 0 && staysDown(each),
  );
  const stuck = stuckReplicas(pod, budget, subject).filter((each) => each !== pod);
  return dead.length + stuck.length >= budget.slack ? dead : [];
}
