import { readOwnWords } from '#assets.js';
import type { Reading } from './public-text.js';

/** A runner that masked a shorter value would damage ordinary words in its log. */
const SHORTEST_MASKED = 4;

/**
 * The decrypted values that a GitHub runner should mask in its log. A runner masks a value even inside another word: the
 * value `serve` would turn `server` into `***r`. So a value that occurs in our own words or in a committed path is left
 * out, unless it is a credential.
 */
export function secretsToMask({ inventory, files }: Reading): readonly string[] {
  const secrets = [...(inventory?.secrets ?? [])].filter(({ length }) => length >= SHORTEST_MASKED);
  if (secrets.length === 0) return [];
  const publicText = readOwnWords() + [...files.entries.keys()].join('\n').toLowerCase();
  return secrets.filter((secret) => {
    const words = secret.toLowerCase().split(/\s+/);
    return inventory?.credentials.has(secret.trim()) || words.some((word) => !publicText.includes(word));
  });
}
