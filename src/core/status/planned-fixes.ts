// Replaces the fix of a detected problem with the planner's. A detector looks at one host, so it may advise a command
// that is needless or would be refused. Where the next apply has a step or a refusal for the host, a status therefore
// gives that remedy, as a drift check and an apply do. The detector's own fix remains for what no apply would touch,
// and for a cluster that fleet-role does not manage.
//
// For example, if k3s is stopped on n2, the detector advises starting it. If an apply would start it, the status
// advises "fleet-role apply", and keeps the detector's command as the fallback.

import { createHostProblemCheck } from '#core/diagnosis/views/status.js';
import { type Advice, advise, withCause, withFallback } from '#core/operations/advice.js';
import { noticeAsAdvice, type Refusal } from '#core/operations/refusal.js';
import { APPLY, isSameRemedy, isWritingCommand, type Remedy } from '#core/operations/remedy.js';
import { findRootRefusal, hasRepair, type NextApply } from '#core/plan/next-apply/plan-next-apply.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { Fault } from './fault.js';

const findAnyProblem = createHostProblemCheck('access', 'health', 'leftover');

export function withPlannedFix(problem: Fault, host: HostFacts, apply: NextApply): Fault {
  const { name } = host;
  const { cause, remedy } = problem.advice;
  // The fix can be replaced only if the advice has its cause as a separate part.
  if (cause === undefined) return problem;
  const refusal = findRootRefusal(apply, [name]);
  if (refusal === undefined || problem.severity !== 'error') {
    if (advisesApply(remedy) || !isRepairedByApply(problem, host, apply)) return problem;
    const fix = withFallback(advise('To correct that, run:', APPLY), ...remedy.actions);
    return { ...problem, advice: withCause(cause, fix) };
  }

  // The problem is an error, and a refusal keeps an apply from changing the host.
  // An unfinished upgrade has a warning of its own, with the same words as its refusal.
  if (isSameRemedy(refusal.remedy, remedy) || refusal.code === 'maintenance-pending') return problem;
  if (isRefusalOfHost(refusal, name)) return { ...problem, advice: noticeAsAdvice(refusal) };
  if (!mustWaitForRefusal(remedy, name, apply)) return problem;
  return { ...problem, advice: withCause(cause, noticeAsAdvice(refusal)), symptom: true };
}

function advisesApply({ actions }: Remedy): boolean {
  return actions[0]?.kind === 'apply';
}

/**
 * Whether the apply has a repair for the host, and the predicted state after it no longer has this problem. The
 * prediction alone proves nothing, because it assumes that every wait succeeds.
 */
function isRepairedByApply({ code }: Fault, host: HostFacts, { steps, end }: NextApply): boolean {
  const hostAfterApply = end.host(host.name);
  return hasRepair(host, steps) && hostAfterApply !== undefined && findAnyProblem(end, hostAfterApply)?.code !== code;
}

/** A refusal of one host names it first, and at most one other host. A refusal of the whole cluster names them all. */
function isRefusalOfHost({ causedBy, hosts }: Refusal, name: string): boolean {
  return causedBy === undefined && hosts[0] === name && hosts.length <= 2;
}

/** Whether the detector's fix has to wait until the refusal of another host, or of the whole cluster, is resolved. */
function mustWaitForRefusal(remedy: Remedy, name: string, apply: NextApply): boolean {
  if (advisesApply(remedy)) return true;
  const [firstAction] = remedy.actions;
  if (apply.isClusterBlocked && firstAction !== undefined && isWritingCommand(firstAction)) return true;
  return apply.refusals.some(({ hosts, causedBy }) => hosts[0] === name && causedBy !== undefined);
}

/**
 * `withPlannedFix` marks a host that waits for a refusal as a symptom, and gives it that refusal's fix. If another
 * problem states the same fix, the symptom keeps only its cause. Otherwise it becomes the problem that states the fix.
 */
export function withEachFixOnce(problems: readonly Fault[]): readonly Fault[] {
  const statedRemedies = problems.filter(({ symptom }) => !symptom).map(({ advice }) => advice.remedy);
  return problems.map((problem) => {
    if (!problem.symptom) return problem;
    const { cause = '', remedy } = problem.advice;
    if (statedRemedies.some((each) => isSameRemedy(each, remedy))) {
      return { ...problem, advice: { cause, text: cause, remedy, shown: [] } };
    }
    statedRemedies.push(remedy);
    const { symptom: _, ...standalone } = problem;
    return standalone;
  });
}

/** In an outage, an apply starts the stopped servers itself, so it replaces a fix that only starts those servers. */
export function withPlannedStarts(problem: Fault, { steps }: NextApply): Fault {
  const { advice } = problem;
  const started = steps.filter((step) => step.action === 'start-service' && step.restoresApi).map(({ host }) => host);
  const { actions } = advice.remedy;
  if (!actions.every((action) => action.kind === 'start' && started.includes(action.host))) return problem;
  return { ...problem, advice: { ...advice, shown: [APPLY], remedy: { actions: [APPLY], fallback: actions } } };
}

/**
 * A host that has left the inventory matters only while it is an etcd member, or an apply has work to do there. A dead
 * host cannot report its node name, so any member that matches no other host may be its own.
 */
export function findLeavingHostProblem({ members }: Facts, host: HostFacts, apply: NextApply): Fault | null {
  const { name, isMember } = host;
  const mayBeMember = isMember || (host.host.nodeName === null && !members.areAllMatched);
  const isPlanned =
    apply.steps.some((step) => step.host === name) || apply.refusals.some(({ hosts }) => hosts[0] === name);
  if (!isPlanned && !mayBeMember) return null;
  const refusal = findRootRefusal(apply, [name]);
  const fix: Advice = refusal === undefined ? advise('To remove it, run:', APPLY) : noticeAsAdvice(refusal);
  const advice = withCause(`${name} has left the inventory, but not ${isMember ? 'etcd' : 'the cluster'}.`, fix);
  if (mayBeMember) return { code: 'ghost-member', severity: 'error', hosts: [name], advice };
  return { code: 'unlisted-node', severity: 'warning', hosts: [name], advice };
}
