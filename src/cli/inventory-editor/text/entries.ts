// Moves the entries of a host list as text, so that their variables, quoting and comments stay as they were written.
// Every text must end with a line break.

import { expandHostPattern } from '../../../inventory/host-names.js';
import type { Value } from '../../../inventory/value.js';

/** A line of an INI file, or a pair of a YAML mapping. Except in the style `flow`, it consists of whole lines. */
export interface Entry {
  readonly style: 'ini' | 'block' | 'flow';
  readonly key: string;
  readonly start: number;
  readonly end: number;
}

export interface HostEntry extends Entry {
  readonly group: string;
}

/** Whose variable it is. A host's `group` selects one of its entries. Null in a variables file. */
export type Owner = { readonly host?: string; readonly group: string } | null;

export interface Format {
  /** Whether a file, which may lack its final line break, can be edited as text. */
  isEditable(text: string): boolean;
  hostEntries(text: string): readonly HostEntry[];
  /**
   * Sets a variable, or removes it if `value` is undefined. Of the groups, only `all` can get a new variable. Null if the
   * text has a shape that cannot be edited.
   */
  assign(text: string, owner: Owner, name: string, value: Value | undefined): string | null;
}

/** An entry without its indentation. */
export interface Copy extends Pick<Entry, 'style' | 'key'> {
  readonly lines: readonly string[];
}

export function splice(text: string, start: number, end: number, inserted = ''): string {
  return text.slice(0, start) + inserted + text.slice(end);
}

/** Inserts whole lines, with the line ending that the text uses. */
export function insertLines(text: string, offset: number, lines: readonly string[]): string {
  const newline = text.includes('\r\n') ? '\r\n' : '\n';
  const before = text.slice(0, offset);
  const separator = before === '' || before.endsWith('\n') ? '' : newline;
  return before + separator + lines.map((line) => line + newline).join('') + text.slice(offset);
}

export function lineStart(text: string, offset: number): number {
  return text.slice(0, offset).lastIndexOf('\n') + 1 || Number(text.startsWith('\uFEFF'));
}

export function lineEnd(text: string, offset: number): number {
  return text.indexOf('\n', offset) + 1 || text.length;
}

export function indentAt(text: string, offset: number): string {
  return /^[ \t]*/.exec(text.slice(lineStart(text, offset)))?.[0] ?? '';
}

export function isEntryOf({ key }: Entry, host: string): boolean {
  return expandHostPattern(key, 0).names.includes(host);
}

/** A comment, unless it is a host that has been commented out. */
const REMARK = /^\s*[#;](?!\s*(?:[\w.-]*\d[\w.-]*|\S+:|\w+_\w+: .*|\S+\s+\w+=.*)\s*$)/;

/** Includes the comment above an entry. If only a list's first entry has one, it probably describes the list. */
export function withComment(text: string, entry: Entry, list: readonly Entry[]): Entry {
  const startOf = (start: number): number => {
    const above = lineStart(text, Math.max(0, start - 1));
    const isOwn = REMARK.test(text.slice(above, start)) && indentAt(text, above) === indentAt(text, start);
    return isOwn ? startOf(above) : start;
  };
  const isAboutHosts = entry.style !== 'flow' && list.slice(1).some(({ start }) => startOf(start) < start);
  return isAboutHosts ? { ...entry, start: startOf(entry.start) } : entry;
}

export function copyOf(text: string, { style, key, start, end }: Entry): Copy {
  const indent = new RegExp(`^[ \\t]{0,${indentAt(text, start).length}}`);
  const lines = text
    .slice(start, end)
    .replace(/\r?\n$/, '')
    .split(/\r?\n/);
  return { style, key, lines: lines.map((line) => line.replace(indent, '')) };
}

/** An entry without variables, written like `neighbour`. */
export function bareEntry(text: string, { style, start }: Entry, key: string): Copy {
  if (style === 'ini') return { style, key, lines: [key] };
  const name = /^(?:[a-z]|\d+\.\d+\.)[\w.-]*$/i.test(key) && text[start] !== '"' ? key : JSON.stringify(key);
  return { style, key, lines: [style === 'flow' ? `${name}: {}` : `${name}:`] };
}

export function insertAfter(text: string, { style, start, end }: Entry, lines: readonly string[]): string {
  const indent = indentAt(text, start);
  if (style !== 'flow')
    return insertLines(
      text,
      end,
      lines.map((line) => line && indent + line),
    );
  const newline = (text.includes('\r\n') ? '\r\n' : '\n') + indent;
  const startsLine = lineStart(text, start) + indent.length === start;
  return splice(text, end, end, `,${startsLine ? newline : ' '}${lines.join(newline)}`);
}

export function removeEntry(text: string, { style, start, end }: Entry): string {
  if (style !== 'flow') return splice(text, start, end);
  const following = /^\s*,\s*/.exec(text.slice(end))?.[0];
  if (following !== undefined) return splice(text, start, end + following.length);
  return splice(text, start - (/,\s*$/.exec(text.slice(0, start))?.[0].length ?? 0), end);
}

/** Removes an entry whose text goes nowhere else. */
export function reduceToComments(text: string, entry: Entry): string {
  const comments = copyOf(text, entry).lines.flatMap(
    (line) => /^;.*|(?<=^|\s)#.*/.exec(line.replace(/^(?!;)(?:[^#"']*(?:"[^"]*"|'[^']*'))+/, ''))?.[0] ?? [],
  );
  return removeEntry(entry.style === 'flow' ? text : insertAfter(text, entry, comments), entry);
}

/** Gives a host of a range its own entry: for n3, `n[1:6]` becomes `n[1:2]`, `n3` and `n[4:6]`. */
export function splitRange(text: string, entry: Entry, host: string): string {
  const { names, port } = expandHostPattern(entry.key, 0);
  if (names.length === 1) return text;
  const [, prefix, suffix = ''] = /^([^[]+)\[\w+:\w+\]([^[:]*)(?::\d+)?$/.exec(entry.key) ?? [];
  const asRange = (run: readonly string[]): readonly string[] => {
    if (prefix === undefined || run.length < 2) return run;
    const bounds = [run[0], run.at(-1)].map((name = '') => name.slice(prefix.length, name.length - suffix.length));
    return [`${prefix}[${bounds.join(':')}]${suffix}`];
  };
  const index = names.indexOf(host);
  const keys = [...asRange(names.slice(0, index)), host, ...asRange(names.slice(index + 1))];
  const [first = '', ...rest] = copyOf(text, entry).lines;
  const linesOf = (key: string): readonly string[] => [
    first.replace(entry.key, () => (port === null ? key : `${key}:${port}`)),
    ...rest,
  ];
  return removeEntry(
    keys.reduceRight((edited, key) => insertAfter(edited, entry, linesOf(key)), text),
    entry,
  );
}
