// Lays out a message for a terminal. A short command stays in its sentence, and a long one gets lines of its own:
//
//   Run "docker start k3s" on n2, then:
//     fleet-role apply -i 'my fleet/hosts.yml' --ssh-user deploy \
//     --ssh-private-key keys/deploy
//
// Messages are finished sentences that quote their commands, because JSON and annotations show them as they are. This
// file therefore has to take a long command out of its sentence again, which `detachCommand` does.

import { withGivenOptions } from '../../messages/option-names.js';
import type { Remedy } from '../../operations/remedy.js';
import { wrapCommand } from './command-lines.js';
import { escapeForLog } from './escape.js';
import { findCommand } from './find-commands.js';

const MAX_INLINE_COMMAND_LENGTH = 50;
/** The punctuation that may surround a command in a sentence, and has to fit on the command's line. */
const PUNCTUATION_WIDTH = '("").'.length;

// Some text could not be pasted if it were wrapped. These parts of a regular expression recognize it. A false match
// only keeps text on one line, so they need not tell our own commands from those that a host has printed.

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
/** A program with an optional directory, or an option that a message advises together with its value. */
const FIRST_WORD = String.raw`(?:[\w./~-]*/)?(?:${PROGRAMS}|--command|--limit)`;
/** A double quote after a space or `=` opens a quoted argument, so neither it nor its partner ends the command. */
const ARGUMENTS = String.raw`(?:(?<=[ =])"[^"\n]*"|(?<![ =])"|[^"\n])*?`;
/** A double quote or a backtick (`\x60`), which may follow a parenthesis. */
const OPENING_QUOTE = String.raw`\(?(["\x60])`;
/** The same kind of quote, unless it opens an argument or is part of the shell's `"'"`. */
const CLOSING_QUOTE = String.raw`(?<![ =])\1(?!')`;
/** Such as `("docker start k3s").`, including the punctuation that follows. */
const QUOTED_COMMAND = String.raw`${OPENING_QUOTE}${FIRST_WORD} ${ARGUMENTS}${CLOSING_QUOTE}\S*`;
/** Such as `ansible_host: "{{ address }}"`. */
const TEMPLATE_SETTING = String.raw`\w+(?:: |=)"\{\{ [^\n]*? \}\}"\S*`;
/** Such as `"n1 ssh-ed25519 AAAAC3Nz"`. */
const KNOWN_HOSTS_LINE = String.raw`"\S+ (?:ssh|ecdsa|sk)-\S+ [\w+/=]+"`;

const UNBREAKABLE = new RegExp(`${QUOTED_COMMAND}|${TEMPLATE_SETTING}|${KNOWN_HOSTS_LINE}`);
const WORDS = new RegExp(String.raw`${UNBREAKABLE.source}|\S+`, 'g');

/** Whether the line has text that could not be pasted with a line break in it. */
export function hasUnbreakableText(line: string): boolean {
  return UNBREAKABLE.test(line);
}

/** Splits text at the spaces where a line may break. Unbreakable text counts as one word. */
export function splitIntoWords(text: string): readonly string[] {
  return text.match(WORDS) ?? [];
}

/** Wraps text between words at `columns` characters. Continuation lines start with `indent`. */
export function wrap(text: string, columns: number, indent: string): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of splitIntoWords(escapeForLog(text))) {
    if (line.trim() !== '' && line.length + 1 + word.length > columns) {
      lines.push(line);
      line = indent + word;
    } else {
      line = line === '' ? word : `${line} ${word}`;
    }
  }
  return [...lines, line];
}

/**
 * Like `wrap`, with our commands ready to paste. `remedy` identifies the commands besides calls of fleet-role that are
 * ours. Every line starts with `margin`, and all but the first continue with `indent`.
 */
export function layOutParagraph(
  text: string,
  columns: number,
  indent: string,
  remedy?: Remedy,
  margin = '',
): readonly string[] {
  const continuation = margin + indent;
  const parts = splitAtLongCommands(text, columns - continuation.length, remedy);
  return parts.flatMap((part, index) => {
    if (typeof part !== 'string') return wrapCommand(part.command, columns, `${continuation}  `);
    if (index === 0) return wrap(part, columns - margin.length, indent).map((line) => margin + line);
    return wrap(part, columns - continuation.length, '').map((line) => continuation + line);
  });
}

/** Like `layOutParagraph`, but the prose is not wrapped, so that an error can be searched for in a log. */
export function layOutWithoutWrapping(text: string, columns: number): string {
  return splitAtLongCommands(text, columns)
    .flatMap((part) => (typeof part === 'string' ? escapeForLog(part) : wrapCommand(part.command, columns, '  ')))
    .join('\n');
}

/** Prose, or a command that gets lines of its own. */
type Part = string | { readonly command: string };

/** Adds the operator's options to each of our commands, and splits the text around those that are then too long. */
function splitAtLongCommands(text: string, columns: number, remedy?: Remedy): readonly Part[] {
  const parts: Part[] = [];
  // `prose` is the searched text that belongs to no part yet, and `rest` has yet to be searched.
  let prose = '';
  let rest = text;
  for (let found = findCommand(rest, remedy); found !== null; found = findCommand(rest, remedy)) {
    const command = withGivenOptions(found.command);
    if (staysInSentence(command, columns)) {
      prose += `${found.before}"${command}"`;
      rest = found.after;
    } else {
      const { before, after } = detachCommand(prose + found.before, found.after);
      parts.push(before, { command });
      prose = '';
      rest = after;
    }
  }
  if (parts.length === 0) return [prose + rest];
  return [...parts, prose + rest].filter((part) => part !== '');
}

/** A command stays if it is short, and if `wrap` will keep it on one line. Nested quotes would be hard to copy. */
function staysInSentence(command: string, columns: number): boolean {
  const isShort = command.length <= Math.min(MAX_INLINE_COMMAND_LENGTH, columns - PUNCTUATION_WIDTH);
  return isShort && !command.includes('"') && hasUnbreakableText(`"${command}"`);
}

/**
 * Repairs the punctuation on both sides of a command that leaves its sentence:
 *
 *     Then run COMMAND. It waits.      →   `Then run:` and `It waits.`
 *     Start it (COMMAND), and wait.    →   `Start it` and `and wait.`
 */
function detachCommand(before: string, after: string): { readonly before: string; readonly after: string } {
  const isInParentheses = before.endsWith('(') && after.startsWith(')');
  const lead = (isInParentheses ? before.slice(0, -1) : before).trimEnd();
  const rest = isInParentheses ? after.slice(1) : after;
  const needsColon = /\w$/.test(lead) && rest.startsWith('.');
  return { before: needsColon ? `${lead}:` : lead, after: rest.replace(/^[.,;]? */, '') };
}
