import { valueOr } from '#core/state/observed/known.js';
import { isReleased, readyDnsPods } from '#core/state/pods/dns.js';
import { applyChanges, type NodeChange } from '#core/state/pods/node-changes.js';
import { isBlockedByBudget, Placement } from '#core/state/pods/scheduling.js';
import {
  type DisruptedNode,
  isEvictable,
  isFinished,
  isRunningHelm,
  isTerminating,
  isWorkflowPod,
  keyOf,
  type Pod,
  type Workloads,
} from '#core/state/pods/workloads.js';

/** A node that the plan disrupts, with its pods and the nodes that they could move to. Each pod check examines one. */
export interface Disruption extends DisruptedNode {
  readonly workloads: Workloads;
  readonly removedNodes: readonly string[];
  /** The unfinished pods of the whole cluster. */
  readonly clusterPods: readonly Pod[];
  readonly runnerPods: readonly Pod[];
  /** The node's other pods that a drain evicts. */
  readonly evictedPods: readonly Pod[];
  /** The other nodes that remain, with the taints and labels that they have when this one is drained. */
  readonly otherNodes: Placement;
  /** The cluster's ready DNS pods, if all are on this node and stay there. Otherwise empty. */
  readonly keptDnsPods: readonly Pod[];
  /** The tied and the blocked pods that the drain leaves in place. */
  readonly keptPods: readonly Pod[];
}

export function buildDisruptions(
  workloads: Workloads,
  targets: readonly DisruptedNode[],
  changes: readonly NodeChange[],
): readonly Disruption[] {
  const selectedRunners = new Set(workloads.runners.kind === 'known' ? workloads.runners.value : []);
  const isRunner = (pod: Pod): boolean => selectedRunners.has(keyOf(pod)) || isWorkflowPod(pod);
  const clusterPods = valueOr(workloads.pods, []).filter((pod) => !isFinished(pod));
  const nodes = valueOr(workloads.nodes, []);
  const budgets = valueOr(workloads.budgets, []);
  const dnsPods = readyDnsPods(clusterPods, nodes);
  const removedNodes = targets.filter(({ isRemoved }) => isRemoved).map(({ node }) => node);

  return targets.map((target) => {
    const nodesAtDrain = applyChanges(nodes, changes.slice(0, target.earlierChanges ?? 0));
    const remaining = nodesAtDrain.filter(({ name }) => name !== target.node && !removedNodes.includes(name));
    const otherNodes = new Placement(remaining, clusterPods, valueOr(workloads.volumes, []));

    const isDnsPodMoved = (pod: Pod): boolean => isEmptied(target) && !target.keepsDns && otherNodes.admits(pod);
    const keptDnsPods = dnsPods.every((pod) => pod.node === target.node && !isDnsPodMoved(pod)) ? dnsPods : [];

    const ownPods = clusterPods.filter((pod) => pod.node === target.node && isEvictable(pod) && !isTerminating(pod));
    // A drain lets runner pods and k3s's Helm jobs finish instead of evicting them.
    const isLeftToFinish = (pod: Pod): boolean => isRunner(pod) || (target.isDrained && isRunningHelm(pod));
    const affected = ownPods.filter((pod) => !isLeftToFinish(pod) && !isReleased(pod) && !keptDnsPods.includes(pod));
    const keptPods = affected.filter(
      (pod) =>
        (target.keepsTied && !otherNodes.admits(pod)) || (target.keepsBlocked && isBlockedByBudget(pod, budgets)),
    );
    const evictedPods = affected.filter((pod) => !keptPods.includes(pod));
    const pods = { clusterPods, runnerPods: ownPods.filter(isRunner), evictedPods, keptDnsPods, keptPods };
    return { ...target, ...pods, workloads, removedNodes, otherNodes };
  });
}

/** Whether the node's drain evicts its pods. Some drains only wait for runner jobs. */
export function isEmptied({ isDrained, keepsPods }: DisruptedNode): boolean {
  return isDrained && !keepsPods;
}

export function haveSameController(one: Pod, other: Pod): boolean {
  return (
    one.namespace === other.namespace &&
    one.controller?.kind === other.controller?.kind &&
    one.controller?.name === other.controller?.name
  );
}
