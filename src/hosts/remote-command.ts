import { firstLine } from './output.js';
import { redactSecrets } from './redact.js';
import type { Result } from './ssh/connection.js';

export const NODE_PASSWORD = '/etc/rancher/node/password';
/** The file in the data directory that tells the collection's start scripts how much of the server role to run. */
export const REGRADE_LEVEL = 'regrade-level';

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
      const lines = redactSecrets(result.stderr)
        .split('\n')
        .filter((line) => line.trim() !== '');
      return firstLine(lines.at(-1) ?? '') || `the command exited with status ${result.code}`;
    }
  }
}

/** `vacate PATH` gives an existing PATH a numeric suffix. `set_aside FROM TO` moves FROM without overwriting TO. */
export const DIRECTORY_FUNCTIONS = `is_there() { [ -e "$1" ] || [ -L "$1" ]; }
is_mount() { grep -qsF " $(pwd -P | sed 's/ /\\\\040/g')/$1 " /proc/self/mountinfo; }
vacate() {
  number=1
  while is_there "$1.$number"; do number=$((number + 1)); done
  ! is_there "$1" || mv "$1" "$1.$number"
}
set_aside() { ! is_there "$1" || { mkdir -p "$(dirname "$2")" && vacate "$2" && mv "$1" "$2"; }; }`;

/**
 * Renames the datastore, certificates and credentials in `$1`, the k3s `server` directory, to `*.demoted`. Earlier
 * backups get a numeric suffix. Nothing is deleted.
 *
 * A mount point or link stays in place: its content moves to a subdirectory on the same disk, and `*.demoted` links to
 * that. What identifies a datastore moves last, so that an interrupted step is planned again.
 */
export const SET_DATASTORE_ASIDE = `${DIRECTORY_FUNCTIONS}
cd "$1" 2>/dev/null || exit 0
set_aside "$(dirname "$1")/${REGRADE_LEVEL}" "$(dirname "$1")/${REGRADE_LEVEL}.demoted" || exit 1
for folder in tls cred db; do
  if [ ! -L "$folder" ] && ! is_mount "$folder"; then
    set_aside "$folder" "$folder.demoted" || exit 1
    continue
  fi
  ls "$folder/" | grep -qvx 'lost+found' || continue
  backup=$(mktemp -d "$folder/.demoted.XXXXXX") && vacate "$folder.demoted" && ln -s "$backup" "$folder.demoted" || exit 1
  for entry in "$folder"/*; do
    case \${entry##*/} in lost+found | state.db | etcd) ;; *) mv "$entry" "$backup/" || exit 1 ;; esac
  done
  for entry in state.db etcd; do set_aside "$folder/$entry" "$backup/$entry" || exit 1; done
done`;
