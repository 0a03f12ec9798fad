import { CODE_SPAN } from './code-spans.js';

/** `1 step`, `2 steps`. */
export function count(number: number, noun: string): string {
  return `${number} ${noun}${number === 1 ? '' : 's'}`;
}

/** Adds a full stop if the text has no closing punctuation. Text from a host or a library may already have some. */
export function sentence(text: string): string {
  return /[.?!]$/.test(text) ? text : `${text}.`;
}

/** Turns a clause into the beginning of a sentence. */
export function capitalize(text: string): string {
  return text.replace(/^./, (letter) => letter.toUpperCase());
}

/** A pattern for code, a quotation or a parenthesis, in which punctuation ends nothing. */
export const ENCLOSED = String.raw`${CODE_SPAN}|"[^"]*"|\([^()]*\)`;
/** Only `mark` ends a sentence. The other alternatives skip the full stops that do not. */
const SENTENCE_END = new RegExp(String.raw`${ENCLOSED}|\b(?:e\.g|i\.e)\.|(?<mark>[.?!])\s+`, 'g');

/** A sentence may begin with the name of a host, so a capital letter is no sign of one. */
export function splitSentences(text: string): readonly string[] {
  const ends = [...text.matchAll(SENTENCE_END)].filter(({ groups }) => groups?.mark).map(({ index }) => index + 1);
  return [0, ...ends].map((start, position) => text.slice(start, ends[position]).trim()).filter((each) => each !== '');
}

export function firstSentence(text: string): string {
  return sentence(splitSentences(text)[0] ?? text);
}
