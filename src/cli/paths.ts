import { existsSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { UserError } from '../errors.js';
import { locate } from '../git/location.js';
import type { Logger } from '../log.js';
import type { Options } from './arguments.js';

/** Also expands `~`, which shells leave alone in `--option=~/file`. */
export function absolutePath(path: string, directory = process.cwd()): string {
  return resolve(directory, path.replace(/^~(?=\/|$)/, homedir));
}

/** A path and its parents up to the root of its git working tree; empty if it is in none. */
export function pathToRoot(path: string): readonly string[] {
  if (existsSync(join(path, '.git'))) return [path];
  const parents = path === dirname(path) ? [] : pathToRoot(dirname(path));
  return parents.length === 0 ? [] : [path, ...parents];
}

/**
 * Converts the inventory and playbook paths to paths from the repository root. Without a `repository`, an inventory in
 * another working tree selects that repository. `isShortOption` is true for `-i`, which prefers the current directory
 * as in Ansible. The long options prefer the repository root, like the Action's inputs.
 */
export function resolvePaths(options: Options, repository: string, isShortOption: boolean, logger: Logger): Options {
  const { isLocal, at } = locate(repository || null, process.env);
  if (!isLocal) return {};
  let root = basename(at) === '.git' ? realpathSync(dirname(at)) : undefined;
  const resolved: Record<string, string> = {};
  for (const name of ['inventory', 'playbook-dir']) {
    const given = options[name];
    if (!given) continue;
    const path = withRealParent(absolutePath(given));
    if (!isAbsolute(given) && !/^(?:~|\.\.)(?:\/|$)/.test(given)) {
      if (!existsSync(path) || (repository !== '' && pathWithin(root, path) === null)) continue;
      const fromRoot = root === undefined ? path : resolve(root, given);
      if (fromRoot !== path && existsSync(fromRoot) && !(isShortOption && name === 'inventory')) {
        logger.warning(`--${name} ${given} selects ${fromRoot}. To select ${path}, pass its absolute path.`);
        continue;
      }
    }
    const ownRoot = pathToRoot(path).at(-1);
    if (name === 'inventory' && repository === '' && ownRoot !== undefined && ownRoot !== root) {
      root = ownRoot;
      resolved.repository = ownRoot;
    }
    const inRepository = pathWithin(root, path);
    if (inRepository === null) {
      throw new UserError(
        `${path} is not in ${root ?? 'a git repository'}. fleet-role compares commits, so --${name} must be in the fleet repository.`,
      );
    }
    resolved[name] = inRepository;
  }
  return resolved;
}

function withRealParent(path: string): string {
  return existsSync(dirname(path)) ? join(realpathSync(dirname(path)), basename(path)) : path;
}

function pathWithin(root: string | undefined, path: string): string | null {
  if (root === undefined) return null;
  const names = relative(root, path).split(sep);
  return names[0] === '..' ? null : names.join('/') || '.';
}
