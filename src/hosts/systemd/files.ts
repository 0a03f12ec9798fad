import type { Connection } from '../ssh/connection.js';
import { run } from './commands.js';
import type { Machine } from './machine.js';
import { ROLE_DIRECTORY } from './machine.js';
import type { TextFile } from './settings.js';

/** `say NAME` prints its input as one line: mode, base64, name. `texts` does so with the files whose paths it reads. */
const SAY = `say() { printf '%s =%s %s\\n' "$(stat -c %a "$1" 2>/dev/null || echo 0)" "$(base64 | tr -d '\\n')" "$1"; }
texts() { while IFS= read -r path; do [ ! -f "$path" ] || say "$path" <"$path"; done; }
`;

type Texts = Map<string, TextFile & { readonly text: string }>;

export async function ask(connection: Connection, script: string, input?: readonly string[]): Promise<Texts> {
  const files: Texts = new Map();
  for (const [, mode = '', data = '', path = ''] of (await run(connection, SAY + script, input)).matchAll(LINE)) {
    files.set(path, { path, mode, text: Buffer.from(data, 'base64').toString('utf8') });
  }
  return files;
}

const LINE = /^(\d+) =(\S*) (.+)$/gm;

/** The text files of these paths that are there. */
export async function readFiles(connection: Connection, paths: readonly string[]): Promise<Texts> {
  return paths.length === 0 ? new Map() : ask(connection, 'texts', paths);
}

/**
 * Writes files, each whole or not at all, with the mode and owner that it had. Their texts travel over standard input, so
 * that no secret stands on a command line.
 */
async function writeFiles(connection: Connection, files: readonly TextFile[]): Promise<void> {
  const script = `set -e
while read -r mode text path; do
  if [ "$text" = - ]; then
    rm -f "$path"
    case $path in *.service.d/* | ${ROLE_DIRECTORY}/*) rmdir "\${path%/*}" 2>/dev/null || true ;; esac
    continue
  fi
  path=$(readlink -m "$path")
  [ "$path" != /dev/null ] || { echo 'a unit of k3s is masked: run systemctl unmask for it' >&2; exit 1; }
  mkdir -p "\${path%/*}"
  new=$path.fleet-role
  (umask 077; if [ -f "$path" ]; then cp -p "$path" "$new"; else : >"$new"; chmod "$mode" "$new"; fi)
  printf %s "\${text#=}" | base64 -d >"$new"
  sync "$new"
  mv -f "$new" "$path"
  sync "\${path%/*}"
done`;
  const lines = files.map(({ path, mode, text }) => {
    return `${mode} ${text === null ? '-' : `=${Buffer.from(text).toString('base64')}`} ${path}`;
  });
  await run(connection, script, lines);
}

/** Makes files as they should be, and lets systemd read its units again where one of them changed. */
export async function ensureFiles({ connection, files }: Machine, wanted: readonly TextFile[]): Promise<void> {
  const changed = wanted.filter(({ path, text }) => (files.get(path)?.text ?? null) !== text);
  if (changed.length > 0) await writeFiles(connection, changed);
  if (changed.some(({ path }) => path.includes('/systemd/'))) await run(connection, 'systemctl daemon-reload');
}
