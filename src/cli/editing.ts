// What the commands that edit the working tree need in place of `invoke`.

import { tmpdir } from 'node:os';
import { basename, dirname } from 'node:path';
import type { Io, Operator } from '../commands/io.js';
import { UserError } from '../errors.js';
import { locate } from '../git/location.js';
import type { Repository } from '../git/repository.js';
import { maskSecret } from '../github/logger.js';
import type { CommitFiles } from '../inventory/paths.js';
import type { Logger } from '../log.js';
import type { Settings } from '../settings/settings.js';
import { Checkout } from './inventory-editor/checkout.js';

export function openCheckout({ repository }: Settings, command: string): Checkout {
  const { isLocal, at } = locate(repository, process.env);
  if (isLocal && basename(at) === '.git') return new Checkout(dirname(at), command);
  throw new UserError(
    `The ${command} command edits a git working tree. Run it in a clone of the repository that holds your inventory.`,
  );
}

export function quietIo(operator: Operator | undefined, logger: Logger): Io {
  return {
    ...operator,
    env: process.env,
    logger,
    signal: new AbortController().signal,
    temp: tmpdir(),
    mask: maskSecret,
    onSecretFiles: () => {},
    during: (_text, work) => work(),
    progress: () => {},
  };
}

/** The repository as it would be with these files in its working tree. */
export function withWorkTree(repository: Repository, files: CommitFiles): Repository {
  const workTree = async (): Promise<CommitFiles> => files;
  return new Proxy(repository, {
    get(target, key) {
      const value = key === 'workTree' ? workTree : Reflect.get(target, key);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}
