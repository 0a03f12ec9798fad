// Check runs and issues store these hashes in place of the user's text. Later versions read them, so they are fixed.

import { hash } from 'node:crypto';

export function shortHash(text: string): string {
  return hash('sha256', text).slice(0, 16);
}

/** 128 bits, so that the changes of a cluster with 1,000 hosts fit into a check run. */
export function digest(...parts: readonly (string | null)[]): string {
  return hash('sha256', JSON.stringify(parts)).slice(0, 32);
}
