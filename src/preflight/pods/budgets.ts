import { bareOption, optionValue } from '../../options.js';
import { budgetsOf } from '../../state/scheduling.js';
import { abbreviate, type DisruptionBudget, isReplica, keyOf, type Pod } from '../../state/workloads.js';
import { type Finding, fail, isSibling, type Subject, unread, warn } from './subject.js';

export function checkBudgets(subject: Subject): readonly Finding[] {
  const { workloads, node, pods, isRemoved } = subject;
  const { budgets } = workloads;
  if (workloads.pods.kind === 'unknown') return unread('pods', workloads.pods, { isRequired: false });
  if (budgets.kind === 'unknown') return unread('PodDisruptionBudgets', budgets, { isRequired: false });
  const never: { readonly pod: string; readonly cause: string }[] = [];
  const blocked: string[] = [];
  for (const pod of pods) {
    const [budget, ...others] = budgetsOf(pod, budgets.value);
    if (budget === undefined) continue;
    const names = [budget, ...others].map(keyOf).join(' and ');
    // The Eviction API rejects a pod with several budgets, whatever they allow.
    const cause = others.length > 0 ? 'overlap' : permanentBlock(pod, budget, subject);
    if (cause !== null) never.push({ pod: keyOf(pod), cause: `${names} ${cause}` });
    else if (budget.disruptionsAllowed === 0) blocked.push(`${keyOf(pod)} (${names} allows no disruption)`);
  }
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
    ...warn(
      `PodDisruptionBudgets block the eviction of these pods from ${node}`,
      blocked,
      `Add a replica or relax the budget, unless its operator releases it after a cordon. Otherwise the drain fails after ${bareOption('step-timeout')}.`,
    ),
  ];
}

/** Why no wait would let the pod leave, as the rest of a sentence about the budget; null if one may. */
function permanentBlock(pod: Pod, budget: DisruptionBudget, subject: Subject): string | null {
  const { workloads, node, active, pods, elsewhere } = subject;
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
  // Each replica without another node stays down until the uncordon, and so does one that an earlier drain left Pending.
  // Once they have used up the budget, no further pod can leave.
  const down = [...new Set([...leaving, ...siblings.filter((each) => each.node === '' || each.node === node)])];
  const stuck = down.filter((each) => !elsewhere.admits(each));
  const [first] = stuck;
  if (first === undefined || stuck.filter((each) => each !== pod).length < budget.slack) return null;
  const count = `${stuck.length} ${stuck.length === 1 ? 'fits' : 'fit'}`;
  return `lets ${budget.slack} be down, but ${count} no other node: ${elsewhere.explain(first)}`;
}
