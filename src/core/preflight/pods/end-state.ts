import { valueOr } from '#core/state/observed/known.js';
import { applyChanges, type NodeChange } from '#core/state/pods/node-changes.js';
import { asReadyAndUncordoned, Placement, tolerates, whyNotPlaceable } from '#core/state/pods/scheduling.js';
import { describePlaceable, lastingPods, replaceablePods } from '#core/state/pods/unschedulable.js';
import type { Placeable, Pod, SchedulingNode, Workloads } from '#core/state/pods/workloads.js';
import { type Disruption, isEmptied } from './disruption.js';

// Simulates where the pods go once the whole plan has run, to find those that are left without a node.
//
// For example, a database has its local-path volume on an agent, and the servers are tainted. The agent's drain leaves
// the pod Pending for a minute, but its promotion does so for good.

/** A pod or scale set that has no node in the end state. */
export interface Displaced {
  readonly placeable: Placeable;
  /** The disrupted node that it loses. */
  readonly node: string;
  /**
   * - `unschedulable`: no node will admit it.
   * - `abandoned`: likewise, but its node is already down, or the check `local-volumes` decides about its data.
   * - `unreplaceable`: it keeps running, but no node would admit a replacement.
   * - `waiting`: only a node that is now out of service, or has not joined yet, may admit it.
   */
  readonly fate: 'unschedulable' | 'abandoned' | 'unreplaceable' | 'waiting';
  /** Its name and the cause. */
  readonly text: string;
}

export function findDisplaced(
  workloads: Workloads,
  disruptions: readonly Disruption[],
  changes: readonly NodeChange[],
): readonly Displaced[] {
  const endState = new EndState(workloads, disruptions, changes);
  // The pods are placed one by one, so each takes room from the later ones and from the scale sets.
  const pods = replaceablePods(workloads).flatMap((pod) => endState.placePod(pod) ?? []);
  const scaleSets = valueOr(workloads.scaleSets, []).flatMap((set) => endState.placeScaleSet(set) ?? []);
  return [...pods, ...scaleSets];
}

/** The cluster after the plan. Its `place…` methods return null for whatever has a node there. */
class EndState {
  /** By node name. */
  readonly #disruptions: ReadonlyMap<string, Disruption>;
  readonly #currentNodes: readonly SchedulingNode[];
  readonly #finalNodes: readonly SchedulingNode[];
  /** The pods that occupy a node for good, unlike those of jobs. */
  readonly #lastingPods: readonly Pod[];
  /** Only the disrupted nodes, before the plan. If none of them admits a pod, the plan takes nothing from that pod. */
  readonly #before: Placement;
  readonly #after: Placement;

