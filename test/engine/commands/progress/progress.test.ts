import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Logger } from '#core/messages/logger.js';
import type { RunReport } from '#core/report/run-report.js';
import { toFailure } from '#engine/commands/execution/failures.js';
import { type Activity, Progress, type ProgressView } from '#engine/commands/progress/progress.js';
import { createStepLog } from '#engine/commands/progress/progress-log.js';
import { formatLiveText, phaseView } from '#workstation/terminal/live-progress.js';
import { runOnModel } from '../../../model/support.js';

const TIMEOUTS = { drainTimeout: 3600, stepTimeout: 600 };
const PIPE = { isTTY: false } as NodeJS.WriteStream;

function recorder() {
  const lines: string[] = [];
  const write = (line: string) => void lines.push(line);
  return { lines, logger: { group: (name) => name && write(`group: ${name}`), info: write } as unknown as Logger };
}
const noReport = () => ({}) as RunReport;
const follow = (progress: Progress) => ({ progress: (_, change) => progress.update(noReport, { change }) });

async function failPromotion(view: ProgressView) {
  const progress = new Progress(view, TIMEOUTS);
  return runOnModel(['SS', 'SS', 'SA', 'AS'], {
    inject: (step) => (step.action === 'start-service' && step.role === 'server' ? 'fail' : undefined),
    options: follow(progress),
  });
}

test("only the operator's command opens a group of the log", () => {
  const { lines, logger } = recorder();
  const log = createStepLog(logger);
  for (const action of ['run-command', 'uncordon']) log.step({ action, host: 'n1', number: 1 }, 2);
  expect(lines).toEqual(['group: 1/2  Run the command for n1', '1/2  Uncordon n1']);
});

test('a failed promotion keeps one total, marks its rollback and names the failed step', async () => {
  const { lines, logger } = recorder();
  const { failures } = await failPromotion(createStepLog(logger));
  const prefixes = lines.map((line) => line.replace(/^\d+| .*/g, ''));
  expect([...new Set(prefixes)]).toEqual([expect.stringMatching(/^\/\d+$/), 'Rollback:']);
  expect(lines).toContain('Rollback: Start the k3s agent on n4');
  expect(failures.map((each) => toFailure(each, '').cause)).toEqual([
    'The step "Start the k3s server on n4" failed: injected failure',
  ]);
});

test('a phase leaves one line with its duration, and only the failed step leaves a cross', async () => {
  const { lines, logger } = recorder();
  await failPromotion(phaseView(logger, PIPE));
  expect(lines.filter((line) => !/^[✔✖] .* \d+s$/.test(line))).toEqual([]);
  const phases = lines.map((line) => line.replace(/ +\d+s$/, ''));
  expect(phases.filter((line) => line.startsWith('✖'))).toEqual(['✖ Failed step: Start the k3s server on n4']);
  expect(phases).toEqual(expect.arrayContaining(['✔ Drained n4', '✔ Rollback: The k3s agent on n4 is ready']));
});

test.each([40, 80])('the live text breaks between words within %i columns, and ends with the time', (columns) => {
  const text = `Verify that all servers stay healthy for 5 seconds after changing ${'mini-1 '.repeat(40)}`;
  const lines = `⠋ ${formatLiveText({ text, time: '2s of 10m' }, columns)}`.split('\n');
  expect(lines).toEqual([
    expect.stringMatching(/^⠋ Verify(?!.*10m)/),
    expect.any(String),
    expect.stringMatching(/ … {2}2s of 10m$/),
  ]);
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThan(columns);
});

test('the wait for the servers is a phase of its own, so the next one does not seem slow', async () => {
  const { lines, logger } = recorder();
  const progress = new Progress(phaseView(logger, PIPE), TIMEOUTS);
  await runOnModel(['SS', 'SS', 'SA', 'AS'], { options: follow(progress) });
  expect(lines.join('\n')).toMatch(/n3 left etcd.*\n✔ The servers stayed healthy.*\n✔ Stopped the k3s server on n3/);
});

