// Guesses which known variable an unknown name was meant to be, as `ansible_hots` is meant to be `ansible_host`.

import { COLLECTION_VARIABLES, ENABLED, isKnownVariable, KNOWN_VARIABLES, PREFIX } from '../variables.js';

/** First words that are distinctive enough for a typo in them to be recognized. */
const PREFIXED = /^(?:ansible|github_runner|k3s|apiserver)_/;

/** Shortened role variable names that are reported as misspellings. */
const ABBREVIATIONS: Readonly<Record<string, string>> = {
  role: 'node_role',
  eligible: 'voter_eligible',
  pinned: 'voter_pinned',
};

/** The known variable that `name` probably misspells, through its case, a missing word or one typo; otherwise null. */
export function intendedVariable(name: string): string | null {
  if (isKnownVariable(name)) return null;
  const lowerCase = name.toLowerCase();
  if (/^(?:fleet_role|github_runner|ansible)_/i.test(name) && isKnownVariable(lowerCase)) return lowerCase;
  return completeMissingWord(name) ?? correctOneTypo(name);
}

function completeMissingWord(name: string): string | null {
  if (/^(?:role_controller|voter_eligible|voter_pinned)$/.test(name)) return PREFIX + name;
  if (/^(?:fleet[_-]?role[_-](?:enabled|controller)|github_runner_controller)$/.test(name)) return ENABLED;
  if (!name.startsWith('github_runner_')) return null;
  const written = name.replace(/^github_runner_(?:cluster_)?/, '');
  const short = ABBREVIATIONS[written] ?? written;
  return COLLECTION_VARIABLES.includes(short) ? PREFIX + short : null;
}

function correctOneTypo(name: string): string | null {
  const firstWord = (text: string): string => text.slice(0, text.indexOf('_'));
  const isIntended = (known: string): boolean => {
    // Another generic first word is no typo: `app_port` is not `api_port`.
    if (!PREFIXED.test(known) && firstWord(known) !== firstWord(name)) return false;
    // Outside the collection's prefix, neither is a plural.
    if (name === `${known}s` && !name.startsWith('github_runner_')) return false;
    return isOneTypo(name, known);
  };
  return [...KNOWN_VARIABLES].find(isIntended) ?? null;
}

/** Whether the strings differ by at most one insertion, deletion, substitution or adjacent transposition. */
export function isOneTypo(written: string, intended: string): boolean {
  // Strip the common start and end, and compare what remains.
  let start = 0;
  while (start < written.length && written[start] === intended[start]) start++;
  let end = 0;
  const limit = Math.min(written.length, intended.length) - start;
  while (end < limit && written.at(-1 - end) === intended.at(-1 - end)) end++;
  const left = written.slice(start, written.length - end);
  const right = intended.slice(start, intended.length - end);
  return (left.length <= 1 && right.length <= 1) || (left.length === 2 && left === [...right].reverse().join(''));
}
