import { rm } from 'node:fs/promises';
import { temporaryFolder } from './temporary.js';

// Node.js spends about a quarter of the bundle's start on compiling it. The processes of one test run share that work.

/** Vitest's global setup. The workers, and the programs that they start, inherit the variable. */
export async function setup(): Promise<(() => Promise<void>) | undefined> {
  if (process.env.NODE_COMPILE_CACHE !== undefined) return undefined;
  const folder = await temporaryFolder('compiled');
  process.env.NODE_COMPILE_CACHE = folder;
  return () => rm(folder, { recursive: true, force: true });
}

/** The variable, for a process that gets a clean environment. */
export function compileCache(): Readonly<Record<string, string>> {
  const { NODE_COMPILE_CACHE } = process.env;
  return NODE_COMPILE_CACHE === undefined ? {} : { NODE_COMPILE_CACHE };
}
