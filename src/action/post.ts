// The entry point of the post step. The runner also starts that step if the main step was cancelled before it could save
// any state, so it must not depend on that state to tell the two steps apart. It imports no command.

import * as core from '@actions/core';
import { closeAbandonedCheckRun } from '#adapters/github/abandoned-check-run.js';
import { maskSecret, processLogger } from '#adapters/github/logger.js';
import { loadToolkit } from '#adapters/github/toolkit.js';
import { removeDirectory } from '#adapters/os/remove-directory.js';
import { messageOf } from '#core/messages/errors.js';
import { listSecretInputs } from '#core/settings/secret-inputs.js';
import { STATE } from './state.js';

/** Removes key files and closes the check run in case the main step was killed. Never fails the job. */
async function cleanUp(): Promise<void> {
  for (const secret of listSecretInputs(core.getInput)) maskSecret(secret);
  const logger = processLogger();
  for (const path of JSON.parse(core.getState(STATE.secretFiles) || '[]') as string[]) {
    try {
      await removeDirectory(path);
    } catch (error) {
      logger.warning(`Cannot remove ${path}: ${messageOf(error)}. Delete it from the runner manually.`);
    }
  }
  const checkRun = core.getState(STATE.checkRun);
  if (checkRun === '') return;
  const { connectGitHub } = await import('#adapters/github/client.js');
  await closeAbandonedCheckRun(connectGitHub(core.getInput('token'), { logger }), JSON.parse(checkRun), logger);
}

// A lost runner closes these pipes, and the key files must still be removed.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});
await loadToolkit();
await cleanUp();
