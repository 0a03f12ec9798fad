// Finds and inserts lines in the text of a file, by character offset, and keeps the file's line endings.

const BYTE_ORDER_MARK = '\uFEFF';

/** Replaces the characters from `start` up to `end`, or deletes them. */
export function splice(text: string, start: number, end: number, inserted = ''): string {
  return text.slice(0, start) + inserted + text.slice(end);
}

/** The line ending that the text uses. */
export function newlineOf(text: string): string {
  return text.includes('\r\n') ? '\r\n' : '\n';
}

/** Inserts whole lines. If `offset` is not at the start of a line, a line break is inserted first. */
export function insertLines(text: string, offset: number, lines: readonly string[]): string {
  const newline = newlineOf(text);
  const before = text.slice(0, offset);
  const separator = before === '' || before.endsWith('\n') ? '' : newline;
  return before + separator + lines.map((line) => line + newline).join('') + text.slice(offset);
}

export function withFinalNewline(text: string): string {
  return insertLines(text, text.length, []);
}

/** The offset at which the line that contains `offset` starts. The first line starts after a byte order mark. */
export function lineStart(text: string, offset: number): number {
  const previousBreak = text.slice(0, offset).lastIndexOf('\n');
  if (previousBreak >= 0) return previousBreak + 1;
  return text.startsWith(BYTE_ORDER_MARK) ? 1 : 0;
}

/** The offset just after the line that contains `offset`, including its line break. */
export function lineEnd(text: string, offset: number): number {
  const nextBreak = text.indexOf('\n', offset);
  return nextBreak < 0 ? text.length : nextBreak + 1;
}

/** The leading spaces and tabs of the line that contains `offset`. */
export function indentAt(text: string, offset: number): string {
  return /^[ \t]*/.exec(text.slice(lineStart(text, offset)))?.[0] ?? '';
}
