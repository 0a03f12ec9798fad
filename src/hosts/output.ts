const UNSEEN = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu;

/** One line of what a program printed, bounded and without control characters; empty when it printed nothing. */
export function firstLine(text: string): string {
  const line = text
    .split(/\r\n|\r|\n/)
    .map((each) => each.replace(UNSEEN, ' ').trim())
    .find((each) => each !== '');
  if (line === undefined) return '';
  const short = line.length > 200 ? `${line.slice(0, 200)}…` : line;
  return short.replace(/^ssh: /, '').replace(/[.\s]+$/, '');
}
