import type { Situation } from '#core/diagnosis/situation.js';
import { checkHostEndStates } from '#core/diagnosis/views/end-state.js';
import { minorReleaseOf } from '#core/fleet/k3s-version.js';
import { withLocation } from '#core/messages/problem.js';
import { advise, inlineCommands, withCause } from '#core/operations/advice.js';
import { findCausingRefusal, noticeAsAdvice, type Refusal } from '#core/operations/refusal.js';
import type { Action, Step } from '#core/operations/step.js';
import { checkMembership } from '#core/preflight/cluster.js';
import { decideOutcomes } from '#core/preflight/evaluate.js';
import { checkForecast } from '#core/preflight/forecast.js';
import { Scope } from '#core/preflight/scope.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isNodeOperation, rejoinTarget } from '#core/state/run-kind.js';
import { serverVersions } from '#core/state/upgrade/out-of-turn.js';
import { findFailedNode } from '#core/state/upgrade/progress.js';
import { namesOf } from '#core/text/lists.js';
import type { PlanInput } from '../inputs/plan-inputs.js';
import { unguardedServers } from '../plan.js';
import { checkRecoveries } from '../recovery/unfinished.js';
import { clusterBlockers } from '../rules/blockers.js';
import { preflightRefusals } from '../rules/preflight.js';
import { planSteps, type SimulatedRun } from '../simulate-run.js';
import {
  explainInProgress,
  explainInterrupted,
  explainNotApplied,
  explainRefused,
  explainUncommitted,
  findUnappliedChange,
} from './situation.js';

// A status and a drift check change nothing, but most of their fixes end in an apply. They therefore ask the planner
// what a plain apply of this commit would do, and repeat its answer instead of forming an opinion of their own.
//
// For example, an edit promotes n4, which has no join token. A status does not advise an apply, which would be refused.
// It reports that the change cannot be applied yet, and gives the fix of that refusal.

export interface NextApply {
  /** The one circumstance that explains the problems of several hosts; null if each host's problems stand alone. */
  readonly situation: Situation | null;
  readonly steps: readonly Step[];
  /** The refusals whose fix can be followed now, before any of the steps has run. */
  readonly refusals: readonly Refusal[];
  /** The refusals concern the whole cluster, and would stop a rejoin or an uncordon too. */
  readonly isClusterBlocked: boolean;
  /** The predicted state after the steps. */
  readonly end: Facts;
  /** The whole run, including the steps that a failed check would hold back. */
  readonly simulated: SimulatedRun;
}

/**
 * The same state as a plain apply sees it: without this run's options, review and steps, and on a runner outside the
 * cluster.
 */
export function asPlainApply({ desired, observed, intent }: ClusterState): ClusterState {
  const { maintenance: _, ...withoutMaintenance } = intent;
  const options = { allowRollback: false, forceUnreachable: false, rollout: 'none' } as const;
  const run = { mode: 'apply', host: null, runsOn: [], runnerUnknown: undefined, review: undefined } as const;
  return { desired, observed: { ...observed, done: [] }, intent: { ...withoutMaintenance, ...options, ...run } };
}

/** These steps precede most refusals, and have no bearing on them. */
const SETTING_UPDATES: readonly Action[] = ['write-join-url', 'write-tls-sans', 'write-identity'];

/** `input` compares the head with the last applied commit. `isLocked` says that another run holds the cluster lock. */
export function planNextApply(input: PlanInput, state: ClusterState, isLocked = false): NextApply {
  const { scope, simulated } = forecast(state);
  const { facts, steps, refusals } = scope;
  const situation =
    findBlockingSituation(scope) ?? findInvalidEdit(input, facts) ?? findChangeSituation(input, scope, isLocked);
  const isRefusedAtOnce = steps.length === 0 && refusals.length > 0;
  const isClusterBlocked = isRefusedAtOnce && (checkRecoveries(facts).length > 0 || clusterBlockers(facts).length > 0);
  return { situation, steps, refusals, isClusterBlocked, end: new Facts(simulated.end), simulated };
}

