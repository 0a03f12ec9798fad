import type { Checkout } from './checkout.js';

/** No playbook acts on documentation, pictures, lock files or `.gitignore`. */
const NOT_SEARCHED = ['md', 'markdown', 'rst', 'adoc', 'svg', 'drawio', 'excalidraw', 'lock', 'gitignore'].map(
  (extension) => `:(exclude,icase)*.${extension}`,
);

/**
 * The tracked text files that have one of these words in any letter case, except those that are `NOT_SEARCHED`. Those
 * nearest to the root come first, because playbooks are usually there, and must not be cut off from a long list.
 */
export function trackedFilesWith(checkout: Checkout, words: readonly string[]): readonly string[] {
  if (words.length === 0) return [];
  const patterns = words.flatMap((word) => ['-e', word]);
  const options = ['--files-with-matches', '--no-color', '-I', '--ignore-case', '--word-regexp', '-F'];
  const paths = checkout.listPaths('grep', ...options, ...patterns, '--', ...NOT_SEARCHED);
  return paths.toSorted((a, b) => a.split('/').length - b.split('/').length);
}
