import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';

/**
 * Reads a file that ships with the bundle, such as a node script. `path` is relative to `src/` in the source tree and
 * to `dist/` in the bundle. It is resolved from this module's own URL, so the module must stay at the top of `src/`.
 * A missing file means a broken build, so it is not a UserError.
 */
export function asset(path: string): string {
  return readFileSync(new URL(`./${path}`, import.meta.url), 'utf8');
}

/** The directory that contains `dist` and `docs`, with a final slash. */
export function installationDirectory(): string {
  return `${dirname(dirname(fileURLToPath(import.meta.url)))}/`;
}

/** The words and paths in fleet-role's messages, one a line, in lower case. `npm run bundle` collects them. */
export function readOwnWords(): string {
  return readFileSync(`${installationDirectory()}dist/own-words.txt`, 'utf8');
}
