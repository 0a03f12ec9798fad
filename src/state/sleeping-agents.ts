import { keepsNodeName } from '../fleet/diff/host-pairs.js';
import type { Facts } from './facts.js';
import type { HostFacts } from './host-facts.js';
import { isDriftCheck } from './run.js';
import { isDownForWork } from './taken-out.js';

/**
 * An unreachable agent that a run can finish without, because the cluster's own lists show that it is no member. A later
 * run updates its files, or completes its demotion if it was lost as a server. An agent that is down while it is taken
 * out counts too, even if it answers SSH.
 */
export function isSleepingAgent(facts: Facts, host: HostFacts): boolean {
  if (host.desiredRole === 'agent' && isDownForWork(facts, host)) return true;
  const { members, state } = facts;
  const { observation, node, entry, name } = host;
  if (observation?.kind !== 'unreachable' || host.desiredRole !== 'agent') return false;
  // A machine that is up but cannot be inspected will not get better by itself.
  if (isDriftCheck(state.intent) && host.answersSsh) return false;
  if (members.nodes === null || members.untrustedReason !== null) return false;
  // Waking the host would not correct the inventory.
  const isRenamed = entry.before !== null && !keepsNodeName(entry.before, host.host);
  if (host.host.connectionProblem !== null || entry.movedAcross !== null || isRenamed) return false;
  const mayBeMember = host.isMember || (host.host.nodeName === null && !members.areAllMatched);
  const pending = members.record?.pending;
  if (mayBeMember) return false;
  if (wasServer(host) && host.isLost) return true;
  if (pending?.unverified.includes(name)) return false;
  // Only the run that has given the server up may vouch for it while its Node is still Ready or cordoned.
  if (node?.hasServerMetadata && pending?.deferred.includes(name) && entry.before?.role !== 'server') return true;
  if (host.isCordonedByUs || (node?.hasServerMetadata && node.ready)) return false;
  if (!host.isAffected) return true;
  // An added host has registered, or an earlier run has removed the member.
  return node !== null && !host.wasStarted && (entry.before === null || pending?.latest != null);
}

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
