import { inlineCommands, withCause } from '#core/operations/advice.js';
import { noticeAsAdvice, type Refusal } from '#core/operations/refusal.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { runOf } from '#core/state/run-kind.js';
import { snapshotFirst } from '../etcd/snapshot.js';
import { type HostPlan, type NextSteps, NO_STEPS, proceed, stop } from '../host-plan.js';
import {
  awaitsWorkloads,
  beginRestart,
  type NodeRestart,
  type RestartAction,
  recordNode,
  verifyRestart,
} from './node-restart.js';
import { checkOtherServersUncordoned, refuse } from './node-restart-checks.js';

// The node restarts of an apply. A rollout restarts the nodes that run with outdated settings, and a repair restarts a
// broken agent. A restart ends either condition, so unlike `fleet-role restart` they store no list of pending nodes.
// An annotation on the Node shows that its restart has yet to be verified.
//
// For example, a container's guards are installed but not active. `planRollout` drains the node and recreates the
// container, `verifyRollout` compares the node with what it was, and `checkActivated` confirms that the guards work.

function buildRestart(host: HostFacts, why: string): NodeRestart {
  const restart = { action: 'restart-service', role: host.host.role } as const;
  const action: RestartAction = host.pendingActivation === null ? restart : { ...restart, isRollout: true };
  return { host, why, action, awaitsAtOnce: true };
}

/** A run restarts a node once. A second restart would achieve no more, unless the join URL has changed since. */
function needsRolloutRestart(host: HostFacts): boolean {
  return host.pendingActivation !== null && !host.did('restart-service', 'write-join-url');
}

/**
 * Whether the node's restart is what comes next for it. A rollout waits until all servers have joined or left etcd. A
 * node that is cordoned meanwhile, as after its own promotion, returns to service first instead of waiting under its
 * cordon.
 */
export function isRolloutDue(facts: Facts, host: HostFacts): boolean {
  if (!needsRolloutRestart(host)) return false;
  const isRestartOpen = host.isCordonedByUs || awaitsWorkloads(facts, host);
  return !(isRestartOpen && facts.hosts.some((each) => each.changesMembership));
}

export function planRepair(facts: Facts, host: HostFacts, why: string): HostPlan {
  return asHostPlan(beginRestart(facts, { ...buildRestart(host, why), isRepair: true }));
}

export function planRollout(facts: Facts, host: HostFacts): HostPlan {
  const why = `A restart activates the ${host.pendingActivation}.`;
  if (!host.isInService) return planRepair(facts, host, why);
  if (host.isMember) {
    // A cordon that would block the restart of a later server stops the rollout before it begins.
    const pending = facts.hosts.filter(needsRolloutRestart);
    const cordons = pending.flatMap((each) => checkOtherServersUncordoned(facts, each));
    if (cordons.length > 0) return postponeRollout(cordons);
  }
  const preparation = recordNode(host);
  const { steps, refused } = beginRestart(facts, { ...buildRestart(host, why), preparation });
  if (refused.length > 0) return postponeRollout(refused);
  // Only five snapshots are kept, so a repeated attempt must not displace the one from before the first.
  const isFirstAttempt = preparation.length > 0;
  const snapshot = host.isMember && isFirstAttempt ? snapshotFirst(facts, 'The servers are about to restart.') : [];
  return proceed([...snapshot, ...steps]);
}

/** Null unless the node's restart in this or an earlier rollout has yet to be verified. */
export function verifyRollout(facts: Facts, host: HostFacts): HostPlan | null {
  const before = host.node?.beforeRestart;
  if (before === undefined || !host.isInService || host.isTakenOut || runOf(facts.state).kind !== 'apply') return null;
  const next = verifyRestart(
    facts,
    buildRestart(host, 'The node has not passed a health check since it was changed.'),
    before,
  );
  return next && asHostPlan(next);
}

/** If a restart has failed to activate a setting on this node, it would fail on the next one too, so the run stops. */
export function checkActivated(host: HostFacts): HostPlan {
  if (host.pendingActivation === null || needsRolloutRestart(host)) return NO_STEPS;
  const message = `The restart of ${host.name} has not activated the ${host.pendingActivation}. Check what overrides its configuration, such as a Compose file of your own, then run this again.`;
  return asHostPlan(stop(refuse('not-verified', host, message)));
}

function postponeRollout(refusals: readonly Refusal[]): HostPlan {
  const refused = refusals.map((each) => ({
    ...each,
    ...inlineCommands(withCause('The rollout has to wait.', noticeAsAdvice(each))),
  }));
  return asHostPlan(stop(refused));
}

function asHostPlan({ steps, refused }: NextSteps): HostPlan {
  return { steps, refused: refused[0] ?? null };
}
