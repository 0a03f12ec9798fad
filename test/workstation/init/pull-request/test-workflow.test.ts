import { expect, onTestFinished, test, vi } from 'vitest';
import { testWorkflow } from '#workstation/init/pull-request/test-workflow.js';
import * as workflowRuns from '#workstation/init/pull-request/workflow-runs.js';
import { DEFAULT_NAMES as names } from '#workstation/init/workflow/workflow-names.js';
import * as print from '#workstation/terminal/print.js';

test.each([
  ['has no check run', async () => [], [expect.stringContaining('The job left no report')]],
  ['has check runs that the token cannot read', () => Promise.reject(new Error('HTTP 403')), []],
])('a failed plan that %s is explained only as far as init knows', async (_, list, expected) => {
  onTestFinished(() => vi.restoreAllMocks());
  vi.spyOn(workflowRuns, 'awaitPlan').mockResolvedValue({ conclusion: 'failure', html_url: 'URL' });
  const say = vi.spyOn(print, 'say').mockReturnValue();
  const session = { checkout: { git: () => '', originName: () => '' }, progress: { during: (_, work) => work() } };
  const workflow = { names, spec: { action: 'octo/fleet-role@v1' } };
  await expect(testWorkflow(session, workflow, {}, { github: { list } }, [])).rejects.toThrow('The plan failed: URL');
  expect(say.mock.calls.flat()).toEqual(expected);
});
