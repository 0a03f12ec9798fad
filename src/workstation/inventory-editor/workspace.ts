// What `init`, `move` and `export` share. They edit the operator's working tree and publish no report, so they do not
// run through `invoke` as the other commands do.

import { tmpdir } from 'node:os';
import { basename, dirname } from 'node:path';
import { locate } from '#adapters/git/location.js';
import type { Repository } from '#adapters/git/repository.js';
import { maskSecret } from '#adapters/github/logger.js';
import type { FindInputs } from '#core/fleet/read-fleet.js';
import type { CommitFiles } from '#core/inventory/paths.js';
import { UserError } from '#core/messages/errors.js';
import type { Logger } from '#core/messages/logger.js';
import type { Settings } from '#core/settings/settings.js';
import { withRepository } from '#engine/commands/invocation/dispatch.js';
import { audienceOf, type Io, type Operator } from '#engine/commands/invocation/io.js';
import { createSops } from '#engine/revisions/secrets/decrypt-sops.js';
import { Checkout } from './checkout.js';
import { type Project, readProject } from './project.js';

/** The operator's clone, and what a command needs to read it. */
export interface Workspace {
  readonly settings: Settings;
  readonly io: Io;
  /** Reads and writes the files on disk, including those that git ignores. */
  readonly checkout: Checkout;
  /** Reads commits and the working tree as a plan does. */
  readonly repository: Repository;
}

/**
 * Opens the operator's clone for the duration of `work`.
 * @param command the name of the command, for messages.
 * @throws UserError if the repository has no working tree on this machine.
 */
export async function withWorkspace<T>(
  command: string,
  settings: Settings,
  operator: Operator | undefined,
  logger: Logger,
  work: (workspace: Workspace) => Promise<T>,
): Promise<T> {
  const checkout = openCheckout(settings, command);
  const io = createQuietIo(operator, logger);
  return withRepository(settings, io, (repository) => work({ settings, io, checkout, repository }));
}

/** The inputs that select and decrypt the inventory. The operator's own files may use any SOPS key service. */
export function inventoryInputs({ settings, io }: Workspace): FindInputs {
  return { ...settings, sops: createSops({ env: io.env, temp: io.temp, isTrusted: true }) };
}

/** @throws UserError with the inventory's errors. */
export async function readWorkspaceProject(workspace: Workspace): Promise<Project> {
  const { checkout, repository, io } = workspace;
  return readProject(checkout, await repository.workTree(), inventoryInputs(workspace), audienceOf(io));
}

function openCheckout({ repository }: Settings, command: string): Checkout {
  const { isLocal, at } = locate(repository, process.env);
  if (isLocal && basename(at) === '.git') return new Checkout(dirname(at), command);
  throw new UserError(
    `The ${command} command edits a git working tree. Run it in a clone of the repository that holds your inventory.`,
  );
}

/** An `Io` that shows no progress and is never cancelled. */
function createQuietIo(operator: Operator | undefined, logger: Logger): Io {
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
