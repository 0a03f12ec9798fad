import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { command } from '../helpers/command.js';
import { temporaryFolder } from '../helpers/temporary.js';

const SCRIPT = fileURLToPath(new URL('../../.github/delegate-cgroups.sh', import.meta.url));

test('processes are moved and controllers enabled only in a directory with the files of cgroup v2', async () => {
  const root = await temporaryFolder('cgroup');
  onTestFinished(() => rm(root, { recursive: true }));
  await command('bash', [SCRIPT, root]);
  expect(await readdir(root)).toEqual([]);

  await writeFile(join(root, 'cgroup.controllers'), 'cpu memory pids\n');
  await writeFile(join(root, 'cgroup.procs'), '1\n27\n');
  await command('bash', [SCRIPT, root]);
  expect(await readFile(join(root, 'job/cgroup.procs'), 'utf8')).toBe('1\n27\n');
  expect(await readFile(join(root, 'cgroup.subtree_control'), 'utf8')).toBe('+cpu +memory +pids\n');
});
