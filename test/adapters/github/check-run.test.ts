import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { closeAbandonedCheckRun, type OpenCheckRun } from '#adapters/github/abandoned-check-run.js';
import { CheckRun, type CheckRunOutput, type FinalReport } from '#adapters/github/check-run.js';
import { connectGitHub } from '#adapters/github/client.js';
import type { Annotation } from '#core/report/formats/annotations.js';
import { GitHubServer } from '../../helpers/github-server.js';
import { RecordingLogger } from '../../helpers/recording-logger.js';

const SHA = '3333333333333333333333333333333333333333';
const PAGE = 'https://github.com/acme/fleet/actions/runs/1/attempts/2';
const OUTPUT: CheckRunOutput = { title: 'Planned: 2 steps', summary: '**Planned**' };

let server: GitHubServer;
let logger: RecordingLogger;
let open: OpenCheckRun | null;

beforeAll(async () => {
  server = await GitHubServer.start();
});
afterAll(() => server.close());
beforeEach(() => {
  server.reset();
  logger = new RecordingLogger();
  open = null;
});
afterEach(() => {
  vi.useRealTimers();
  expect(server.violations).toEqual([]);
});

function checkRun(token = 'full-token'): CheckRun {
  const location = { owner: 'acme', repo: 'fleet', name: 'fleet-role apply', headSha: SHA, detailsUrl: PAGE };
  return new CheckRun(connectGitHub(token, { baseUrl: server.url, throttle: false }), location, logger, (state) => {
    open = state;
  });
}

function finalOf(annotations = 0, conclusion: FinalReport['conclusion'] = 'success'): FinalReport {
  const list = Array.from({ length: annotations }, (_, at): Annotation => {
    return { path: 'inventory.yml', line: at + 1, level: 'warning', title: `title ${at}`, message: `message ${at}` };
  });
  return { output: OUTPUT, annotations: list, conclusion };
}

const methods = (): string[] => server.requests.map(({ method }) => method);

test('closing an unopened check run creates it with its annotations', async () => {
  const run = checkRun();
  await run.close(finalOf(1));
  expect(server.requests.map(({ method, body }) => [method, body])).toEqual([
    [
      'POST',
      {
        name: 'fleet-role apply',
        head_sha: SHA,
        details_url: PAGE,
        status: 'completed',
        conclusion: 'success',
        output: {
          ...OUTPUT,
          annotations: [
            {
              path: 'inventory.yml',
              start_line: 1,
              end_line: 1,
              annotation_level: 'warning',
              title: 'title 0',
              message: 'message 0',
            },
          ],
        },
      },
    ],
  ]);
  expect(run.url).toBe(`https://github.com/acme/fleet/runs/${server.checkRuns[0]?.id}`);
  expect(logger.lines).toEqual([]);
});

test.each([
  [50, 1],
  [51, 2],
  [130, 3],
])('%i annotations are sent in %i requests of at most 50', async (count, requests) => {
  await checkRun().close(finalOf(count));
  expect(server.requests).toHaveLength(requests);
  expect(server.checkRuns).toMatchObject([{ status: 'completed', conclusion: 'success', title: OUTPUT.title }]);
  expect(server.checkRuns[0]?.annotations.map(({ start_line }) => start_line)).toEqual(
    Array.from({ length: count }, (_, at) => at + 1),
  );
});

