// A situation is one circumstance that explains several problems of a status. It is reported first, with its fix, and
// the problems that it explains become symptoms without a fix of their own.
//
// For example, in a clone that lacks the last applied commit, a server that was promoted since seems to have the wrong
// role. The status reports the stale commit, instead of advising an apply that would demote that server.

import { describeSlowApi } from '#core/diagnosis/cluster/unknown-state.js';
import { RETRY_LATER } from '#core/diagnosis/finding.js';
import { blocksEveryRun, causeOnly, dependsOnCommit, type Situation } from '#core/diagnosis/situation.js';
import { withCause } from '#core/operations/advice.js';
import { propertiesOf } from '#core/operations/code-properties.js';
import type { NextApply } from '#core/plan/next-apply/plan-next-apply.js';
import type { Facts } from '#core/state/facts.js';
import type { StatusEvidence } from '#core/state/observed/status-evidence.js';
import type { Fault } from './fault.js';
import { explainUnreadWorkloads } from './pods.js';

/** Usually the situation that the planner has found. A status reads more of the API, so it may also find that slow. */
export function findSituation(apply: NextApply, { workloads }: StatusEvidence): Situation | null {
  const { situation } = apply;
  if (situation?.kind === 'slow-api') return situation;
  const whyUnread = explainUnreadWorkloads(workloads);
  if (whyUnread !== null) {
    const summary = describeSlowApi(whyUnread);
    return { kind: 'slow-api', summary, advice: withCause(summary, RETRY_LATER), hosts: [] };
  }
  if (situation === null) return null;
  // If a refusal of the whole cluster holds up a pending change, that refusal is the more urgent problem, so the change
  // is not reported ahead of it.
  const isHeldUp = apply.isClusterBlocked && !blocksEveryRun(situation);
  return isHeldUp ? null : situation;
}

/** Returns the situation as a problem, followed by the other problems, of which it may replace the fixes. */
export function explainBySituation(situation: Situation, problems: readonly Fault[], facts: Facts): readonly Fault[] {
  // The situation is an error if it leaves the health unknown, or if it has taken over the fix of an error.
  let isError = situation.kind === 'slow-api';
  const others: Fault[] = [];
  for (const problem of problems) {
    const reduced = reduceToCause(problem, situation);
    if (reduced?.severity === 'error') isError = true;
    others.push(reduced ?? problem);
  }
  const { hosts, advice } = situation;
  return [{ code: chooseCode(situation, facts), severity: isError ? 'error' : 'warning', hosts, advice }, ...others];
}

/** The problem without its own fix; null if it keeps that fix. */
function reduceToCause(problem: Fault, situation: Situation): Fault | null {
  const reduced = { ...problem, advice: causeOnly(problem.advice, situation) };
  if (isSymptom(problem, situation)) return { ...reduced, symptom: true };
  if (!blocksEveryRun(situation) || !dependsOnCommit(problem.advice)) return null;
  // The fault is real, but its fix would be refused until the situation is over. An error stays visible regardless.
  return problem.severity === 'error' ? reduced : { ...reduced, symptom: true };
}

function isSymptom({ code, severity, hosts }: Fault, situation: Situation): boolean {
  const { isTransient = false, isIndependent, comparesInventory } = propertiesOf({ code });
  const isOnInvolvedHost = hosts.some((name) => situation.hosts.includes(name));
  switch (situation.kind) {
    case 'slow-api':
      // Without a plan, a host in another role may only be waiting for an apply.
      if (code === 'role-differs' || code === 'needs-rejoin') return true;
      // An unknown state that names no host is that of the lock or the record, which come from the API too.
      if (code === 'unknown-state') return hosts.length === 0;
      return code === 'unhealthy-voter' && isOnInvolvedHost;
    case 'stale-commit':
    case 'invalid-edit':
      // A problem that names more than two hosts concerns the whole cluster, rather than a host that differs.
      return comparesInventory || (isOnInvolvedHost && hosts.length <= 2);
    default:
      // The remaining situations are the stages of a change that is not complete.
      if (code === 'locked') return situation.kind === 'in-progress';
      if (code === 'restart-pending') return true;
      if (isIndependent) return false;
      return isOnInvolvedHost && (severity === 'error' || isTransient);
  }
}

/** The message code under which the situation is reported. */
function chooseCode({ kind, problemCode }: Situation, facts: Facts): Fault['code'] {
  if (problemCode !== undefined) return problemCode;
  if (kind === 'stale-commit') return 'rollback';
  if (kind !== 'slow-api') return 'pending-change';
  return facts.hosts.some((host) => host.unknownReadiness !== null) ? 'unknown-state' : 'api-unavailable';
}
