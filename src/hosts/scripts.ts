import { firstLine } from './output.js';
import type { Result } from './ssh/connection.js';

/** Quotes any text as a single shell word. */
export function quote(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}

/** Describes a failed command in one line without a full stop. */
export function describeFailure(result: Exclude<Result, { kind: 'done' }>): string {
  switch (result.kind) {
    case 'unreachable':
      return result.message.replace(/\.$/, '');
    case 'timed-out':
      return `the command timed out after ${result.seconds} seconds`;
    case 'exited': {
      // The error usually follows the progress output.
      const lines = result.stderr.split('\n').filter((line) => line.trim() !== '');
      return firstLine(lines.at(-1) ?? '') || `the command exited with status ${result.code}`;
    }
  }
}

/**
 * Renames the datastore, certificates and credentials in `$1`, the k3s `server` directory, to `*.demoted`. Earlier
 * backups get a numeric suffix. Nothing is deleted.
 */
export const SET_DATASTORE_ASIDE = `cd "$1" 2>/dev/null || exit 0
for folder in db tls cred; do
  [ -e "$folder" ] || continue
  number=1
  while [ -e "$folder.demoted.$number" ]; do number=$((number + 1)); done
  [ ! -e "$folder.demoted" ] || mv "$folder.demoted" "$folder.demoted.$number" || exit 1
  mv "$folder" "$folder.demoted" || exit 1
done`;
