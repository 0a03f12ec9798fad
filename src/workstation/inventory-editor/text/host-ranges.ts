import { expandHostPattern } from '#core/inventory/host-names.js';
import { copyOf, type Entry, insertAfter, removeEntry } from './entries.js';

/** A pattern with exactly one range and an optional port, such as `n[1:6].lan:22`. It captures `n` and `.lan`. */
const SINGLE_RANGE = /^([^[]+)\[\w+:\w+\]([^[:]*)(?::\d+)?$/;

/**
 * Gives a host of a range its own entry: for n3, `n[1:6]` becomes `n[1:2]`, `n3` and `n[4:6]`. Each new entry repeats
 * the port and the variables of the old one. An entry for a single host stays as it is.
 */
export function splitRange(text: string, entry: Entry, host: string): string {
  const { names, port } = expandHostPattern(entry.key, 0);
  if (names.length === 1) return text;

  const position = names.indexOf(host);
  const keysBefore = compressToRange(entry.key, names.slice(0, position));
  const keysAfter = compressToRange(entry.key, names.slice(position + 1));
  const [firstLine = '', ...otherLines] = copyOf(text, entry);

  // Each new entry goes directly after the old one, so they are inserted from last to first.
  let edited = text;
  for (const key of [...keysBefore, host, ...keysAfter].toReversed()) {
    const keyWithPort = port === null ? key : `${key}:${port}`;
    edited = insertAfter(edited, entry, [firstLine.replace(entry.key, () => keyWithPort), ...otherLines]);
  }
  return removeEntry(edited, entry);
}

/** Writes consecutive hosts of `pattern` as one range. If the pattern is more complex, they are listed one by one. */
function compressToRange(pattern: string, names: readonly string[]): readonly string[] {
  const [, prefix, suffix = ''] = SINGLE_RANGE.exec(pattern) ?? [];
  if (prefix === undefined || names.length < 2) return names;
  const boundOf = (name = ''): string => name.slice(prefix.length, name.length - suffix.length);
  return [`${prefix}[${boundOf(names[0])}:${boundOf(names.at(-1))}]${suffix}`];
}
