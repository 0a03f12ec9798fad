// A drain that is blocked fails in the end, and a pod that has no other node is down until then. So the pods of a node
// leave in turns, and those that an eviction harms most go last.
//
// For example, n3 runs a web server, a database whose budget allows no eviction, and a photo library with a local
// volume. The web server moves, the database is refused, and the photo library keeps running.

import { findBudgets, isBlockedByBudget, type Placement } from '#core/state/pods/scheduling.js';
import type { DisruptionBudget, Pod } from '#core/state/pods/workloads.js';

/** Those of the node's remaining `pods` whose turn it is. Pods with a budget are first, so that a refusal shows early. */
export function selectDue(
  pods: readonly Pod[],
  budgets: readonly DisruptionBudget[],
  otherNodes: Placement,
): readonly Pod[] {
  const turn = (pod: Pod): number => turnOf(pod, budgets, otherNodes);
  const earliest = (among: readonly Pod[]): readonly Pod[] => {
    const first = Math.min(...among.map(turn));
    return among.filter((pod) => turn(pod) === first);
  };
  const due = earliest(pods);
  // Longhorn keeps the budgets of its own pods until its volumes are detached, so their users cannot wait for it.
  const attached = due.every(isLonghornPod) ? earliest(pods.filter((pod) => otherNodes.mayAttachVolume(pod))) : [];
  return [...new Set([...due, ...attached])].toSorted(
    (a, b) => findBudgets(b, budgets).length - findBudgets(a, budgets).length,
  );
}

const [FIRST, SECOND, LAST] = [0, 1, 2];

function turnOf(pod: Pod, budgets: readonly DisruptionBudget[], otherNodes: Placement): number {
  // A pod that its budgets block is tried at once, so that the refusal precedes every eviction that does harm.
  if (isBlockedByBudget(pod, budgets)) return FIRST;
  // This eviction may use up the budget, and so block another pod of the node.
  if (findBudgets(pod, budgets).length > 0) return otherNodes.admits(pod) ? FIRST : SECOND;
  if (!otherNodes.admits(pod)) return LAST;
  // Evicting a bare pod or a Job's pod cannot be undone. One with a volume does not wait, because a storage operator
  // may release its own budget only once the volume is detached.
  const isIrreplaceable = pod.controller === null || pod.controller.kind === 'Job';
  return isIrreplaceable && pod.claims.length + pod.ephemeralClaims.length === 0 ? LAST : FIRST;
}

export function isLonghornPod({ namespace, controller }: Pod): boolean {
  return namespace === 'longhorn-system' || controller?.apiVersion?.startsWith('longhorn.io/') === true;
}
