import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT, unwrapped, Workstation } from '../../../helpers/workstation.js';
import { INI } from '../layouts.js';

test('init says what GitHub needs to download the action from a clone', { timeout: 120_000 }, async () => {
  const [user, clone] = await Promise.all([Workstation.create(), Workstation.create()]);
  for (const each of [user, clone]) onTestFinished(() => each.close());
  await user.commit({ 'hosts.ini': INI });
  const manifest = { name: 'fleet-role', version: '0.0.0', bin: 'dist/index.js' };
  const commit = await clone.commit({ 'package.json': JSON.stringify(manifest) });
  for (const path of ['dist', 'action.yml'])
    cpSync(join(ROOT, path), join(clone.repository, path), { recursive: true });
  await user.install(clone.repository);
  const init = async (...args: readonly string[]): Promise<string> => {
    const { code, stdout, stderr } = await user.run(['init', '--yes', ...args]);
    expect(code, stderr).toBe(0);
    return unwrapped(stdout);
  };
  const push = `Push commit ${commit.slice(0, 12)} to octo/fleet-role`;

  expect(await init()).toMatch(/any commit that has been pushed there.* If that repository is private, allow access/);

  await user.git('clean', '-d', '--force');
  await clone.git('remote', 'add', 'origin', 'git@github.com:octo/fleet-role.git');
  await clone.git('update-ref', 'refs/remotes/upstream/main', commit);
  expect(await init()).toContain(push);

  // The workflow keeps its commit when the clone moves on.
  await clone.git('commit', '--allow-empty', '--message', 'Later');
  expect(await init()).toContain(push);
  expect(await init('--action', `other/fleet-role@${commit}`)).not.toContain('Push commit');

  await clone.git('update-ref', 'refs/remotes/origin/topic', 'HEAD');
  const pushed = await init('--action', `octo/fleet-role@${commit}`);
  expect(pushed).not.toContain('Push commit');
  expect(pushed).toContain('If octo/fleet-role is private, allow access');
});
