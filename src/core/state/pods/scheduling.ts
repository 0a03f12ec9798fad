// Kubernetes' selectors, and the scheduler's most common filters.

import { memoize } from '#core/cache/memoize.js';
import { listNames } from '#core/text/lists.js';
import type { Taint } from '../role-change/taints.js';
import type {
  DisruptionBudget,
  LabelSelector,
  Labels,
  NodeSelectorTerm,
  Placeable,
  Pod,
  Requirement,
  SchedulingNode,
  Toleration,
  Volume,
} from './workloads.js';

function satisfies(labels: Labels, { key, operator, values = [] }: Requirement): boolean {
  const value = Object.hasOwn(labels, key) ? labels[key] : undefined;
  if (value === undefined) return operator === 'NotIn' || operator === 'DoesNotExist';
  switch (operator) {
    case 'In':
      return values.includes(value);
    case 'NotIn':
      return !values.includes(value);
    case 'Gt':
      return Number(value) > Number(values[0]);
    case 'Lt':
      return Number(value) < Number(values[0]);
    default:
      return operator === 'Exists';
  }
}

/** An empty selector matches everything, and a missing one nothing. */
function selects(selector: LabelSelector | null | undefined, labels: Labels): boolean {
  if (!selector) return false;
  const { matchLabels = {}, matchExpressions = [] } = selector;
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every((requirement) => satisfies(labels, requirement))
  );
}

/** One term must match. An empty term matches nothing. */
export function matchesNode(terms: readonly NodeSelectorTerm[], node: SchedulingNode): boolean {
  return terms.some(
    ({ matchExpressions = [], matchFields = [] }) =>
      matchExpressions.length + matchFields.length > 0 &&
      matchExpressions.every((requirement) => satisfies(node.labels, requirement)) &&
      matchFields.every((requirement) => satisfies({ 'metadata.name': node.name }, requirement)),
  );
}

export function tolerates(tolerations: readonly Toleration[], taint: Taint): boolean {
  return tolerations.some(
    ({ key, operator, value = '', effect }) =>
      (!effect || effect === taint.effect) &&
      (!key || key === taint.key) &&
      (operator === 'Exists' || value === (taint.value ?? '')),
  );
}

/** The budgets that apply to an eviction of the pod. A Pending pod is exempt. */
export function findBudgets(pod: Pod, budgets: readonly DisruptionBudget[]): readonly DisruptionBudget[] {
  if (pod.phase === 'Pending') return [];
  const byLabel = indexBudgets(budgets);
  return [[], ...Object.entries(pod.labels)]
    .flatMap((label) => byLabel.get(String(label)) ?? [])
    .filter(({ namespace, selector }) => namespace === pod.namespace && selects(selector, pod.labels))
    .sort((a, b) => budgets.indexOf(a) - budgets.indexOf(b));
}

/** By the first label that a budget requires, if any, so that a pod is not compared with every budget. */
const indexBudgets = memoize((budgets: readonly DisruptionBudget[]) =>
  Map.groupBy(budgets, ({ selector }) => String(Object.entries(selector?.matchLabels ?? {})[0] ?? [])),
);

/** Whether the budgets refuse the pod's eviction now. The Eviction API refuses any pod that has several. */
export function isBlockedByBudget(pod: Pod, budgets: readonly DisruptionBudget[]): boolean {
  const [budget, ...others] = findBudgets(pod, budgets);
  return others.length > 0 || (budget?.disruptionsAllowed === 0 && (pod.ready || !budget.exemptsUnready));
}

/** The node once it is Ready and uncordoned, and Kubernetes has removed the taints for such conditions. */
export function asReadyAndUncordoned(node: SchedulingNode): SchedulingNode {
  const taints = node.taints.filter(({ key }) => !key.startsWith('node.kubernetes.io/'));
  return { ...node, taints, ready: true, unschedulable: false };
}

const NO_VOLUME = 'without its volume';

/**
 * Why a new `pod` with these `volumes` cannot run on `node`, which already has the pods `residents`; null if no reason
 * is known.
 */
