/**
 * Escapes untrusted text, such as host names, values and the messages that quote them. Escaped text cannot inject
 * tables, HTML, links, mentions, issue or commit references, terminal codes, bidirectional text or workflow commands.
 *
 * GitHub detects mentions, references and bare URLs after rendering Markdown, so backslashes and entities do not stop
 * them. It skips code spans, so everything except plain words is rendered as code.
 */

import { pageAtUrl } from '#core/messages/manual.js';
import { CODE_SPAN, codeSpan } from '#core/text/code-spans.js';
import { QUOTED_COMMAND, TEMPLATE_SETTING } from './unbreakable-text.js';

/** Longer names and values are truncated with `…`. */
const NAME_LIMIT = 200;
const SENTENCE_LIMIT = 2_000;

/** Characters that are invisible, control a terminal or reorder text. */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Cs}\p{Co}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]|(?! )\p{Zs}/gu;

/** Returns one line in which control and format characters are escaped, such as `\x1b` or `\u202e`. */
export function escapeInvisible(text: string, limit = SENTENCE_LIMIT): string {
  return clip(text, limit)
    .replace(/[\t\n\r]+/g, ' ')
    .replace(INVISIBLE, (character) => {
      const point = character.codePointAt(0) ?? 0;
      const digits = point.toString(16);
      if (point < 0x100) return `\\x${digits.padStart(2, '0')}`;
      return point < 0x10000 ? `\\u${digits.padStart(4, '0')}` : `\\u{${digits}}`;
    });
}

/** Formats a name or value as a Markdown code span that is also safe in a table cell. */
export function code(text: string, limit = NAME_LIMIT): string {
  const shown = escapeInvisible(text, limit)
    // Renderers disagree on an escaped pipe that follows a backslash.
    .replace(/\\\|/g, '\\\\x7c')
    .replace(/\|/g, '\\|');
  return codeSpan(shown.trim() === '' ? '""' : shown);
}

/**
 * Formats a sentence as one line of Markdown that is also safe in a table cell. Plain words are unchanged. Other words,
 * and text between backticks, become code spans. A quoted command or a line to paste becomes a single span.
 */
export function escapeProse(text: string): string {
  return escapeProseWithLinks(text, new Map());
}

/** Like `escapeProse`, but each word that is a key of `links` links to its value, which must be an encoded URL. */
export function escapeProseWithLinks(text: string, links: ReadonlyMap<string, string>): string {
  const parts = escapeInvisible(text).split(new RegExp(CODE_SPAN));
  let markdown = '';
  for (const [index, part] of parts.entries()) {
    // The parts come in threes: prose, the fence of a code span, and its content.
    let piece = '';
    if (index % 3 === 0) piece = escapeWords(part, markdown === '', links);
    else if (index % 3 === 2 && part.trim() !== '') piece = code(part.replace(/^ (.*) $/, '$1'), SENTENCE_LIMIT);
    // Adjacent code spans would be parsed as one span with a longer delimiter.
    markdown += markdown.endsWith('`') && piece.startsWith('`') ? ` ${piece}` : piece;
  }
  return markdown.trim();
}

/** Only a table removes the backslash before a pipe in a code span. Anywhere else it would be shown, and copied. */
export function outsideTable(markdown: string): string {
  return markdown.replaceAll('\\|', '|');
}

/** Escapes invisible characters but keeps line breaks, for plain-text fields such as annotations. */
export function escapePlainText(text: string): string {
  return clip(text, SENTENCE_LIMIT)
    .split(/\r?\n/)
    .map((line) => escapeInvisible(line, SENTENCE_LIMIT))
    .join('\n');
}

/**
 * Escapes text for a log or terminal. The runner treats a line as a command if it contains `##[`, or starts with `::`
 * after optional whitespace, so both are escaped.
 */
