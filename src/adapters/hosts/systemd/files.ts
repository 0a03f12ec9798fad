// Reads and writes text files on a systemd host.

import { run } from '../remote/command.js';
import { remoteScript } from '../remote/script.js';
import type { Connection } from '../ssh/connection.js';
import { asPrivate, holdsSecret } from './config/secrets.js';
import type { TextFile } from './config/settings-files.js';
import { type Machine, ROLE_DIRECTORY } from './machine.js';

const PRINT_FUNCTIONS = remoteScript('adapters/hosts/systemd/print-files.sh');
export const DIGEST_SCRIPT = remoteScript('adapters/hosts/systemd/digest-file.sh');

export type ExistingFile = TextFile & { readonly text: string };
type FilesByPath = Map<string, ExistingFile>;

/** Runs a script that uses the functions of print-files.sh, and returns its entries in order. */
export async function collectEntries(
  connection: Connection,
  script: string,
  input?: readonly string[],
): Promise<readonly ExistingFile[]> {
  const output = await run(connection, PRINT_FUNCTIONS + script, input);
  return [...output.matchAll(ENTRY_LINE)].map(([, mode = '', data = '', path = '']) => ({
    path,
    mode,
    text: Buffer.from(data, 'base64').toString('utf8'),
  }));
}

export function byPath(entries: readonly ExistingFile[]): FilesByPath {
  return new Map(entries.map((entry) => [entry.path, entry]));
}

/** One line of print-files.sh: `MODE =BASE64 PATH`. Only a line feed ends it, as a path may hold a carriage return. */
const ENTRY_LINE = /(?<=^|\n)(\d+) =(\S*) ([^\n]+)/g;

/** The SHA-256 of a file, made on its host. Null if the path is free, and empty if it is not a regular file. */
export async function digestOfFile(connection: Connection, path: string): Promise<string | null> {
  const output = (await run(connection, DIGEST_SCRIPT, [path])).trim();
  return output === 'absent' ? null : output.slice(0, 64);
}

/** Missing files are omitted from the result. */
export async function readFiles(connection: Connection, paths: readonly string[]): Promise<FilesByPath> {
  if (paths.length === 0) return new Map();
  // A compromised host could answer with files that were not requested, so those are dropped.
  return byPath((await collectEntries(connection, 'texts', paths)).filter(({ path }) => paths.includes(path)));
}

/**
 * Replaces each file atomically. An existing file keeps its owner, and its mode unless the new one is private or holds
 * a secret. Contents are sent over standard input to keep secrets off the command line.
 */
async function writeFiles(connection: Connection, files: readonly TextFile[]): Promise<void> {
  const script = remoteScript('adapters/hosts/systemd/write-files.sh', { ROLE_DIRECTORY });
  const lines = files.map((file) => {
    const { path, mode, text } = holdsSecret(file.text ?? '') ? asPrivate(file) : file;
    const content = text === null ? '-' : `=${Buffer.from(text).toString('base64')}`;
    return `${mode} ${content} ${path}`;
  });
  await run(connection, script, lines);
}

export async function makePrivate(connection: Connection, paths: readonly string[]): Promise<void> {
  if (paths.length > 0) await run(connection, `tr '\\n' '\\0' | xargs -0 chmod go=`, paths);
}

/** Writes or deletes the files that differ, and reloads systemd if a unit changed. */
export async function ensureFiles({ connection, files }: Machine, wanted: readonly TextFile[]): Promise<void> {
  const changed = wanted.filter(({ path, text }) => (files.get(path)?.text ?? null) !== text);
  if (changed.length > 0) await writeFiles(connection, changed);
  if (changed.some(({ path }) => path.includes('/systemd/'))) await run(connection, 'systemctl daemon-reload');
}
