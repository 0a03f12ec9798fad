// `@actions/core` imports a whole HTTP client, which takes longer to load than Node.js takes to start. A command in a
// terminal has no use for the package, so the front ends load it only where a runner reads their output.

import type * as Core from '@actions/core';

let loaded: typeof Core | undefined;

export async function loadToolkit(): Promise<void> {
  loaded ??= await import('@actions/core');
}

/** Whether this process has a runner's log, outputs or job summary to write to. */
export function needsToolkit(): boolean {
  return ['GITHUB_ACTIONS', 'GITHUB_OUTPUT', 'GITHUB_STEP_SUMMARY'].some((name) => process.env[name]);
}

export function toolkit(): typeof Core {
  if (loaded === undefined) throw new Error('loadToolkit has not been called');
  return loaded;
}
