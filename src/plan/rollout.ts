import type { Refusal } from '../operations/refusal.js';
import { adviceIn } from '../operations/refusal.js';
import { inline, withCause } from '../operations/remedy.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { runOf } from '../state/run.js';
import { type HostPlan, type NextSteps, NO_STEPS, proceed } from './host-plan.js';
import { snapshotFirst } from './snapshot.js';
import { checkCordons, refuse } from './turn/checks.js';
import { awaitsWorkloads } from './turn/end.js';
import { beginTurn, recordNode, type Turn, verifyTurn } from './turn/turn.js';

// The turns of an apply. A rollout selects the nodes that run with outdated settings, and a repair the agents that are
// broken. A restart ends both conditions, so neither needs a queue: the Node's annotation shows whose turn is open.

function turnOf(host: HostFacts, why: string): Turn {
  const isRollout = host.pendingActivation !== null && ({ isRollout: true } as const);
  return { host, why, restart: { action: 'restart-service', role: host.host.role, ...isRollout }, awaitsAtOnce: true };
}

/** A second restart would achieve no more than the first, unless the settings have changed again. */
function needsRolloutTurn(host: HostFacts): boolean {
  return host.pendingActivation !== null && !host.did('restart-service', 'write-join-url');
}

/**
 * A turn waits for the other servers to reach their roles. A node that is cordoned meanwhile, as after its own promotion,
 * returns to service first.
 */
export function isRolloutDue(facts: Facts, host: HostFacts): boolean {
  if (!needsRolloutTurn(host)) return false;
  const isTurnOpen = host.isCordonedByUs || awaitsWorkloads(facts, host);
  return !(isTurnOpen && facts.hosts.some((each) => each.changesMembership));
}

export function planRepair(facts: Facts, host: HostFacts, why: string): HostPlan {
  return asHostPlan(beginTurn(facts, { ...turnOf(host, why), isRepair: true }));
}

export function planRollout(facts: Facts, host: HostFacts): HostPlan {
  const why = `A restart activates the ${host.pendingActivation}.`;
  if (!host.isInService) return planRepair(facts, host, why);
  // A cordon that would stop a later server's turn stops the rollout before it begins.
  const ahead = host.isMember ? facts.hosts.filter(needsRolloutTurn).flatMap((each) => checkCordons(facts, each)) : [];
  if (ahead.length > 0) return halt(ahead);
  const record = recordNode(host);
  const { steps, refused } = beginTurn(facts, { ...turnOf(host, why), preparation: record });
  if (refused.length > 0) return halt(refused);
  // Only five snapshots are kept, so a repeated turn must not displace the one from before the first attempt.
  const snapshot = host.isMember && record.length > 0 ? snapshotFirst(facts, 'The servers are about to restart.') : [];
  return proceed([...snapshot, ...steps]);
}

/** Null unless the node's turn in this or an earlier rollout has yet to be verified. */
export function verifyRollout(facts: Facts, host: HostFacts): HostPlan | null {
  const before = host.node?.beforeRestart;
  if (before === undefined || !host.isInService || host.isTakenOut || runOf(facts.state).kind !== 'apply') return null;
  const next = verifyTurn(facts, turnOf(host, 'The node has not been seen to work since it was changed.'), before);
  return next && asHostPlan(next);
}

/** After the node's turn. What a restart fails to activate here, it would fail to activate on the next node too. */
export function checkActivated(host: HostFacts): HostPlan {
  if (host.pendingActivation === null || needsRolloutTurn(host)) return NO_STEPS;
  const message = `The restart of ${host.name} has not activated the ${host.pendingActivation}. Check what overrides its configuration, such as a Compose file of your own, then run this again.`;
  return asHostPlan({ steps: [], refused: refuse('not-verified', host, message) });
}

function halt(refusals: readonly Refusal[]): HostPlan {
  const refused = refusals.map((each) => ({
    ...each,
    ...inline(withCause('The rollout has to wait.', adviceIn(each))),
  }));
  return asHostPlan({ steps: [], refused });
}

function asHostPlan({ steps, refused }: NextSteps): HostPlan {
  return { steps, refused: refused[0] ?? null };
}