/** The steps that an apply would take, and the refusals whose fix can be followed now. */
function forecast(state: ClusterState): { readonly scope: Scope; readonly simulated: SimulatedRun } {
  const simulated = planSteps(state);
  const { steps, refused } = simulated;
  const whole = new Scope(state, { steps, refusals: refused });
  // If a check fails, or a membership change cannot be completed, an apply makes only its repairs.
  const failures = preflightRefusals({ ran: false, results: decideOutcomes(whole, checkForecast(whole)) });
  const isBlocked = failures.length > 0 || checkMembership(whole).some(({ status }) => status === 'failure');
  const repaired = whole.hostsAllowedToRepair;
  const taken = steps.filter(({ host }) => !isBlocked || repaired.includes(host));
  // The fix of a refusal that follows steps on its host is safe only after them. For example, k3s may be installed on a
  // server only once the apply has fenced it.
  const changedHosts = new Set(taken.filter(({ action }) => !SETTING_UPDATES.includes(action)).map(({ host }) => host));
  const refusals = refused.filter(({ causedBy, hosts }) => !changedHosts.has(causedBy ?? hosts[0] ?? ''));
  return { scope: new Scope(state, { steps: taken, refusals: [...refusals, ...failures] }), simulated };
}

/**
 * A restart, an upgrade, a drain, an uncordon or a rejoin may be refused with the advice to run an apply first. If that
 * apply would be refused too, the advice is replaced with the fix of the apply's refusal.
 */
export function withFixesOfRefusedApply(state: ClusterState, refusals: readonly Refusal[]): readonly Refusal[] {
  const advisesApply = (refusal: Refusal): boolean => findHostsLeftToApply(state, refusal) !== null;
  if (!state.observed.isLive || !refusals.some(advisesApply)) return refusals;
  const { scope } = forecast(asPlainApply(state));
  return refusals.map((refusal) => {
    const hosts = findHostsLeftToApply(state, refusal);
    const refusalOfApply = hosts === null ? undefined : findRootRefusal(scope, hosts);
    if (refusalOfApply === undefined) return refusal;
    const cause = refusal.advice?.cause ?? refusal.message;
    return { ...refusal, ...inlineCommands(withCause(cause, noticeAsAdvice(refusalOfApply))) };
  });
}

/** The hosts that the advised apply has to change before this run can continue; null if it awaits no such apply. */
function findHostsLeftToApply({ intent }: ClusterState, refusal: Refusal): readonly string[] | null {
  const { code, hosts, causedBy, remedy } = refusal;
  const action = remedy?.actions[0];
  if (action?.kind !== 'apply') return null;
  if (isNodeOperation(intent) && (code === 'pending-change' || code === 'adoption')) return hosts;
  // An option may lift the very refusal that a plain apply would meet, so the forecast says nothing about such advice.
  if (action.forceUnreachable || action.rollout) return null;
  if (isNodeOperation(intent)) return code === 'maintenance-pending' ? null : hosts;
  // A rejoin changes only its own server, so it leaves another server that is in its way to an apply.
  return rejoinTarget(intent) !== null && causedBy !== undefined ? [causedBy] : null;
}

/** The refusal that keeps an apply from changing these hosts: their own, or that of a host which they wait for. */
export function findRootRefusal(
  { steps, refusals }: Pick<NextApply, 'steps' | 'refusals'>,
  hosts: readonly string[],
): Refusal | undefined {
  const own = refusals.filter((refusal) => refusal.hosts.some((name) => hosts.includes(name)));
  // Servers change one at a time, so the hosts that are queued behind a refused one have neither a step nor a refusal.
  const isQueued = own.length === 0 && !steps.some(({ host }) => hosts.includes(host));
  const candidates = isQueued ? refusals : own;
  const first = candidates.find(({ causedBy }) => causedBy === undefined) ?? candidates[0];
  if (first === undefined) return undefined;
  return findCausingRefusal(first, refusals) ?? first;
}

/** These steps leave k3s as it is, so they repair nothing. */
const PASSIVE_ACTIONS: readonly Action[] = [
  'await-ready',
  'await-voter',
  'await-workloads',
  'settle',
  'snapshot',
  'uncordon',
  'record-node',
  'sync-labels',
  'sync-taints',
  'write-identity',
  'write-tls-sans',
  'protect-secrets',
];

/** systemd or Docker restarts a k3s that keeps exiting anyway, so only other settings or another datastore can help. */
const CRASH_LOOP_REPAIRS: readonly Action[] = [
  'prepare-service',
  'clean-agent',
  'set-datastore-aside',
  'reset-node-password',
];

