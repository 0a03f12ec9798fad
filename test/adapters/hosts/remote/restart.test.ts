import { expect, test, vi } from 'vitest';
import { runRestart } from '#adapters/hosts/remote/restart.js';

test('a restart outlives its connection, and ends before the recorded deadline', async () => {
  const run = vi.fn();
  await runRestart({ run }, 'restart', { deadline: Date.now() + 120_900 });
  expect(run.mock.calls).toEqual([['restart', '', 115, { outlivesConnection: true }]]);
});

test('a restart does not begin if its deadline could come between the stop and the start', async () => {
  const run = vi.fn();
  await expect(runRestart({ run }, 'restart', { deadline: Date.now() + 60_000 })).rejects.toThrow('too slowly');
  expect(run).not.toHaveBeenCalled();
});

test('the copy of a large SQLite database gets 15 minutes', async () => {
  const run = vi.fn();
  await runRestart({ run }, 'restart', { backsUp: true });
  expect(run.mock.calls[0][2]).toBe(895);
});