describe('an open check run', () => {
  test('is saved for the post step until it is closed', async () => {
    const run = checkRun();
    await run.open(OUTPUT);
    expect(server.checkRuns).toMatchObject([{ status: 'in_progress', conclusion: null, title: OUTPUT.title }]);
    expect(open).toEqual({ owner: 'acme', repo: 'fleet', id: server.checkRuns[0]?.id });
    await run.close(finalOf(0, 'failure'));
    expect(server.checkRuns).toMatchObject([{ status: 'completed', conclusion: 'failure' }]);
    expect(open).toBeNull();
  });

  test('shows the latest progress every five seconds until it is closed', async () => {
    const run = checkRun();
    await run.open(OUTPUT);
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
    const rendered: string[] = [];
    const show = (title: string) =>
      run.progress(() => {
        rendered.push(title);
        return { ...OUTPUT, title };
      });
    for (let step = 1; step <= 40; step++) show(`step ${step}`);
    expect(rendered).toEqual([]);
    await vi.advanceTimersByTimeAsync(5_000);
    await vi.waitFor(() => expect(server.checkRuns[0]?.title).toBe('step 40'));
    show('step 41');
    await run.close(finalOf());
    await vi.advanceTimersByTimeAsync(10_000);
    expect(rendered).toEqual(['step 40']);
    expect(server.checkRuns).toMatchObject([{ status: 'completed', title: OUTPUT.title }]);
  });

  test('sends progress only when it changes', async () => {
    const run = checkRun();
    await run.open(OUTPUT);
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
    for (const title of ['draining', 'draining', 'draining', 'stopping']) {
      const render = vi.fn(() => ({ ...OUTPUT, title }));
      run.progress(render);
      await vi.advanceTimersByTimeAsync(5_000);
      await vi.waitFor(() => expect(render).toHaveBeenCalled(), 20_000);
    }
    await run.close(finalOf());
    expect(server.checkRuns[0]?.history.slice(1, -1).map(({ output }) => output.title)).toEqual([
      'draining',
      'stopping',
    ]);
  });

  test('is cancelled by the post step', async () => {
    await checkRun().open(OUTPUT);
    await closeAbandonedCheckRun(
      connectGitHub('full-token', { baseUrl: server.url, throttle: false }),
      open as OpenCheckRun,
      logger,
    );
    expect(server.checkRuns).toMatchObject([{ status: 'completed', conclusion: 'cancelled' }]);
    expect(logger.lines).toEqual([]);
  });
});

describe('API errors', () => {
  test('a transient error is retried', async () => {
    server.fail('POST', 502, 'Bad Gateway');
    await checkRun().close(finalOf());
    expect(methods()).toEqual(['POST', 'POST']);
    expect(server.checkRuns).toMatchObject([{ status: 'completed' }]);
    expect(logger.lines).toEqual([]);
  });

  test('a check run that a rate limit kept from opening is created with the final report', async () => {
    server.fail('POST', 429, 'Too Many Requests', 3, { 'retry-after': '0' });
    const run = checkRun();
    await run.open(OUTPUT);
    expect(server.checkRuns).toEqual([]);
    await run.close(finalOf());
    expect(server.checkRuns).toMatchObject([{ conclusion: 'success' }]);
  });

  test('no request is sent while a rate limit lasts', async () => {
    server.fail('POST', 429, 'Too Many Requests', 1, { 'retry-after': '3600' });
    const run = checkRun();
    await run.open(OUTPUT);
    await run.close(finalOf());
    expect(methods()).toEqual(['POST']);
  });

  test('a missing permission is reported once, with the fix', async () => {
    const run = checkRun('read-token');
    await run.open(OUTPUT);
    run.progress(() => OUTPUT);
    await run.close(finalOf());
    expect({ url: run.url, open, methods: methods() }).toEqual({ url: null, open: null, methods: ['POST'] });
    expect(logger.lines).toEqual([
      expect.stringMatching(
        /^notice: Cannot create the check run\. See the job summary .*permissions: checks: write.*from a fork/,
      ),
    ]);
  });

  test('a failed final update is reported, and the post step tries again', async () => {
    const run = checkRun();
    await run.open(OUTPUT);
    server.fail('PATCH', 403, 'Invalid app_id', 2);
    await run.close(finalOf());
    expect(open).not.toBeNull();
    await closeAbandonedCheckRun(
      connectGitHub('full-token', { baseUrl: server.url, throttle: false }),
      open as OpenCheckRun,
      logger,
    );
    expect(logger.lines).toEqual([
      expect.stringMatching(/Cannot update the check run.*Invalid app_id/),
      expect.stringMatching(/Cannot close check run.*Invalid app_id/),
    ]);
  });
});
