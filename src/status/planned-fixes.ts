import { hostProblemOf } from '../diagnosis/views/status.js';
import { adviceIn } from '../operations/refusal.js';
import {
  type Advice,
  APPLY,
  advise,
  isWritingCommand,
  MANUAL,
  type Remedy,
  withCause,
  withFallback,
} from '../operations/remedy.js';
import type { Action } from '../operations/step.js';
import { type NextApply, rootRefusal } from '../plan/next-apply.js';
import type { HostFacts } from '../state/host-facts.js';
import type { Fault } from './status.js';

// Where the planner has a step or a refusal for a host, a status gives that remedy, as a drift check and an apply do. A
// detector's own fix remains for what no apply would touch, and for a cluster that fleet-role does not manage.

const anyProblem = hostProblemOf('access', 'health', 'leftover');

/** These steps repair nothing, so a host that has no others still needs the detector's fix. */
const PASSIVE: readonly Action[] = ['await-ready', 'await-voter', 'await-workloads', 'settle', 'snapshot'];

export function withPlannedFix(problem: Fault, { name }: HostFacts, apply: NextApply): Fault {
  const { cause, remedy } = problem.advice;
  if (cause === undefined) return problem;
  const root = rootRefusal(apply, [name]);
  const advisesApply = remedy.actions[0]?.kind === 'apply';
  if (root === undefined || problem.severity !== 'error') {
    if (advisesApply || !isRepaired(problem, name, apply)) return problem;
    const fix = withFallback(advise('To correct that, run:', APPLY), ...remedy.actions);
    return { ...problem, advice: withCause(cause, fix) };
  }
  if (isSameRemedy(root.remedy, remedy)) return problem;
  // A refusal for the whole cluster names every host.
  const isOwn = root.causedBy === undefined && root.hosts[0] === name && root.hosts.length <= 2;
  if (isOwn) return { ...problem, advice: adviceIn(root) };
  const isWaiting =
    advisesApply ||
    (apply.isClusterBlocked && remedy.actions.slice(0, 1).some(isWritingCommand)) ||
    apply.refusals.some(({ hosts, causedBy }) => hosts[0] === name && causedBy !== undefined);
  return isWaiting ? { ...problem, advice: withCause(cause, adviceIn(root)), symptom: true } : problem;
}

/** A host that waits for a refusal is a symptom of the problem that has its fix. If none has, it gives that fix itself. */
export function withEachFixOnce(problems: readonly Fault[]): readonly Fault[] {
  const stated = problems.filter(({ symptom }) => !symptom).map(({ advice }) => advice.remedy);
  return problems.map((problem) => {
    if (!problem.symptom) return problem;
    const { symptom: _, ...standalone } = problem;
    const { cause = '', remedy } = problem.advice;
    if (stated.some((each) => isSameRemedy(each, remedy)))
      return { ...problem, advice: { cause, text: cause, remedy, shown: [] } };
    stated.push(remedy);
    return standalone;
  });
}

function isSameRemedy(one: Remedy = MANUAL, other: Remedy = MANUAL): boolean {
  return JSON.stringify(one.actions) === JSON.stringify(other.actions);
}

function isRepaired({ code }: Fault, name: string, { steps, end }: NextApply): boolean {
  const after = end.host(name);
  const hasRepair = steps.some(({ host, action }) => host === name && !PASSIVE.includes(action));
  return hasRepair && after !== undefined && anyProblem(end, after)?.code !== code;
}

/** In an outage, an apply starts the stopped servers itself. */
export function withPlannedStarts(problem: Fault, { steps }: NextApply): Fault {
  const { advice } = problem;
  const started = steps.flatMap((step) => ('restoresApi' in step && step.action === 'start-service' ? step.host : []));
  const { actions } = advice.remedy;
  if (!actions.every((action) => action.kind === 'start' && started.includes(action.host))) return problem;
  return { ...problem, advice: { ...advice, shown: [APPLY], remedy: { actions: [APPLY], fallback: actions } } };
}

/** A host that has left the inventory matters only while an apply has something to do there. */
export function leavingHostProblem({ name, isMember }: HostFacts, apply: NextApply): Fault | null {
  const isPlanned =
    apply.steps.some(({ host }) => host === name) || apply.refusals.some(({ hosts }) => hosts[0] === name);
  if (!isPlanned && !isMember) return null;
  const refusal = rootRefusal(apply, [name]);
  const fix: Advice = refusal === undefined ? advise('To remove it, run:', APPLY) : adviceIn(refusal);
  const cause = `${name} has left the inventory, but not ${isMember ? 'etcd' : 'the cluster'}.`;
  const problem = { hosts: [name], advice: withCause(cause, fix) };
  return isMember
    ? { ...problem, code: 'ghost-member', severity: 'error' }
    : { ...problem, code: 'unlisted-node', severity: 'warning' };
}
