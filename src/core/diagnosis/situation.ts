import type { ProblemCode } from '#core/messages/problem.js';
import { type Advice, inlineCommands } from '#core/operations/advice.js';
import { type Notice, noticeAsAdvice } from '#core/operations/refusal.js';
import { isWritingCommand } from '#core/operations/remedy.js';

/**
 * One circumstance that explains what is seen on several hosts. A report gives it first, with its command. For example,
 * after a cancelled move one host is a server too many and another is stopped, and a single apply corrects both.
 */
export interface Situation {
  /**
   * - `slow-api`: the Kubernetes API did not answer, so the cluster could not be checked.
   * - `stale-commit`: this commit does not descend from the last applied one.
   * - `invalid-edit`: an apply would reject the edit since the last applied commit.
   * - `uncommitted`, `not-applied`, `in-progress` and `interrupted`: how far a change has come.
   */
  readonly kind:
    | 'slow-api'
    | 'stale-commit'
    | 'invalid-edit'
    | 'uncommitted'
    | 'not-applied'
    | 'in-progress'
    | 'interrupted';
  /** For `invalid-edit`: the code of the inventory error. */
  readonly problemCode?: ProblemCode;
  /** The first sentence of the advice, for a title. */
  readonly summary: string;
  readonly advice: Advice;
  /** The hosts whose problems it explains. */
  readonly hosts: readonly string[];
}

/** Until such a situation is over, an apply is refused as a whole, and so is every other command that changes hosts. */
export function blocksEveryRun({ kind }: Situation): boolean {
  return kind === 'slow-api' || kind === 'stale-commit' || kind === 'invalid-edit';
}

/** Reduces a problem's advice to its cause, because its own fix would compete with the fix of the situation. */
export function causeOnly(advice: Advice, situation: Situation): Advice {
  const cause = advice.cause ?? inlineCommands(advice).message;
  return { cause, text: cause, remedy: situation.advice.remedy, shown: [] };
}

/** Marks a refusal or a note as explained by the situation, and removes its fix. */
export function asSymptom<T extends Notice>(notice: T, situation: Situation): T {
  return { ...notice, ...inlineCommands(causeOnly(noticeAsAdvice(notice), situation)), isSymptom: true };
}

/** Whether the fix edits the inventory or runs fleet-role, which both need the right commit. */
export function dependsOnCommit({ remedy, shown }: Advice): boolean {
  return [...remedy.actions, ...shown].some(
    (action) => isWritingCommand(action) || ['declare', 'move'].includes(action.kind),
  );
}
