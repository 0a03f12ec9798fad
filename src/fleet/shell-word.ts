/** Escapes with backslashes, because a line continuation does not work inside single quotes. */
export function shellWord(word: string): string {
  return word.replace(/[^\w@%+=:,./-]/gu, '\\$&');
}
