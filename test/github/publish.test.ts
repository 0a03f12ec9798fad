import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { CheckRun } from '../../src/github/check-run.js';
import { connectGitHub } from '../../src/github/client.js';
import { type Destinations, publishFailure, publishReport, publishSkipped } from '../../src/github/publish.js';
import type { RunReport } from '../../src/report/run-report.js';
import { GitHubServer } from '../helpers/github-server.js';
import { validPlan } from '../helpers/plan-schema.js';
import { RecordingLogger } from '../helpers/recording-logger.js';
import { useRunnerFiles } from '../helpers/runner-files.js';
import { clusterOf, clusterPlanOf, planOf, reportOf } from '../report/builders.js';

let server: GitHubServer;
let logger: RecordingLogger;
beforeAll(async () => {
  server = await GitHubServer.start();
});
afterAll(() => server.close());
const files = useRunnerFiles();
beforeEach(() => {
  server.reset();
  logger = new RecordingLogger();
  vi.stubEnv('GITHUB_ACTIONS', 'true');
});

/** A null token disables the check run. */
function destinations(token: string | null = 'full-token'): Destinations {
  const location = {
    owner: 'acme',
    repo: 'fleet',
    name: 'fleet-role apply',
    headSha: '3'.repeat(40),
    detailsUrl: null,
  };
  const checkRun =
    token === null
      ? null
      : new CheckRun(connectGitHub(token, { baseUrl: server.url, throttle: false }), location, logger);
  return { checkRun, logger, terminal: { columns: 100, colours: false }, docs: null };
}

const cluster = clusterOf({
  valid: false,
  problems: [{ code: 'unknown-role', message: 'boss is not a role', file: 'inventory.yml', line: 7, hosts: ['node1'] }],
});
const invalid = (more: Partial<RunReport> = {}): RunReport =>
  reportOf(planOf({ clusters: [clusterPlanOf({ cluster })] }), more);

describe('publishReport', () => {
  test('reports the same result in the check run, outputs, job summary and exit code', async () => {
    const verdict = await publishReport(invalid(), true, destinations());
    expect(verdict).toMatchObject({ result: 'refused', exitCode: 1, conclusion: 'failure' });
    expect(server.checkRuns).toMatchObject([
      { conclusion: 'failure', annotations: [{ path: 'inventory.yml', start_line: 7, title: 'unknown-role' }] },
    ]);
    expect(files.outputs).toMatchObject({ result: 'refused', 'check-run-url': expect.stringContaining('/runs/') });
    expect(validPlan(files.outputs.plan).clusters[0]?.problems).toHaveLength(1);
    expect(files.summary).toContain('boss is not a role');
    expect(server.violations).toEqual([]);
  });

  test('writes annotations to the log if there is no check run', async () => {
    await publishReport(invalid(), true, destinations('read-token'));
    expect(files.outputs['check-run-url']).toBe('');
    expect(logger.lines).toContain('error: boss is not a role');
  });

  test('omits annotations for an inventory in another repository', async () => {
    await publishReport(invalid(), false, destinations());
    expect(server.checkRuns).toMatchObject([{ annotations: [] }]);
  });

  test('cancels the check run of a cancelled run', async () => {
    const verdict = await publishReport(reportOf(planOf(), { cancelled: true }), true, destinations());
    expect(verdict).toMatchObject({ result: 'failed', exitCode: 1 });
    expect(server.checkRuns).toMatchObject([{ conclusion: 'cancelled' }]);
  });
});

test('a failure to write outputs fails the existing check run', async () => {
  const all = destinations();
  vi.stubEnv('GITHUB_OUTPUT', '/nowhere/output');
  await expect(publishReport(reportOf(planOf()), true, all)).rejects.toThrow('Missing file');
  vi.stubEnv('GITHUB_OUTPUT', '');
  await publishFailure({ step: null, cause: 'The disk is full.', fix: null }, all);
  expect(server.checkRuns).toMatchObject([{ status: 'completed', conclusion: 'failure' }]);
});

test('a failure before there is a plan sets every output', async () => {
  await publishFailure({ step: null, cause: 'Bad input.', fix: null }, destinations(null));
  expect(files.outputs).toMatchObject({ result: 'failed', changed: 'false', plan: '', 'failure-reason': 'Bad input.' });
  expect(logger.lines).toEqual(['error: Bad input.']);
});

test('a skipped event is reported as unchanged', async () => {
  await publishSkipped('pull request 7 is closed', destinations(null));
  expect(files.outputs).toMatchObject({ result: 'unchanged', changed: 'false', plan: '' });
  expect(files.summary).toContain('Nothing to do: pull request 7 is closed.');
});
