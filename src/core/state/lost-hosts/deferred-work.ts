import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { NO_PENDING_WORK, type PendingWork } from '../observed/last-applied-record.js';

// A run may finish without an agent that is unreachable, such as a laptop that sleeps. These functions tell what is
// left for a later run to do there.

/**
 * Whether the host's demotion is unfinished. The Node of a former server keeps its labels until the host has been made
 * an agent.
 */
export function wasServer({ node, entry }: HostFacts): boolean {
  return node === null ? entry.before?.role === 'server' : node.hasServerMetadata;
}

/**
 * Whether the inventory or an earlier run shows that an unreachable agent's role, guards or join URL have to change.
 */
export function hasDeferredWork({ members: { record }, state }: Facts, agent: HostFacts): boolean {
  const { name, host, entry } = agent;
  if (record === null || record.pending?.deferred.includes(name) || wasServer(agent)) return true;
  return state.desired.base !== null && entry.before?.joinUrl !== host.joinUrl;
}

/**
 * The agent's Node was deleted while the host was unreachable, and the host is declared again. A kubelet registers its
 * Node only when it starts, so the running agent has none.
 */
export function hasLostNode({ members }: Facts, { name, node, desiredRole, runningRole }: HostFacts): boolean {
  const wasRemoved = members.record?.pending?.removed.some(({ host }) => host === name) === true;
  return wasRemoved && node === null && desiredRole === 'agent' && runningRole === 'agent';
}

/** What runs have left unfinished. They record it in the cluster, beside the last applied commit. */
export function storedWork({ members }: Facts): PendingWork {
  return members.record?.pending ?? NO_PENDING_WORK;
}
