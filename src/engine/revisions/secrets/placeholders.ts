// Replaces confidential values in a text with placeholders that name their variable.
//
// One pattern matches both the values and the public texts that contain one, and prefers the longest match. If the user
// is `mini`, the host name `mini-1` therefore matches as public text, and `ssh mini@mini-1` becomes `ssh
// HIDDEN_ANSIBLE_USER@mini-1`.

import { PREFIX } from '#core/fleet/variables.js';
import type { ConfidentialValue } from '#core/inventory/inventory.js';
import { shellWord } from '#core/text/quoting.js';
import { widenCuts } from '#core/text/shorten.js';
import type { Replace } from './map-strings.js';
import { isOrdinary } from './ordinary-values.js';
import { findPublicTexts, type Reading } from './public-text.js';

/** Stands for a decrypted value of a variable that fleet-role does not read. */
const UNUSED_PLACEHOLDER = 'HIDDEN_VALUE';

/** A regular expression has a size limit, so a longer value is matched by its start. No path or name is this long. */
const MAX_SPELLING_LENGTH = 4096;

export function placeholderOf({ variable }: ConfidentialValue): string {
  return `HIDDEN_${variable.replace(PREFIX, '').replace(/\W/g, '_').toUpperCase()}`;
}

/** A sentence for the legend of a report. */
export function describePlaceholder(value: ConfidentialValue): string {
  const placeholder = placeholderOf(value);
  if (placeholder === UNUSED_PLACEHOLDER) return `${placeholder} stands for a value from an encrypted variable.`;
  return `${placeholder} stands for the confidential value of ${value.variable}. Put that value in its place before you run a command.`;
}

/** Returns a function that replaces every spelling of these values, except within the public text of `readings`. */
export function createReplacer(values: readonly ConfidentialValue[], readings: readonly Reading[]): Replace {
  // The placeholder for each text in lower case, or null for public text, which stays as it is.
  const placeholders = new Map<string, string | null>();
  for (const value of values)
    for (const spelling of listSpellings(value.text)) placeholders.set(spelling.toLowerCase(), placeholderOf(value));
  const spellings = [...placeholders.keys()];

  for (const publicText of findPublicTexts(buildPattern(spellings), values, readings)) {
    const placeholder = placeholders.get(publicText);
    placeholders.set(publicText, null);
    if (!placeholder || placeholder === UNUSED_PLACEHOLDER) continue;
    // The value equals this public text. As an SSH user or a Docker context, the word can only be the value, so it is
    // still replaced there.
    placeholders.set(`${publicText}@`, `${placeholder}@`);
    placeholders.set(`--context ${publicText}`, `--context ${placeholder}`);
  }

  const pattern = buildPattern(placeholders.keys());
  return (text) =>
    widenCuts(text, spellings).replace(pattern, (found) => {
      const placeholder = placeholders.get(found.toLowerCase());
      if (placeholder === null) return found;
      // A match is not in the table if, for example, it is the whole of an overlong value.
      return placeholder ?? 'HIDDEN';
    });
}

/** The forms in which a value can appear in a message. */
function listSpellings(value: string): readonly string[] {
  // Such as `/data` for `~/data/`, `example.org` for `.example.org`, and `fd00::1` for `[fd00::1]`.
  const normalized = value.replace(/^(?:~|\.+|\[)|(?:\/+|\])$/g, '');
  const inDoubleQuotes = (text: string): string => JSON.stringify(text).slice(1, -1);
  const inSingleQuotes = (text: string): string => text.replaceAll("'", "'\\''");
  // A host's line loses its final full stop, and may have its spaces collapsed.
  const inLine = value.replace(/\s+/g, ' ').replace(/\.$/, '');
  const spellings = [value, normalized, inLine].flatMap((text) => [
    text,
    inDoubleQuotes(text),
    inSingleQuotes(text),
    shellWord(text),
  ]);
  return spellings.filter((text) => !isOrdinary(text));
}

/** Matches the longest of these texts, in any case, unless it is only part of a word. */
function buildPattern(texts: Iterable<string>): RegExp {
  const longestFirst = [...texts].sort((a, b) => b.length - a.length);
  // An encrypted certificate bundle gives thousands of texts, so the start of a word is checked once for all of them.
  const byStart = Map.groupBy(longestFirst, (text) => (/^[a-z\d]/.test(text) ? '(?<![a-z\\d])' : ''));
  return new RegExp(
    [...byStart].map(([start, group]) => `${start}(?:${group.map(toAlternative).join('|')})`).join('|'),
    'gi',
  );
}

function toAlternative(text: string): string {
  const escaped = RegExp.escape(text.slice(0, MAX_SPELLING_LENGTH));
  if (text.length >= MAX_SPELLING_LENGTH) return `${escaped}.*`;
  const endOfWord = /[a-z\d]$/.test(text) ? '(?![a-z\\d])' : '';
  return escaped + endOfWord;
}
