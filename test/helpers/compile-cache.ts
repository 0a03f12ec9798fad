import { rm } from 'node:fs/promises';
import { temporaryFolder } from './temporary.js';

// Node.js spends about a quarter of the bundle's start on compiling it. The processes of one test run share that work.

/**
 * Vitest's global setup. The workers inherit the variable. It is not NODE_COMPILE_CACHE, because a worker would write
 * its own cache when it exits, after the folder has been removed.
 */
export async function setup(): Promise<() => Promise<void>> {
  const folder = await temporaryFolder('compiled');
  process.env.FLEET_ROLE_COMPILE_CACHE = folder;
  return () => rm(folder, { recursive: true, force: true });
}

/** The environment that makes a process use the cache. Empty outside Vitest. */
export function compileCache(): Readonly<Record<string, string>> {
  const folder = process.env.FLEET_ROLE_COMPILE_CACHE;
  return folder === undefined ? {} : { NODE_COMPILE_CACHE: folder };
}
