import { execFileSync } from 'node:child_process';
import { mkdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { keysArguments, parseKeys } from '#adapters/hosts/purge-keys.js';
import { remoteScript } from '#adapters/hosts/remote/script.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { SQLITE_BACKUPS } from './releases.js';

/** `server/db` is a link to another disk, on which fleet-role can tell its own files only by their names. */
async function server() {
  const cwd = realpathSync(await temporaryFolder('upgrade'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const path of ['data/server/token', 'disk/state.db', ...SQLITE_BACKUPS.map((each) => `disk/${each}`)]) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), 'content');
  }
  const sh = (script: string, ...args: string[]) =>
    execFileSync('sh', ['-c', script, 'sh', ...args], { cwd, encoding: 'utf8' });
  sh('touch disk/unrelated && ln -s "$PWD/disk" data/server/db');
  return { dataDir: join(cwd, 'data'), sh };
}

test('a new backup displaces the oldest one of 056beeb, and its partial copy', async () => {
  const { dataDir, sh } = await server();
  const script = `sync() { :; }\n${remoteScript('adapters/hosts/data-directory/sqlite-copy.sh')}`;
  for (const operation of ['check', 'copy', 'publish']) sh(script, `${dataDir}/server`, operation, '20260501T120000Z');
  expect(sh('cd disk && find fleet-role-* -type f').trim().split('\n').sort()).toEqual([
    ...SQLITE_BACKUPS.filter((path) => /20260201|20260301/.test(path)),
    'fleet-role-backup-20260501T120000Z/state.db',
    'fleet-role-backup-20260501T120000Z/token',
  ]);
});

test('purge-keys deletes the backups of 056beeb, which contain the token', async () => {
  const { dataDir, sh } = await server();
  const { paths } = parseKeys({ kind: 'done', stdout: sh(`sh ${keysArguments(dataDir, null)}`) }).value;
  sh(`sh ${keysArguments(dataDir, paths)}`);
  expect(sh('find disk -type f')).toBe('disk/unrelated\n');
});

test('no backup of 056beeb is displaced while the way back needs it', async () => {
  const { dataDir, sh } = await server();
  const script = `sync() { :; }\n${remoteScript('adapters/hosts/data-directory/sqlite-copy.sh')}`;
  for (const operation of ['check', 'copy', 'publish'])
    sh(script, `${dataDir}/server`, operation, '20260501T120000Z', 'keep');
  expect(sh('ls -d disk/fleet-role-backup-*').trim().split('\n')).toHaveLength(4);
});
