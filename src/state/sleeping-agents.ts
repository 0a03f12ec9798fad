import { keepsNodeName } from '../fleet/diff/host-pairs.js';
import type { Facts } from './facts.js';
import type { HostFacts } from './host-facts.js';
import { isDriftCheck } from './run.js';

/**
 * An unreachable agent whose role does not have to change. The cluster's own lists show that it is no server, so a run
 * can finish without it, and a later run updates its files.
 */
export function isSleepingAgent({ members, state }: Facts, host: HostFacts): boolean {
  const { observation, node, entry, name } = host;
  if (observation?.kind !== 'unreachable' || host.desiredRole !== 'agent') return false;
  if (isDriftCheck(state.intent) || members.nodes === null || members.untrustedReason !== null) return false;
  // Waking the host would not correct the inventory.
  const isRenamed = entry.before !== null && !keepsNodeName(entry.before, host.host);
  if (host.host.connectionProblem !== null || entry.movedAcross !== null || isRenamed) return false;
  const mayBeMember = host.isMember || (host.host.nodeName === null && !members.areAllMatched);
  const pending = members.record?.pending;
  if (mayBeMember || node?.hasServerMetadata || host.isCordonedByUs || pending?.unverified.includes(name)) return false;
  if (!host.isAffected) return true;
  // An added host has registered, or an earlier run has verified the demotion.
  return node !== null && !host.wasStarted && (entry.before === null || pending?.latest != null);
}

/** Whether the inventory or an earlier run shows that a sleeping agent's guards or join URL have to change. */
export function hasDeferredFiles({ members: { record }, state }: Facts, { name, host, entry }: HostFacts): boolean {
  if (record === null || record.pending?.deferred.includes(name)) return true;
  return state.desired.base !== null && entry.before?.joinUrl !== host.joinUrl;
}
