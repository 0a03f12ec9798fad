import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { tryCommand } from '../helpers/command.js';
import { temporaryFolder } from '../helpers/temporary.js';

const INSTALLER = await readFile(new URL('../../.ci/install.sh', import.meta.url), 'utf8');

/** Runs the installer's function on a plain file that holds `limit`. `asRoot` is the body of `as_root`. */
async function raise(limit: number, asRoot = '"$@"') {
  const cwd = await temporaryFolder('inotify');
  onTestFinished(() => rm(cwd, { recursive: true }));
  await writeFile(join(cwd, 'limit'), `${limit}\n`);
  const definitions = INSTALLER.match(/^set -.*|^say\(\).*|^raise_inotify_limit\(\) \{$[\s\S]*?^\}$/gm) ?? [];
  const script = [...definitions, `as_root() { ${asRoot}; }`, 'raise_inotify_limit limit'].join('\n');
  const { code, stderr } = await tryCommand('bash', ['-c', script], { cwd });
  return { code, stderr, limit: Number(await readFile(join(cwd, 'limit'), 'utf8')) };
}

test('the installer raises a low inotify limit', async () => {
  expect(await raise(128)).toEqual({ code: 0, stderr: expect.stringContaining('raised'), limit: 1024 });
});

test.each([1024, 1280])('the installer keeps an inotify limit of %i', async (limit) => {
  expect(await raise(limit)).toEqual({ code: 0, stderr: '', limit });
});

test('the installer says in one line that it cannot write the inotify limit, and continues', async () => {
  expect(await raise(128, 'echo Read-only file system >&2; false')).toEqual({
    code: 0,
    stderr: expect.stringMatching(/^install: cannot raise fs\.inotify\.max_user_instances .*\n$/),
    limit: 128,
  });
});
