// Finds the commands that a message advises, so that a terminal can print them ready to paste.
//
// A message is one string, which mixes our advice with text from the hosts. A host's log can quote a command too, and
// that one must not be presented as our advice:
//
//   k3s logged: Run "docker volume rm data". To repair n2, run "fleet-role rejoin n2".
//                   ^ stays as it is                           ^ is found
//
// A quoted command therefore counts as ours only if it is in the message's remedy, or is a plain call of fleet-role. A
// host could print such a call as well, so the grammar of a call has no shell operators, and no flag that skips a
// prompt or runs a program.

import { MODES } from '#core/operations/command-properties.js';
import { formatActionCommands, MANUAL, type Remedy } from '#core/operations/remedy.js';
import { CODE_SPAN } from '#core/text/code-spans.js';

// The grammar of a plain call, as parts of a regular expression.

/** A character that has no meaning to a shell, an escaped character, text in single quotes, or `"'"`. */
const WORD_PART = String.raw`[\w@%+=:,./-]|\\.|'[^'\n]*'|"'+"`;
/** Rejects a word that starts with a hyphen, even behind quotes or backslashes. */
const NOT_A_FLAG = String.raw`(?!['\\]*-)`;
/** One shell word, such as a host's name or a path. */
const OPERAND = `${NOT_A_FLAG}(?:${WORD_PART})+`;
const SUBCOMMAND = `(?:init|explain|move ${OPERAND}|${MODES.join('|')})`;
const SWITCHES = 'abandon|allow-rollback|dry-run|force-unreachable|lost|observe|only-outdated|verbose';
const FLAG = `--(?:${SWITCHES}|rollout(?: all)?|snapshot ${OPERAND})`;
/** A call between double quotes or backticks (`\x60`), such as `"fleet-role move n3 n4 --lost"`. */
const QUOTED_CALL = new RegExp(String.raw`(["\x60])fleet-role ${SUBCOMMAND}(?: ${OPERAND})?(?: ${FLAG})*\1`, 'u');

/** A text that is split around a command. None of the parts includes the command's quotes. */
interface FoundCommand {
  readonly before: string;
  readonly command: string;
  readonly after: string;
}

/** Finds the first of our commands in `text`; null if there is none. */
export function findCommand(text: string, { actions, fallback = [] }: Remedy = MANUAL): FoundCommand | null {
  const candidates = formatActionCommands([...actions, ...fallback]).map(({ command }) => `"${command}"`);
  // A log line is quoted as code, and may quote a command itself. Without its inner quotes, that command is not found.
  const searched = text.replace(new RegExp(CODE_SPAN, 'g'), (span) => span.replace(/(?!^)["`](?!$)/g, ' '));
  const call = QUOTED_CALL.exec(searched);
  if (call !== null) candidates.push(call[0]);

  // Of two commands that start at the same place, the longer one contains the other.
  const [first] = candidates
    .map((quoted) => ({ quoted, start: searched.indexOf(quoted) }))
    .filter(({ start }) => start >= 0)
    .sort((a, b) => a.start - b.start || b.quoted.length - a.quoted.length);
  if (first === undefined) return null;
  const { quoted, start } = first;
  return { before: text.slice(0, start), command: quoted.slice(1, -1), after: text.slice(start + quoted.length) };
}
