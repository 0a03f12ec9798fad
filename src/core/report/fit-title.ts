// Makes any text fit the title of a check run or an issue. A title is whole sentences, so none is cut off: those that
// do not fit are left out, and a first sentence that is too long is put more briefly.

import { ENCLOSED, sentence, splitSentences } from '#core/text/sentences.js';
import { escapeInvisible } from './formats/escape.js';

/** Keeps the title short enough for GitHub's list of checks. */
const TITLE_BYTES = 200;
/** What precedes one of these is a statement of its own, and what follows only explains it. */
const EXPLANATION = /[:;] |, (?:so|because|which) | because /g;
/** Fewer words before an explanation are only a label or a location, such as `Refused: hosts.yml:12`. */
const MIN_WORDS = 3;
/** Such as `a, b and c` or `a, b and 4 more`. */
const LIST = /(?:[^\s,]+, )*[^\s,]+ and (?:(\d+) more|[^\s,]*[^\s,.:;])/g;

/** @param hosts the names of the hosts, so that a list of them can give way to their number. */
export function fitTitle(text: string, hosts: readonly string[] = []): string {
  const sentences = splitSentences(escapeInvisible(text)).map(sentence);
  let title = '';
  for (const each of sentences) {
    const lead = title === '' ? '' : `${title} `;
    const wording = listWordings(each, hosts).find((candidate) => fits(lead + candidate));
    if (wording === undefined) break;
    title = lead + wording;
  }
  if (title !== '') return title;
  const label = /^[A-Z][a-z ]{1,20}(?=: )/.exec(text)?.[0];
  return label === undefined ? 'See the summary.' : `${label}: see the summary.`;
}

function fits(title: string): boolean {
  return new TextEncoder().encode(title).length <= TITLE_BYTES;
}

/** The sentence and its shorter forms, with the most informative first. */
function listWordings(text: string, hosts: readonly string[]): readonly string[] {
  const counted = countHosts(text, hosts);
  return [text, ...omitExplanations(text), counted, ...omitExplanations(counted)];
}

function omitExplanations(text: string): readonly string[] {
  const statements = [...text.matchAll(EXPLANATION)].map(({ index }) => text.slice(0, index).replace(/,$/, ''));
  return statements
    .filter((each) => each.split(' ').length >= MIN_WORDS && isBalanced(each))
    .map(sentence)
    .toReversed();
}

/** Whether the text ends outside any code, quotation or parenthesis. */
function isBalanced(text: string): boolean {
  return !/["(`]/.test(text.replace(new RegExp(ENCLOSED, 'g'), ''));
}

function countHosts(text: string, hosts: readonly string[]): string {
  return text.replace(LIST, (list, more: string | undefined) => {
    const words = list.replace(/ and \d+ more$/, '').split(/, | and /);
    // The match may begin in the preceding clause, as in `to server, n1 and n2`.
    const start = words.findLastIndex((word) => !hosts.includes(word)) + 1;
    const total = words.length - start + Number(more ?? 0);
    return total < 2 ? list : [...words.slice(0, start), `${total} hosts`].join(', ');
  });
}
