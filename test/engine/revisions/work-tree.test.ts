import { mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { openRepository } from '#adapters/git/repository.js';
import { readSettings } from '#core/settings/settings.js';
import { type Fleets, readFleets } from '#engine/revisions/read-fleets.js';
import { selectCommits } from '#engine/revisions/select-commits.js';
import { command } from '../../helpers/command.js';
import { RecordingLogger } from '../../helpers/recording-logger.js';
import { temporaryFolder } from '../../helpers/temporary.js';

const HOSTS = '[server]\none\n[agent]\ntwo\n';
const ENABLED = 'fleet_role_enabled: true\n';
let root: string;

async function write(files: Readonly<Record<string, string>>): Promise<void> {
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), text);
  }
}

async function read(head: string | null, inventory = ''): Promise<Fleets> {
  const mask = (): void => {};
  const options = { token: null, environment: process.env, makeFolder: () => root, logger: new RecordingLogger() };
  const settings = readSettings((name) => (name === 'inventory' ? inventory : ''));
  const repository = openRepository({ ...options, repository: root, mask });
  return readFleets(
    repository,
    await selectCommits(repository, { head, base: { kind: 'fork' } }, settings),
    settings,
    mask,
  );
}

beforeEach(async () => {
  root = await temporaryFolder('work-tree');
  await write({ 'lab/hosts': HOSTS, 'lab/host_vars/one.yml': 'a: 1\n', '.gitignore': 'private\nall.yml\n' });
  for (const args of ['init -qb main', 'add .', '-c user.name=a -c user.email=a@example.net commit -qm first']) {
    await command('git', ['-C', root, ...args.split(' ')]);
  }
});
afterEach(() => rm(root, { recursive: true }));

test.each(['private/hosts', 'private'])('the ignored inventory %s has its variables and no base', async (path) => {
  await write({
    'private/hosts': '[server]\nthree\n[agent]\nfour\n',
    'private/group_vars/all.yml': ENABLED,
    'private/host_vars/three.yml': 'ansible_host: three.invalid\n',
  });
  const { head, base } = await read(null, path);
  expect(head.clusters).toMatchObject([{ servers: ['three'], isEnabled: true }]);
  expect(JSON.stringify(head.clusters[0]?.hosts)).toContain('three.invalid');
  expect(base).toMatchObject({ fleet: null, unreadable: expect.stringContaining('ignored by git') });
});

test('edited, new and deleted inventory files are uncommitted', async () => {
  await write({ 'lab/hosts': `${HOSTS}three\n`, 'lab/host_vars/two.yml': 'a: 2\n' });
  await rm(join(root, 'lab/host_vars/one.yml'));
  const expected = ['lab/host_vars/one.yml', 'lab/host_vars/two.yml', 'lab/hosts'];
  expect(await (await read('HEAD')).uncommitted()).toEqual(expected);
});

test('unrelated files, ignored variables and converted line endings are not uncommitted edits', async () => {
  await write({ 'lab/hosts': HOSTS.replaceAll('\n', '\r\n'), 'notes.md': 'x', 'lab/group_vars/all.yml': ENABLED });
  expect(await (await read('HEAD', 'lab/hosts')).uncommitted()).toEqual([]);
});
