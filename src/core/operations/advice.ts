// Advice puts a problem and its fix into words. This file builds and extends advice, and turns it into the message of a
// refusal or a note. The fix as data, which is called a remedy, is defined in remedy.ts.

import type { Cluster } from '#core/fleet/fleet.js';
import { describeMoveEdit } from '#core/fleet/topology/move-edit.js';
import { currentWorkflow } from '#core/messages/workflow-form.js';
import {
  type FixCommand,
  formatActionCommands,
  isCommand,
  MANUAL,
  type MoveCommand,
  quoteFixCommands,
  type Remedy,
  type RemedyAction,
} from './remedy.js';

/**
 * A problem and its fix, in words and as a remedy. The words and the commands are kept apart, because a report shows
 * them in two forms. A list gives each command a line of its own:
 *
 *     n2 is not an etcd member. To repair it, run:
 *       fleet-role rejoin n2
 *
 * JSON, annotations and titles need a single message, which `inlineCommands` builds:
 *
 *     n2 is not an etcd member. To repair it, run "fleet-role rejoin n2".
 */
export interface Advice {
  /** What was observed, without the fix. `text` begins with it. It is shown alone if another problem has the fix. */
  readonly cause?: string;
  /** The cause and the fix. If `shown` has commands, the last sentence introduces them and ends with a colon. */
  readonly text: string;
  readonly remedy: Remedy;
  /** The actions whose commands follow the text. */
  readonly shown: readonly RemedyAction[];
  /**
   * The commands that `text` itself quotes or describes. Like those in `shown`, they get a warning if they would end
   * jobs or cost quorum.
   */
  readonly described?: readonly RemedyAction[];
}

/** Advice whose commands follow its text. */
export function advise(text: string, ...actions: readonly RemedyAction[]): Advice {
  return { text, remedy: actions.length === 0 ? MANUAL : { actions }, shown: actions };
}

/** Advice whose text already says everything, so that no command follows it. */
export function adviseInWords(text: string, ...actions: readonly RemedyAction[]): Advice {
  return { ...advise(text, ...actions), shown: [], described: actions };
}

/** Adds what to do if the advice cannot be followed or does not help. The text is unchanged. */
export function withFallback(advice: Advice, ...fallback: readonly RemedyAction[]): Advice {
  return { ...advice, remedy: { ...advice.remedy, fallback } };
}

/** Puts `cause` ahead of the advice, and of any cause that it has already. */
export function withCause(cause: string, advice: Advice): Advice {
  const prependCause = (rest = ''): string => (rest === '' ? cause : `${cause} ${rest}`);
  return { ...advice, cause: prependCause(advice.cause), text: prependCause(advice.text) };
}

/** Whether any command follows the text. */
export function hasCommands({ shown }: Advice): boolean {
  return shown.some(isCommand);
}

/** The parts of a refusal or a note that come from advice. */
export interface InlinedAdvice {
  /** The text with its commands quoted, for JSON, annotations and titles. */
  readonly message: string;
  readonly remedy: Remedy;
  readonly advice: Advice;
}

/** Builds the single message of a refusal or a note, by quoting the commands at the end of the text. */
export function inlineCommands(advice: Advice): InlinedAdvice {
  const { text, remedy, shown } = advice;
  if (!hasCommands(advice)) return { message: text, remedy, advice };
  return { message: appendCommands(text, formatActionCommands(shown)), remedy, advice };
}

/** Ends the sentence that introduces the commands by quoting them. */
export function appendCommands(text: string, commands: readonly FixCommand[]): string {
  return `${dropColonAfterRun(text)} ${quoteFixCommands(commands)}.`;
}

/**
 * The end of a sentence that advises a move, such as `replace it:`, after which its command follows. A workflow's form
 * cannot edit the inventory, so a workflow spells out the edit, and offers the command only as a shortcut.
 * @param lead the words that introduce the command on a terminal.
 * @param allLost the servers that the same edit must declare lost.
 */
export function introduceMove(
  cluster: Cluster,
  move: MoveCommand,
  lead: 'replace it:' | 'run',
  allLost: readonly string[] = [],
): string {
  if (currentWorkflow() === null) return lead;
  const edit = `merge a pull request in which ${move.to} replaces ${move.host}: ${describeMoveEdit(cluster, move, allLost)}.`;
  return `${edit} To have that edit written for you, run${lead.endsWith(':') ? ':' : ''}`;
}

/**
 * A quoted command reads better directly after "run", so `To repair it, run:` becomes `To repair it, run`. Any other
 * introduction, such as `Fix the error in the log:`, keeps its colon.
 */
function dropColonAfterRun(text: string): string {
  return text.endsWith('run:') ? text.slice(0, -1) : text;
}
