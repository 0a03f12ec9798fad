// Breaks a long shell command into lines that can still be pasted. An option stays with its value if both fit:
//
//   fleet-role apply -i 'my fleet/hosts.yml' \
//   --ssh-user deploy

import { escapeForLog, escapeInvisible } from './escape.js';

/** A shell word and the spaces after it. An unmatched quote counts as an ordinary character. */
const WORD = String.raw`(?:\\.|'[^']*'|"(?:\\.|[^"\\])*"|[^ ])+ *`;
/** An option whose value follows, rather than another option or a shell operator. */
const OPTION_BEFORE_VALUE = String.raw`-[\w-]+ (?![-&|])`;
const WORDS = new RegExp(WORD, 'gu');
const WORDS_WITH_THEIR_OPTIONS = new RegExp(`(?:${OPTION_BEFORE_VALUE})?${WORD}`, 'gu');

/** Every line starts with `indent`. A word that is too long for a line is left for the terminal to wrap. */
export function wrapCommand(command: string, columns: number, indent: string): readonly string[] {
  // The last column is kept for the backslash.
  const fits = (line: string): boolean => line.length < columns;
  const groups: readonly string[] =
    escapeInvisible(command, Number.POSITIVE_INFINITY).match(WORDS_WITH_THEIR_OPTIONS) ?? [];
  const pieces = groups.flatMap((group) => (fits(indent + group) ? group : (group.match(WORDS) ?? [])));
  const lines: string[] = [];
  let line = indent;
  for (const piece of pieces) {
    if (line !== indent && !fits(line + piece)) {
      lines.push(`${line}\\`);
      line = indent;
    }
    line += piece;
  }
  return [...lines, line].map(escapeForLog);
}
