// Keeps the operator's comments when a host moves to another group. `# rack 2` above a host describes that host, and
// moves with it. `# node3` is a host that has been commented out, and stays.

import { anyOf } from '#core/text/patterns.js';
import { copyOf, type Entry, insertAfter, removeEntry } from './entries.js';
import { indentAt, lineStart } from './lines.js';

/** What follows the `#` or `;` if a line of the inventory has been commented out. */
const COMMENTED_OUT = anyOf(
  /[\w.-]*\d[\w.-]*/, // node3
  /\S+:/, // red:
  /\w+_\w+: .*/, // ansible_host: 10.0.0.3
  /\S+\s+\w+=.*/, // red ansible_host=10.0.0.3
);
/** A comment line that is prose, and not one of those forms. */
const PROSE_COMMENT = new RegExp(String.raw`^\s*[#;](?!\s*(?:${COMMENTED_OUT})\s*$)`);

/**
 * Extends an entry to include the comment above it. If no entry but the first of `list` has a comment, that comment
 * probably describes the whole list, so it is not included.
 */
export function withComment(text: string, entry: Entry, list: readonly Entry[]): Entry {
  if (entry.style === 'flow') return entry;
  const laterEntryHasComment = list.slice(1).some(({ start }) => findCommentStart(text, start) < start);
  return laterEntryHasComment ? { ...entry, start: findCommentStart(text, entry.start) } : entry;
}

/** The start of the equally indented comment lines directly above the line at `start`; `start` if there are none. */
function findCommentStart(text: string, start: number): number {
  const lineAbove = lineStart(text, Math.max(0, start - 1));
  const isComment = PROSE_COMMENT.test(text.slice(lineAbove, start));
  if (isComment && indentAt(text, lineAbove) === indentAt(text, start)) return findCommentStart(text, lineAbove);
  return start;
}

/** Removes an entry, but keeps its comments as lines of their own: `n3 # rack 2` becomes `# rack 2`. */
export function reduceToComments(text: string, entry: Entry): string {
  if (entry.style === 'flow') return removeEntry(text, entry);
  const comments = copyOf(text, entry).flatMap((line) => findComment(line) ?? []);
  return removeEntry(insertAfter(text, entry, comments), entry);
}

/** The start of a line, up to the end of its last quoted string before any comment. */
const THROUGH_QUOTED_STRINGS = /^(?!;)(?:[^#"']*(?:"[^"]*"|'[^']*'))+/;
/** A line that starts with `;`, or the rest of a line from a `#` that starts a word. */
const COMMENT = /^;.*|(?<=^|\s)#.*/;

/** A `#` within quotes starts no comment, so the quoted strings are skipped first. */
function findComment(line: string): string | undefined {
  return COMMENT.exec(line.replace(THROUGH_QUOTED_STRINGS, ''))?.[0];
}
