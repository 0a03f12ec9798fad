import { isCollection, isMap, isNode, isScalar, isSeq, parseDocument, type YAMLSeq } from 'yaml';
import type { Value } from '../../../inventory/value.js';
import { insertIntoYaml, insertLines, toYaml } from '../../init/insert-variables.js';
import {
  type Entry,
  type Format,
  type HostEntry,
  indentAt,
  insertAfter,
  isEntryOf,
  lineEnd,
  lineStart,
  type Owner,
  removeEntry,
  splice,
} from './entries.js';

// Aliases are not followed, because an edit of their target would reach its other users too.

export const YAML: Format = { hostEntries, assign };

interface Pair extends Entry {
  readonly value: unknown;
  readonly keyEnd: number;
}

function rootOf(text: string): unknown {
  return parseDocument(text, { uniqueKeys: false, stringKeys: true }).contents;
}

function rangeOf(node: unknown): readonly [start: number, end: number] {
  const [start = 0, end = 0] = (isNode(node) && node.range) || [];
  return [start, end];
}

function pairsOf(text: string, map: unknown): readonly Pair[] {
  if (!isMap(map)) return [];
  return map.items.map(({ key, value }): Pair => {
    const [[start, keyEnd], [, valueEnd]] = [rangeOf(key), rangeOf(value)];
    const pair = { key: String(key), value, keyEnd };
    if (map.flow) return { ...pair, style: 'flow', start, end: Math.max(keyEnd, valueEnd) };
    const end = blockEnd(text, isCollection(value) && value.flow ? valueEnd : keyEnd, indentAt(text, start).length);
    return { ...pair, style: 'block', start: lineStart(text, start), end };
  });
}

/** The end of the lines that are indented below a key. The parser's range may include the next key's comment. */
function blockEnd(text: string, offset: number, depth: number): number {
  let end = lineEnd(text, offset);
  for (let start = end; start < text.length; start = lineEnd(text, start)) {
    const line = text.slice(start, lineEnd(text, start));
    if (line.search(/\S/) > depth || line.startsWith(`${' '.repeat(depth)}- `)) end = start + line.length;
    else if (!/^\s*(?:#|$)/.test(line)) break;
  }
  return end;
}

/** The pairs under `hosts` or `vars` of these groups and their descendants. */
function sectionsOf(text: string, groups: unknown, wanted: 'hosts' | 'vars'): readonly (Pair & HostEntry)[] {
  return pairsOf(text, groups).flatMap(({ key: group, value: sections }) =>
    pairsOf(text, sections).flatMap(({ key, value }) => {
      if (key === 'children') return sectionsOf(text, value, wanted);
      return key === wanted ? pairsOf(text, value).map((pair) => ({ ...pair, group })) : [];
    }),
  );
}

function hostEntries(text: string): readonly (Pair & HostEntry)[] {
  return sectionsOf(text, rootOf(text), 'hosts');
}

function assign(text: string, owner: Owner, name: string, value: Value | undefined): string | null {
  const root = rootOf(text);
  // An edit would invalidate the checksum of a SOPS file.
  if (isMap(root) && root.has('sops')) return null;
  const host = owner?.host;
  const isInGroup = ({ group }: HostEntry): boolean => group === owner?.group;
  const entry =
    host === undefined ? undefined : hostEntries(text).findLast((each) => isInGroup(each) && isEntryOf(each, host));
  const pairs: readonly Pair[] =
    owner !== null && host === undefined
      ? sectionsOf(text, root, 'vars').filter(isInGroup)
      : pairsOf(text, owner === null ? root : entry?.value);
  const pair = pairs.findLast(({ key }) => key === name);
  if (value === undefined) return pair === undefined ? null : removeEntry(text, pair);
  if (pair !== undefined) return replaceValue(text, pair, value);
  if (owner === null) return insertIntoYaml(text, [], { [name]: value });
  return entry === undefined ? null : addToHost(text, entry, name, value);
}

/** A value on one line, which is also valid in a flow mapping. */
function inline(text: string, value: Value): string {
  const isSimple = [value].flat().every((item) => /^[\w./~-]+$/.test(String(item)));
  const isJson = /^\s*\{/.test(text);
  return isSimple && !isJson ? toYaml({ key: value }).join('').slice('key: '.length) : JSON.stringify(value);
}

function replaceValue(text: string, { value: node }: Pair, value: Value): string | null {
  if (!isNode(node)) return null;
  if (isSeq(node) && !node.flow && Array.isArray(value)) return replaceItems(text, node, value);
  const [start, end] = rangeOf(node);
  const written = text[start] === '"' ? JSON.stringify(value) : inline(text, value);
  const spaced = `${text[start - 1] === ':' ? ' ' : ''}${written}${text[end] === '#' ? ' ' : ''}`;
  return splice(text, start, start + text.slice(start, end).trimEnd().length, spaced);
}

/** The items that stay keep their lines, and so their comments. */
function replaceItems(text: string, { items }: YAMLSeq, values: readonly Value[]): string {
  const entries = items.map((item): Entry => {
    const [start, end] = rangeOf(item);
    return { style: 'block', key: String(item), start: lineStart(text, start), end: lineEnd(text, end) };
  });
  const added = values
    .filter((value) => !entries.some(({ key }) => key === value))
    .map((value) => `- ${inline(text, value)}`);
  return entries
    .filter(({ key }) => !values.includes(key))
    .reduceRight(removeEntry, insertAfter(text, entries.at(-1) as Entry, added));
}

function addToHost(text: string, entry: Pair, name: string, value: Value): string | null {
  const line = `${inline(text, name)}: ${inline(text, value)}`;
  const last = pairsOf(text, entry.value).at(-1);
  if (last !== undefined) return insertAfter(text, last, [line]);
  const [start, end] = rangeOf(entry.value);
  if (isMap(entry.value)) return splice(text, start, end, `{ ${line} }`);
  if (entry.value !== null && !isScalar(entry.value)) return null;
  if (entry.style === 'flow') return splice(text, entry.keyEnd, entry.end, `: { ${line} }`);
  const added = insertLines(text, entry.end, [`${indentAt(text, entry.start)}  ${line}`]);
  // The host's value may be written as `null` or `~`.
  return start === end ? added : splice(added, entry.keyEnd, end, ':');
}
