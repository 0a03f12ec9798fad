// Finds the text in a message that could not be pasted if it were wrapped: a quoted command, a setting with a Jinja
// template, a line for known_hosts, a line of a log, or a page of the manual. Such text counts as one word. For example,
// this sentence has four words:
//
//   Run "docker start k3s" on n2.
//
// A false match only keeps text on one line, so the patterns need not tell fleet-role's own advice from a command that
// a host has printed.

import { CODE_SPAN } from '#core/text/code-spans.js';

const PROGRAMS = [
  'ansible-[a-z]+',
  'cd',
  'colima',
  'docker',
  'etcdctl',
  'fleet-regrade',
  'fleet-role',
  'git',
  'headscale',
  'hostnamectl',
  'journalctl',
  'k3s',
  'kubectl',
  'mkdir',
  'ssh-[a-z]+',
  'sudo',
  'systemctl',
].join('|');
/** A program with an optional directory, or an option that messages quote with its value, as in `"--limit n2"`. */
const FIRST_WORD = String.raw`(?:[\w./~-]*/)?(?:${PROGRAMS}|--command|--limit)`;

// A command between double quotes may itself contain double quotes, in two ways:
//
//   "git commit -m "Promote n4""       a quoted argument, which begins after a space or "="
//   "cd '/srv/joe'"'"'s fleet'"        the shell's way to write an apostrophe between single quotes

/** Such as `"Promote n4"` above. It is matched as a whole, so that its second quote cannot end the command. */
const QUOTED_ARGUMENT = String.raw`(?<=[ =])"[^"\n]*"`;
/** A double quote that begins no argument, such as those around the apostrophe above. */
const OTHER_DOUBLE_QUOTE = '(?<![ =])"';
const ORDINARY_CHARACTER = String.raw`[^"\n]`;
/** Matches as little as possible, so the command ends at the first `CLOSING_QUOTE`. */
const ARGUMENTS = `(?:${QUOTED_ARGUMENT}|${OTHER_DOUBLE_QUOTE}|${ORDINARY_CHARACTER})*?`;

/** A double quote or a backtick (`\x60`), which may follow a parenthesis. It is captured as `quote`. */
const OPENING_QUOTE = String.raw`\(?(?<quote>["\x60])`;
/** The captured `quote` again. After a space or "=" it would begin an argument, and before `'` it is an escape. */
const CLOSING_QUOTE = String.raw`(?<![ =])\k<quote>(?!')`;
/** Such as `("docker start k3s"`. */
export const QUOTED_COMMAND = `${OPENING_QUOTE}${FIRST_WORD} ${ARGUMENTS}${CLOSING_QUOTE}`;

/** Such as `ansible_host: "{{ address }}"`. */
export const TEMPLATE_SETTING = String.raw`\w+(?:: |=)"\{\{ [^\n]*? \}\}"`;
/** Such as `"n1 ssh-ed25519 AAAAC3Nz"`. */
const KNOWN_HOSTS_LINE = String.raw`"\S+ (?:ssh|ecdsa|sk)-\S+ [\w+/=]+"`;
/** As `quoteLogLine` writes it. */
const LOG_LINE = `(?<=logged: )${CODE_SPAN}`;
/** A URL or a path. A path is in single quotes if it contains a space. */
const MANUAL_PAGE = String.raw`(?<!\S)(?:'/[^'\n]*|\S*)/docs/[\w/-]+\.md\S*`;

/** A log line, a command or a setting includes the punctuation that follows it. */
const UNBREAKABLE = new RegExp(
  String.raw`(?:${LOG_LINE}|${QUOTED_COMMAND}|${TEMPLATE_SETTING})\S*|${KNOWN_HOSTS_LINE}|${MANUAL_PAGE}`,
);
const WORDS = new RegExp(String.raw`${UNBREAKABLE.source}|\S+`, 'g');

/** Whether the line has text that could not be pasted with a line break in it. */
export function hasUnbreakableText(line: string): boolean {
  return UNBREAKABLE.test(line);
}

/** Splits text at the spaces where a line may break. Unbreakable text counts as one word. */
export function splitIntoWords(text: string): readonly string[] {
  return text.match(WORDS) ?? [];
}
