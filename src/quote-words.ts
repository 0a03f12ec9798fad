import { join } from 'shlex';

/** A command as part of a sentence, with its arguments quoted for a shell. */
export function quoteWords(...words: readonly string[]): string {
  return `"${join(words)}"`;
}
