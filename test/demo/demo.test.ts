import { readdir, rm } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { command } from '../helpers/command.js';
import { temporaryFolder } from '../helpers/temporary.js';

test('npm run demo shows a move, a refusal and a rollback, and leaves no files', { timeout: 60_000 }, async () => {
  const temp = await temporaryFolder('demo');
  onTestFinished(() => rm(temp, { recursive: true, force: true }));
  const output = await command('npm', ['run', '--silent', 'demo'], {
    cwd: fileURLToPath(new URL('../..', import.meta.url)),
    env: { TMPDIR: temp, NODE_DISABLE_COMPILE_CACHE: '1', npm_config_update_notifier: 'false' },
  });
  const [introduction, move, refusal, rollback] = output.split(/== \d\. /);
  expect(introduction).toMatch(/simulated.*etcd voters: n1, n2, n3; agents: n4, n5/s);
  expect(move).toMatch(/✔ n4 joined etcd.*✔ n3 left etcd.*Applied: Promote n4/s);
  expect(refusal).toContain('[even-servers]');
  expect(rollback).toMatch(/✖ Wait for n5.*✔ Rollback: n5 is back in service/s);
  for (const scene of [move, refusal, rollback]) expect(scene).toContain('etcd voters: n1, n2, n4; agents: n3, n5');
  expect(await readdir(temp)).toEqual([]);
});
