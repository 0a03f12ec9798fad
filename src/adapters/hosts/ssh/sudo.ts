// The commands that start `sh` on a host, as the user or through sudo, and the errors of sudo. The user's login shell
// parses these commands, so their syntax works in bash, dash, zsh, fish and csh.

import { bareOption, byFrontEnd, optionNamed } from '#core/messages/option-names.js';
import type { Unreachable } from '#core/state/observed/host.js';
import { unreachable } from './failures.js';

export const USER_SHELL = 'exec sh -s "$HOME"';

/** Writes its input to a new private file, whose path is the argument. A failed write removes the file. */
export const RECEIVE_FILE = `exec sh -c 'umask 077; set -C; cat >"$0" && exit; rm -f "$0"; exit 1'`;

/** Root skips sudo, which may not be installed. */
export const ROOT_SHELL = `exec sh -c '[ "$(id -u)" = 0 ] || exec sudo -H -n sh -s "$0"; exec sh -s "$0"' "$HOME"`;

/**
 * Reads the password and an empty line before the script. sudo does not read the password if it has cached credentials,
 * so the loop discards everything up to the empty line.
 */
export const ROOT_SHELL_WITH_PASSWORD = `exec sudo -H -S -p '' sh -c 'while IFS= read -r line && [ -n "$line" ]; do :; done; exec sh -s "$0"' "$HOME"`;

/** Gives sudo exactly one line. After a wrong password it would try further lines, which can lock the account. */
export const CHECK_PASSWORD = `exec sh -c 'head -n 1 | sudo -k -S -p "" sh -c :'`;

export function missingPassword(output: string, isInInventory: boolean): Unreachable {
  const source = byFrontEnd({
    action: `the ${optionNamed('become-password')}`,
    cli: `-K or ${bareOption('become-password')}`,
  });
  const fix = isInInventory
    ? `ansible_become_password could not be resolved to one line of text. Provide the Vault password or SOPS key, or pass the sudo password with ${source}`
    : `Provide the sudo password with ${source}, set ansible_become_password, or allow passwordless sudo (NOPASSWD)`;
  return unreachable(`Root access is required, but sudo failed. Output: ${output}`, `${fix}.`);
}

export function rejectedPassword(output: string, isFromInventory: boolean): Unreachable {
  const source = isFromInventory ? 'ansible_become_password' : 'the given password';
  return unreachable(`sudo failed with ${source}. Output: ${output}`, "Check the password and the user's sudo rules.");
}
