import { applyChanges, type NodeChange } from '../../state/node-changes.js';
import { valueOr } from '../../state/observation.js';
import { Placement, placementObstacle, settled, tolerates } from '../../state/scheduling.js';
import { lastingPods, nameOf, replaceablePods } from '../../state/stranded.js';
import type { Placeable, Pod, SchedulingNode, Workloads } from '../../state/workloads.js';
import { isEmptied, type Subject } from './subject.js';

// Where the pods go once the whole plan has run. For example, a database has its local-path volume on an agent, and the
// servers are tainted. The agent's drain leaves the pod Pending for a minute, but its promotion does so for good.

/** A pod or scale set that has no node in the end state. */
export interface Displaced {
  readonly placeable: Placeable;
  /** The disrupted node that it loses. */
  readonly node: string;
  /**
   * - `stranded`: no node will admit it.
   * - `abandoned`: likewise, but its node is already down, or `local-volumes` decides about its data.
   * - `unreplaceable`: it keeps running, but no node would admit a replacement.
   * - `waiting`: only a node that is now out of service, or has not joined yet, may admit it.
   */
  readonly fate: 'stranded' | 'abandoned' | 'unreplaceable' | 'waiting';
  /** Its name and the cause. */
  readonly text: string;
}

export function displacedBy(
  workloads: Workloads,
  subjects: readonly Subject[],
  changes: readonly NodeChange[],
): readonly Displaced[] {
  const [nodes, volumes] = [valueOr(workloads.nodes, []), valueOr(workloads.volumes, [])];
  const byNode = new Map(subjects.map((subject) => [subject.node, subject]));
  const disrupted = nodes.filter(({ name }) => byNode.has(name));
  const joining = joiningNodes(nodes, disrupted, changes);
  const final = applyChanges([...nodes, ...joining], changes).filter(({ name }) => !byNode.get(name)?.isRemoved);
  const isAvailable = ({ name, ready, unschedulable }: SchedulingNode): boolean =>
    (ready && !unschedulable) || byNode.has(name);

  const isShutOut = (pod: Pod): boolean =>
    byNode.has(pod.node) && !final.some((node) => node.name === pod.node && !placementObstacle(pod, settled(node)));
  const lasting = lastingPods(workloads);
  const before = new Placement(disrupted.map(settled), lasting, volumes);
  const after = new Placement(
    final.toSorted((a, b) => Number(isAvailable(b)) - Number(isAvailable(a))).map(settled),
    lasting.filter((pod) => !isShutOut(pod)),
    volumes,
  );

  const judge = (placeable: Placeable, node: string | undefined, pod?: Pod): readonly Displaced[] => {
    // Without a disrupted node that could run it today, the plan takes nothing from it.
    const subject = byNode.get(node ?? '');
    if (subject === undefined) return [];
    const outcome = (fate: Displaced['fate'], cause: string): readonly Displaced[] => [
      { placeable, node: subject.node, fate, text: `${nameOf(placeable)} (${cause})` },
    ];
    const target = after.nodeFor(placeable);
    if (target !== undefined) {
      if (pod !== undefined && lasting.includes(pod)) after.assign(pod, target);
      return final.some((each) => each.name === target && isAvailable(each)) ? [] : outcome('waiting', target);
    }
    const isDown = nodes.some(({ name, ready }) => name === node && !ready);
    if (subject.isRemoved)
      return outcome(isDown || after.lacksVolumeOf(placeable) ? 'abandoned' : 'stranded', after.explain(placeable));
    return outcome(pod && keepsRunning(pod, subject, final) ? 'unreplaceable' : 'stranded', after.explain(placeable));
  };
  return [
    ...replaceablePods(workloads)
      .filter((pod) => pod.node === '' || isShutOut(pod))
      .flatMap((pod) => judge(pod, pod.node || before.nodeFor(pod), pod)),
    ...valueOr(workloads.scaleSets, []).flatMap((set) => judge(set, before.nodeFor(set))),
  ];
}

/** Of a node's taints and labels, only a NoExecute taint ends a pod that is already there. */
function keepsRunning(pod: Pod, subject: Subject, final: readonly SchedulingNode[]): boolean {
  const node = final.find(({ name }) => name === pod.node);
  if (node === undefined || (isEmptied(subject) && !subject.keptDns.includes(pod))) return false;
  return settled(node).taints.every((taint) => taint.effect !== 'NoExecute' || tolerates(pod.tolerations, taint));
}

/** A host without a Node has no known labels or size. It may resemble any of the nodes that it could be replacing. */
function joiningNodes(
  nodes: readonly SchedulingNode[],
  disrupted: readonly SchedulingNode[],
  changes: readonly NodeChange[],
): readonly SchedulingNode[] {
  const names = new Set(changes.map(({ node }) => node).filter((name) => nodes.every((node) => node.name !== name)));
  return [...names].flatMap((name) =>
    disrupted.map((like) => {
      const labels = { ...like.labels, 'kubernetes.io/hostname': name };
      return { ...like, name, labels, taints: [], ready: false };
    }),
  );
}
