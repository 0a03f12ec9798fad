import { hasLostNode } from '../state/deferred-work.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { trustsForeignCa } from '../state/trust.js';

function isPlainAgent(host: HostFacts): boolean {
  return (
    host.desiredRole === 'agent' && host.runningRole === 'agent' && !host.isMember && !host.node?.hasServerMetadata
  );
}

/** Why an agent needs a restart to work again; null if it does not. A run tries that once. */
export function findAgentRepairReason(facts: Facts, host: HostFacts): string | null {
  // A recovery verifies the agents itself.
  if (!isPlainAgent(host) || host.wasStarted || facts.state.intent.recovery !== undefined) return null;
  if (trustsForeignCa(facts, host)) return 'The agent trusts the CA of another cluster.';
  if (hasLostNode(facts, host)) return 'Its Node was deleted while the host was away.';
  if (!host.isSteady) return 'The agent keeps exiting, or cannot finish starting.';
  if (host.node?.ready) return null;
  if (host.did('write-join-url') || host.current?.hasStaleJoinUrl)
    return 'The Node is not Ready, and the agent still uses an earlier join URL.';
  return host.isAffected && !host.did('await-ready') ? 'The Node has not become Ready since it was changed.' : null;
}
