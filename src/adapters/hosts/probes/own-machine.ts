import { randomUUID } from 'node:crypto';
import { mkdirSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { type Known, known, unknown } from '#core/state/observed/known.js';
import { describeFailure } from '../remote/command.js';
import { remoteScript } from '../remote/script.js';
import type { Connection } from '../ssh/connection.js';

const MARKER_SECONDS = 30;

/**
 * Where the marker directories are created. A runner's own temporary directory may be closed to the login user, or
 * shared with other hosts over NFS, and these two are neither. Both are tried, because a systemd service may have a
 * private /tmp, and macOS has no /dev/shm.
 */
const PUBLIC_DIRECTORIES = ['/tmp', '/dev/shm'];

/**
 * Whether a connection leads to the machine that fleet-role runs on. That is the case if the host sees a directory that
 * was just created here.
 */
export async function isOwnMachine(connection: Connection): Promise<Known<boolean>> {
  const markers = PUBLIC_DIRECTORIES.flatMap((parent) => {
    const path = resolve(parent, `fleet-role-${randomUUID()}`);
    try {
      mkdirSync(path, { mode: 0o700 });
      return path;
    } catch {
      return [];
    }
  });
  if (markers.length === 0) return unknown('/tmp is not writable where fleet-role runs');
  try {
    const script = remoteScript('adapters/hosts/probes/own-machine.sh');
    const result = await connection.run(script, markers.join('\n'), MARKER_SECONDS);
    return result.kind === 'done' ? known(result.stdout.trim() !== '') : unknown(describeFailure(result));
  } finally {
    for (const path of markers) rmSync(path, { recursive: true, force: true });
  }
}
