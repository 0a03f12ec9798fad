import type { Machine } from '../machine.js';
import { type Cluster, DOMAIN, type Node, type Run } from './tool.js';

// The rules of exadev.github_runner that hold for Compose and native hosts alike.

export function takesPartInController({ hasController = true }: Cluster, node: Node): boolean {
  return hasController || node.isEligible === true || node.isPinned === true;
}

/** Every server, and every host that may become one, unless the host has a list of its own. */
export function tlsSans({ nodes }: Cluster, node: Node): readonly string[] {
  if (node.tlsSans?.length) return node.tlsSans;
  return nodes.filter(({ role, isEligible }) => role === 'server' || isEligible).map(({ name }) => `${name}.${DOMAIN}`);
}

/** The collection decides from the whole group, so a limit changes nothing about what a host gets. */
export function hostByHost(rerunOn: (machine: Machine, cluster: Cluster, node: Node) => Promise<void>) {
  return async ({ cluster, nodes, machineOf }: Run): Promise<void> => {
    for (const node of nodes) await rerunOn(machineOf(node), cluster, node);
  };
}
