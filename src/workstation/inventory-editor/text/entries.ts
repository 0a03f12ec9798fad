// Copies, inserts and removes the entries of an inventory as text, so that their variables, quoting and comments stay
// as they were written. An entry is one host or one variable, in one of three styles:
//
//   ini     n3 ansible_port=2222
//   block   n3:
//             ansible_port: 2222
//   flow    n3: { ansible_port: 2222 }     within a YAML or JSON mapping in braces
//
// An edit returns the new text of the whole file, which must end with a line break.

import { expandHostPattern } from '#core/inventory/host-names.js';
import { indentAt, insertLines, lineStart, newlineOf, splice } from './lines.js';

export interface Entry {
  readonly style: 'ini' | 'block' | 'flow';
  /** The name of the host or variable. For hosts, it may be a pattern such as `n[1:6]`. */
  readonly key: string;
  /** Offsets in the text. An `ini` or `block` entry consists of whole lines, including the last line break. */
  readonly start: number;
  readonly end: number;
}

export interface HostEntry extends Entry {
  /** The group that lists it. */
  readonly group: string;
}

/** Whether the entry names this host, alone or as part of a range. */
export function isEntryOf({ key }: Entry, host: string): boolean {
  return expandHostPattern(key, 0).names.includes(host);
}

/** The lines of an entry without its indentation, ready to be inserted elsewhere. */
export function copyOf(text: string, { start, end }: Entry): readonly string[] {
  const indentation = new RegExp(`^[ \\t]{0,${indentAt(text, start).length}}`);
  const withoutFinalBreak = text.slice(start, end).replace(/\r?\n$/, '');
  return withoutFinalBreak.split(/\r?\n/).map((line) => line.replace(indentation, ''));
}

/** A name or an IPv4 address. Any other key gets quotes, because YAML may take it for a number. */
const PLAIN_YAML_KEY = /^(?:[a-z]|\d+\.\d+\.)[\w.-]*$/i;

/** An entry without variables, in the style and quoting of its neighbour. */
export function bareEntry(text: string, { style, start }: Entry, key: string): string {
  if (style === 'ini') return key;
  const needsQuotes = !PLAIN_YAML_KEY.test(key) || text[start] === '"';
  const name = needsQuotes ? JSON.stringify(key) : key;
  return style === 'flow' ? `${name}: {}` : `${name}:`;
}

/** Inserts the lines of another entry after `neighbour`, with the same indentation. */
export function insertAfter(text: string, neighbour: Entry, lines: readonly string[]): string {
  const { style, start, end } = neighbour;
  const indent = indentAt(text, start);
  if (style !== 'flow') {
    const indented = lines.map((line) => (line === '' ? line : indent + line));
    return insertLines(text, end, indented);
  }
  // In a flow mapping, the new entry starts a line only if its neighbour does.
  const lineBreak = newlineOf(text) + indent;
  const startsLine = lineStart(text, start) + indent.length === start;
  const separator = startsLine ? lineBreak : ' ';
  return splice(text, end, end, `,${separator}${lines.join(lineBreak)}`);
}

export function removeEntry(text: string, { style, start, end }: Entry): string {
  if (style !== 'flow') return splice(text, start, end);
  // In a flow mapping, one comma is removed too: the one after the entry, or else the one before it.
  const commaAfter = /^\s*,\s*/.exec(text.slice(end))?.[0];
  if (commaAfter !== undefined) return splice(text, start, end + commaAfter.length);
  const commaBefore = /,\s*$/.exec(text.slice(0, start))?.[0] ?? '';
  return splice(text, start - commaBefore.length, end);
}
