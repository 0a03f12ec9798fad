import { memoize } from '#core/cache/memoize.js';
import type { Refusal } from '#core/operations/refusal.js';
import type { Step } from '#core/operations/step.js';
import { isAboutToAdopt } from '#core/state/adoption.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import { Facts } from '#core/state/facts.js';
import { type NextSteps, stop } from './host-plan.js';
import { nextSteps } from './next-steps.js';
import type { PlannedStep, Voters } from './planned-step.js';
import { type Simulation, simulateAgentRestarts } from './prediction/agent-restart-shortcut.js';
import { predict, predictTogether } from './prediction/predict-step.js';
import { isAboutToRewind } from './recovery/rewind.js';

// Computes all steps of a plan by simulating a run. An apply proceeds in rounds: it asks `nextSteps`, executes those
// steps and observes the result. A plan asks the same function, but `predict` supplies the result of each step.

/** No real change needs this many steps. Exceeding the limit means that `nextSteps` and `predict` disagree. */
const MAX_STEPS_PER_HOST = 60;

export interface SimulatedRun {
  readonly steps: readonly PlannedStep[];
  /** The changes that are refused in the last round. */
  readonly refused: readonly Refusal[];
  /** The last state that can be predicted. */
  readonly end: ClusterState;
}

interface SimulatedSteps {
  /** Each step with the etcd voters before and after it. */
  readonly steps: readonly { readonly step: Step; readonly voters: Voters | null }[];
  /** The predicted state after the last step. */
  readonly end: ClusterState;
}

/** Throws if the steps never end, which is a bug in fleet-role. */
export function planSteps(start: ClusterState): SimulatedRun {
  const steps: PlannedStep[] = [];
  let state = start;
  let next = nextSteps(state);
  /** Where a run that is all or nothing ends if anything is refused. */
  let heldBack = isAllOrNothing(state) ? { steps: [...steps], end: state } : null;
  while (next.steps.length > 0) {
    const restarts = simulateAgentRestarts(state, next.steps);
    const simulated = restarts === null ? simulateRound(next.steps, state) : withSameVoters(state, restarts);
    for (const { step, voters } of simulated.steps) {
      steps.push({ ...step, number: steps.length + 1, voters, state: 'to-come' });
    }

    // While the API is down, the Nodes, the etcd members and the last applied commit are unknown. The plan lists the
    // steps that bring the API back, but the state after them would be a guess. So `end` is the state before them.
    if (restoresApi(next)) return { steps, refused: next.refused, end: state };

    // The fence on a server without k3s is written in any case, so the run can still be held back after that round.
    if (heldBack?.end === state && isAllOrNothing(simulated.end)) heldBack = { steps: [...steps], end: simulated.end };
    state = simulated.end;
    throwIfEndless(steps, state);
    next = nextSteps(state);
  }
  if (heldBack !== null && next.refused.length > 0) return { ...heldBack, refused: next.refused };
  return { steps, refused: next.refused, end: state };
}

/**
 * Like `nextSteps`, except that a run which is all or nothing first looks ahead for refusals. Each observation before
 * the first write may show a new one, so the result of an earlier round is not reused.
 */
export const planRound = memoize((state: ClusterState): NextSteps => {
  const whole = isAllOrNothing(state) ? planSteps(state) : null;
  return whole?.steps.length === 0 ? stop(whole.refused) : nextSteps(state);
});

/** Whether a refusal in any later round keeps the run from beginning. */
function isAllOrNothing(state: ClusterState): boolean {
  const facts = new Facts(state);
  return isAboutToAdopt(facts) || (isAboutToRewind(facts) && state.observed.done.length === 0);
}

/** Whether the steps start servers while the API is down. What follows can be planned only once it responds. */
export function restoresApi({ steps }: { readonly steps: readonly Step[] }): boolean {
  return steps.some((step) => 'restoresApi' in step);
}

function throwIfEndless(steps: readonly Step[], { desired }: ClusterState): void {
  const limit = MAX_STEPS_PER_HOST * Math.max(1, desired.hosts.length);
  if (steps.length <= limit) return;
  const last = steps.slice(-6).map(({ action, host }) => `${action} ${host}`);
  throw new Error(`The plan for ${desired.cluster.name} does not converge. Its last steps are: ${last.join(', ')}.`);
}

function simulateRound(round: readonly Step[], start: ClusterState): SimulatedSteps {
  // When the first server moves, a round rewrites the join URL of every host, and needs no state for each of them.
  if (round.every(({ action }) => action === 'write-join-url'))
    return withSameVoters(start, { steps: round, end: predictTogether(round, start) });
  let state = start;
  const steps = round.map((step) => {
    const { after, voters } = simulateStep(step, state);
    state = after;
    return { step, voters };
  });
  return { steps, end: state };
}

/** For steps of which none changes a voter, so that the voters are computed once. */
function withSameVoters(start: ClusterState, { steps, end }: Simulation): SimulatedSteps {
  const voters = compareVoters(start, end);
  return { steps: steps.map((step) => ({ step, voters })), end };
}

/** The predicted state after a step, and the voters before and after it. */
export function simulateStep(
  step: Step,
  state: ClusterState,
): { readonly after: ClusterState; readonly voters: Voters | null } {
  const after = predict(step, state);
  return { after, voters: compareVoters(state, after) };
}

function compareVoters(before: ClusterState, after: ClusterState): Voters | null {
  const from = findVoters(before);
  const to = findVoters(after);
  if (from === null || to === null) return null;
  return { before: from.names, after: to.names, healthy: to.healthy };
}

const byName = new Intl.Collator('en', { numeric: true });

/** The names of the voters, and how many of them are healthy; null if the plan cannot tell. */
function findVoters(state: ClusterState): { readonly names: readonly string[]; readonly healthy: number } | null {
  const { members } = new Facts(state);
  // The identity is the UID of kube-system, so it is known only while the cluster's API responds.
  if (!members.isApiUp) return null;
  // A cluster on SQLite has no etcd. Its only server has just responded, so it counts as one healthy voter.
  if (members.isSqlite) return { names: members.apiServers.map(({ name }) => name), healthy: 1 };
  // If no host of the inventory is the bootstrap server, the hosts join servers that the inventory does not describe.
  if (state.desired.cluster.bootstrap === null) return null;
  const hasReliableMemberList = members.untrustedReason === null && members.voters.length > 0;
  if (!hasReliableMemberList) return null;

  // A voter is shown by its inventory name, or else by the name of its Node or its etcd member.
  const names = members.voters.map((member) => members.hostOf(member) ?? member.nodeName ?? member.name);
  // The order of etcd's list varies.
  return { names: names.toSorted(byName.compare), healthy: members.healthyVoters.length };
}
