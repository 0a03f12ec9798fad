// GitHub shows the title of a check run or an issue directly above its text, so that text need not repeat it. A job
// summary, a comment and a log have no title, and keep the whole report.
//
//   title   Refused: n3 does not answer SSH.
//   report  Refused: n3 does not answer SSH. Wake or reconnect n3, then run this again.
//   text    Wake or reconnect n3, then run this again.

import { sentence, splitSentences } from '#core/text/sentences.js';
import { type Block, type Line, prefixLabel } from './block.js';

/** Removes the title's sentences from the beginning of each line of the report's opening. */
export function omitTitle(blocks: readonly Block[], title: string): readonly Block[] {
  const [opening, ...others] = blocks;
  if (opening?.kind !== 'text') return blocks;
  const lines = opening.lines.map((line) => omitFromLine(line, title));
  const whole = lines.filter((line) => opening.lines.includes(line));
  const remainders = lines.filter((line) => line !== '' && !whole.includes(line));
  // What remains of a line continues the title, so it comes first. A headline keeps its place even if it is empty now,
  // because the lines below it are a list.
  const kept = opening.hasHeadline ? lines : [...remainders, ...whole];
  return kept.some((line) => line !== '') ? [{ ...opening, lines: kept }, ...others] : others;
}

function omitFromLine(line: Line, title: string): Line {
  const text = typeof line === 'string' ? line : prefixLabel(line, line.text);
  const sentences = splitSentences(text);
  // A title may put a label before a sentence, such as the name of the cluster.
  const isInTitle = (each: string): boolean =>
    ['. ', ': '].some((mark) => `. ${title}`.includes(mark + sentence(each)));
  const first = sentences.findIndex((each) => !isInTitle(each));
  if (first === 0) return line;
  const rest = first < 0 ? '' : sentences.slice(first).join(' ');
  if (typeof line === 'string') return rest;
  // The item's code and its link to the inventory are not in the title.
  const { label: _, ...item } = line;
  return { ...item, text: rest };
}
