// Sets and removes variables in an INI inventory, as text. A host has its variables on its own line, as in `n3
// ansible_port=2222`. A group has one line for each variable, in a section such as `[all:vars]`.

import { quote } from 'shlex';
import { INI_HEADER } from '#core/inventory/inventory-files.js';
import type { Value } from '#core/inventory/value.js';
import { type HostEntry, isEntryOf, removeEntry } from './entries.js';
import type { Format, Owner } from './format.js';
import { insertLines, splice } from './lines.js';

export const INI: Format = { isEditable: () => true, hostEntries: (text) => listEntries(text, 'hosts'), assign };

/** A word of a host's line with the space before it, by shell rules. Matching ends at a comment. */
const WORD = /[ \t]*(?:[^\s#'"\\]|\\.|'[^']*'|"(?:[^"\\]|\\.)*")+/gy;

/** The lines of every `[group]` section, or of every `[group:vars]` section. */
function listEntries(text: string, wanted: 'hosts' | 'vars'): readonly HostEntry[] {
  const entries: HostEntry[] = [];
  let group = 'ungrouped';
  let section = 'hosts';
  for (const { 0: line, index: start } of text.matchAll(/[^\n]*\n/g)) {
    const header = INI_HEADER.exec(line.trim());
    if (header !== null) {
      group = header[1] ?? '';
      section = header[2] ?? 'hosts';
      continue;
    }
    // A comment or a blank line has no key.
    const key = /^\s*["']?([^\s#;="']+)/.exec(line)?.[1];
    if (section === wanted && key !== undefined)
      entries.push({ style: 'ini', group, key, start, end: start + line.length });
  }
  return entries;
}

function assign(text: string, owner: Owner, name: string, value: Value | undefined): string | null {
  // A variables file is never INI.
  if (owner === null) return null;
  const { host, group } = owner;
  if (host === undefined) return assignForGroup(text, group, name, value);
  const entry = listEntries(text, 'hosts').findLast((each) => each.group === group && isEntryOf(each, host));
  if (entry === undefined) return null;
  const line = text.slice(entry.start, entry.end);
  return splice(text, entry.start, entry.end, assignOnHostLine(line, name, value));
}

/** Captures the equals sign, and the value up to a comment or the end of the line. */
const ASSIGNED_VALUE = /(=[ \t]*)(.*?)(?=\s+#|\s*$)/;

function assignForGroup(text: string, group: string, name: string, value: Value | undefined): string | null {
  const entry = listEntries(text, 'vars').findLast((each) => each.group === group && each.key === name);
  if (entry === undefined) {
    if (value === undefined || group !== 'all') return null;
    return addForAll(text, `${name}=${literal(value, true)}`);
  }
  if (value === undefined) return withoutEmptyAllVars(removeEntry(text, entry));
  // Ansible drops a comment only after a Python literal, so a string in quotes must stay in quotes.
  const line = text
    .slice(entry.start, entry.end)
    .replace(ASSIGNED_VALUE, (_, equals: string, old: string) => equals + literal(value, /^["']/.test(old)));
  return splice(text, entry.start, entry.end, line);
}

function addForAll(text: string, line: string): string {
  const last = listEntries(text, 'vars').findLast(({ group }) => group === 'all');
  if (last !== undefined) return insertLines(text, last.end, [line]);
  const header = /^\[all:vars\][^\n]*\n/m.exec(text);
  if (header !== null) return insertLines(text, header.index + header[0].length, [line]);
  return insertLines(text, text.length, ['', '[all:vars]', line]);
}

/** `addForAll` may have appended `[all:vars]` for a variable. Without that variable, the header goes too. */
function withoutEmptyAllVars(text: string): string {
  return text.replace(/(?<=\n)\r?\n\[all:vars\]\r?\n$/, '');
}

function assignOnHostLine(line: string, name: string, value: Value | undefined): string {
  const words: readonly string[] = line.match(WORD) ?? [];
  const commentAndLineBreak = line.slice(words.join('').length);
  const index = words.findLastIndex((word) => word.trimStart().startsWith(`${name}=`));
  const space = /^\s+/.exec(words[index] ?? '')?.[0] ?? ' ';
  const assignment = value === undefined ? '' : `${space}${name}=${quote(literal(value, false))}`;
  const edited = index < 0 ? [...words, assignment] : words.with(index, assignment);
  return edited.join('') + commentAndLineBreak;
}

/** Only Python's spelling gives a boolean. `false` would be a string, which a playbook's condition takes as true. */
function literal(value: Value, isQuoted: boolean): string {
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  const isPlain = typeof value === 'string' && !isQuoted && !/^(?:\d+\.?\d*|True|False|None)$/.test(value);
  return isPlain ? value : JSON.stringify(value);
}
