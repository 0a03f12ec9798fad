import { expect, onTestFinished, test } from 'vitest';
import { Workstation } from '../helpers/workstation.js';

test('without arguments, the bundle shows the help only on a terminal', { timeout: 60_000 }, async () => {
  const workstation = await Workstation.create();
  onTestFinished(() => workstation.close());
  await workstation.commit({ 'hosts.ini': '[server]\nn1\n[agent]\nn2\n' });
  expect(await workstation.terminal([])).toEqual({ code: 0, output: expect.stringMatching(/^Usage: fleet-role/) });
  expect((await workstation.run([])).stdout).toMatch(/^(?!Usage)\w/);
});
