import type { ClusterAction } from '../operations/step.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { includesTaint, parseTaint } from '../state/taint.js';

// A kubelet applies `node-taint` only when it creates the Node, and a Node outlives a role change.

/** The next action that gives a running host the taints of its role; null if there is none, or if it has to wait. */
export function nextTaintAction(facts: Facts, host: HostFacts): ClusterAction | null {
  const remove = surplusTaints(facts, host);
  if (remove.length > 0) return { action: 'sync-taints', add: [], remove };
  const add = missingTaints(facts, host);
  if (add.length === 0 || awaitsDemotion(facts, host)) return null;
  if (!needsDrain(facts, host) || host.isDrained) return { action: 'sync-taints', add, remove: [] };
  // Servers are drained one at a time.
  const first =
    facts.hosts.find((other) => other.isCordonedByUs) ?? facts.hosts.find((other) => needsDrain(facts, other));
  const { waits, keepsDns } = host.drainAction;
  return first === host || host.isCordonedByUs ? { action: 'drain', waits, ...(keepsDns && { keepsDns }) } : null;
}

/** A server needs its configured taints. A new one also inherits those that all other servers were given by hand. */
function missingTaints({ hosts }: Facts, host: HostFacts): readonly string[] {
  const configured = host.service('server')?.taints;
  if (host.desiredRole !== 'server' || host.member === 'learner' || host.node === null || configured === undefined)
    return [];
  const isNew = (each: HostFacts): boolean => each.entry.before?.role === 'agent' || each.did('await-voter');
  const peers = isNew(host) ? hosts.filter((other) => other.member === 'voter' && !isNew(other)) : [];
  const inherited = (peers[0]?.node?.taints ?? []).filter(
    (taint) => !includesTaint(configured, taint) && peers.every(({ node }) => includesTaint(node?.taints, taint)),
  );
  return [...new Set([...configured, ...inherited])].filter((taint) => !includesTaint(host.node?.taints, taint));
}

/** CriticalAddonsOnly also marks dedicated agents, so it counts as the role's only where servers have it. */
function surplusTaints({ hosts }: Facts, host: HostFacts): readonly string[] {
  const configured = host.service('agent')?.taints;
  if (host.desiredRole !== 'agent' || configured === undefined) return [];
  const isServerTaint = (taint: string): boolean =>
    parseTaint(taint).key !== 'CriticalAddonsOnly' ||
    host.entry.before?.role === 'server' ||
    hosts.some((other) => other.isUp('server') && includesTaint(other.node?.taints, taint));
  return (host.node?.taints ?? []).filter((taint) => !includesTaint(configured, taint) && isServerTaint(taint));
}

/** While no agent accepts pods, a new server stays untainted until the server that it replaces does. */
function awaitsDemotion(facts: Facts, host: HostFacts): boolean {
  const agents = facts.hosts.filter((other) => other !== host && other.desiredRole === 'agent');
  const acceptsPods = ({ node }: HostFacts): boolean =>
    node?.ready === true && !node.unschedulable && !node.taints?.length;
  const isChanging = (agent: HostFacts): boolean =>
    agent.node?.hasServerMetadata === true || agent.isCordonedByUs || surplusTaints(facts, agent).length > 0;
  return !agents.some(acceptsPods) && agents.some(isChanging);
}

/** NoExecute would evict runner jobs at once. NoSchedule would leave the pods that arrived while the taint waited. */
function needsDrain(facts: Facts, host: HostFacts): boolean {
  const effects = missingTaints(facts, host).map((taint) => parseTaint(taint).effect);
  return effects.includes('NoExecute') || (effects.includes('NoSchedule') && host.did('uncordon'));
}
