import type { Role } from '#core/fleet/fleet.js';
import { parseLabel } from '#core/fleet/node-flags.js';
import { formatTaint, includesTaint, parseTaint } from '../role-change/taints.js';
import type { Labels, SchedulingNode } from './workloads.js';

export const ETCD_LABEL = 'node-role.kubernetes.io/etcd';
export const SERVER_LABELS = ['node-role.kubernetes.io/control-plane', ETCD_LABEL, 'node-role.kubernetes.io/master'];

/** What one step of a plan changes about the pods that a Node admits. */
export type NodeChange = { readonly node: string } & ( // A role change adds or removes the server labels.
  | { readonly role: Role }
  | { readonly labels: { readonly add: readonly string[]; readonly remove: readonly string[] } }
  // These are taints.
  | { readonly add: readonly string[]; readonly remove: readonly string[] }
);

export function hasServerLabel(labels: Labels): boolean {
  return SERVER_LABELS.some((key) => key in labels);
}

/** The Nodes after the changes. */
export function applyChanges(
  nodes: readonly SchedulingNode[],
  changes: readonly NodeChange[],
): readonly SchedulingNode[] {
  // The labels of a server depend on the k3s release, so a new one gets those that the others have.
  const serverLabels = SERVER_LABELS.filter((key) => key === ETCD_LABEL || nodes.some(({ labels }) => key in labels));
  const apply = (node: SchedulingNode, change: NodeChange): SchedulingNode => {
    if ('role' in change) {
      const others = Object.entries(node.labels).filter(([key]) => !SERVER_LABELS.includes(key));
      const roleLabels = change.role === 'server' ? serverLabels.map((key) => [key, 'true']) : [];
      return { ...node, labels: Object.fromEntries([...others, ...roleLabels]) };
    }
    if ('labels' in change) {
      const removed = new Map(change.labels.remove.map(parseLabel));
      const others = Object.entries(node.labels).filter(([key]) => !removed.has(key));
      return { ...node, labels: Object.fromEntries([...others, ...change.labels.add.map(parseLabel)]) };
    }
    const kept = node.taints.filter((taint) => !includesTaint([...change.add, ...change.remove], formatTaint(taint)));
    return { ...node, taints: [...kept, ...change.add.map(parseTaint)] };
  };
  const byNode = Map.groupBy(changes, ({ node }) => node);
  return nodes.map((node) => (byNode.get(node.name) ?? []).reduce(apply, node));
}
