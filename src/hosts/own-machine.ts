import { mkdtempSync, rmSync } from 'node:fs';
import { hostname } from 'node:os';
import { resolve } from 'node:path';
import { type Known, known, unknown } from '../state/observation.js';
import { describeFailure, quote } from './remote-command.js';
import type { Connection } from './ssh/connection.js';

const MARKER_SECONDS = 30;

/**
 * Whether a connection leads to the machine that fleet-role runs on: one that has its hostname, and sees a directory
 * that was just created here. Cloned machines share the former, and those with NFS homes the latter.
 */
export async function isOwnMachine(connection: Connection, temp: string): Promise<Known<boolean>> {
  // The login user may not be able to enter a runner's own directory, and a service may have a private /tmp.
  const markers = [...new Set([temp, '/tmp'])].flatMap((parent) => {
    try {
      return mkdtempSync(resolve(parent, 'fleet-role-marker-'));
    } catch {
      return [];
    }
  });
  if (markers.length === 0) return unknown(`neither ${temp} nor /tmp is writable`);
  const seesMarker = markers.map((path) => `[ -d ${quote(path)} ]`).join(' || ');
  try {
    const result = await connection.run(`if ${seesMarker}; then uname -n; fi`, '', MARKER_SECONDS);
    return result.kind === 'done' ? known(result.stdout.trim() === hostname()) : unknown(describeFailure(result));
  } finally {
    for (const path of markers) rmSync(path, { recursive: true, force: true });
  }
}