export function whyNotPlaceable(
  pod: Placeable,
  node: SchedulingNode,
  residents: readonly Pod[] = [],
  volumes: readonly Volume[] = [],
): string | null {
  if (volumes.some(({ nodeAffinity }) => nodeAffinity !== null && !matchesNode(nodeAffinity, node))) return NO_VOLUME;
  if (!node.ready) return 'not Ready';
  if (node.unschedulable) return 'cordoned';
  if (!selects({ matchLabels: pod.nodeSelector }, node.labels)) return 'excluded by nodeSelector';
  if (pod.nodeAffinity !== null && !matchesNode(pod.nodeAffinity, node)) return 'excluded by node affinity';
  const taint = node.taints.find((each) => each.effect !== 'PreferNoSchedule' && !tolerates(pod.tolerations, each));
  if (taint !== undefined) return `tainted with ${taint.key}:${taint.effect}`;
  const isRepelled = pod.antiAffinity.some(
    ({ topologyKey, labelSelector, namespaces = [pod.namespace] }) =>
      topologyKey in node.labels &&
      residents.some((other) => namespaces.includes(other.namespace) && selects(labelSelector, other.labels)),
  );
  if (isRepelled) return 'excluded by pod anti-affinity';
  // The scheduler preempts other pods for a critical one.
  if (pod.isCritical) return null;
  const scarce = (['cpu', 'memory'] as const).find(
    (name) =>
      pod.requests[name] > 0 &&
      residents.reduce((sum, other) => sum + other.requests[name], pod.requests[name]) > node.allocatable[name],
  );
  return scarce === undefined ? null : `short of ${scarce}`;
}

const NAMED_NODES = 3;

const groupByNode = memoize((pods: readonly Pod[]) => Map.groupBy(pods, ({ node }) => node));

/** Finds nodes for pods in one state of a cluster, such as during a drain or after a plan. */
export class Placement {
  readonly nodes: readonly SchedulingNode[];
  /** The pods on each node, by node name. */
  readonly #residents: Map<string, readonly Pod[]>;
  readonly #volumes: readonly Volume[];

  constructor(nodes: readonly SchedulingNode[], pods: readonly Pod[], volumes: readonly Volume[]) {
    this.nodes = nodes;
    this.#residents = new Map(groupByNode(pods));
    this.#volumes = volumes;
  }

  /** The first node that admits the pod. */
  nodeFor(pod: Placeable): string | undefined {
    const obstacleOn = this.#obstacleFinder(pod);
    return this.nodes.find((node) => obstacleOn(node) === null)?.name;
  }

  admits(pod: Placeable): boolean {
    return this.nodeFor(pod) !== undefined;
  }

  /** Whether a node could get the pod later on, once it has woken, been uncordoned or finished its jobs. */
  mayAdmitLater(pod: Placeable): boolean {
    const obstacleOn = this.#obstacleFinder({ ...pod, requests: { cpu: 0, memory: 0 } });
    return this.nodes.some((node) => obstacleOn(asReadyAndUncordoned(node)) === null);
  }

  /** The pods on these nodes. */
  get pods(): readonly Pod[] {
    return this.nodes.flatMap(({ name }) => this.#residents.get(name) ?? []);
  }

  /** Later pods must fit beside this one. */
  assign(pod: Pod, node: string): void {
    this.#residents.set(node, [...(this.#residents.get(node) ?? []), pod]);
  }

  /** Whether none of the nodes can reach the pod's volumes. */
  lacksVolumeOf(pod: Placeable): boolean {
    return (
      this.nodes.length > 0 && this.nodes.map(this.#obstacleFinder(pod)).every((obstacle) => obstacle === NO_VOLUME)
    );
  }

  /** Whether the pod may have a volume that a storage driver attaches, as opposed to a directory of its node. */
  mayAttachVolume(pod: Pod): boolean {
    return pod.claims.length + pod.ephemeralClaims.length > this.claimedPaths(pod).length;
  }

  /** The paths of the pod's `local` and `hostPath` PersistentVolumes. */
  claimedPaths(pod: Pod): readonly string[] {
    return this.#volumesOf(pod).flatMap(({ path }) => path || []);
  }

  /** Why no node admits the pod, such as `n4 is tainted with role:NoSchedule; no other node has its volume`. */
  explain(pod: Placeable): string {
    if (this.nodes.length === 0) return 'no other node remains';
    if (this.lacksVolumeOf(pod)) return 'no other node has the volume';
    const byObstacle = Map.groupBy(this.nodes, this.#obstacleFinder(pod));
    // The nodes without the volume are not named, and come last.
    const anyLacksVolume = byObstacle.delete(NO_VOLUME);
    const causes = [...byObstacle].map(([obstacle, nodes]) => {
      const names = [...new Set(nodes.map(({ name }) => name))];
      return `${listNames(names, NAMED_NODES)} ${names.length === 1 ? 'is' : 'are'} ${obstacle}`;
    });
    if (anyLacksVolume) causes.push('no other node has its volume');
    return causes.join('; ');
  }

  /** Returns `whyNotPlaceable` for this pod, with its volumes looked up once for all nodes. */
  #obstacleFinder(pod: Placeable): (node: SchedulingNode) => string | null {
    const volumes = this.#volumesOf(pod);
    return (node) => whyNotPlaceable(pod, node, this.#residents.get(node.name), volumes);
  }

  #volumesOf({ namespace, claims }: Placeable): readonly Volume[] {
    return this.#volumes.filter(({ claim }) => claim?.namespace === namespace && claims.includes(claim.name));
  }
}
