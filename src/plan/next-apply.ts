import type { Situation } from '../diagnosis/situation.js';
import type { Change } from '../fleet/diff/change.js';
import { adviceIn, awaitedRefusal, type Refusal } from '../operations/refusal.js';
import { type Advice, APPLY, advise, inline, STATUS, withCause } from '../operations/remedy.js';
import type { Action, Step } from '../operations/step.js';
import { checkMembership } from '../preflight/cluster.js';
import { Scope } from '../preflight/scope.js';
import { withLocation } from '../problem.js';
import { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { isMaintenance } from '../state/run.js';
import type { ClusterState } from '../state/state.js';
import { listNames, namesOf } from '../text/lists.js';
import { isRoleChange, observedChanges } from './observed-changes.js';
import { planSteps } from './plan.js';
import type { PlanInput } from './plan-inputs.js';
import { checkRecoveries } from './recovery/superseded.js';
import { clusterBlockers } from './rules/blockers.js';

// A status and a drift check change nothing, but most of their fixes end in an apply. They therefore ask the planner what
// a plain apply of this commit would do, and repeat its answer instead of forming an opinion of their own.

export interface NextApply {
  /** Null if each host's problems stand by themselves. */
  readonly situation: Situation | null;
  readonly steps: readonly Step[];
  /** Those whose fix can be followed now. */
  readonly refusals: readonly Refusal[];
  /** The refusals concern the whole cluster, and would stop a rejoin or an uncordon too. */
  readonly isClusterBlocked: boolean;
  /** The predicted state after the steps. */
  readonly end: Facts;
}

/** The same state as a plain apply sees it, without this run's options and wherever this run's runner is. */
export function asPlainApply({ desired, observed, intent: { maintenance: _, ...intent } }: ClusterState): ClusterState {
  const options = { allowRollback: false, forceUnreachable: false, skipGuards: false, skipsRollout: true };
  const run = { mode: 'apply', host: null, runsOn: [], runnerUnknown: undefined } as const;
  return { desired, observed: { ...observed, done: [] }, intent: { ...intent, ...options, ...run } };
}

/** These steps precede most refusals, and have no bearing on them. */
const SETTINGS: readonly Action[] = ['write-join-url', 'write-tls-sans', 'write-identity'];

/** `input` compares the head with the last applied commit. `isLocked`: another run holds the cluster lock. */
export function planNextApply(input: PlanInput, state: ClusterState, isLocked = false): NextApply {
  const { scope, end } = forecast(state);
  const { facts, steps, refusals } = scope;
  const situation = blockingSituation(scope) ?? invalidEdit(input, facts) ?? changeSituation(input, scope, isLocked);
  const isClusterBlocked =
    steps.length === 0 && refusals.length > 0 && [checkRecoveries(facts), clusterBlockers(facts)].flat().length > 0;
  return { situation, steps, refusals, isClusterBlocked, end: new Facts(end) };
}

/** The steps that an apply would take, and the refusals whose fix can be followed now. */
function forecast(state: ClusterState): { readonly scope: Scope; readonly end: ClusterState } {
  const { steps, refused, end } = planSteps(state);
  const whole = new Scope(state, { steps, refusals: refused });
  // If a membership change cannot be completed, an apply does not begin it, and makes only its repairs.
  const isBlocked = checkMembership(whole).some(({ status }) => status === 'failure');
  const repaired = whole.repairedHosts;
  const taken = steps.filter(({ host }) => !isBlocked || repaired.includes(host));
  // The fix of a refusal that follows steps on its host is safe only after them. For example, k3s may be installed on a
  // server only once the apply has fenced it.
  const changed = new Set(taken.flatMap(({ action, host }) => (SETTINGS.includes(action) ? [] : host)));
  const refusals = refused.filter(({ causedBy, hosts }) => !changed.has(causedBy ?? hosts[0] ?? ''));
  return { scope: new Scope(state, { steps: taken, refusals }), end };
}

/** A restart, a drain or an uncordon may need an apply first. If that would be refused, its fix comes before it. */
export function withObstaclesOfApply(state: ClusterState, refusals: readonly Refusal[]): readonly Refusal[] {
  const needsApply = ({ code, remedy }: Refusal): boolean =>
    (code === 'pending-change' || code === 'adoption') && remedy?.actions[0]?.kind === 'apply';
  if (!isMaintenance(state.intent) || !state.observed.isLive || !refusals.some(needsApply)) return refusals;
  const { scope } = forecast(asPlainApply(state));
  return refusals.map((refusal) => {
    const obstacle = needsApply(refusal) ? rootRefusal(scope, refusal.hosts) : undefined;
    if (obstacle === undefined) return refusal;
    return { ...refusal, ...inline(withCause(refusal.advice?.cause ?? refusal.message, adviceIn(obstacle))) };
  });
}

/** The refusal that keeps an apply from changing these hosts: their own, or that of a host which they wait for. */
export function rootRefusal(
  { steps, refusals }: Pick<NextApply, 'steps' | 'refusals'>,
  hosts: readonly string[],
): Refusal | undefined {
  const own = refusals.filter((refusal) => refusal.hosts.some((name) => hosts.includes(name)));
  // Hosts take turns, so those behind a refused one have neither a step nor a refusal.
  const isQueued = own.length === 0 && !steps.some(({ host }) => hosts.includes(host));
  const concerning = isQueued ? refusals : own;
  const first = concerning.find(({ causedBy }) => causedBy === undefined) ?? concerning[0];
  return first && (awaitedRefusal(first, refusals) ?? first);
}

function blockingSituation({ facts, refusals }: Scope): Situation | null {
  const blocker = refusals.find(({ situation }) => situation !== undefined);
  if (blocker?.situation === undefined) return null;
  const advice = adviceIn(blocker);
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

function invalidEdit({ editProblem }: PlanInput, facts: Facts): Situation | null {
  if (editProblem === undefined) return null;
  const summary = 'The edit since the last applied commit cannot be applied.';
  const advice = withCause(summary, advise(withLocation(editProblem)));
  return { kind: 'invalid-edit', problemCode: editProblem.code, summary, advice, hosts: hostsUnlikeInventory(facts) };
}

function changeSituation(input: PlanInput, scope: Scope, isLocked: boolean): Situation | null {
  const { facts } = scope;
  const { record } = facts.members;
  if (record === null || input.baseCommit === null) return null;
  // A host that was removed while it was off is on record already, and new SSH settings ask for nothing on the hosts.
  const removed = record.pending?.removed.map(({ host }) => host) ?? [];
  const changes = input.changes.filter(({ kind, host }) => kind !== 'connection' && !removed.includes(host));
  const hasBegun = facts.members.hasUnfinishedApply;
  // After a revert, the inventory is the applied one again, but the hosts are still half changed.
  const halfChanged = hasBegun ? facts.hosts.filter((host) => isHalfChanged(host, scope)) : [];
  if (changes.length === 0 && halfChanged.length === 0) return null;

  const roleChanges = changes.filter(isRoleChange);
  const involved = [...new Set([...roleChanges.map(({ host }) => host), ...namesOf(halfChanged)])];
  const subject = nameChange(changes, involved);
  const situation = (kind: Situation['kind'], summary: string, rest: Advice, hosts = involved): Situation => ({
    kind,
    summary,
    advice: withCause(summary, rest),
    hosts,
  });
  if (input.isUncommitted)
    return situation(
      'uncommitted',
      `${subject} is not committed.`,
      advise('Commit the edit, and run:', { kind: 'manual' }, APPLY),
    );
  if (hasBegun && isLocked)
    return situation(
      'in-progress',
      `${subject} is in progress.`,
      advise('Let that run finish, then run:', { kind: 'wait' }, STATUS),
    );

  const kind = hasBegun ? 'interrupted' : 'not-applied';
  const refusal = rootRefusal(scope, involved);
  if (refusal !== undefined) {
    const summary = `${subject} ${hasBegun ? 'was interrupted, and cannot continue' : 'is committed, but cannot be applied'} yet.`;
    const [blocking] = refusal.causedBy === undefined ? refusal.hosts : [refusal.causedBy];
    return situation(kind, summary, adviceIn(refusal), [...new Set([...involved, blocking ?? []].flat())]);
  }
  // A host without a step, such as a new agent without k3s, has a problem that no apply solves.
  const planned = involved.filter((name) => scope.steps.some(({ host }) => host === name));
  if (!hasBegun) {
    const fix = advise('Your playbook must wait for its apply. Unless that is about to start, run:', APPLY);
    return situation(kind, `${subject} is committed, but has not been applied.`, fix, planned);
  }
  const evidence = [...halfChanged.flatMap(describeHalfChanged), ...describeRemaining(roleChanges, scope)];
  const fix = changes.length === 0 ? 'To return to the declared roles, run:' : 'To finish it, run:';
  return situation(kind, `${subject} was interrupted.`, advise([...evidence, fix].join(' '), APPLY), planned);
}

/** A run has drained, fenced, stopped or started the host, and the next one has more to do there. */
function isHalfChanged(host: HostFacts, scope: Scope): boolean {
  const hasOtherRole = host.desiredRole === 'server' ? host.member === 'none' : host.isMember;
  const wasTouched = host.isUnverified || host.isCordonedByUs || host.hasFenceFile || hasOtherRole;
  return wasTouched && (scope.stepsOf(host).length > 0 || scope.refusals.some(({ hosts }) => hosts[0] === host.name));
}

/** Such as `The move from n3 to n4`. */
function nameChange(changes: readonly Change[], involved: readonly string[]): string {
  const hostsWhere = (test: (role: Change['role']) => boolean): readonly string[] =>
    changes.filter(({ role }) => test(role)).map(({ host }) => host);
  const former = hostsWhere(({ from, to }) => from === 'server' && to !== 'server');
  const next = hostsWhere(({ from, to }) => from !== 'server' && to === 'server');
  if (former.length > 0 && next.length > 0) return `The move from ${listNames(former)} to ${listNames(next)}`;
  const names = involved.length > 0 ? involved : [...new Set(changes.map(({ host }) => host))];
  return `The change to ${listNames(names)}`;
}

function describeHalfChanged(host: HostFacts): readonly string[] {
  const isStopped = host.service('server') !== null && host.runningRole === null && host.desiredRole !== 'nobody';
  if (isStopped) return [`k3s is stopped on ${host.name}.`];
  return host.isCordonedByUs ? [`${host.name} is cordoned.`] : [];
}

const VERBS: Readonly<Partial<Record<Change['kind'], string>>> = {
  promotion: 'promote',
  added: 'add',
  demotion: 'demote',
  removed: 'remove',
};

function describeRemaining(declared: readonly Change[], scope: Scope): readonly string[] {
  const remaining = observedChanges(declared, scope);
  const clauses = Object.entries(VERBS).flatMap(([kind, verb]) => {
    const hosts = remaining.filter((change) => change.kind === kind).map(({ host }) => host);
    return hosts.length === 0 ? [] : `${verb} ${listNames(hosts)}`;
  });
  return clauses.length === 0 ? [] : [`An apply has yet to ${clauses.join(' and ')}.`];
}
