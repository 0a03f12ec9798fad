import { readdir, rm } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { command } from '../helpers/command.js';
import { temporaryFolder } from '../helpers/temporary.js';

test('npm run demo shows each trigger of the Action on Macs, and leaves no files', { timeout: 300_000 }, async () => {
  const temp = await temporaryFolder('demo');
  onTestFinished(() => rm(temp, { recursive: true, force: true }));
  const output = await command('npm', ['run', '--silent', 'demo'], {
    cwd: fileURLToPath(new URL('../..', import.meta.url)),
    env: { TMPDIR: temp, NODE_DISABLE_COMPILE_CACHE: '1', npm_config_update_notifier: 'false' },
    timeout: 300_000,
  });
  const screen = stripVTControlCharacters(output);
  const [introduction, ...scenes] = screen.split(/^\d\. /m);
  const [plan, merge, rollback, rejoin, off] = scenes;
  expect(introduction).toMatch(/^This is the real Action.*simulated/);
  for (const term of ['playbook', 'guards', 'Compose']) expect(introduction).toContain(term);
  expect(plan).toMatch(/\+ +mini4: .*✔ Check run "fleet-role plan".*Promote mini4.*3 → 4 → 3/s);
  expect(merge).toMatch(/✔.*\n.*Applied: Promote mini4.*\n\n/);
  expect(rollback).toMatch(
    /✖.*\n {2}│ The promotion failed on mini5, which is back in service\.\n {2}│ k3s on mini5 logged: .*\n {2}│ The control plane works: [^-]*\n {2}│ - To retry, .*\n {2}│ - To give .*\n\n[^✖]*✔/,
  );
  expect(rejoin).toMatch(/✔.*Applied: Rejoin mini2/s);
  expect(off).toMatch(/✔.*Applied: Stop managing/s);

  const row = (title: string) => scenes.map((scene) => scene.match(`\n  ${title} +(.*)`)[1].replace(/ +/g, ' '));
  const moved = 'server server agent server agent';
  expect(row('k3s runs as')).toEqual(['server server server agent agent', moved, moved, moved, moved]);
  expect(row('etcd member ID')).toEqual([
    '#1 #2 #3 - -',
    '#1 #2 - #4 -',
    '#1 #2 - #4 -',
    '#1 #5 - #4 -',
    '#1 #5 - #4 -',
  ]);
  expect(row('Compose override')).toEqual([...Array(4).fill('yes yes yes yes yes'), 'no no no no no']);
  expect(row('Restarts so far')).toEqual(['0 0 0 0 0', '0 0 1 1 0', '0 0 1 1 2', '0 2 1 1 2', '0 2 1 1 2']);

  expect(screen.split('\n').length).toBeLessThan(100);
  expect(screen).not.toMatch(/.{81}/);
  expect(await readdir(temp)).toEqual([]);
});
