// The ways to quote text for a POSIX shell. All of them keep a user's text from being interpreted, and they differ in
// who reads the result. For the word `my host`:
//
//   quote       'my host'             a script that runs on a host
//   shellWord   my\ host              a command that a report may break across lines
//   quoteWords  "ssh 'my host'"       a command inside a sentence
//
// Other commands that are printed for the operator use `join` and `quote` from shlex, which leave plain words bare.

import { join } from 'shlex';

/** Quotes any text as a single shell word, whether or not it needs quotes. */
export function quote(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}

/** Escapes with backslashes, because a line continuation does not work inside single quotes. */
export function shellWord(word: string): string {
  return word.replace(/[^\w@%+=:,./-]/gu, '\\$&');
}

/** A command as part of a sentence, with its arguments quoted for a shell. */
export function quoteWords(...words: readonly string[]): string {
  return `"${join(words)}"`;
}

/** A `cd` command for the operator. A leading `~/` stays unescaped, so that the shell expands it. */
export function enterDirectory(directory: string): string {
  return `cd ${shellWord(directory).replace(/^\\~(?=\/|$)/, '~')}`;
}
