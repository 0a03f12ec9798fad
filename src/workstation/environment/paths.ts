import { existsSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';

/** Also expands `~`, which shells leave alone in `--option=~/file`. */
export function absolutePath(path: string, directory = process.cwd()): string {
  return resolve(directory, path.replace(/^~(?=\/|$)/, homedir));
}

export function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}

/** A path and its parents up to the root of its git working tree; empty if it is in none. */
export function pathToRoot(path: string): readonly string[] {
  if (existsSync(join(path, '.git'))) return [path];
  const parents = path === dirname(path) ? [] : pathToRoot(dirname(path));
  return parents.length === 0 ? [] : [path, ...parents];
}
