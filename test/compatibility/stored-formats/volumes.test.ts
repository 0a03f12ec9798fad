import { mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { inspectScript, parseProject } from '#adapters/hosts/compose/inspect-project.js';
import { STORAGE_SCRIPT } from '#adapters/hosts/compose/volumes/helper-container.js';
import { observeStorage } from '#adapters/hosts/compose/volumes/owning-role.js';
import { tryCommand } from '../../helpers/command.js';
import { sketchFleet } from '../../helpers/inventory.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { COPIED_VOLUMES } from './releases.js';

test('a copy of volumes that 2756eb0 began is finished, and the volumes that it retired are found and kept', async () => {
  const cwd = await temporaryFolder('upgrade');
  onTestFinished(() => rm(cwd, { recursive: true }));
  for (const [path, text] of Object.entries({ ...COPIED_VOLUMES, '.env': '' })) {
    await mkdir(dirname(join(cwd, path)), { recursive: true });
    await writeFile(join(cwd, path), text);
  }
  const sh = async (script: string, ...args: string[]) =>
    (await tryCommand('sh', ['-c', script, 'sh', ...args], { cwd })).stdout;

  const [host] = sketchFleet('commit', { hosts: { node1: { dir: cwd } } }).clusters[0].hosts;
  const project = parseProject({ kind: 'done', stdout: await sh(`docker() { exit 9; }\n${inspectScript(host)}`) });
  const stopped = { server: { state: 'stopped' }, agent: { state: 'stopped' } };
  expect(observeStorage(project, stopped)).toMatchObject({ holder: 'agent', phase: 'copied' });

  const run = (operation: string) => sh(`sync() { :; }\n${STORAGE_SCRIPT}`, operation, 'agent', 'server');
  expect((await run('list')).split('\0')).toContain('retired storage.retired');
  await run('publish');
  expect((await sh('grep -r . agent server | LC_ALL=C sort')).trim().split('\n')).toEqual([
    'agent/storage.retired/pvc-1/rows:current',
    'server/storage.retired/pvc-1/rows:earlier',
    'server/storage/pvc-1/rows:current',
  ]);
});
