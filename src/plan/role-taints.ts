import { changedValues } from '../fleet/node-flags.js';
import type { ClusterAction } from '../operations/step.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { includesTaint, parseTaint } from '../state/taint.js';
import { roleFlags } from './role-flags.js';

// A kubelet applies `node-taint` only when it creates the Node, and a Node outlives a role change.

/** The next action that gives a running host the taints of its role; null if there is none, or if it has to wait. */
export function nextTaintAction(facts: Facts, host: HostFacts): ClusterAction | null {
  const remove = [...surplusTaints(facts, host), ...declaredTaints(facts, host).remove];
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

export function isMovedByEdit({ entry: { before }, desiredRole }: HostFacts): boolean {
  return before !== null && desiredRole !== 'nobody' && before.role !== desiredRole;
}

/** What remains to be done about the other taints that the inventory gives to a role. */
function declaredTaints({ state }: Facts, host: HostFacts): Record<'add' | 'remove', readonly string[]> {
  if (host.node === null || !isMovedByEdit(host)) return { add: [], remove: [] };
  const { add, remove } = changedValues(roleFlags(state.desired, host.name, host.host.role), 'node-taint');
  const current = host.node.otherTaints ?? [];
  const has = (taint: string): boolean => current.some((each) => [taint, taint.replace('=:', ':')].includes(each));
  return { add: add.filter((taint) => !has(taint)), remove: remove.filter(has) };
}

function missingTaints(facts: Facts, host: HostFacts): readonly string[] {
  return [...missingRoleTaints(facts, host), ...declaredTaints(facts, host).add];
}

/** A server needs its configured taints. A new one also inherits those that all other servers were given by hand. */
function missingRoleTaints({ hosts }: Facts, host: HostFacts): readonly string[] {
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
export function awaitsDemotion(facts: Facts, host: HostFacts): boolean {
  if (host.desiredRole !== 'server') return false;
  const agents = facts.hosts.filter((other) => other !== host && other.desiredRole === 'agent');
  const losesTaints = ({ name, node }: HostFacts): boolean =>
    node?.hasServerMetadata === true &&
    roleFlags(facts.state.desired, name, 'agent').remove.some(({ flag }) => flag === 'node-taint');
  const acceptsPods = (agent: HostFacts): boolean =>
    agent.node?.ready === true && !agent.node.unschedulable && !agent.node.taints?.length && !losesTaints(agent);
  const isChanging = (agent: HostFacts): boolean =>
    agent.node?.hasServerMetadata === true || agent.isCordonedByUs || surplusTaints(facts, agent).length > 0;
  return !agents.some(acceptsPods) && agents.some(isChanging);
}

/** NoExecute would evict runner jobs at once. NoSchedule would leave the pods that arrived while the taint waited. */
function needsDrain(facts: Facts, host: HostFacts): boolean {
  const effects = missingTaints(facts, host).map((taint) => parseTaint(taint).effect);
  return effects.includes('NoExecute') || (effects.includes('NoSchedule') && host.did('uncordon'));
}
