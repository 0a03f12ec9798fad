import { VOTE_ONLY } from '#core/fleet/tools/collection.js';
import { known, valueOr } from '../observed/known.js';
import { END_VOTE_ONLY } from '../role-controller.js';
import { applyChanges } from './node-changes.js';
import { asReadyAndUncordoned, Placement } from './scheduling.js';
import {
  hasRunnerOwner,
  isActivePod,
  isEvictable,
  isJobPod,
  isWorkflowPod,
  keyOf,
  listObjects,
  type Placeable,
  type Pod,
  type Workloads,
} from './workloads.js';

// Finds the pods and runner scale sets that are unschedulable for good: no node would admit them, even with every node
// Ready and uncordoned. For example, a pod may not tolerate the taint that its only suitable node got with a promotion.

/** The name in a list of pods. Only a pod has a `uid`, so anything else is a scale set. */
export function describePlaceable(placeable: Placeable): string {
  return 'uid' in placeable ? keyOf(placeable) : `those of the runner scale set ${keyOf(placeable)}`;
}

/** The pods that occupy a node for good. Those of jobs make room when they end. */
export function lastingPods({ pods }: Workloads): readonly Pod[] {
  return valueOr(pods, []).filter(
    (pod) => isActivePod(pod) && !hasRunnerOwner(pod) && !isWorkflowPod(pod) && !isJobPod(pod),
  );
}

/** The pods that get a replacement, which needs a node. Runners are left out if their scale set is checked instead. */
export function replaceablePods({ pods, scaleSets }: Workloads): readonly Pod[] {
  const hasScaleSet = ({ namespace, controller }: Pod): boolean =>
    controller?.kind === 'EphemeralRunner' && valueOr(scaleSets, []).some((set) => set.namespace === namespace);
  return valueOr(pods, []).filter(
    (pod) =>
      isActivePod(pod) && isEvictable(pod) && pod.controller !== null && !isWorkflowPod(pod) && !hasScaleSet(pod),
  );
}

export const UNSCHEDULABLE_FIX = 'Add the toleration, label or capacity that is missing.';

/** The cluster once the collection's role controller has lifted its taint from every server. */
export function withoutVoteOnly(workloads: Workloads): Workloads {
  if (workloads.nodes.kind === 'unknown') return workloads;
  const lifts = workloads.nodes.value.map(({ name }) => ({ node: name, add: [], remove: [VOTE_ONLY] }));
  return { ...workloads, nodes: known(applyChanges(workloads.nodes.value, lifts)) };
}

function placeOnAllNodes(workloads: Workloads): Placement {
  const nodes = valueOr(workloads.nodes, []).map(asReadyAndUncordoned);
  return new Placement(nodes, lastingPods(workloads), valueOr(workloads.volumes, []));
}

/** The pods and scale sets that have no node only because of that taint. */
export function listKeptOutByVoteOnly(workloads: Workloads): readonly Placeable[] {
  const [now, later] = [placeOnAllNodes(workloads), placeOnAllNodes(withoutVoteOnly(workloads))];
  const waiting = [...replaceablePods(workloads).filter((pod) => pod.node === ''), ...valueOr(workloads.scaleSets, [])];
  return waiting.filter((each) => !now.admits(each) && later.admits(each));
}

/** Names what is unschedulable now, with the fix; null if nothing is known to be. */
export function describeUnschedulable(workloads: Workloads): string | null {
  const { nodes, scaleSets } = workloads;
  if (nodes.kind === 'unknown') return null;
  const placement = placeOnAllNodes(workloads);
  const unscheduled = replaceablePods(workloads).filter((pod) => pod.node === '' && !placement.admits(pod));
  const scaleSetsWithoutNode = valueOr(scaleSets, []).filter((set) => !placement.admits(set));
  const descriptions = [...unscheduled, ...scaleSetsWithoutNode].map(
    (each) => `${describePlaceable(each)} (${placement.explain(each)})`,
  );
  if (descriptions.length === 0) return null;
  // A StatefulSet applies a new template to a pod only once that pod is ready.
  const isStateful = unscheduled.some(({ controller }) => controller?.kind === 'StatefulSet');
  const hint = isStateful ? ' After editing a StatefulSet, delete its Pending pod.' : '';
  const isTemporary = listKeptOutByVoteOnly(workloads).length === descriptions.length;
  const fix = isTemporary ? `Wait until that taint is lifted, or ${END_VOTE_ONLY}.` : UNSCHEDULABLE_FIX + hint;
  return `No node can run these pods: ${listObjects(descriptions)}. ${fix}`;
}
