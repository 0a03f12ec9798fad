import { trustsForeignCa } from '#core/state/certificates/foreign-ca.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { hasLostNode } from '#core/state/lost-hosts/deferred-work.js';
import { isDriftCheck } from '#core/state/run-kind.js';

/**
 * Why an agent needs a restart to work again; null if it does not. The result is the reason that the restart's steps
 * give. A run restarts an agent only once.
 */
export function findAgentRepairReason(facts: Facts, host: HostFacts): string | null {
  if (!isPlainAgent(host) || host.wasStarted) return null;
  // A recovery verifies the agents itself.
  if (facts.state.intent.recovery !== undefined) return null;
  if (trustsForeignCa(facts, host)) return 'The agent trusts the CA of another cluster.';
  if (hasLostNode(facts, host)) return 'Its Node was deleted while the host was away.';
  // An apply tries a restart, which loads settings that the operator may have corrected. That is no cure for the crash
  // itself, so a drift check refers to the log, unless it has found a step to take on the host.
  if (host.keepsExiting && isDriftCheck(facts.state.intent) && host.doneSteps.length === 0) return null;
  if (!host.isSteady) return 'The agent keeps exiting, or cannot finish starting.';
  if (host.node?.ready) return null;
  // A Node that is not Ready is a reason only if a change by fleet-role may be the cause.
  if (host.did('write-join-url') || host.current?.hasStaleJoinUrl) {
    return 'The Node is not Ready, and the agent still uses an earlier join URL.';
  }
  if (host.isAffected && !host.did('await-ready')) return 'The Node has not become Ready since it was changed.';
  return null;
}

/** The host is declared an agent and runs as one, and nothing remains of a time as a server. */
function isPlainAgent(host: HostFacts): boolean {
  return (
    host.desiredRole === 'agent' && host.runningRole === 'agent' && !host.isMember && !host.node?.hasServerMetadata
  );
}
