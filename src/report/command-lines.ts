import { logText, visible } from './escape.js';

/** A shell word and the spaces after it. An unmatched quote counts as an ordinary character. */
const WORD = String.raw`(?:\\.|'[^']*'|"(?:\\.|[^"\\])*"|[^ ])+ *`;
const WORDS = new RegExp(WORD, 'gu');
const OPTIONS_WITH_VALUES = new RegExp(String.raw`(?:-[\w-]+ (?![-&|]))?${WORD}`, 'gu');

/** Breaks a command between words, with line continuations. A word that is too long is left to the terminal. */
export function commandLines(command: string, columns: number, indent: string): readonly string[] {
  const fits = (line: string): boolean => line.length < columns;
  const groups: readonly string[] = visible(command, Number.POSITIVE_INFINITY).match(OPTIONS_WITH_VALUES) ?? [];
  const lines: string[] = [];
  let line = indent;
  for (const word of groups.flatMap((group) => (fits(indent + group) ? group : (group.match(WORDS) ?? [])))) {
    if (line !== indent && !fits(line + word)) {
      lines.push(line);
      line = indent;
    }
    line += word;
  }
  return [...lines.map((each) => `${each}\\`), line].map(logText);
}
