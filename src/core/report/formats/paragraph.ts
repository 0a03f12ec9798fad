// Lays out a message for a terminal. A short command stays in its sentence, and a long one gets lines of its own:
//
//   Run "docker start k3s" on n2, then:
//     fleet-role apply -i 'my fleet/hosts.yml' --ssh-user deploy \
//     --ssh-private-key keys/deploy
//
// Messages are finished sentences that quote their commands, because JSON and annotations show them as they are. This
// file therefore has to take a long command out of its sentence again, which `detachCommand` does.

import { withGivenOptions } from '#core/messages/option-names.js';
import type { Remedy } from '#core/operations/remedy.js';
import { wrapCommand } from './command-lines.js';
import { escapeForLog } from './escape.js';
import { findCommand } from './find-commands.js';
import { hasUnbreakableText, splitIntoWords } from './unbreakable-text.js';

const MAX_INLINE_COMMAND_LENGTH = 50;
/** The punctuation that may surround a command in a sentence, and has to fit on the command's line. */
const PUNCTUATION_WIDTH = '("").'.length;

/** Wraps text between words at `columns` characters. Continuation lines start with `indent`. */
export function wrap(text: string, columns: number, indent: string): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of splitIntoWords(escapeForLog(text))) {
    const hasWords = line.trim() !== '';
    const isTooLong = `${line} ${word}`.length > columns;
    if (hasWords && isTooLong) {
      lines.push(line);
      line = indent + word;
    } else {
      line = line === '' ? word : `${line} ${word}`;
    }
  }
  return [...lines, line];
}

/**
 * Like `wrap`, but a long command gets lines of its own, ready to paste. With the margin `mm` and the indent `iii`:
 *
 *     mmThe first line of the text, which
 *     mmiiicontinues here. Then run:
 *     mmiii  fleet-role apply --ssh-user deploy
 *     mmiiiThe text after the command.
 *
 * Calls of fleet-role are always recognized as commands. `remedy`, which is the message's fix as data, identifies the
 * others, such as `docker start k3s`.
 */
export function layOutParagraph(
  text: string,
  columns: number,
  indent: string,
  remedy?: Remedy,
  margin = '',
): readonly string[] {
  const continuation = margin + indent;
  const columnsAfterMargin = columns - margin.length;
  const columnsAfterIndent = columns - continuation.length;
  return splitAtLongCommands(text, columnsAfterIndent, remedy).flatMap((part, index) => {
    // `wrapCommand` adds the prefix itself, so it gets the whole width.
    if (typeof part !== 'string') return wrapCommand(part.command, columns, `${continuation}  `);
    const opensParagraph = index === 0;
    if (opensParagraph) return wrap(part, columnsAfterMargin, indent).map((line) => margin + line);
    return wrap(part, columnsAfterIndent, '').map((line) => continuation + line);
  });
}

/** Like `layOutParagraph`, but the prose is not wrapped, so that an error can be searched for in a log. */
export function layOutWithoutWrapping(text: string, columns: number): string {
  return splitAtLongCommands(text, columns)
    .flatMap((part) => (typeof part === 'string' ? escapeForLog(part) : wrapCommand(part.command, columns, '  ')))
    .join('\n');
}

/** Prose, or a command that gets lines of its own. */
type Part = string | { readonly command: string };

/**
 * Splits the text around its long commands. A call of fleet-role first gets the options of the current run, such as
 * `-i hosts.yml`, so that it works when it is pasted. Those options count towards its length.
 */
function splitAtLongCommands(text: string, columns: number, remedy?: Remedy): readonly Part[] {
  const parts: Part[] = [];
  // The text since the last long command, up to where the search has come.
  let prose = '';
  // The text that has yet to be searched.
  let rest = text;
  for (let found = findCommand(rest, remedy); found !== null; found = findCommand(rest, remedy)) {
    const command = withGivenOptions(found.command);
    if (staysInSentence(command, columns)) {
      prose += `${found.before}"${command}"`;
      rest = found.after;
    } else {
      const { before, after } = detachCommand(prose + found.before, found.after);
      parts.push(before, { command });
      prose = '';
      rest = after;
    }
  }
  if (parts.length === 0) return [prose + rest];
  // A command at the start or the end of the text leaves empty prose beside it.
  return [...parts, prose + rest].filter((part) => part !== '');
}

/** A command stays if it is short, and if `wrap` will keep it on one line. Nested quotes would be hard to copy. */
function staysInSentence(command: string, columns: number): boolean {
  const isShort = command.length <= Math.min(MAX_INLINE_COMMAND_LENGTH, columns - PUNCTUATION_WIDTH);
  return isShort && !command.includes('"') && hasUnbreakableText(`"${command}"`);
}

/**
 * Repairs the punctuation on both sides of a command that leaves its sentence:
 *
 *     Then run COMMAND. It waits.      →   `Then run:` and `It waits.`
 *     Start it (COMMAND), and wait.    →   `Start it` and `and wait.`
 */
function detachCommand(before: string, after: string): { readonly before: string; readonly after: string } {
  const isInParentheses = before.endsWith('(') && after.startsWith(')');
  const lead = (isInParentheses ? before.slice(0, -1) : before).trimEnd();
  const rest = isInParentheses ? after.slice(1) : after;
  const needsColon = /\w$/.test(lead) && rest.startsWith('.');
  return { before: needsColon ? `${lead}:` : lead, after: rest.replace(/^[.,;]? */, '') };
}
