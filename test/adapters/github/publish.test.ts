import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { CheckRun } from '#adapters/github/check-run.js';
import { connectGitHub } from '#adapters/github/client.js';
import {
  checkRunOutput,
  type Destinations,
  publishFailure,
  publishReport,
  publishSkipped,
} from '#adapters/github/publish.js';
import type { RunReport } from '#core/report/run-report.js';
import { changeOf, clusterOf, clusterPlanOf, planOf, reportOf, stepOf } from '../../core/report/builders.js';
import { GitHubServer } from '../../helpers/github-server.js';
import { validPlan } from '../../helpers/plan-schema.js';
import { RecordingLogger } from '../../helpers/recording-logger.js';
import { useRunnerFiles } from '../../helpers/runner-files.js';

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

/** An apply that promotes node4 in one step. */
function applyOf(state: 'to-come' | 'running' | 'done', more: Partial<RunReport> = {}, name = 'staging'): RunReport {
  const steps = [stepOf(1, 'node4', { state })];
  const clusters = [clusterPlanOf({ cluster: clusterOf({ name }), changes: [changeOf('node4')], steps })];
  return reportOf(planOf({ mode: 'apply', observed: true, clusters }), more);
}

describe("the job's log", () => {
  test.each([
    { report: applyOf('done'), ending: /^info: Applied: Promote node4 to server\.[^\n]*$/ },
    {
      report: applyOf('to-come', { cancelled: true }),
      ending: /- To continue, run .*\n- .*commit\.\nerror: Cancelled\.$/,
    },
    { report: invalid(), ending: /\[unknown-role\] .*\nerror: inventory\.yml:7: boss is not a role\.$/ },
  ])('folds the report, and ends with $ending', async ({ report, ending }) => {
    vi.spyOn(logger, 'group').mockImplementation((name) => void logger.lines.push(`<${name}>`));
    await publishReport(report, false, destinations());
    const [, folded, rest] = logger.lines.join('\n').split(/^<(?:Full report|null)>\n/m);
    expect(folded).toContain('inventory.yml was read at');
    expect(rest).toMatch(ending);
  });
});

test('the title of an error without a report is its first sentence', async () => {
  const cause = `The repository cannot be fetched. ${'Check the token. '.repeat(20)}`;
  await publishFailure({ step: null, cause, fix: null }, destinations());
  expect(server.checkRuns).toMatchObject([{ title: 'The repository cannot be fetched.' }]);
});

describe("an earlier run's check run that is still in progress", () => {
  const running = { isFinished: false };
  test.each([
    { when: 'it had taken steps', earlier: applyOf('running', running), status: 'completed' },
    { when: 'it waits for the lock', earlier: applyOf('to-come', running), status: 'in_progress' },
    { when: 'it changes another cluster', earlier: applyOf('running', running, 'other'), status: 'in_progress' },
    { when: 'it has reported since', earlier: applyOf('running', running), reports: true, status: 'in_progress' },
    { when: 'this run fails', earlier: applyOf('running', running), cancelled: true, status: 'in_progress' },
  ])('is $status if $when', async ({ earlier, reports, cancelled = false, status }) => {
    const [first, later] = [destinations(), destinations()];
    await first.checkRun?.open(checkRunOutput(earlier, null));
    await later.checkRun?.open({ title: 'Started', summary: 'Started' });
    if (reports) await first.checkRun?.open(checkRunOutput(applyOf('done', running), null));
    await publishReport(applyOf('done', { cancelled }), false, later);
    expect(server.checkRuns.map((run) => run.status)).toEqual([status, 'completed']);
    expect(server.violations).toEqual([]);
  });
});
