import { onTestFinished } from 'vitest';
import { setFrontEnd } from '#core/messages/option-names.js';
import { setWorkflow } from '#core/messages/workflow-form.js';

/** Words messages for the CLI until the current test ends. */
export function useCliWording(): void {
  setFrontEnd('cli');
  onTestFinished(() => setFrontEnd('action'));
}

export const FORM_URL = 'https://github.com/octo/fleet/actions/workflows/fleet-role.yml';

/** Words messages as a step of a workflow does, until the current test ends. */
export function useWorkflowWording(mode = 'apply', host = ''): void {
  const fileUrl = 'https://github.com/octo/fleet/blob/HEAD/.github/workflows/fleet-role.yml';
  setWorkflow({ formUrl: FORM_URL, fileUrl, run: { mode, host } });
  onTestFinished(() => setWorkflow(null));
}
