// Adds a key to the text of a YAML file, in the style of its neighbours. After `a: 1` on a line of its own, `b: 2` gets
// the next line. Within `{ a: 1 }`, the result is `{ a: 1, b: 2 }`.

import { isMap, isScalar } from 'yaml';
import type { Value } from '#core/inventory/value.js';
import { insertAfter, removeEntry } from './entries.js';
import { indentAt, insertLines, splice } from './lines.js';
import { findPair, listPairs, type Pair, parseRoot, rangeOf } from './yaml-entries.js';
import { formatInline, toYaml } from './yaml-values.js';

/**
 * Adds a value at a path of keys below `parent`, or below the root if that is null. Missing keys are created. Returns
 * null if the last key exists already, or if the path leads through something other than a mapping or an empty value.
 */
export function addKey(text: string, parent: Pair | null, path: readonly string[], value: Value): string | null {
  const [key = '', ...deeperKeys] = path;
  const siblings = listPairs(text, parent === null ? parseRoot(text) : parent.value);
  const existing = findPair(siblings, key);
  if (existing !== undefined) return deeperKeys.length === 0 ? null : addKey(text, existing, deeperKeys, value);

  // The rest of the path is missing too: `all`, `vars`, `x` becomes the key `all` with `{ vars: { x: value } }`.
  const nested = deeperKeys.reduceRight((inner: Value, outerKey) => ({ [outerKey]: inner }), value);
  const last = siblings.at(-1);
  if (last === undefined) return addFirstKey(text, parent, key, nested);
  if (last.style === 'flow') return insertAfter(text, last, [formatFlowPair(text, key, nested)]);
  const lines = formatBlockPair(key, nested, indentAt(text, last.start));
  return insertLines(text, skipTrailingComments(text, last.end), lines);
}

/** Adds a key where there is none yet. The parent's value is then `{}`, `null`, `~` or left out. */
function addFirstKey(text: string, parent: Pair | null, key: string, value: Value): string | null {
  const node = parent === null ? parseRoot(text) : parent.value;
  const { start, end } = rangeOf(node);
  const flowMapping = `{ ${formatFlowPair(text, key, value)} }`;
  if (isMap(node)) return splice(text, start, end, flowMapping);

  const isNull = node === null || (isScalar(node) && node.value === null);
  if (!isNull) return null;
  const isLeftOut = start === end;
  if (parent === null) return isLeftOut ? insertLines(text, text.length, formatBlockPair(key, value, '')) : null;
  if (parent.style === 'flow') return splice(text, parent.keyEnd, parent.end, `: ${flowMapping}`);

  const added = insertLines(text, parent.end, formatBlockPair(key, value, `${indentAt(text, parent.start)}  `));
  if (isLeftOut) return added;
  // The `null` or `~` after the parent's colon has to go.
  return splice(added, parent.keyEnd, end, ':');
}

function formatFlowPair(text: string, key: string, value: Value): string {
  return `${formatInline(text, key)}: ${formatInline(text, value)}`;
}

function formatBlockPair(key: string, value: Value, indent: string): readonly string[] {
  return toYaml({ [key]: value }).map((line) => indent + line);
}

/** Comment lines that are followed by a blank line or by the end of the file. */
const TRAILING_COMMENTS = /^(?:[ \t]*#.*(?:\r?\n|$))+(?=[ \t]*(?:\r?\n|$))/;

/**
 * Comments that follow a value may be its commented-out continuation, so a new key goes after them. Comments directly
 * above another key describe that key, so a new key goes before those.
 */
function skipTrailingComments(text: string, offset: number): number {
  const comments = TRAILING_COMMENTS.exec(text.slice(offset))?.[0] ?? '';
  return offset + comments.length;
}

/** Text with nothing but the keys `all` and `vars`, and punctuation. In particular, it has no comment. */
const ONLY_ALL_AND_VARS = /^(?:[\s"':{}]|\ball\b|\bvars\b)*$/;

/**
 * `addKey` may have created `all` and `vars` for a variable. Once that variable is removed, this removes the empty keys
 * too, which restores the file. A key with a comment stays.
 */
export function withoutEmptyAllVars(text: string): string {
  const groups = listPairs(text, parseRoot(text));
  const all = findPair(groups, 'all');
  const sections = listPairs(text, all?.value);
  const vars = findPair(sections, 'vars');
  if (all === undefined || vars === undefined || listPairs(text, vars.value).length > 0) return text;
  const isAllUnneeded = sections.length === 1 && groups.length > 1;
  const unneeded = isAllUnneeded ? all : vars;
  return ONLY_ALL_AND_VARS.test(text.slice(unneeded.start, unneeded.end)) ? removeEntry(text, unneeded) : text;
}
