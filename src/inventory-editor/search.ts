import type { Checkout } from './checkout.js';

/** No playbook acts on documentation, pictures, lock files or `.gitignore`. */
const NOT_SEARCHED = ['md', 'markdown', 'rst', 'adoc', 'svg', 'drawio', 'excalidraw', 'lock', 'gitignore'].map(
  (extension) => `:(exclude,icase)*.${extension}`,
);

/** The tracked text files that have one of these words in any letter case, except those that are `NOT_SEARCHED`. */
export function trackedFilesWith(checkout: Checkout, words: readonly string[]): readonly string[] {
  if (words.length === 0) return [];
  const patterns = words.flatMap((word) => ['-e', word]);
  const options = ['--files-with-matches', '--no-color', '-I', '--ignore-case', '--word-regexp', '-F'];
  return checkout.listPaths('grep', ...options, ...patterns, '--', ...NOT_SEARCHED);
}
