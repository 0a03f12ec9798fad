import { readdir, rm } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { command } from '../helpers/command.js';
import { temporaryFolder } from '../helpers/temporary.js';

test('npm run demo moves a server on simulated hosts, converges and leaves no files', { timeout: 60_000 }, async () => {
  const temp = await temporaryFolder('demo');
  onTestFinished(() => rm(temp, { recursive: true, force: true }));
  const output = await command('npm', ['run', '--silent', 'demo'], {
    cwd: fileURLToPath(new URL('../..', import.meta.url)),
    env: { TMPDIR: temp, NODE_DISABLE_COMPILE_CACHE: '1', npm_config_update_notifier: 'false' },
  });
  const [introduction, edit, plan, apply, secondApply] = output.split(/^== .*$/m);
  expect(introduction).toContain('simulated');
  expect(edit).toMatch(/^\+ +n4:$/m);
  expect(plan).toMatch(/n4.*server.*n2.*agent/);
  expect(apply).toContain('Before: etcd voters: n1, n2, n3; agents: n4, n5');
  expect(apply).toContain('After:  etcd voters: n1, n3, n4; agents: n2, n5');
  expect(secondApply?.trim()).toBe('No changes.');
  expect(await readdir(temp)).toEqual([]);
});