/** Whether any of the steps could end a fault of k3s on the host. */
export function hasRepair({ name, keepsExiting, needsJoin }: HostFacts, steps: readonly Step[]): boolean {
  const isRepair = (action: Action): boolean => {
    if (!keepsExiting) return !PASSIVE_ACTIONS.includes(action);
    // A joining server exits if its join URL does not answer. A member starts regardless, and an agent keeps trying.
    return CRASH_LOOP_REPAIRS.includes(action) || (action === 'write-join-url' && needsJoin);
  };
  return steps.some(({ host, action }) => host === name && isRepair(action));
}

/** The fault of a host on which an apply would only wait in vain, because k3s keeps exiting there. */
function findCrashLoop({ facts, steps }: Scope, hosts: readonly string[]): Refusal | undefined {
  const crashing = facts.hosts.filter((host) => hosts.includes(host.name) && host.keepsExiting);
  return checkHostEndStates(
    facts,
    crashing.filter((host) => !hasRepair(host, steps)),
  )[0];
}

/**
 * The hosts that have to work for a change of the `involved` ones. An agent that is a minor release behind cannot become
 * a server, so its promotion also needs the node at which that upgrade has stopped.
 */
function listNeededHosts(facts: Facts, involved: readonly string[]): readonly string[] {
  const failed = findFailedNode(facts);
  const newest = Math.max(...[...serverVersions(facts).values()].map((each) => minorReleaseOf(each) ?? 0));
  const isBehind = ({ name, desiredRole, isMember, node }: HostFacts): boolean =>
    involved.includes(name) &&
    desiredRole === 'server' &&
    !isMember &&
    (minorReleaseOf(node?.version ?? '') ?? newest) < newest;
  return failed !== undefined && facts.hosts.some(isBehind) ? [...involved, failed.name] : involved;
}

/** A refusal can name the situation itself, as that for a slow API does. */
function findBlockingSituation({ facts, refusals }: Scope): Situation | null {
  const blocker = refusals.find(({ situation }) => situation !== undefined);
  if (blocker?.situation === undefined) return null;
  const advice = noticeAsAdvice(blocker);
  const hosts = blocker.situation === 'slow-api' ? blocker.hosts : hostsUnlikeInventory(facts);
  return { kind: blocker.situation, summary: advice.cause ?? advice.text, advice, hosts };
}

function hostsUnlikeInventory({ hosts }: Facts): readonly string[] {
  const differs = (host: HostFacts): boolean => {
    if (host.node === null) return true;
    if (host.desiredRole === 'server') return !host.isMember && !host.isOnSqlite;
    return host.isMember || host.node.hasServerMetadata || host.isUp('server');
  };
  return namesOf(hosts.filter(differs));
}

function findInvalidEdit({ editProblem }: PlanInput, facts: Facts): Situation | null {
  if (editProblem === undefined) return null;
  const summary = 'The edit since the last applied commit cannot be applied.';
  const advice = withCause(summary, advise(withLocation(editProblem)));
  return { kind: 'invalid-edit', problemCode: editProblem.code, summary, advice, hosts: hostsUnlikeInventory(facts) };
}

function findChangeSituation(input: PlanInput, scope: Scope, isLocked: boolean): Situation | null {
  const change = findUnappliedChange(input, scope);
  if (change === null) return null;
  if (input.isUncommitted) return explainUncommitted(change);
  const hasBegun = scope.facts.members.hasUnfinishedApply;
  if (hasBegun && isLocked) return explainInProgress(change);
  const refusal =
    findRootRefusal(scope, change.involved) ?? findCrashLoop(scope, listNeededHosts(scope.facts, change.involved));
  if (refusal !== undefined) return explainRefused(change, scope, refusal);
  if (!hasBegun) return explainNotApplied(change, scope);
  // While a server's guards await a rollout, an apply records no commit. A finished change then looks interrupted.
  const isDone = change.halfChanged.length === 0 && scope.steps.every(({ action }) => PASSIVE_ACTIONS.includes(action));
  return isDone && unguardedServers(scope.facts.state).length > 0 ? null : explainInterrupted(change, scope);
}
