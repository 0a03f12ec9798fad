import * as core from '@actions/core';
import { loadToolkit } from '#adapters/github/toolkit.js';
import { actionFilesUrl, releaseFilesUrl, workflowUrls } from '#adapters/github/urls.js';
import { setManualRoot } from '#core/messages/manual.js';
import { APPLY_RUN, type CurrentWorkflow, setWorkflow } from '#core/messages/workflow-form.js';
import { changesHosts, MODES } from '#core/operations/command-properties.js';
import { STATE, saveState } from './state.js';

/** Runs the Action's main step. Returns the exit code. */
export async function runAction(): Promise<number> {
  await loadToolkit();
  setManualRoot(actionFilesUrl(process.env) ?? releaseFilesUrl() ?? '');
  setWorkflow(readWorkflow());
  const secretFiles: string[] = [];
  const { invoke } = await import('#engine/commands/invocation/invoke.js');
  return invoke({
    readInput: core.getInput,
    givenInputs: Object.keys(process.env).flatMap((name) => /^INPUT_(.+)/.exec(name)?.[1]?.toLowerCase() ?? []),
    onSecretFiles(paths) {
      secretFiles.push(...paths);
      saveState(STATE.secretFiles, JSON.stringify(secretFiles));
    },
    onCheckRun: (open) => saveState(STATE.checkRun, open === null ? '' : JSON.stringify(open)),
  });
}

function readWorkflow(): CurrentWorkflow | null {
  const urls = workflowUrls(process.env);
  const mode = MODES.find((each) => each === core.getInput('mode'));
  // A push runs an apply, and the inputs that a plan, a status or a drift check advises are meant for one.
  const run = mode !== undefined && changesHosts(mode) ? { mode, host: core.getInput('host') } : APPLY_RUN;
  return urls && { ...urls, run };
}
