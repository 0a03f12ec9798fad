import type { Situation } from '../diagnosis/situation.js';
import type { DriftRating } from '../diagnosis/views/drift.js';
import type { Change } from '../fleet/diff/change.js';
import type { Cluster } from '../fleet/fleet.js';
import type { Mode } from '../operations/command-properties.js';
import type { Note, Refusal } from '../operations/refusal.js';
import type { Step } from '../operations/step.js';
import { isBlocked, NOT_RUN, type Preflight } from '../preflight/check.js';
import type { ClusterState } from '../state/cluster-state.js';
import { quorumOf } from '../state/etcd/members.js';
import { Facts } from '../state/facts.js';
import { valueOr } from '../state/observed/known.js';
import { nextSteps } from './next-steps.js';
import type { Goal } from './outline/goals.js';
import { type Impact, NO_IMPACT } from './outline/impact.js';
import type { PlannedStep, Voters } from './planned-step.js';
import { simulateAgentRestarts } from './prediction/agent-restart-shortcut.js';
import { predict } from './prediction/predict-step.js';
import { preflightRefusals } from './rules/preflight.js';

export type { PlannedStep, StepState } from './planned-step.js';

/** The number of further server failures that etcd tolerates; negative if quorum is lost. */
export function toleranceOf({ after, healthy }: Voters): number {
  return healthy - quorumOf(after.length);
}

export interface ClusterPlan {
  /** The cluster as declared at the head commit. */
  readonly cluster: Cluster;
  /** fleet-role is disabled, and the steps show what it would do if enabled. */
  readonly preview: boolean;
  /** The base commit; null if there is none. */
  readonly base: string | null;
  /**
   * Set in an offline plan whose edit names the groups of a cluster that was enabled before, as `init` does. The apply
   * may then be an adoption, but only the hosts can show that.
   */
  readonly mayAdopt?: boolean;
  /** The host of a rejoin, if it is a healthy voter and so gets no step. */
  readonly healthyRejoinTarget?: string;
  /** What the steps are for, such as a promotion or a rollout. */
  readonly purpose: readonly Goal[];
  /** What the steps disrupt. */
  readonly impact: Impact;
  /** How each host differs from the base commit or, if the hosts were observed, from what it runs. */
  readonly changes: readonly Change[];
  readonly steps: readonly PlannedStep[];
  readonly refusals: readonly Refusal[];
  readonly notes: readonly Note[];
  readonly preflight: Preflight;
  /** Only in a drift check. */
  readonly drift?: DriftRating;
  /** Only in a drift check. The circumstance that explains several problems, which a note or refusal states too. */
  readonly situation?: Situation;
}

export interface Plan {
  readonly mode: Mode;
  /** Null when there is none, or when the clusters' bases differ. */
  readonly base: string | null;
  readonly head: string;
  readonly inventory: string | null;
  /** False for an offline plan. */
  readonly observed: boolean;
  readonly clusters: readonly ClusterPlan[];
}

/** Whether the steps start servers while the API is down. What follows can be planned only once it responds. */
export function restoresApi({ steps }: { readonly steps: readonly Step[] }): boolean {
  return steps.some((step) => 'restoresApi' in step);
}

/** No real change needs this many steps. Exceeding the limit means that the planner and `predict` disagree. */
const MAX_STEPS_PER_HOST = 60;

/**
 * Builds the whole plan by alternating `nextSteps` and `predict`, so a plan comes from the same code as an apply.
 * Throws if the plan does not converge, which is a bug in fleet-role.
 */
export function planSteps(start: ClusterState): {
  readonly steps: readonly PlannedStep[];
  readonly refused: readonly Refusal[];
  readonly end: ClusterState;
} {
  const steps: PlannedStep[] = [];
  const add = (step: Step, voters: PlannedStep['voters']): void => {
    steps.push({ ...step, number: steps.length + 1, voters, state: 'to-come' });
  };
  let state = start;
  let next = nextSteps(state);
  while (next.steps.length > 0) {
    const before = state;
    const restarts = simulateAgentRestarts(state, next.steps);
    if (restarts === null) {
      for (const each of next.steps) {
        const { after, voters } = simulateStep(each, state);
        state = after;
        add(each, voters);
      }
    } else {
      state = restarts.end;
      // The restart of an agent changes no voter, so all these steps share one count.
      const voters = votersBetween(before, state);
      for (const each of restarts.steps) add(each, voters);
    }
    // In an outage, the Nodes, the members and the last applied commit are unknown, so a further step would be a guess.
    if (restoresApi(next)) return { steps, refused: next.refused, end: before };
    if (steps.length > MAX_STEPS_PER_HOST * Math.max(1, state.desired.hosts.length)) {
      const last = steps.slice(-6).map(({ action, host }) => `${action} ${host}`);
      throw new Error(
        `The plan for ${state.desired.cluster.name} does not converge. Its last steps are: ${last.join(', ')}.`,
      );
    }
    next = nextSteps(state);
  }
  return { steps, refused: next.refused, end: state };
}

/** The predicted state after a step, and the voters before and after it. */
export function simulateStep(
  step: Step,
  state: ClusterState,
): { readonly after: ClusterState; readonly voters: PlannedStep['voters'] } {
  const after = predict(step, state);
  return { after, voters: votersBetween(state, after) };
}

function votersBetween(before: ClusterState, after: ClusterState): PlannedStep['voters'] {
  const from = votersIn(before);
  const to = votersIn(after);
  if (from === null || to === null) return null;
  return { before: from.names, after: to.names, healthy: to.healthy };
}

const byName = new Intl.Collator('en', { numeric: true });

/** The voters, sorted by name because etcd's order varies; null if they are unknown. */
function votersIn(state: ClusterState): { readonly names: readonly string[]; readonly healthy: number } | null {
  const { members } = new Facts(state);
  if (members.identity === null) return null;
  if (members.isSqlite) return { names: members.apiServers.map(({ name }) => name), healthy: 1 };
  const joinsExternalServer = state.desired.cluster.bootstrap === null;
  if (members.untrustedReason !== null || joinsExternalServer || members.voters.length === 0) return null;
  const voters = members.voters.map((member) => members.hostOf(member) ?? member.nodeName ?? member.name);
  return { names: voters.toSorted(byName.compare), healthy: members.healthyVoters.length };
}

/** The servers whose guards are not active. Adoption is complete only when there are none. */
export function unguardedServers(state: ClusterState): readonly string[] {
  const { hosts } = new Facts(state);
  return hosts
    .filter(
      (host) =>
        host.desiredRole === 'server' &&
        host.current !== null &&
        valueOr(host.current.services, null)?.server.guarded === false,
    )
    .map(({ name }) => name);
}

/** Adds the results to a plan, with a refusal for each one that blocks it. */
export function withPreflight(plan: ClusterPlan, preflight: Preflight): ClusterPlan {
  // A blocked demotion leaves no keys behind.
  const notes = plan.notes.filter(({ code }) => code !== 'leftover-keys' || !isBlocked(preflight));
  return { ...plan, preflight, notes, refusals: [...plan.refusals, ...preflightRefusals(preflight)] };
}

/** A plan that changes and reports nothing. */
export function emptyPlan(cluster: Cluster): ClusterPlan {
  return {
    cluster,
    preview: false,
    base: null,
    purpose: [],
    impact: NO_IMPACT,
    changes: [],
    steps: [],
    refusals: [],
    notes: [],
    preflight: NOT_RUN,
  };
}
