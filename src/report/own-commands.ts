// A message mixes our advice with text from the hosts, whose logs can say `Run "docker volume rm data"` too. A terminal
// therefore sets a command apart only if it is in the message's remedy, or is a plain call of fleet-role. A host could
// print such a call as well, so the grammar has no shell operators and no flag that skips a prompt or runs a program.

import { MODES } from '../operations/command-properties.js';
import { commandsOf, MANUAL, type Remedy } from '../operations/remedy.js';

const OPERAND = String.raw`(?!['\\]*-)(?:[\w@%+=:,./-]|\\.|'[^'\n]*'|"'+")+`;
const FLAG = `--(?:abandon|allow-rollback|dry-run|force-unreachable|lost|observe|verbose|rollout(?: all)?|snapshot ${OPERAND})`;
const QUOTED_CALL = new RegExp(
  String.raw`(["\x60])fleet-role (?:init|explain|move ${OPERAND}|${MODES.join('|')})(?: ${OPERAND})?(?: ${FLAG})*\1`,
  'u',
);

/** Splits `text` around the first of our commands, and drops its quotes. */
export function findCommand(
  text: string,
  { actions, fallback = [] }: Remedy = MANUAL,
): Readonly<Record<'before' | 'command' | 'after', string>> | null {
  const advised = commandsOf([...actions, ...fallback]).map(({ command }) => `"${command}"`);
  const [first] = [...advised, ...(QUOTED_CALL.exec(text)?.slice(0, 1) ?? [])]
    .filter((quoted) => text.includes(quoted))
    .sort((a, b) => text.indexOf(a) - text.indexOf(b) || b.length - a.length);
  if (first === undefined) return null;
  const start = text.indexOf(first);
  return { before: text.slice(0, start), command: first.slice(1, -1), after: text.slice(start + first.length) };
}
