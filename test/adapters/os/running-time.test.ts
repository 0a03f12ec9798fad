import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { despiteOutage } from '#adapters/kubernetes/kubectl/api-outage.js';
import { poll } from '#adapters/kubernetes/kubectl/poll.js';
import { runningTime, runningTimeout, watchForSleep } from '#adapters/os/running-time.js';
import { failed } from '#core/operations/step-result.js';
import { until } from '../kubernetes/fake-cluster.js';

const HOUR = 3_600_000;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test.each([HOUR, -HOUR])('a jump of %i ms is no running time, but an hour without a reading is', (jump) => {
  const clocks = { clock: Date.now, ...watchForSleep(Date.now) };
  const start = runningTime(clocks);
  vi.advanceTimersByTime(HOUR);
  vi.setSystemTime(Date.now() + jump);
  vi.advanceTimersByTime(5000);
  expect((runningTime(clocks) - start - HOUR) / 1000).toBeOneOf([4, 5]);
});

test.each([
  ['a poll', (options, check) => poll(30, options, check)],
  ['an API outage', despiteOutage],
])('a sleep does not shorten %s', async (_, wait) => {
  const sleep = (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds));
  const options = { clock: Date.now, ...watchForSleep(Date.now), sleep, signal: new AbortController().signal };
  let lasted = 0;
  await until(
    wait(options, async () => failed('down')),
    (second) => {
      if (second === 7) vi.setSystemTime(Date.now() + HOUR);
      lasted = second + 1;
    },
  );
  expect(lasted).toBeGreaterThanOrEqual(30);
  expect(lasted).toBeLessThanOrEqual(35);
});

// The monotonic clock of macOS counts sleep, so every pending timer is due when the Mac wakes.
test('a timeout outlasts a sleep that makes its timer due', () => {
  const { signal } = runningTimeout(10.5);
  vi.runOnlyPendingTimers();
  vi.advanceTimersByTime(9499);
  expect(signal.aborted).toBe(false);
  vi.advanceTimersByTime(1);
  expect(signal.aborted).toBe(true);
});