describe('during a wait', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());
  const wait = (seconds: number) => vi.advanceTimersByTimeAsync(seconds * 1000);
  const drain = { number: 1, action: 'drain', host: 'n4', waits: true, voters: null };
  const start = { number: 2, action: 'start-service', host: 'n4', role: 'server', voters: null };
  const tell = (progress: Progress, step: object, state: string) =>
    progress.update(noReport, { change: { cluster: 'k3s', step: { ...step, state }, total: 2 } });

  test.each([
    ['a pipe', (logger: Logger) => phaseView(logger, PIPE)],
    ["the Action's log", createStepLog],
  ])('%s gets a line at least every 30 seconds, and none afterwards', async (_title, createView) => {
    const { lines, logger } = recorder();
    await new Progress(createView(logger), TIMEOUTS).during('Observing 4 hosts', async () => {
      for (let round = 0; round < 4; round += 1) {
        const before = lines.length;
        await wait(30);
        expect(lines.length).toBeGreaterThan(before);
      }
    });
    await wait(60);
    expect(lines).toEqual(Array(4).fill(expect.stringMatching(/^ +\[\w+\] Observing 4 hosts$/)));
  });

  test('the view gets what is awaited, the elapsed time and the deadline', async () => {
    const ticks: (Activity | null)[] = [];
    const progress = new Progress({ tick: (activity) => void ticks.push(activity) }, TIMEOUTS);
    await progress.during('Checking the cluster', async () => {
      tell(progress, drain, 'running');
      progress.update(noReport, { waitsFor: 'Waiting for 1 runner job.', waitLimit: 3600 });
      await wait(180);
      expect(ticks.at(-1)).toEqual({ text: 'Waiting for 1 runner job.', time: '3m of 60m' });
      progress.update(noReport, { waitsFor: 'Waiting for Helm.' });
      await wait(60);
      expect(ticks.at(-1)).toEqual({ text: 'Waiting for Helm.', time: '4m' });
      tell(progress, drain, 'done');
      tell(progress, start, 'running');
      await wait(10);
      tell(progress, start, 'done');
      await wait(3);
      expect(ticks.at(-1)).toEqual({ text: 'Checking the cluster', time: '3s' });
      progress.update(noReport, { waitsFor: 'Waiting for n2.' });
      await wait(12);
      expect(ticks.at(-1)).toEqual({ text: 'Waiting for n2.', time: '12s of 10m' });
    });
    expect(ticks.at(-1)).toBeNull();
  });

  test('a step that was set aside leaves no line, and is no longer in progress', async () => {
    const view = { tick: vi.fn(), phaseEnd: vi.fn() };
    const progress = new Progress(view, TIMEOUTS);
    await progress.during('Checking the cluster', async () => {
      for (const state of ['running', 'to-come']) tell(progress, drain, state);
      await wait(1);
      expect(view.tick).toHaveBeenLastCalledWith({ text: 'Checking the cluster', time: '1s' });
    });
    expect(view.phaseEnd.mock.calls.map(([text]) => text)).toEqual(['Checked k3s']);
  });
});

test('a wait before the first step is wrapped, and shows its own limit', async () => {
  vi.useFakeTimers();
  const { lines, logger } = recorder();
  const progress = new Progress(createStepLog(logger, 40), TIMEOUTS);
  await progress.during('Checking the cluster', async () => {
    progress.wait('Waiting for a run outside GitHub to release the lock.', 1800);
    vi.advanceTimersByTime(26_000);
  });
  vi.useRealTimers();
  expect(lines.map((line) => line.trim())).toEqual([
    'Waiting for a run outside GitHub',
    'to release the lock.',
    '[25s of 30m] Waiting for a run',
    'outside GitHub to release the',
    'lock.',
  ]);
});
