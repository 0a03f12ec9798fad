import { type Warning, withLocation } from '#core/messages/problem.js';
import { type Advice, advise } from '#core/operations/advice.js';
import { type Note, noticeAsAdvice, type Refusal } from '#core/operations/refusal.js';
import { formatActionCommands, type RemedyAction } from '#core/operations/remedy.js';
import type { StatusProblem } from './status-json.js';

type Code = StatusProblem['code'];

/**
 * A problem while the status is being evaluated. Its advice still has the cause apart from the fix, so that a later
 * stage can replace the fix. `toStatusProblem` gives its final form.
 */
export interface Fault extends Pick<StatusProblem, 'code' | 'severity' | 'hosts' | 'symptom'> {
  readonly advice: Advice;
}

export function toStatusProblem({ code, severity, hosts, advice, symptom }: Fault): StatusProblem {
  const { text, shown, remedy } = advice;
  const problem = { code, severity, hosts, message: text, commands: formatActionCommands(shown), remedy };
  return symptom ? { ...problem, symptom } : problem;
}

/** An error whose message is followed by the commands of `actions`. */
export function error(
  code: Code,
  hosts: readonly string[],
  message: string,
  ...actions: readonly RemedyAction[]
): Fault {
  return errorFromAdvice(code, hosts, advise(message, ...actions));
}

/** A warning whose message is followed by the commands of `actions`. */
export function warning(
  code: Code,
  hosts: readonly string[],
  message: string,
  ...actions: readonly RemedyAction[]
): Fault {
  return asWarning(error(code, hosts, message, ...actions));
}

export function asWarning(fault: Fault): Fault {
  return { ...fault, severity: 'warning' };
}

export function errorFromAdvice(code: Code, hosts: readonly string[], advice: Advice): Fault {
  return { code, severity: 'error', hosts, advice };
}

export function errorFromNotice(notice: Refusal | Note): Fault {
  return errorFromAdvice(notice.code, notice.hosts, noticeAsAdvice(notice));
}

export function errorFromInventory(problem: Warning & { readonly code: Code }): Fault {
  return error(problem.code, problem.hosts, withLocation(problem));
}
