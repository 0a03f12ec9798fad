import { type Warning, withLocation } from '#core/messages/problem.js';
import { type Advice, advise } from '#core/operations/advice.js';
import type { NoteCode } from '#core/operations/code-properties.js';
import { type Note, noticeAsAdvice, type Refusal } from '#core/operations/refusal.js';
import { formatActionCommands, type RemedyAction } from '#core/operations/remedy.js';
import type { StatusProblem } from './status-json.js';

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
export function error(code: NoteCode, hosts: readonly string[], text: string, ...actions: RemedyAction[]): Fault {
  return errorFromAdvice(code, hosts, advise(text, ...actions));
}

export function warning(...args: Parameters<typeof error>): Fault {
  return asWarning(error(...args));
}

export function asWarning(fault: Fault): Fault {
  return { ...fault, severity: 'warning' };
}

export function errorFromAdvice(code: NoteCode, hosts: readonly string[], advice: Advice): Fault {
  return { code, severity: 'error', hosts, advice };
}

export function errorFromNotice(notice: Refusal | Note): Fault {
  return { code: notice.code, severity: 'error', hosts: notice.hosts, advice: noticeAsAdvice(notice) };
}

export function errorFromInventory(problem: Warning & { readonly code: Fault['code'] }): Fault {
  return { code: problem.code, severity: 'error', hosts: problem.hosts, advice: advise(withLocation(problem)) };
}
