import { findUnmetEndState } from '#core/diagnosis/views/end-state.js';
import type { Step } from '#core/operations/step.js';
import { changesRole, confirmationKey, isPrerequisite } from '#core/operations/step-properties.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import { buildSubset, mergeSubsets } from '#core/state/cluster-subset.js';
import { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isDeferred } from '#core/state/lost-hosts/absence.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { runOf } from '#core/state/run-kind.js';
import type { NextSteps } from '../host-plan.js';
import { nextSteps } from '../next-steps.js';
import type { ClusterPlan } from '../plan.js';
import { listUnfinishedHosts } from '../restart/maintenance/select-hosts.js';
import { awaitsWorkloads } from '../restart/node-restart.js';
import { isMovedByEdit } from '../role-change/taints.js';
import { hostBlocker } from '../rules/host-blockers.js';
import { predict } from './predict-step.js';

// A shortcut that keeps the planning of a rollout, a restart or an upgrade fast. It does not change the plan.
//
// The agents restart one after another, and each restart takes several rounds of the planner. If every round examined
// every host, a plan would take quadratic time. But a working agent has no influence on the restart of another, so the
// same planner runs on a subset of the cluster: the agent, its successor, and every host that may matter.
//
// For example, the servers n1 to n3 have restarted, the agent n7 is not Ready, and n500 is next. Its restart is planned
// in a cluster of n1 to n3, n7, n500 and n501. Once the planner goes on to n501, n502 takes the place of n500. If the
// planner does anything else, such as refusing, that restart is dropped and planned again in the whole cluster.

/** No restart needs this many rounds. One that never ends is left to `planSteps`, which reports it. */
const MAX_ROUNDS_PER_RESTART = 20;

export interface Simulation {
  readonly steps: readonly Step[];
  /** The predicted state after the steps. */
  readonly end: ClusterState;
}

/**
 * Simulates the restart that `next` begins, and the restarts of the agents that follow it directly. `next` must be the
 * planner's answer to `state`, which shows that nothing in the whole cluster comes first. Null if `next` does not begin
 * the restart of an agent.
 */
export function simulateAgentRestarts(state: ClusterState, next: readonly Step[]): Simulation | null {
  const whole = new Facts(state);
  const first = whole.host(next[0]?.host ?? '');
  if (first === undefined || !areRestartSteps(first, next) || !isIndependentAgent(whole, first)) return null;
  const queue = listHostsAwaitingRestart(whole).filter((host) => host.isInService && isIndependentAgent(whole, host));
  if (queue[0] !== first) return null;

  const alwaysIncluded = whole.hosts.filter((host) => !isIndependentAgent(whole, host));
  const restarts: Simulation[] = [];
  let agent = first;
  let { servers } = state.observed;
  for (const successor of queue.slice(1)) {
    const subset = buildSubset(whole, [...alwaysIncluded, agent, successor], servers);
    const restart = simulateRestart(subset, agent, successor);
    if (restart === null) break;
    restarts.push(restart);
    agent = successor;
    servers = restart.end.observed.servers;
  }
  if (restarts.length === 0) return null;

  const steps = restarts.flatMap((restart) => restart.steps);
  const subsets = restarts.map(({ end }) => new Facts(end));
  const done = [...state.observed.done, ...steps.map(({ action, host }) => ({ action, host }))];
  return { steps, end: { ...state, observed: { ...mergeSubsets(whole, subsets), done } } };
}

/** Whether the planner's answer is the next part of an agent's restart in a plan that changes no role. */
export function restartsAgentAsPlanned(facts: Facts, { steps, refused }: NextSteps, plan: ClusterPlan): boolean {
  const host = facts.host(plan.steps[0]?.host ?? '');
  if (host?.desiredRole !== 'agent' || plan.refusals.length > 0 || plan.steps.some(changesRole)) return false;
  const keysOf = (all: readonly Step[]): string => all.slice(0, steps.length).map(confirmationKey).join();
  return refused.length === 0 && areRestartSteps(host, steps) && keysOf(steps) === keysOf(plan.steps);
}

/** Null unless the planner has steps for `agent` only, and then begins the restart of `successor`. */
function simulateRestart(start: ClusterState, agent: HostFacts, successor: HostFacts): Simulation | null {
  const steps: Step[] = [];
  let state = start;
  for (let round = 0; round < MAX_ROUNDS_PER_RESTART; round++) {
    const next = nextSteps(state).steps;
    if (!areRestartSteps(agent, next)) {
      const hasMovedOn = round > 0 && areRestartSteps(successor, next);
      return hasMovedOn ? { steps, end: state } : null;
    }
    for (const step of next) state = predict(step, state);
    steps.push(...next);
  }
  return null;
}

/**
 * Whether the steps are a part of this host's restart, which an update of its files is not. Those files can depend on
 * the other agents: a join URL follows their spelling, for example. The files are written before the first restart, so
 * a write in a subset only shows that the subset lacks those agents.
 */
function areRestartSteps({ name }: HostFacts, steps: readonly Step[]): boolean {
  const belongsToRestart = (step: Step): boolean => step.action === 'record-maintenance' || !isPrerequisite(step);
  return steps.length > 0 && steps.every((step) => step.host === name && belongsToRestart(step));
}

/** The agents among the result are in the order of their restarts. */
function listHostsAwaitingRestart(facts: Facts): readonly HostFacts[] {
  const { kind } = runOf(facts.state);
  if (kind === 'apply') return facts.hosts.filter((host) => host.pendingActivation !== null);
  const record = currentMaintenance(facts);
  return kind === 'maintenance' && record !== null ? listUnfinishedHosts(facts, record) : [];
}

/**
 * An agent that can neither block another agent's restart nor get ahead of it, so a subset may leave it out. Either the
 * run skips it, or it works and has no change in progress.
 */
function isIndependentAgent(facts: Facts, host: HostFacts): boolean {
  if (host.desiredRole !== 'agent' || isMovedByEdit(host)) return false;
  if (currentMaintenance(facts)?.active?.host === host.name) return false;
  if (isDeferred(facts, host)) return true;
  if (host.isCordonedByUs || host.hasFenceFile || host.isUnverified || awaitsWorkloads(facts, host)) return false;
  return findUnmetEndState(facts, host) === null && hostBlocker(facts, host) === null;
}
