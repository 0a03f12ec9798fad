import type { Situation } from '#core/diagnosis/situation.js';
import type { Change } from '#core/fleet/diff/change.js';
import { type Advice, advise, withCause } from '#core/operations/advice.js';
import { noticeAsAdvice, type Refusal } from '#core/operations/refusal.js';
import { APPLY, STATUS } from '#core/operations/remedy.js';
import type { Scope } from '#core/preflight/scope.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { listNames, namesOf } from '#core/text/lists.js';
import type { PlanInput } from '../inputs/plan-inputs.js';
import { isRoleChange, observedChanges } from '../outline/observed-changes.js';

// Explains hosts that differ from the inventory because an edit has not been applied completely, so that a status or a
// drift check can give one fix for all of them.
//
// For example, the apply of a move from n3 to n4 was killed, and left n4 cordoned and stopped. Instead of advice on n4,
// the report says "The move from n3 to n4 was interrupted", and advises an apply.

/** What remains to be applied since the last complete apply. */
export interface UnappliedChange {
  /** The differences between the last applied commit and the inventory. */
  readonly changes: readonly Change[];
  /**
   * The hosts on which an unfinished apply has begun. After a revert, there can be such hosts without any `changes`.
   */
  readonly halfChanged: readonly HostFacts[];
  /** The names of the hosts that change role or are half changed. */
  readonly involved: readonly string[];
}

/** `scope` has the steps and refusals of a plain apply. Null if nothing remains, or no apply is on record. */
export function findUnappliedChange(input: PlanInput, scope: Scope): UnappliedChange | null {
  const { members, hosts } = scope.facts;
  if (members.record === null || input.baseCommit === null) return null;
  // A host that was removed while it was off is on record already, and new SSH settings ask for nothing on the hosts.
  const removed = members.record.pending?.removed.map(({ host }) => host) ?? [];
  const changes = input.changes.filter(({ kind, host }) => kind !== 'connection' && !removed.includes(host));
  const halfChanged = members.hasUnfinishedApply ? hosts.filter((host) => isHalfChanged(host, scope)) : [];
  if (changes.length === 0 && halfChanged.length === 0) return null;
  const changingRole = changes.filter(isRoleChange).map(({ host }) => host);
  return { changes, halfChanged, involved: [...new Set([...changingRole, ...namesOf(halfChanged)])] };
}

/** A run has drained, fenced, stopped or started the host, and the next one has more to do there. */
function isHalfChanged(host: HostFacts, scope: Scope): boolean {
  const hasOtherRole = host.desiredRole === 'server' ? host.member === 'none' : host.isMember;
  const wasTouched = host.isUnverified || host.isCordonedByUs || host.hasFenceFile || hasOtherRole;
  return wasTouched && (scope.stepsOf(host).length > 0 || scope.refusals.some(({ hosts }) => hosts[0] === host.name));
}

/** The edit is only in the working tree. */
export function explainUncommitted(change: UnappliedChange): Situation {
  const fix = advise('Commit the edit, and run:', { kind: 'manual' }, APPLY);
  return buildSituation('uncommitted', `${nameChange(change)} is not committed.`, fix, change.involved);
}

/** Another run is applying the change. */
export function explainInProgress(change: UnappliedChange): Situation {
  const fix = advise('Let that run finish, then run:', { kind: 'wait' }, STATUS);
  return buildSituation('in-progress', `${nameChange(change)} is in progress.`, fix, change.involved);
}

/** An apply would be refused, so the fix is that of the refusal. */
export function explainRefused(change: UnappliedChange, scope: Scope, refusal: Refusal): Situation {
  const hasBegun = scope.facts.members.hasUnfinishedApply;
  const state = hasBegun ? 'was interrupted, and cannot continue' : 'is committed, but cannot be applied';
  const hosts = new Set(change.involved);
  const blockingHost = refusal.causedBy ?? refusal.hosts[0];
  if (blockingHost !== undefined) hosts.add(blockingHost);
  const summary = `${nameChange(change)} ${state} yet.`;
  return buildSituation(hasBegun ? 'interrupted' : 'not-applied', summary, noticeAsAdvice(refusal), [...hosts]);
}

/** No apply of the change has begun. */
export function explainNotApplied(change: UnappliedChange, scope: Scope): Situation {
  const summary = `${nameChange(change)} is committed, but has not been applied.`;
  const fix = advise('Apply the change before you run your playbook. If no apply is about to start, run:', APPLY);
  return buildSituation('not-applied', summary, fix, listHostsWithSteps(change, scope));
}

/** An apply has ended half way, and another would finish its work. */
export function explainInterrupted(change: UnappliedChange, scope: Scope): Situation {
  const { changes, halfChanged } = change;
  const traces = halfChanged.flatMap(describeHalfChanged);
  // A change that has failed and was rolled back leaves no trace on the hosts, and would fail again.
  const mayHaveFailed = traces.length === 0 && changes.some(isRoleChange) && scope.steps.length > 0;
  const sentences = [
    ...(mayHaveFailed ? ['If its run failed, first fix the cause that it reported, or revert the edit.'] : []),
    ...traces,
    ...describeRemaining(changes.filter(isRoleChange), scope),
    changes.length === 0 ? 'To return to the declared roles, run:' : 'To finish it, run:',
  ];
  const summary = `${nameChange(change)} was interrupted.`;
  return buildSituation('interrupted', summary, advise(sentences.join(' '), APPLY), listHostsWithSteps(change, scope));
}

function buildSituation(kind: Situation['kind'], summary: string, fix: Advice, hosts: readonly string[]): Situation {
  return { kind, summary, advice: withCause(summary, fix), hosts };
}

/** A host without a step, such as a new agent without k3s, has a problem that no apply solves, so it is left out. */
function listHostsWithSteps({ involved }: UnappliedChange, { steps }: Scope): readonly string[] {
  return involved.filter((name) => steps.some(({ host }) => host === name));
}

/** Such as `The move from n3 to n4`. */
function nameChange({ changes, involved }: UnappliedChange): string {
  const hostsWhere = (test: (role: Change['role']) => boolean): readonly string[] =>
    changes.filter(({ role }) => test(role)).map(({ host }) => host);
  const oldServers = hostsWhere(({ from, to }) => from === 'server' && to !== 'server');
  const newServers = hostsWhere(({ from, to }) => from !== 'server' && to === 'server');
  if (oldServers.length > 0 && newServers.length > 0) {
    return `The move from ${listNames(oldServers)} to ${listNames(newServers)}`;
  }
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

/** Such as `An apply has yet to promote n4 and demote n3.` */
function describeRemaining(declared: readonly Change[], scope: Scope): readonly string[] {
  const remaining = observedChanges(declared, scope);
  const clauses = Object.entries(VERBS).flatMap(([kind, verb]) => {
    const hosts = remaining.filter((change) => change.kind === kind).map(({ host }) => host);
    return hosts.length === 0 ? [] : `${verb} ${listNames(hosts)}`;
  });
  return clauses.length === 0 ? [] : [`An apply has yet to ${clauses.join(' and ')}.`];
}
