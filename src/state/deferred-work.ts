import type { Facts } from './facts.js';
import type { HostFacts } from './host-facts.js';

// What is left to do on an agent that a run has finished without.

/** The Node of a former server keeps its labels until the host has been made an agent. */
export function wasServer({ node, entry }: HostFacts): boolean {
  return node === null ? entry.before?.role === 'server' : node.hasServerMetadata;
}

/** Whether the inventory or an earlier run shows that a sleeping agent's role, guards or join URL have to change. */
export function hasDeferredWork({ members: { record }, state }: Facts, subject: HostFacts): boolean {
  const { name, host, entry } = subject;
  if (record === null || record.pending?.deferred.includes(name) || wasServer(subject)) return true;
  return state.desired.base !== null && entry.before?.joinUrl !== host.joinUrl;
}

/** The agent was removed while it slept, and is declared again. A kubelet registers its Node only when it starts. */
export function hasLostNode({ members }: Facts, { name, node, desiredRole, runningRole }: HostFacts): boolean {
  const wasRemoved = members.record?.pending?.removed.some(({ host }) => host === name) === true;
  return wasRemoved && node === null && desiredRole === 'agent' && runningRole === 'agent';
}
