import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { locate } from '#adapters/git/location.js';
import { UserError } from '#core/messages/errors.js';
import type { Logger } from '#core/messages/logger.js';
import type { Options } from '#workstation/environment/options.js';
import { absolutePath, pathToRoot } from '#workstation/environment/paths.js';

/**
 * Converts `--inventory` and `--playbook-dir` to paths from the repository root, and returns the inputs that change.
 * In the directory `ansible`, for example, `-i hosts` becomes `ansible/hosts`. Without a `repository`, an inventory in
 * another working tree also selects that repository.
 * @param isShortOption true for `-i`, which prefers the current directory as in Ansible. The long options prefer the
 * repository root, like the Action's inputs.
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

    // Such a path may be from the root already, and then stays as it is.
    if (isPlainRelative(given)) {
      if (!existsSync(path)) continue;
      const isOutsideNamedRepository = repository !== '' && pathWithin(root, path) === null;
      if (isOutsideNamedRepository) continue;
      const fromRoot = root === undefined ? path : resolve(root, given);
      const isAmbiguous = fromRoot !== path && existsSync(fromRoot);
      const prefersCurrentDirectory = isShortOption && name === 'inventory';
      if (isAmbiguous && !prefersCurrentDirectory) {
        logger.warning(`--${name} ${given} selects ${fromRoot}. To select ${path}, pass its absolute path.`);
        continue;
      }
    }

    const rootOfPath = pathToRoot(path).at(-1);
    const isInOtherRepository = rootOfPath !== undefined && rootOfPath !== root;
    if (isInOtherRepository && name === 'inventory' && repository === '') {
      root = rootOfPath;
      resolved.repository = rootOfPath;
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

/** Whether a path is relative, and starts with neither `~` nor `..`. */
function isPlainRelative(path: string): boolean {
  return !isAbsolute(path) && !/^(?:~|\.\.)(?:\/|$)/.test(path);
}

/** Resolves the symbolic links among the parents, so that the path can be compared with the repository's real path. */
function withRealParent(path: string): string {
  return existsSync(dirname(path)) ? join(realpathSync(dirname(path)), basename(path)) : path;
}

/** The path from `root`, with slashes; null if it is outside. */
function pathWithin(root: string | undefined, path: string): string | null {
  if (root === undefined) return null;
  const names = relative(root, path).split(sep);
  return names[0] === '..' ? null : names.join('/') || '.';
}
