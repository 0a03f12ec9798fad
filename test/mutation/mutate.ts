export interface Edit {
  /** The production file, relative to the repository. */
  readonly file: string;
  /** Code that occurs exactly once. Any whitespace matches any other, and `…` matches text within a line. */
  readonly from: string;
  readonly to: string;
}

/** Removes whole-line comments, so that no pattern depends on them or matches one. */
export function withoutComments(file: string, text: string): string {
  return text.replace(file.endsWith('.ts') ? /^ *(?:\/\/.*|\/\*\*[\s\S]*?\*\/)\n/gm : /^ *#(?!!).*\n/gm, '');
}

/** Applies the edit. Throws unless its pattern matches exactly once. */
export function mutate(text: string, { file, from, to }: Edit): string {
  const pattern = from
    .replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
    .replace(/\s+/g, '\\s+')
    .replaceAll('…', '.*?');
  const parts = text.split(new RegExp(pattern));
  if (parts.length !== 2) {
    throw new Error(`${file} has ${parts.length - 1} matches of \`${from}\`. Update test/mutation/mutations.ts.`);
  }
  return parts.join(to);
}
