import { existsSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { isOwnMachine } from '#adapters/hosts/probes/own-machine.js';
import { known } from '#core/state/observed/known.js';
import { command } from '../../../helpers/command.js';

const without = (unseen: RegExp) => async (script: string, stdin: string) => ({
  kind: 'done',
  stdout: await command('sh', ['-c', script], { input: `${stdin.replace(unseen, '/missing/')}\n` }),
});

test.each([
  ['a Mac, which has only /tmp,', known(true), without(/^\/dev/m)],
  ['a service with a private /tmp', known(existsSync('/dev/shm')), without(/^\/tmp/m)],
  ['another machine', known(false), without(/^\//gm)],
  ['a timeout', { kind: 'unknown' }, async () => ({ kind: 'timed-out', seconds: 30 })],
])('%s gives %j, and no marker is left', async (_, expected, answer) => {
  const run = vi.fn(answer);
  expect(await isOwnMachine({ run })).toMatchObject(expected);
  expect(run.mock.calls[0][1].split('\n').filter(existsSync)).toEqual([]);
});
