export interface Edit {
  /** The production file, relative to the repository. */
  readonly file: string;
  /** Code that occurs exactly once. Any whitespace matches any other, and `…` matches text within a line. */
  readonly from: string;
  readonly to: string;
}

/** An edit that breaks one behaviour. Patterns contain code only, never the text of a comment or a message. */
export interface Mutation extends Edit {
  /** The row of the table of node behaviours in docs/development/testing.md. */
  readonly row?: number;
  readonly name: string;
  /** The test that must fail: its file, and a regular expression for its full title. */
  readonly test: { readonly file: string; readonly name: string };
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
    throw new Error(`${file} has ${parts.length - 1} matches of \`${from}\`. Update its mutation in test/mutation.`);
  }
  return parts.join(to);
}
