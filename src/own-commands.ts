// A message mixes our advice with text from the inventory and the hosts, and is published as a plain string. A terminal
// sets the commands in it apart for pasting, so it must know which ones are ours. Their looks do not tell: a host's log
// can say `Run "docker volume rm data"` too. Therefore a command is ours only if this process has composed it, letter for
// letter, or if it has nothing but the fixed words below.

import { join } from 'shlex';

const FIXED =
  /^fleet-role (?:init|plan|apply|status|drift|restart|upgrade|(?:explain|rejoin|restart|upgrade) HOST)(?: --(?:dry-run|observe|verbose|rollout(?: all)?))*$/;

const composed = new Set<string>();

/** A command that we advise, as part of a sentence. Its arguments must already be quoted for a shell. */
export function quoteCommand(command: string): string {
  composed.add(command);
  return `"${command}"`;
}

/** Like `quoteCommand`, for a command whose arguments are not quoted yet. */
export function quoteWords(...words: readonly string[]): string {
  return quoteCommand(join(words));
}

export function isOwnCommand(text: string): boolean {
  return composed.has(text) || FIXED.test(text);
}
