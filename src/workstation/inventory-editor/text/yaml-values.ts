// Writes values as YAML text, in the style of the file that they go into.

import { Document, isNode, isSeq, visit, type YAMLSeq } from 'yaml';
import type { Value, ValueMap } from '#core/inventory/value.js';
import { type Entry, insertAfter, removeEntry } from './entries.js';
import { lineEnd, lineStart, splice } from './lines.js';
import { type Pair, rangeOf } from './yaml-entries.js';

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

/** A value on one line, which is also valid in a flow mapping. If the file is JSON, so is the value. */
export function formatInline(fileText: string, value: Value): string {
  const hasOnlyPlainWords = [value].flat().every((item) => /^[\w./~-]+$/.test(String(item)));
  const isJsonFile = /^\s*\{/.test(fileText);
  if (isJsonFile || !hasOnlyPlainWords) return JSON.stringify(value);
  return toYaml({ key: value }).join('').slice('key: '.length);
}

/** Returns the text with another value for an existing key; null if the key has no value to replace. */
export function replaceValue(text: string, { value: node }: Pair, value: Value): string | null {
  if (!isNode(node)) return null;
  if (isSeq(node) && !node.flow && Array.isArray(value)) return replaceListItems(text, node, value);
  const { start, end } = rangeOf(node);
  const wasQuoted = text[start] === '"';
  const written = wasQuoted ? JSON.stringify(value) : formatInline(text, value);
  // If the old value was empty, the new one could touch the colon before it or the comment after it.
  const spaceBefore = text[start - 1] === ':' ? ' ' : '';
  const spaceAfter = text[end] === '#' ? ' ' : '';
  const oldLength = text.slice(start, end).trimEnd().length;
  return splice(text, start, start + oldLength, spaceBefore + written + spaceAfter);
}

/** Edits a list that has one `- item` on each line. The items that stay keep their lines, and so their comments. */
function replaceListItems(text: string, list: YAMLSeq, values: readonly Value[]): string {
  const oldItems = list.items.map((item): Entry => {
    const { start, end } = rangeOf(item);
    return { style: 'block', key: String(item), start: lineStart(text, start), end: lineEnd(text, end) };
  });
  const added = values.filter((value) => !oldItems.some(({ key }) => key === value));
  const removed = oldItems.filter(({ key }) => !values.includes(key));

  // The edits go from the end of the list to its start, so that the offsets of the earlier items stay valid.
  const addedLines = added.map((value) => `- ${formatInline(text, value)}`);
  let edited = insertAfter(text, oldItems.at(-1) as Entry, addedLines);
  for (const item of removed.toReversed()) edited = removeEntry(edited, item);
  return edited;
}
