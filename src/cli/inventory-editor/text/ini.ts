import { quote } from 'shlex';
import { INI_HEADER } from '../../../inventory/inventory-files.js';
import type { Value } from '../../../inventory/value.js';
import { type Format, type HostEntry, insertLines, isEntryOf, type Owner, removeEntry, splice } from './entries.js';

export const INI: Format = { isEditable: () => true, hostEntries: (text) => entriesOf(text, 'hosts'), assign };

/** A word of a host's line with the space before it, by shell rules. Matching ends at a comment. */
const WORD = /[ \t]*(?:[^\s#'"\\]|\\.|'[^']*'|"(?:[^"\\]|\\.)*")+/gy;

function entriesOf(text: string, wanted: 'hosts' | 'vars'): readonly HostEntry[] {
  const entries: HostEntry[] = [];
  let [group, section] = ['ungrouped', 'hosts'];
  for (const { 0: line, index: start } of text.matchAll(/[^\n]*\n/g)) {
    const header = INI_HEADER.exec(line.trim());
    const key = /^\s*["']?([^\s#;="']+)/.exec(line)?.[1];
    if (header !== null) [, group = '', section = 'hosts'] = header;
    else if (section === wanted && key !== undefined)
      entries.push({ style: 'ini', group, key, start, end: start + line.length });
  }
  return entries;
}

function assign(text: string, owner: Owner, name: string, value: Value | undefined): string | null {
  const host = owner?.host;
  const entry = entriesOf(text, host === undefined ? 'vars' : 'hosts').findLast(
    (each) => each.group === owner?.group && (host === undefined ? each.key === name : isEntryOf(each, host)),
  );
  if (entry === undefined) {
    const isNewForAll = host === undefined && owner?.group === 'all' && value !== undefined;
    return isNewForAll ? addForAll(text, `${name}=${literal(value, true)}`) : null;
  }
  const line = text.slice(entry.start, entry.end);
  if (host !== undefined) return splice(text, entry.start, entry.end, assignOnHostLine(line, name, value));
  if (value === undefined) return withoutEmptyAllVars(removeEntry(text, entry));
  // Ansible drops a comment only after a Python literal, so a string in quotes must stay in quotes.
  const edited = line.replace(
    /(=[ \t]*)(.*?)(?=\s+#|\s*$)/,
    (_, equals: string, old: string) => equals + literal(value, /^["']/.test(old)),
  );
  return splice(text, entry.start, entry.end, edited);
}

function addForAll(text: string, line: string): string {
  const last = entriesOf(text, 'vars').findLast(({ group }) => group === 'all');
  if (last !== undefined) return insertLines(text, last.end, [line]);
  const header = /^\[all:vars\][^\n]*\n/m.exec(text);
  if (header !== null) return insertLines(text, header.index + header[0].length, [line]);
  return insertLines(text, text.length, ['', '[all:vars]', line]);
}

/** Removing the variable that `addForAll` has added at the end of a file restores that file. */
function withoutEmptyAllVars(text: string): string {
  return text.replace(/(?<=\n)\r?\n\[all:vars\]\r?\n$/, '');
}

function assignOnHostLine(line: string, name: string, value: Value | undefined): string {
  const words: readonly string[] = line.match(WORD) ?? [];
  const index = words.findLastIndex((word) => word.trimStart().startsWith(`${name}=`));
  const space = /^\s+/.exec(words[index] ?? '')?.[0] ?? ' ';
  const word = value === undefined ? '' : `${space}${name}=${quote(literal(value, false))}`;
  return (index < 0 ? [...words, word] : words.with(index, word)).join('') + line.slice(words.join('').length);
}

/** Only Python's spelling gives a boolean. `false` would be a string, which a playbook's condition takes as true. */
function literal(value: Value, isQuoted: boolean): string {
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  const isPlain = typeof value === 'string' && !isQuoted && !/^(?:\d+\.?\d*|True|False|None)$/.test(value);
  return isPlain ? value : JSON.stringify(value);
}