export function escapeForLog(text: string): string {
  return text
    .split(/\r?\n/)
    .map((line) =>
      escapeInvisible(line.replace(/\t/g, '  '), Number.POSITIVE_INFINITY)
        .replace(/^(\s*):(?=:)/, '$1\\x3a')
        .replace(/##(?=\[)/g, '#\\x23'),
    )
    .join('\n');
}

/** Such as `github_runner_cluster_node_role: server`. */
const SETTING = String.raw`[a-z][a-z\d]*(?:_[a-z\d]+)+: (?:server|agent|true|false)\b`;
/** A playbook's options at the end of a clause, as in `Run your playbook with --limit n4.` */
const PLAYBOOK_OPTIONS = String.raw`--limit [\w.,-]*\w(?: -e \w+=\S*\w)*(?=[.,](?!\S))`;
/** Several words between double quotes, such as a line for known_hosts or a command of an unknown program. */
const QUOTATION = String.raw`\(?"[^"\s]+ [^"]*[^"\s]"`;
/** Punctuation up to the end of a word. Anything else directly after a code span could be Markdown. */
const WORD_END = String.raw`(?<after>[.,;:!?)]*)(?!\S)`;
/** Splits text into words, but keeps together what the reader would copy as a whole. */
const PIECES = new RegExp(
  String.raw`(?:(?<command>${QUOTED_COMMAND})|(?<setting>\(?(?:${TEMPLATE_SETTING}|${SETTING}|${PLAYBOOK_OPTIONS}))|(?<quotation>${QUOTATION}))${WORD_END}|\S+`,
  'g',
);

function escapeWords(text: string, startsLine: boolean, links: ReadonlyMap<string, string>): string {
  let markdown = '';
  let end = 0;
  for (const match of text.matchAll(PIECES)) {
    markdown += text.slice(end, match.index) + escapePiece(match, startsLine && end === 0, links);
    end = match.index + match[0].length;
  }
  return markdown + text.slice(end);
}

function escapePiece(match: RegExpExecArray, startsLine: boolean, links: ReadonlyMap<string, string>): string {
  const { command, setting, quotation, after } = match.groups ?? {};
  const piece = command ?? setting ?? quotation;
  if (piece === undefined) return escapeWord(match[0], startsLine, links);
  // A quotation of plain words, such as the label of a button, stays prose.
  const isProse = quotation?.split(' ').every((word) => escapeWord(word, false, links) === word);
  if (isProse) return match[0];
  const before = piece.startsWith('(') ? '(' : '';
  const content = piece.slice(before.length);
  return `${before}${code(setting === undefined ? content.slice(1, -1) : content, SENTENCE_LIMIT)}${after}`;
}

/** Punctuation that has no Markdown meaning before or after a word. */
const LEADING_PUNCTUATION = new Set('("\'“‘„«');
const TRAILING_PUNCTUATION = new Set('.,;:!?)"\'”’»…');
/** Signs that have no Markdown meaning. The empty string is what remains of a token that is only punctuation. */
const SIGNS = new Set(['', '–', '—', '→', '←', '≥', '≤', '×', '·']);
/** A word, optionally hyphenated. A digit after a hyphen is excluded, because `GH-1` would become a link. */
const PLAIN_WORD = /^\p{L}[\p{L}\p{M}\p{Nd}]*(?:['\u2019-]\p{L}[\p{L}\p{M}\p{Nd}]*)*$/u;
/** Such as `3`, `1,000`, `2.5`, `3/5`, `30s` or `80%`. Seven digits in a row could be a commit. */
const PLAIN_NUMBER = /^\d{1,6}(?:,\d{3})*(?:[./–]\d{1,6})?(?:[a-z]{1,2}|%)?$/;
/** GitHub links such words to commits. */
const LIKE_A_COMMIT = /^[0-9a-f]{7,}$/i;

/** Leaves a plain word as it is. Any other becomes a link or a code span, with its punctuation outside. */
function escapeWord(token: string, startsLine: boolean, links: ReadonlyMap<string, string>): string {
  let start = 0;
  while (start < token.length && LEADING_PUNCTUATION.has(token.charAt(start))) start++;
  let end = token.length;
  while (end > start && TRAILING_PUNCTUATION.has(token.charAt(end - 1))) end--;
  const before = token.slice(0, start);
  const word = token.slice(start, end);
  const after = token.slice(end);

  const url = links.get(word);
  if (url !== undefined) return `${before}[${code(word)}](${url})${after}`;
  const page = pageAtUrl(word);
  if (page !== null) return `${before}[${code(page)}](${word})${after}`;
  // At the start of a line, `-` and `1.` begin a list.
  const isListMarker = startsLine && before === '' && (word === '-' || (/^\d+$/.test(word) && /^[.)]/.test(after)));
  return isPlain(word) && !isListMarker ? token : `${before}${code(word)}${after}`;
}

function isPlain(word: string): boolean {
  if (SIGNS.has(word) || word === '-') return true;
  return (PLAIN_WORD.test(word) || PLAIN_NUMBER.test(word)) && !LIKE_A_COMMIT.test(word);
}

/** Truncates to `limit` characters and appends `…`, without splitting a surrogate pair. */
function clip(text: string, limit: number): string {
  if (text.length <= limit) return text;
  // A message ends with its fix, so one that a list has made too long keeps its last sentences.
  const ending = limit === SENTENCE_LIMIT ? /\. (.+)/s.exec(text.slice(-limit / 4))?.[1] : undefined;
  if (ending !== undefined) return `${clip(text, limit - ending.length - 2)} ${ending}`;
  const end = /[\ud800-\udbff]/.test(text.charAt(limit - 1)) ? limit - 1 : limit;
  return `${text.slice(0, end)}…`;
}
