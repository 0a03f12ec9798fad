// Shortens long lines without leaving a part of a confidential value.
//
// A line is shortened where it is read, because only there is it apart from the advice that will follow it. But the
// inventory's confidential values are hidden later, in the finished message, and a value that was cut in two no longer
// matches. So every cut is marked with "…", and `Confidential.hide` first widens it. For the value `/srv/blue whale`:
//
//   cannot open /srv/blue w…or directory
//   cannot open …or directory

const CUT = '…';
/** Above the length of any valid name or address. */
const MAX_LENGTH = 400;
/** Ordinary text often shares fewer characters with a value by chance. */
const MIN_FRAGMENT_LENGTH = 4;

/** Cuts the middle out of a long line, because Go programs, such as Docker and k3s, put the cause at the end. */
export function shortenLine(line: string): string {
  return line.length > MAX_LENGTH ? line.slice(0, MAX_LENGTH / 2) + CUT + line.slice(-MAX_LENGTH / 2) : line;
}

/** Removes the start of a value before each cut, and the end of one after it. `values` are in lower case. */
export function widenCuts(text: string, values: readonly string[]): string {
  const pieces = text.split(CUT);
  const isStart = (fragment: string): boolean => values.some((value) => value.startsWith(fragment.toLowerCase()));
  const isEnd = (fragment: string): boolean => values.some((value) => value.endsWith(fragment.toLowerCase()));
  const kept = pieces.map((piece, index) => {
    const from = index === 0 ? 0 : findLongest(piece, (length) => isEnd(piece.slice(0, length)));
    const tail = index === pieces.length - 1 ? 0 : findLongest(piece, (length) => isStart(piece.slice(-length)));
    return piece.slice(from, piece.length - tail);
  });
  return kept.join(CUT);
}

function findLongest(piece: string, isFragment: (length: number) => boolean): number {
  for (let length = Math.min(piece.length, MAX_LENGTH); length >= MIN_FRAGMENT_LENGTH; length--)
    if (isFragment(length)) return length;
  return 0;
}
