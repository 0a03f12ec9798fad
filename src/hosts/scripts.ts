import { firstLine } from './output.js';
import type { Result } from './ssh/connection.js';

/** One word of sh, whatever is in it. */
export function quote(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}

/** Why a command on a host is not done, in one line without a full stop; null when it is. */
export function failureOf(result: Result): string | null {
  switch (result.kind) {
    case 'done':
      return null;
    case 'unreachable':
      return result.message.replace(/\.$/, '');
    case 'timed-out':
      return `it was not done within ${result.seconds} seconds`;
    case 'exited': {
      // Programs tell their progress first and what went wrong last.
      const lines = result.stderr.split('\n').filter((line) => line.trim() !== '');
      return firstLine(lines.at(-1) ?? '') || `it ended with status ${result.code}`;
    }
  }
}

/**
 * sh with k3s's `server` directory as its `$1`: everything that k3s would start a server from is moved, and nothing
 * deleted. What was set aside before gets a number first.
 */
export const SET_DATASTORE_ASIDE = `cd "$1" 2>/dev/null || exit 0
for folder in db tls cred; do
  [ -e "$folder" ] || continue
  number=1
  while [ -e "$folder.demoted.$number" ]; do number=$((number + 1)); done
  [ ! -e "$folder.demoted" ] || mv "$folder.demoted" "$folder.demoted.$number" || exit 1
  mv "$folder" "$folder.demoted" || exit 1
done`;