  constructor(workloads: Workloads, disruptions: readonly Disruption[], changes: readonly NodeChange[]) {
    const nodes = valueOr(workloads.nodes, []);
    const volumes = valueOr(workloads.volumes, []);
    this.#disruptions = new Map(disruptions.map((disruption) => [disruption.node, disruption]));
    this.#currentNodes = nodes;
    this.#lastingPods = lastingPods(workloads);

    const disrupted = nodes.filter(({ name }) => this.#disruptions.has(name));
    this.#before = new Placement(disrupted.map(asReadyAndUncordoned), this.#lastingPods, volumes);

    const changed = applyChanges([...nodes, ...guessJoiningNodes(nodes, disrupted, changes)], changes);
    this.#finalNodes = changed.filter(({ name }) => !this.#disruptions.get(name)?.isRemoved);
    // A placement picks the first node that fits, so the nodes that are in service come first.
    const preferred = this.#finalNodes.toSorted((a, b) => Number(this.#isInService(b)) - Number(this.#isInService(a)));
    const stayingPods = this.#lastingPods.filter((pod) => !this.#losesNode(pod));
    this.#after = new Placement(preferred.map(asReadyAndUncordoned), stayingPods, volumes);
  }

  placePod(pod: Pod): Displaced | null {
    const isScheduled = pod.node !== '';
    if (isScheduled && !this.#losesNode(pod)) return null;
    return this.#place(pod, isScheduled ? pod.node : this.#before.nodeFor(pod), pod);
  }

  placeScaleSet(scaleSet: Placeable): Displaced | null {
    return this.#place(scaleSet, this.#before.nodeFor(scaleSet), null);
  }

  /** `lostNode` runs it now, or could run it. `pod` is the same object as `placeable`, or null for a scale set. */
  #place(placeable: Placeable, lostNode: string | undefined, pod: Pod | null): Displaced | null {
    const disruption = this.#disruptions.get(lostNode ?? '');
    if (disruption === undefined) return null;
    const displaced = (fate: Displaced['fate'], cause: string): Displaced => {
      return { placeable, node: disruption.node, fate, text: `${describePlaceable(placeable)} (${cause})` };
    };

    const target = this.#after.nodeFor(placeable);
    if (target === undefined)
      return displaced(this.#judgeFate(placeable, disruption, pod), this.#after.explain(placeable));
    if (pod !== null && this.#lastingPods.includes(pod)) this.#after.assign(pod, target);
    const isTargetInService = this.#finalNodes.some((node) => node.name === target && this.#isInService(node));
    return isTargetInService ? null : displaced('waiting', target);
  }

  /** What becomes of a pod or a scale set that no node admits. */
  #judgeFate(placeable: Placeable, disruption: Disruption, pod: Pod | null): Displaced['fate'] {
    if (!disruption.isRemoved)
      return pod !== null && this.#keepsRunning(pod, disruption) ? 'unreplaceable' : 'unschedulable';
    const isNodeDown = this.#currentNodes.some(({ name, ready }) => name === disruption.node && !ready);
    return isNodeDown || this.#after.lacksVolumeOf(placeable) ? 'abandoned' : 'unschedulable';
  }

  /** The plan returns a disrupted node to service whatever its state is now, unless another client has cordoned it. */
  #isInService({ name, ready, unschedulable }: SchedulingNode): boolean {
    const disruption = this.#disruptions.get(name);
    return disruption === undefined ? ready && !unschedulable : !disruption.staysCordoned;
  }

  /** Whether the plan removes the pod's node, or leaves it in a state in which it would not admit the pod. */
  #losesNode(pod: Pod): boolean {
    if (!this.#disruptions.has(pod.node)) return false;
    return !this.#finalNodes.some(
      (node) => node.name === pod.node && !whyNotPlaceable(pod, asReadyAndUncordoned(node)),
    );
  }

  /** Of a node's taints and labels, only a NoExecute taint ends a pod that is already there. */
  #keepsRunning(pod: Pod, disruption: Disruption): boolean {
    const node = this.#finalNodes.find(({ name }) => name === pod.node);
    const isEvicted = isEmptied(disruption) && disruption.fates.get(pod)?.kind !== 'stays';
    if (node === undefined || isEvicted) return false;
    return asReadyAndUncordoned(node).taints.every(
      (taint) => taint.effect !== 'NoExecute' || tolerates(pod.tolerations, taint),
    );
  }
}

/**
 * A host that has no Node yet has no known labels or size. It may resemble any of the nodes that it could be replacing,
 * so it gets one stand-in for each disrupted node.
 */
function guessJoiningNodes(
  nodes: readonly SchedulingNode[],
  disrupted: readonly SchedulingNode[],
  changes: readonly NodeChange[],
): readonly SchedulingNode[] {
  const names = new Set(changes.map(({ node }) => node).filter((name) => nodes.every((node) => node.name !== name)));
  return [...names].flatMap((name) =>
    disrupted.map((model) => {
      const labels = { ...model.labels, 'kubernetes.io/hostname': name };
      return { ...model, name, labels, taints: [], ready: false };
    }),
  );
}
