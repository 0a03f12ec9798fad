import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { crc32, deflateRawSync, gunzipSync } from 'node:zlib';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parseInspection } from '#adapters/hosts/recovery/datastore.js';
import { valueOr } from '#core/state/observed/known.js';
import { isLinux } from '../helpers/platform.js';
import { temporaryFolder } from '../helpers/temporary.js';
import { onPath } from './shells.js';

const SCRIPT = fileURLToPath(new URL('../../src/node/recover-datastore.sh', import.meta.url));
const SHELLS = process.env.FLEET_ROLE_ALL_SHELLS ? ['dash', 'busybox sh', 'bash'] : ['sh'];
const sha256 = (data) => createHash('sha256').update(data).digest();
const UID = '0a1b2c3d-0000-4000-8000-000000000001';
const DATABASE = Buffer.alloc(4096);
DATABASE.write(`/bootstrap/${sha256('pass:word').toString('hex').slice(0, 12)}\0$${UID}`, 700);
const SNAPSHOT = Buffer.concat([DATABASE, sha256(DATABASE)]);

/** The member/snap/db of a new etcd 3.5 member, cut to the five pages of 4 KiB that it uses. */
const realDatabase = (): Buffer => gunzipSync(readFileSync(new URL('etcd.db.gz', import.meta.url)));

/** A zip archive with one deflated file, named `a`. */
function zip(data: Buffer): Buffer {
  const words = (...values) => Buffer.from(Uint32Array.from(values).buffer);
  const packed = deflateRawSync(data);
  const entry = [Buffer.of(20, 0, 0, 0, 8, 0), words(0, crc32(data), packed.length, data.length, 1)];
  const local = Buffer.concat([words(0x04034b50), ...entry, Buffer.from('a'), packed]);
  const central = Buffer.concat([words(0x02014b50), Buffer.of(20, 0), ...entry, Buffer.alloc(14), Buffer.from('a')]);
  return Buffer.concat([local, central, words(0x06054b50, 0, 0x10001, central.length, local.length), Buffer.alloc(2)]);
}

const K3S = `printf '%s|' "\${K3S_URL-no URL}" "$@" >>calls
[ ! -e db/reset-flag ] || exit 3
[ -n "\${ELSEWHERE-}" ] || { : >db/reset-flag; echo new | tee tls/ca >db/etcd/name; }
printf %s "\${K3S_TOKEN-random}" >token
[ -n "\${TERMINATED-}" ] || echo 'restart without --cluster-reset flag now' >&2`;

