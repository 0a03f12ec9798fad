import { logText, visible } from './escape.js';

/** A shell word and the spaces after it. An unmatched quote counts as an ordinary character. */
const WORD = String.raw`(?:\\.|'[^']*'|"(?:\\.|[^"\\])*"|[^ ])+ *`;
const WORDS = new RegExp(WORD, 'gu');
const OPTIONS_WITH_VALUES = new RegExp(String.raw`(?:-[\w-]+ (?![-&|]))?${WORD}`, 'gu');

/** Breaks a command with line continuations, so that a shell reads the same words from the pasted lines. */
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
    lines.push(...(fits(line + word) ? [line + word] : splitWord(line + word, columns)));
    line = lines.pop() ?? '';
  }
  return [...lines.map((each) => `${each}\\`), line].map(logText);
}

/** The further parts are not indented, because a space would end the word. */
function splitWord(word: string, columns: number): readonly string[] {
  const parts: string[] = [];
  let part = '';
  let openQuote = '';
  let isEscaped = false;
  for (const { 0: character, index } of word.matchAll(/./gu)) {
    // A break reads best after a space or a slash.
    const ahead = /\w[ /]$/.test(part) ? word.slice(index).search(/[ /]|$/) : 0;
    // A continuation does not work inside single quotes, so each line closes its own.
    if (!isEscaped && character !== openQuote && part.length + ahead >= columns - 3) {
      parts.push(part + openQuote);
      // A log would escape a line that starts with two colons.
      part = openQuote || (character === ':' ? "''" : '');
    }
    part += character;
    if (isEscaped) isEscaped = false;
    else if (character === '\\') isEscaped = openQuote !== "'";
    else if (character === openQuote) openQuote = '';
    else if (openQuote === '' && /['"]/.test(character)) openQuote = character;
  }
  return [...parts, part];
}
