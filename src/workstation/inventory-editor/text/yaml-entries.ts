// Finds where the keys of a YAML file are in its text. Aliases are not followed, because an edit of their target would
// reach its other users too.

import { isCollection, isMap, isNode, parseDocument } from 'yaml';
import type { Entry, HostEntry } from './entries.js';
import { indentAt, lineEnd, lineStart } from './lines.js';

/** A key of a YAML mapping and its value. */
export interface Pair extends Entry {
  /** The parser's node for the value. */
  readonly value: unknown;
  /** The offset just after the key. */
  readonly keyEnd: number;
}

/** The parser's node for the whole document; null if it is empty. */
export function parseRoot(text: string): unknown {
  return parseDocument(text, { uniqueKeys: false, stringKeys: true }).contents;
}

/** The offsets of a node. They are equal for a value that is left out, as in `n3:`. */
export function rangeOf(node: unknown): { readonly start: number; readonly end: number } {
  if (!isNode(node) || !node.range) return { start: 0, end: 0 };
  return { start: node.range[0], end: node.range[1] };
}

/** The pairs of a mapping. Any other node has none, including an alias of a mapping. */
export function listPairs(text: string, node: unknown): readonly Pair[] {
  if (!isMap(node)) return [];
  return node.items.map(({ key, value }): Pair => {
    const { start, end: keyEnd } = rangeOf(key);
    const valueEnd = rangeOf(value).end;
    const pair = { key: String(key), value, keyEnd };
    if (node.flow) return { ...pair, style: 'flow', start, end: Math.max(keyEnd, valueEnd) };
    // A value in brackets or braces may close on a line that is not indented, so the search starts after it.
    const searchFrom = isCollection(value) && value.flow ? valueEnd : keyEnd;
    const end = findBlockEnd(text, searchFrom, indentAt(text, start).length);
    return { ...pair, style: 'block', start: lineStart(text, start), end };
  });
}

/**
 * The end of the last line that belongs to a key with this indentation. The parser's range is of no use here, because
 * it may include the comment above the next key.
 */
function findBlockEnd(text: string, offset: number, keyIndent: number): number {
  let end = lineEnd(text, offset);
  for (let start = end; start < text.length; start = lineEnd(text, start)) {
    const line = text.slice(start, lineEnd(text, start));
    const isIndentedFurther = line.search(/\S/) > keyIndent;
    // YAML allows the items of a list to have the indentation of their key.
    const isListItem = line.startsWith(`${' '.repeat(keyIndent)}- `);
    const isBlankOrComment = /^\s*(?:#|$)/.test(line);
    if (isIndentedFurther || isListItem) end = start + line.length;
    else if (!isBlankOrComment) break;
  }
  return end;
}

/** The pairs under `hosts` or `vars` of every group of an inventory, including nested groups. */
export function listGroupEntries(text: string, wanted: 'hosts' | 'vars'): readonly (Pair & HostEntry)[] {
  const entries: (Pair & HostEntry)[] = [];
  const visitGroups = (groups: unknown): void => {
    for (const group of listPairs(text, groups)) {
      for (const section of listPairs(text, group.value)) {
        if (section.key === 'children') visitGroups(section.value);
        if (section.key !== wanted) continue;
        for (const pair of listPairs(text, section.value)) entries.push({ ...pair, group: group.key });
      }
    }
  };
  visitGroups(parseRoot(text));
  return entries;
}

/** If a key occurs twice in a mapping, the last one takes effect. */
export function findPair(pairs: readonly Pair[], key: string): Pair | undefined {
  return pairs.findLast((pair) => pair.key === key);
}
