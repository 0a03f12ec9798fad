// Lays out a message for a terminal. A short command stays in its sentence, and a long one gets lines of its own:
//
//   Run "docker start k3s" on n2, then:
//     fleet-role apply -i 'my fleet/hosts.yml' --ssh-user deploy \
//     --ssh-private-key keys/deploy

import type { Remedy } from '../operations/remedy.js';
import { withGivenOptions } from '../options.js';
import { commandLines } from './command-lines.js';
import { logText } from './escape.js';
import { findCommand } from './own-commands.js';

const MAX_INLINE_LENGTH = 50;

const PROGRAMS =
  'ansible-[a-z]+|cd|colima|docker|etcdctl|fleet-regrade|fleet-role|git|headscale|hostnamectl|journalctl|k3s|kubectl|mkdir|ssh-[a-z]+|sudo|systemctl';
/** An argument can have double quotes of its own, which do not end the command. */
const ARGUMENTS = String.raw`(?:(?<=[ =])"[^"\n]*"|(?<![ =])"|[^"\n])*?`;

/** What looks like a quoted command, a setting with a template or a known_hosts line. None could be pasted with a line break in it. */
export const UNBREAKABLE = new RegExp(
  String.raw`\(?(["\x60])(?:[\w./~-]*/)?(?:${PROGRAMS}|--command|--limit) ${ARGUMENTS}(?<![ =])\1(?!')\S*|\w+(?:: |=)"\{\{ [^\n]*? \}\}"\S*|"\S+ (?:ssh|ecdsa|sk)-\S+ [\w+/=]+"`,
);
export const WORDS = new RegExp(String.raw`${UNBREAKABLE.source}|\S+`, 'g');

/** Wraps text between words at `columns` characters. Continuation lines start with `indent`. */
export function wrap(text: string, columns: number, indent: string): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of logText(text).match(WORDS) ?? []) {
    if (line.trim() !== '' && line.length + 1 + word.length > columns) {
      lines.push(line);
      line = indent + word;
    } else {
      line = line === '' ? word : `${line} ${word}`;
    }
  }
  return [...lines, line];
}

/** Like `wrap`, with our commands ready to paste. Every line starts with `margin`. */
export function paragraph(
  text: string,
  columns: number,
  indent: string,
  remedy?: Remedy,
  margin = '',
): readonly string[] {
  const inner = margin + indent;
  return partsOf(text, columns - inner.length, remedy).flatMap((part, index) => {
    if (typeof part !== 'string') return commandLines(part.command, columns, `${inner}  `);
    const start = index === 0 ? margin : inner;
    return wrap(part, columns - start.length, index === 0 ? indent : '').map((line) => start + line);
  });
}

/** Like `paragraph`, but the sentences keep their lines, so that an error can be searched for. */
export function unwrapped(text: string, columns: number): string {
  return partsOf(text, columns)
    .flatMap((part) => (typeof part === 'string' ? logText(part) : commandLines(part.command, columns, '  ')))
    .join('\n');
}

/** Prose, or a command that stands apart from it. */
type Part = string | { readonly command: string };

function partsOf(text: string, columns: number, remedy?: Remedy): readonly Part[] {
  const parts: Part[] = [];
  let prose = '';
  let rest = text;
  for (let found = findCommand(rest, remedy); found !== null; found = findCommand(rest, remedy)) {
    const command = withGivenOptions(found.command);
    if (staysInSentence(command, columns)) {
      prose += `${found.before}"${command}"`;
      rest = found.after;
      continue;
    }
    const isAside = found.before.endsWith('(') && found.after.startsWith(')');
    const lead = (prose + (isAside ? found.before.slice(0, -1) : found.before)).trimEnd();
    const after = found.after.slice(isAside ? 1 : 0);
    parts.push(/\w$/.test(lead) && after.startsWith('.') ? `${lead}:` : lead, { command });
    prose = '';
    rest = after.replace(/^[.,;]? */, '');
  }
  return parts.length === 0 ? [prose + rest] : [...parts, prose + rest].filter((part) => part !== '');
}

function staysInSentence(command: string, columns: number): boolean {
  const isShort = command.length <= Math.min(MAX_INLINE_LENGTH, columns - '("").'.length);
  return isShort && !command.includes('"') && UNBREAKABLE.test(`"${command}"`);
}
