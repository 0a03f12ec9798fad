// A message marks code with backticks, as Markdown does. Reports show such text as one piece, whatever it contains.

/** A pattern for text between two equally long runs of backticks (`\x60`). It captures `fence` and `content`. */
export const CODE_SPAN = String.raw`(?<!\x60)(?<fence>\x60+)(?!\x60)(?<content>[^\n]+?)(?<!\x60)\k<fence>(?!\x60)`;

/** A code span needs more backticks around it than it has in a row, and a space to set those apart. */
export function codeSpan(text: string): string {
  const longest = Math.max(0, ...(text.match(/`+/g) ?? []).map((run) => run.length));
  const fence = '`'.repeat(longest + 1);
  const space = longest > 0 ? ' ' : '';
  return `${fence}${space}${text}${space}${fence}`;
}

/**
 * The words after the subject in a sentence that quotes a log. Confidential values are hidden later, by searching the
 * finished message for them, so the line must not be altered.
 */
export function quoteLogLine(line: string): string {
  return `logged: ${codeSpan(line)}`;
}
