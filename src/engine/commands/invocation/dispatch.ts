import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { openRepository, type Repository } from '#adapters/git/repository.js';
import type { RunContext } from '#adapters/github/events.js';
import type { Mode } from '#core/operations/command-properties.js';
import type { RunReport } from '#core/report/run-report.js';
import type { Settings } from '#core/settings/settings.js';
import { apply } from '../apply.js';
import { drain } from '../drain.js';
import { drift } from '../drift.js';
import { explain } from '../explain.js';
import { plan } from '../plan.js';
import { purgeKeys } from '../purge-keys.js';
import { recover } from '../recover.js';
import { rejoin } from '../rejoin.js';
import { restart } from '../restart.js';
import { status } from '../status.js';
import { uncordon } from '../uncordon.js';
import { upgrade } from '../upgrade.js';
import { withConfidentialOutput } from './confidential-output.js';
import { type CommandContext, createContext } from './context.js';
import type { Io } from './io.js';

const HANDLERS: Readonly<Record<Mode, (context: CommandContext) => RunReport | Promise<RunReport>>> = {
  plan,
  apply,
  rejoin,
  recover,
  restart,
  upgrade,
  drain,
  uncordon,
  'purge-keys': purgeKeys,
  drift,
  status,
  explain,
};

/**
 * Opens the fleet repository and runs the command that `event.mode` selects. Host failures are part of the report.
 * @throws UserError if an input is invalid or the head commit cannot be read.
 */
export function run(settings: Settings, event: RunContext, io: Io): Promise<RunReport> {
  return withRepository(settings, io, async (repository) =>
    withConfidentialOutput(await createContext(settings, event, io, repository), HANDLERS[event.mode]),
  );
}

/** Runs `work` with the fleet repository, then deletes anything that was fetched. */
export async function withRepository<T>(
  settings: Settings,
  io: Io,
  work: (repository: Repository) => Promise<T>,
): Promise<T> {
  const repository = openRepository({
    repository: settings.repository,
    token: settings.token,
    environment: io.env,
    makeFolder() {
      const folder = mkdtempSync(join(io.temp, 'fleet-role-git-'));
      io.onSecretFiles([folder]);
      return folder;
    },
    mask: io.mask,
    logger: io.logger,
    signal: io.signal,
  });
  try {
    return await work(repository);
  } finally {
    await repository.close();
  }
}
