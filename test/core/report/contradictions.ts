const RELEASE = String.raw`v\d+\.\d+\.\d+`;
/** As in "from A to A", "A → A" and "The upgrade to A failed on n2, which is back on A". */
const SAME_RELEASE = new RegExp(
  String.raw`(${RELEASE})[+-]k3s\d(?: to | → | failed on \S+ which is back on )\1[+-]k3s\d`,
);
/** An empty list is formatted as nothing, or as "none". A preposition can also end a sentence, as in "to go back to." */
const EMPTY_LIST =
  /\b(?:on|of|for|to|from|and|Upgrade|restart|changed?) (?:[.,:](?: |$)| |(?<!join URL.*)none\b(?! of))|^ *none (?:is|are|was|were|does|do) /m;

/** What is wrong with the plain text of a report, whatever the run has done. Null if nothing is. */
export function findContradiction(text: string): string | null {
  if (/\bRefused\b/.test(text) && /\bApplied\b/.test(text)) return `both refused and applied: ${text}`;
  const lines = text.split('\n');
  const change = lines.find((line) => SAME_RELEASE.test(line));
  if (change !== undefined) return `a change from a release to itself: ${change}`;
  const empty = lines.find((line) => EMPTY_LIST.test(line));
  return empty === undefined ? null : `an empty list: ${empty}`;
}
