import * as core from '@actions/core';

/** Keys of the state that the runner passes from the main step to the post step. */
export const STATE = { secretFiles: 'secret-files', checkRun: 'check-run' } as const;

/** Does nothing outside a runner, where `@actions/core` would print the value. */
export function saveState(name: string, value: string): void {
  if (process.env.GITHUB_STATE) core.saveState(name, value);
}
