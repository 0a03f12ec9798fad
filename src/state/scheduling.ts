// Kubernetes' selectors, and the scheduler's most common filters.

import type {
  DisruptionBudget,
  LabelSelector,
  Labels,
  NodeSelectorTerm,
  Pod,
  Requirement,
  SchedulingNode,
  Taint,
  Toleration,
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
export function budgetsOf(pod: Pod, budgets: readonly DisruptionBudget[]): readonly DisruptionBudget[] {
  if (pod.phase === 'Pending') return [];
  return budgets.filter(({ namespace, selector }) => namespace === pod.namespace && selects(selector, pod.labels));
}

/** Why a replacement of `pod` cannot run on `node` beside `residents`; null if no reason is known. */
export function placementObstacle(pod: Pod, node: SchedulingNode, residents: readonly Pod[]): string | null {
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
  const scarce = (['cpu', 'memory'] as const).find(
    (name) =>
      pod.requests[name] > 0 &&
      residents.reduce((sum, other) => sum + other.requests[name], pod.requests[name]) > node.allocatable[name],
  );
  return scarce === undefined ? null : `short of ${scarce}`;
}