describe.runIf(isLinux).each(SHELLS)('%s', (shell) => {
  async function server(files = {}) {
    const root = await temporaryFolder('recover');
    onTestFinished(() => rmSync(root, { recursive: true }));
    const cwd = join(root, "it's data/server");
    const all = {
      'db/etcd/member/snap/db': DATABASE,
      'db/etcd/member/wal/0.wal': 'log',
      'db/etcd/name': 'n1-0badcafe',
      'db/snapshots/daily-n1-1772366400': SNAPSHOT,
      'tls/ca': 'old',
      token: 'K10abc::server:pass:word\n',
      k3s: K3S,
      ...files,
    };
    for (const [name, content] of Object.entries(all).filter(([, each]) => each !== null)) {
      mkdirSync(dirname(join(cwd, name)), { recursive: true });
      writeFileSync(join(cwd, name), content);
    }
    const [program, ...words] = shell.split(' ');
    const run = (operation, args, env = {}) =>
      spawnSync(program, [...words, SCRIPT, operation, cwd, ...args], {
        cwd,
        encoding: 'utf8',
        env: { PATH: process.env.PATH, ...env },
      });
    return {
      cwd,
      run,
      read: (name) => (existsSync(join(cwd, name)) ? readFileSync(join(cwd, name), 'latin1') : null),
      inspect: (snapshot = '', identity = UID, env = {}) =>
        valueOr(parseInspection({ ...run('inspect', [snapshot, identity], env), kind: 'done' }), null),
      reset: (flags = [], env = {}) => run('reset', ['copy', 'sh', 'k3s', 'server', ...flags], env),
    };
  }

  test('inspect reads the datastore, and a snapshot by name or by path', async () => {
    const { inspect, cwd } = await server({ '$(a) b.zip': zip(SNAPSHOT) });
    const usable = { source: 'intact', token: 'matches', isForeign: false, member: 'n1-0badcafe' };
    expect(inspect()).toMatchObject({ ...usable, modified: expect.any(Number) });
    expect(inspect('daily-n1-1772366400')).toMatchObject({ ...usable, modified: 1772366400 });
    expect(inspect(`${cwd}/$(a) b.zip`)).toMatchObject(usable);
    expect(inspect('', UID.replace('0a', 'ff'))).toMatchObject({ isForeign: true });
    expect(inspect(cwd)).toMatchObject({ source: 'missing' });
  });

  test.each([
    ['is as etcd wrote it', false, (file) => file],
    ['has lost its first meta page', false, (file) => file.fill(0, 0, 4096)],
    ['has lost its second meta page', false, (file) => file.fill(255, 4096, 8192)],
    ['has lost both', true, (file) => file.fill(0, 0, 8192)],
    ['fails both checksums', true, (file) => file.fill(1, 70, 71).fill(1, 4166, 4167)],
    ['has only its meta pages left', true, (file) => file.fill(0, 8192)],
    ['is truncated', true, (file) => file.subarray(0, 16_500)],
    ['is empty', true, () => ''],
  ])('a database that %s is damaged: %s', async (_, hasDamagedDatabase, change) => {
    const { inspect } = await server({ 'db/etcd/member/snap/db': change(realDatabase()) });
    expect(inspect()).toMatchObject({ hasDamagedDatabase });
  });

  // BusyBox's shell runs its own od, whatever is on the PATH.
  test.skipIf(shell.startsWith('busybox')).each([32, 4128])(
    'a database that etcd writes just after offset %i was read is not damaged',
    async (offset) => {
      // Before that write, each meta page names another root.
      const before = realDatabase().fill(0, 32, 40).fill(0, 4128, 4136);
      const { inspect, cwd } = await server({ 'db/etcd/member/snap/db': before, written: realDatabase() });
      const write = `case "$*" in *' -j ${offset} '*) cp written db/etcd/member/snap/db ;; esac`;
      writeFileSync(join(cwd, 'od'), `#!/bin/sh\n${onPath('od')} "$@"\n${write}\n`, { mode: 0o755 });
      expect(inspect('', UID, { PATH: `${cwd}:${process.env.PATH}` })).toMatchObject({ hasDamagedDatabase: false });
    },
  );

  test.each([
    ['empty', ''],
    ['truncated', SNAPSHOT.subarray(0, 2080)],
    ['altered', Buffer.from(SNAPSHOT).fill(1, 5, 6)],
    ['plain.zip', SNAPSHOT],
  ])('the snapshot %s is damaged, and is not backed up', async (name, content) => {
    const { inspect, run, reset, read } = await server({ [`db/snapshots/${name}`]: content });
    expect(inspect(name)).toMatchObject({ source: 'damaged' });
    expect({ backUp: run('back-up', ['copy', name]).status, reset: reset().status, calls: read('calls') }).toEqual({
      backUp: 1,
      reset: 1,
      calls: null,
    });
  });

  test.each([
    ['missing', { token: null }, {}],
    ['differs', { token: 'rotated' }, {}],
    ['differs', {}, { K3S_TOKEN: 'rotated' }],
    ['matches', { token: null }, { K3S_TOKEN: 'pass:word' }],
    ['matches', { secret: 'pass:word\n' }, { K3S_TOKEN: 'rotated', K3S_TOKEN_FILE: 'secret' }],
  ])('the token %s with %j and %j', async (token, files, env) => {
    expect((await server(files)).inspect('', '', env)).toMatchObject({ token });
  });

  test("a reset keeps the service's flags, drops every join URL and runs once", async () => {
    const { run, reset, read } = await server();
    const flags = [
      '--server',
      'u',
      '--node-name',
      'server',
      '-s=u',
      '-l',
      'file',
      '--etcd-s3',
      '--node-label=a b',
      '--server=u',
    ];
    for (const _ of [1, 2])
      expect({ backUp: run('back-up', ['copy', '']).status, reset: reset(flags, { K3S_URL: 'u' }).status }).toEqual({
        backUp: 0,
        reset: 0,
      });
    expect(read('calls')).toBe(
      'no URL|server|--cluster-reset|--server=|--log=|--etcd-s3=false|--etcd-arg=snapshot-count=1|--node-name|server|--node-label=a b|',
    );
    expect({ member: read('copy/etcd/name'), token: read('token') }).toEqual({
      member: 'n1-0badcafe',
      token: 'K10abc::server:pass:word',
    });
  });

  test("a reset does not make the collection's Tailscale wrapper wait for the join host", async () => {
    const { run, reset, read } = await server({ k3s: `echo "[$GITHUB_RUNNER_JOIN_HOST]" >awaited\n${K3S}` });
    run('back-up', ['copy', '']);
    reset([], { GITHUB_RUNNER_JOIN_HOST: 'lost' });
    expect(read('awaited')).toBe('[]\n');
  });

  test('inspect lists the members in the database', async () => {
    const members = ['n1-0badcafe', 'n2-0badcafe', 'n1-0badcafe'].map((name, id) =>
      JSON.stringify({ id, peerURLs: ['https://[fd00::1]:2380'], name }),
    );
    const { inspect } = await server({ 'db/etcd/member/snap/db': `\0${members.join('8e9e05c5')}\0{"name":"a pod"}` });
    expect(inspect()?.members).toEqual(['n1-0badcafe', 'n2-0badcafe']);
    expect(inspect()?.peerUrls['n2-0badcafe']).toBe('https://[fd00::1]:2380');
    const wiped = await server({ 'db/snapshots/old': `\0${members[1]}\0` });
    expect(wiped.inspect('old')).toMatchObject({
      members: undefined,
      peerUrls: { 'n2-0badcafe': 'https://[fd00::1]:2380' },
    });
  });

  test('a restore uses an unpacked copy of the snapshot', async () => {
    const { run, reset, read, cwd } = await server({ 'db/snapshots/a.zip': zip(SNAPSHOT) });
    expect({ backUp: run('back-up', ['copy', 'a.zip']).status, reset: reset().status }).toEqual({
      backUp: 0,
      reset: 0,
    });
    expect(read('calls')).toContain(`|--cluster-reset-restore-path=${cwd}/copy/snapshot|`);
    expect(read('copy/snapshot')).toBe(SNAPSHOT.toString('latin1'));
  });

  test.each([{ TERMINATED: '1' }, { ELSEWHERE: '1' }])(
    'a reset that did not finish (%j) is tried again',
    async (env) => {
      const { run, reset, read } = await server();
      run('back-up', ['copy', '']);
      expect({ first: reset([], env).status, second: reset().status }).toEqual({ first: 1, second: 0 });
      expect(read('calls').match(/--cluster-reset/g)).toHaveLength(2);
    },
  );

  test.each([
    [{ 'db/etcd/member/wal/0.wal': null }, 'no etcd datastore'],
    [{ 'db/etcd/tombstone': '' }, 'tombstone'],
  ])('k3s is not run on %j, from which it would create an empty cluster', async (files, cause) => {
    const { run, reset, read } = await server(files);
    run('back-up', ['copy', '']);
    expect({ stderr: reset().stderr, calls: read('calls') }).toEqual({
      stderr: expect.stringContaining(cause),
      calls: null,
    });
  });

  test('undo puts the copy back and keeps what the reset wrote', async () => {
    const { run, reset, read } = await server();
    run('back-up', ['copy', '']);
    reset();
    for (const _ of [1, 2]) expect(run('undo', ['copy']).status).toBe(0);
    const files = ['db/etcd/name', 'tls/ca', 'db/reset-flag', 'db/etcd.abandoned.1/name', 'copy.abandoned.1/etcd/name'];
    expect(files.map(read)).toEqual(['n1-0badcafe', 'old', null, 'new\n', 'n1-0badcafe']);
  });
});
