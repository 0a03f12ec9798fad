import { checkHosts } from '../diagnosis/views/end-state.js';
import type { Refusal } from '../operations/refusal.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { memoize } from '../state/memoize.js';
import { trustsForeignCa } from '../state/trust.js';
import { type HostPlan, proceed, step } from './host-plan.js';
import { endTurn } from './turn/end.js';

// Restarts of agents that keep their role: rollouts and repairs.

function isPlainAgent(host: HostFacts): boolean {
  return (
    host.desiredRole === 'agent' && host.runningRole === 'agent' && !host.isMember && !host.node?.hasServerMetadata
  );
}

/** A running agent that must restart to activate its guards or its new join URL. */
export function needsAgentRollout({ state }: Facts, host: HostFacts): boolean {
  if (host.desiredRole !== 'agent' || !host.isUp('agent')) return false;
  const { rollout, rolloutAgents } = state.intent;
  return (
    (rolloutAgents === true && !host.service('agent')?.guarded) || (rollout && host.current?.hasStaleJoinUrl === true)
  );
}

/** One bad shared setting would take every agent out of service, so a rollout waits for any that is broken. */
const checkRolloutContinues = memoize((facts: Facts): readonly Refusal[] =>
  checkHosts(facts, facts.hosts.filter(isPlainAgent)).map((each) => ({
    ...each,
    message: `The rollout of the agents has stopped. ${each.message}`,
  })),
);

export function planAgentRollout(facts: Facts, host: HostFacts): HostPlan {
  const refused = checkRolloutContinues(facts).find(({ hosts }) => !hosts.includes(host.name));
  if (refused !== undefined) return { steps: [], refused };
  return restartAgent(
    facts,
    host,
    `A restart activates the ${host.current?.hasStaleJoinUrl ? 'new join URL' : 'guards'}.`,
  );
}

/** Why an agent needs a restart to work again; null if it does not. A run tries that once. */
export function agentRepairReason(facts: Facts, host: HostFacts): string | null {
  // A recovery verifies the agents itself.
  if (!isPlainAgent(host) || host.wasStarted || facts.state.intent.recovery !== undefined) return null;
  if (trustsForeignCa(facts, host)) return 'The agent trusts the CA of another cluster.';
  if (!host.isSteady) return 'The agent keeps exiting, or cannot finish starting.';
  if (host.node?.ready) return null;
  if (host.did('write-join-url') || host.current?.hasStaleJoinUrl)
    return 'The Node is not Ready, and the agent still uses an earlier join URL.';
  return host.isAffected && !host.did('await-ready') ? 'The Node has not become Ready since it was changed.' : null;
}

export function restartAgent(facts: Facts, host: HostFacts, why: string): HostPlan {
  // Without a kubelet, evicted pods would never terminate.
  if (host.isSteady && !host.isDrained) return proceed([step(host, host.drainAction, why)]);
  return proceed([
    step(
      host,
      { action: 'restart-service', role: 'agent', ...(needsAgentRollout(facts, host) && { isRollout: true }) },
      why,
    ),
    step(host, { action: 'await-ready', role: 'agent' }, why),
    ...(host.isCordonedByUs ? endTurn(facts, host).map((each) => step(host, each, why)) : []),
  ]);
}
