import { unmetEndState } from '../diagnosis/views/end-state.js';
import type { Step } from '../operations/step.js';
import { isPrerequisite } from '../operations/step-properties.js';
import { isDeferred } from '../state/absence.js';
import { excerptOf, mergeExcerpts } from '../state/excerpt.js';
import { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { maintenanceOf } from '../state/maintenance.js';
import { runOf } from '../state/run.js';
import type { ClusterState } from '../state/state.js';
import { queueOf } from './maintenance/selection.js';
import { nextSteps } from './next-steps.js';
import { predict } from './predict.js';
import { isMovedByEdit } from './role-taints.js';
import { hostBlocker } from './rules/host-blockers.js';
import { awaitsWorkloads } from './turn/end.js';

// In a rollout, a restart or an upgrade, the agents take turns, and each turn is several rounds of the planner. If every
// round examined every host, a plan would take quadratic time. But a working agent has no influence on another agent's
// turn, so the same planner runs on an excerpt of the cluster: the agent, its successor, and every host that may matter.
//
// For example, the servers n1 to n3 have restarted, the agent n7 is not Ready, and the turn of n500 begins. It is planned
// in a cluster of n1 to n3, n7, n500 and n501. Once the planner goes on to n501, n502 takes the place of n500. If the
// planner does anything else, such as refusing, that turn is dropped and planned again in the whole cluster.

/** No turn needs this many rounds. One that never ends is left to `planSteps`, which reports it. */
const MAX_ROUNDS_PER_TURN = 20;

interface Turns {
  readonly steps: readonly Step[];
  readonly end: ClusterState;
}

/**
 * Simulates the turn that `next` begins, and the turns of the agents that follow it directly. `next` must be the planner's
 * answer to `state`, which shows that nothing in the whole cluster comes first. Null if it begins no agent's turn.
 */
export function simulateAgentTurns(state: ClusterState, next: readonly Step[]): Turns | null {
  const whole = new Facts(state);
  const first = whole.host(next[0]?.host ?? '');
  if (first === undefined || !isTurnOf(first, next) || !isBystander(whole, first)) return null;
  const queue = waitingHosts(whole).filter((host) => host.isInService && isBystander(whole, host));
  if (queue[0] !== first) return null;

  const influential = whole.hosts.filter((host) => !isBystander(whole, host));
  const turns: Turns[] = [];
  for (const [index, successor] of queue.slice(1).entries()) {
    const agent = queue[index] as HostFacts;
    const { servers } = (turns.at(-1)?.end ?? state).observed;
    const turn = simulateTurn(excerptOf(whole, [...influential, agent, successor], servers), agent, successor);
    if (turn === null) break;
    turns.push(turn);
  }
  if (turns.length === 0) return null;

  const steps = turns.flatMap((turn) => turn.steps);
  const excerpts = turns.map(({ end }) => new Facts(end));
  const done = [...state.observed.done, ...steps.map(({ action, host }) => ({ action, host }))];
  return { steps, end: { ...state, observed: { ...mergeExcerpts(whole, excerpts), done } } };
}

/** Null unless the planner has steps for `agent` only, and then begins the turn of `successor`. */
function simulateTurn(start: ClusterState, agent: HostFacts, successor: HostFacts): Turns | null {
  const steps: Step[] = [];
  let state = start;
  for (let round = 0; round < MAX_ROUNDS_PER_TURN; round++) {
    const next = nextSteps(state).steps;
    if (!isTurnOf(agent, next)) return round > 0 && isTurnOf(successor, next) ? { steps, end: state } : null;
    for (const step of next) state = predict(step, state);
    steps.push(...next);
  }
  return null;
}

/**
 * A host's files can depend on the other agents, as a join URL follows their spelling. They are written before the first
 * turn, so a write in an excerpt only shows that the excerpt lacks those agents.
 */
function isTurnOf({ name }: HostFacts, steps: readonly Step[]): boolean {
  const belongsToTurn = (step: Step): boolean => step.action === 'record-maintenance' || !isPrerequisite(step);
  return steps.length > 0 && steps.every((step) => step.host === name && belongsToTurn(step));
}

/** The hosts that await a turn, in the order in which the agents among them get it. */
function waitingHosts(facts: Facts): readonly HostFacts[] {
  const { kind } = runOf(facts.state);
  if (kind === 'apply') return facts.hosts.filter((host) => host.pendingActivation !== null);
  const record = maintenanceOf(facts);
  return kind === 'maintenance' && record !== null ? queueOf(facts, record) : [];
}

/** An agent that can neither refuse another agent's turn nor get ahead of it: it sleeps, or works and is in no turn. */
function isBystander(facts: Facts, host: HostFacts): boolean {
  if (host.desiredRole !== 'agent' || isMovedByEdit(host) || maintenanceOf(facts)?.active?.host === host.name)
    return false;
  if (isDeferred(facts, host)) return true;
  if (host.isCordonedByUs || host.hasFenceFile || host.isUnverified || awaitsWorkloads(facts, host)) return false;
  return unmetEndState(facts, host) === null && hostBlocker(facts, host) === null;
}
