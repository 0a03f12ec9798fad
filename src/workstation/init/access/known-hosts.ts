// Builds the workflow's list of host keys from those that the user's ssh trusts. Nothing is taken from the network,
// where another machine may answer at a node's address.

import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { absolutePath } from '#workstation/environment/paths.js';
import type { InitSession } from '../session.js';
import { effectiveSettings, type Login } from './logins.js';

/** The name under which ssh looks for a host's key. */
export function knownHostName(host: string, port: number): string {
  return (port === 22 ? host : `[${host}]:${port}`).toLowerCase();
}

/**
 * Replaces the entries of `logins` in the `stored` list. All others stay, because a host may be asleep, or may have left
 * the inventory in a commit that is not applied yet.
 * @param logins only those that have just succeeded, so that an outdated workstation cannot replace a right key.
 */
export async function updateKnownHosts(
  { io, settings }: InitSession,
  logins: readonly Login[],
  stored: string,
): Promise<{ readonly text: string; readonly missing: readonly Login[] }> {
  // `planAccess` has asked ssh only about the nodes, and without the workflow's user, on which these files may depend.
  const effective = await effectiveSettings(logins, io);
  const lines = new Set(stored.split('\n').map((line) => line.trim()));
  const missing: Login[] = [];
  using directory = mkdtempDisposableSync(join(io.temp, 'fleet-role-'));
  const [storedFile, givenFile] = [join(directory.path, 'stored'), join(directory.path, 'given')];
  writeFileSync(storedFile, stored);
  writeFileSync(givenFile, settings.sshKnownHosts ?? '');
  for (const [login, local] of effective) {
    const name = knownHostName(login.connection.host, login.connection.port);
    const trusted = findTrusted(local, settings.sshKnownHosts === null ? null : givenFile).map((line) =>
      line.replace(
        /^(@\S+\s+)?\S+\s+(\S+)\s+(\S+).*/,
        (_, marker = '', type, key) => `${marker}${name} ${type} ${key}`,
      ),
    );
    const earlier = findEntries(name, [storedFile]);
    if (trusted.length === 0 && earlier.length === 0) missing.push(login);
    if (trusted.length === 0) continue;
    // A line with a marker, a list or a pattern may serve other hosts too.
    for (const line of earlier) if (/^[^@,*?\s]+\s/.test(line) && !trusted.includes(line)) lines.delete(line);
    for (const line of trusted) lines.add(line);
  }
  return { text: [...lines].join('\n').trim(), missing };
}

/** `local` is the output of `ssh -G`, which puts spaces between paths without quoting them. */
function findTrusted(local: ReadonlyMap<string, string>, givenFile: string | null): readonly string[] {
  const paths = `${givenFile ?? local.get('userknownhostsfile')} ${local.get('globalknownhostsfile')}`;
  const files = paths.split(/ (?=[/~]|none$)/).map((path) => absolutePath(path));
  const alias = local.get('hostkeyalias');
  const host = local.get('hostname') ?? '';
  const entries = findEntries(alias ?? knownHostName(host, Number(local.get('port'))), files);
  // On another port than 22, ssh also accepts an entry without a port.
  return entries.length > 0 || alias !== undefined ? entries : findEntries(host, files);
}

/** ssh-keygen also finds hashed names, patterns, certificate authorities and revoked keys. */
function findEntries(name: string, files: readonly string[]): readonly string[] {
  const outputs = files.map((file) => spawnSync('ssh-keygen', ['-F', name, '-f', file], { encoding: 'utf8' }).stdout);
  return outputs.join('\n').match(/(?<=^[ \t]*)[^#\s].*\S/gm) ?? [];
}
