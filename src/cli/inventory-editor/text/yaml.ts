import { Document, isCollection, isMap, isNode, isScalar, isSeq, parseDocument, visit, type YAMLSeq } from 'yaml';
import type { Value, ValueMap } from '../../../inventory/value.js';
import {
  type Entry,
  type Format,
  type HostEntry,
  indentAt,
  insertAfter,
  insertLines,
  isEntryOf,
  lineEnd,
  lineStart,
  type Owner,
  removeEntry,
  splice,
} from './entries.js';

// The text is edited rather than serialised again, so that comments, quoting and line endings stay as they are.
// Aliases are not followed, because an edit of their target would reach its other users too.

export const YAML: Format = { isEditable, hostEntries, assign };

interface Pair extends Entry {
  readonly value: unknown;
  readonly keyEnd: number;
}

function rootOf(text: string): unknown {
  return parseDocument(text, { uniqueKeys: false, stringKeys: true }).contents;
}

function isEditable(text: string): boolean {
  const root = rootOf(text);
  // An edit would invalidate the checksum of a SOPS file.
  if (isMap(root) && root.has('sops')) return false;
  if (text.endsWith('\n') || !isNode(root)) return true;
  // Ansible would take a line break after a final block scalar as part of its value, which our parser does not show.
  let endsInBlockScalar = false;
  visit(root, {
    Scalar(_, { type, range }) {
      endsInBlockScalar ||= type?.startsWith('BLOCK') === true && range?.[1] === text.length;
    },
  });
  return !endsInBlockScalar;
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
  const host = owner?.host;
  const isInGroup = ({ group }: HostEntry): boolean => group === owner?.group;
  const entry =
    host === undefined ? undefined : hostEntries(text).findLast((each) => isInGroup(each) && isEntryOf(each, host));
  const pairs: readonly Pair[] =
    owner !== null && host === undefined
      ? sectionsOf(text, root, 'vars').filter(isInGroup)
      : pairsOf(text, owner === null ? root : entry?.value);
  const pair = pairs.findLast(({ key }) => key === name);
  if (value === undefined) {
    if (pair === undefined) return null;
    const rest = removeEntry(text, pair);
    return host === undefined && owner?.group === 'all' ? withoutEmptyAllVars(rest) : rest;
  }
  if (pair !== undefined) return replaceValue(text, pair, value);
  if (owner === null) return add(text, null, [name], value);
  if (entry !== undefined) return add(text, entry, [name], value);
  return host === undefined && owner.group === 'all' ? add(text, null, ['all', 'vars', name], value) : null;
}

/** Variables as the lines of a YAML file. */
export function toYaml(variables: ValueMap): readonly string[] {
  // Ansible reads YAML 1.1, in which a group named `on` needs quotes.
  const document = new Document(variables, { version: '1.1', aliasDuplicateObjects: false });
  visit(document, {
    Seq(_, list) {
      list.flow = true;
    },
  });
  return document.toString({ directives: false, flowCollectionPadding: false, lineWidth: 0 }).trimEnd().split('\n');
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

/**
 * Adds a value at a path of keys below `parent`, or below the root if that is null. A missing key is created, and a key
 * without a value counts as an empty mapping.
 */
function add(text: string, parent: Pair | null, path: readonly string[], value: Value): string | null {
  const [key = '', ...below] = path;
  const node = parent === null ? rootOf(text) : parent.value;
  const pairs = pairsOf(text, node);
  const existing = pairs.findLast((pair) => pair.key === key);
  if (existing !== undefined) return below.length === 0 ? null : add(text, existing, below, value);

  const nested = below.reduceRight((inner: Value, each) => ({ [each]: inner }), value);
  const flowPair = `${inline(text, key)}: ${inline(text, nested)}`;
  const blockLines = (indent: string): readonly string[] => toYaml({ [key]: nested }).map((line) => indent + line);
  const last = pairs.at(-1);
  if (last?.style === 'flow') return insertAfter(text, last, [flowPair]);
  if (last !== undefined)
    return insertLines(text, afterComments(text, last.end), blockLines(indentAt(text, last.start)));
  const [start, end] = rangeOf(node);
  if (isMap(node)) return splice(text, start, end, `{ ${flowPair} }`);
  const isEmpty = node === null || (isScalar(node) && node.value === null);
  if (!isEmpty) return null;
  if (parent === null) return start === end ? insertLines(text, text.length, blockLines('')) : null;
  if (parent.style === 'flow') return splice(text, parent.keyEnd, parent.end, `: { ${flowPair} }`);
  const added = insertLines(text, parent.end, blockLines(`${indentAt(text, parent.start)}  `));
  // The empty value may be written as `null` or `~`.
  return start === end ? added : splice(added, parent.keyEnd, end, ':');
}

/** Comments that follow a value may be its commented-out continuation. Those directly above another key describe that. */
function afterComments(text: string, offset: number): number {
  return offset + (/^(?:[ \t]*#.*(?:\r?\n|$))+(?=[ \t]*(?:\r?\n|$))/.exec(text.slice(offset))?.[0].length ?? 0);
}

/** Removing the variable that `add` has put under a new `all` and `vars` restores the file. A key with a comment stays. */
function withoutEmptyAllVars(text: string): string {
  const groups = pairsOf(text, rootOf(text));
  const all = groups.findLast(({ key }) => key === 'all');
  const sections = pairsOf(text, all?.value);
  const vars = sections.findLast(({ key }) => key === 'vars');
  if (all === undefined || vars === undefined) return text;
  const emptied = sections.length === 1 && groups.length > 1 ? all : vars;
  const isEmpty = /^(?:[\s"':{}]|\ball\b|\bvars\b)*$/.test(text.slice(emptied.start, emptied.end));
  return isEmpty && pairsOf(text, vars.value).length === 0 ? removeEntry(text, emptied) : text;
}
