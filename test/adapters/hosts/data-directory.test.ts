import {
  chmodSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import {
  checkDataDirectory,
  copyManifests,
  type DataDirectory,
  setManifestsAside,
} from '#adapters/hosts/data-directory/manifests.js';
import { SET_DATASTORE_ASIDE } from '#adapters/hosts/data-directory/set-datastore-aside.js';
import { readMetrics } from '#adapters/hosts/probes/metrics.js';
import type { PrepareStep } from '#adapters/hosts/runtime.js';
import type { Connection } from '#adapters/hosts/ssh/connection.js';
import type { Host } from '#core/fleet/fleet.js';
import { command, tryCommand } from '../../helpers/command.js';
import { isLinux } from '../../helpers/platform.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { shells } from '../../node/shells.js';

const [MANIFESTS, PODS] = ['server/manifests', 'agent/pod-manifests'];
const PROMOTION = { host: 'n4', role: 'server' } as PrepareStep;

const connection: Connection = {
  async run(script, input) {
    const { code, stdout, stderr } = await tryCommand('sh', ['-c', script], { input });
    return code === 0 ? { kind: 'done', stdout } : { kind: 'exited', code: code ?? 1, stdout, stderr };
  },
};

function contentOf({ path }: Pick<DataDirectory, 'path'>): Record<string, string> {
  const files = readdirSync(path, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const paths = files.map(({ parentPath, name }) => join(parentPath, name));
  return Object.fromEntries(paths.map((file) => [relative(path, file), readFileSync(file, 'utf8')]));
}

describe.each(shells())('under $name', ({ command: shell }) => {
  async function directory(files: Record<string, string>): Promise<DataDirectory> {
    const path = await temporaryFolder('data');
    onTestFinished(() => rmSync(path, { recursive: true }));
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(path, name)), { recursive: true });
      writeFileSync(join(path, name), text, { mode: 0o700 });
    }
    return { host: 'n2', connection, shell, path, identity: ['10.0.0.2'] };
  }

  test("a promotion copies the peer's files and sets stale ones aside", async () => {
    const current = {
      [`${MANIFESTS}/it's $new/a.yaml`]: 'new',
      [`${MANIFESTS}/b.yaml.skip`]: '',
      [`${PODS}/v ip`]: 'new',
    };
    const own = await directory({ [`${MANIFESTS}/old.yaml`]: 'old', [`${PODS}/v ip`]: 'old' });
    await copyManifests(own, await directory(current), true);
    expect(contentOf(own)).toEqual({
      ...current,
      [`${MANIFESTS}.demoted/old.yaml`]: 'old',
      [`${PODS}.demoted/v ip`]: 'old',
    });
  });

  test('copied and set-aside manifests are private, because they may contain Secrets', async () => {
    const names = [`${MANIFESTS}/secret.yaml`, `${PODS}/pod`];
    const [own, peer] = [await directory({}), await directory(Object.fromEntries(names.map((name) => [name, ''])))];
    const modeOf = (name: string): string => (statSync(join(own.path, name)).mode & 0o777).toString(8);
    for (const name of names) chmodSync(join(peer.path, name), 0o644);
    await copyManifests(own, peer, false);
    expect(['server', ...names].map(modeOf)).toEqual(['700', '600', '600']);
    await setManifestsAside(own, null);
    expect(modeOf(`${PODS}.demoted`)).toBe('700');
  });

  test("undoing a repeated promotion keeps the agent's own static pods", async () => {
    const [own, peer] = [await directory({ [`${PODS}/own`]: '' }), await directory({ [`${PODS}/vip`]: '' })];
    for (const _ of [1, 2]) await copyManifests(own, peer, false);
    for (const _ of [1, 2]) await setManifestsAside(own, null);
    expect(contentOf(own)).toEqual({ [`${PODS}/own`]: '', [`${PODS}.demoted/vip`]: '' });
  });

  test('a demotion keeps the static pods that agents run', async () => {
    const own = await directory({ [`${MANIFESTS}/a`]: '', [`${PODS}/vip`]: '', [`${PODS}/logger`]: '' });
    await setManifestsAside(own, await directory({ [`${PODS}/logger`]: '' }));
    expect(contentOf(own)).toEqual({
      [`${MANIFESTS}.demoted/a`]: '',
      [`${PODS}.demoted/vip`]: '',
      [`${PODS}/logger`]: '',
    });
  });

  test('a demotion sets kube-vip aside even if an agent has a leftover copy', async () => {
    const pod = { [`${PODS}/vip`]: '- name: cp_enable\n  value: "true"\n' };
    const own = await directory({ [`${MANIFESTS}/a`]: '', ...pod });
    await setManifestsAside(own, await directory(pod));
    expect(contentOf(own)).toHaveProperty([`${PODS}.demoted/vip`]);
  });

  test('a static pod that names the peer is reported, and never copied', async () => {
    const peer = await directory({ [`${PODS}/bgp`]: 'value: "10.0.0.2"', [`${PODS}/vip`]: 'value: 10.0.0.200' });
    expect(await checkDataDirectory(PROMOTION, await directory({}), peer)).toMatchObject([{ reason: 'peer-identity' }]);
    const own = await directory({ [`${PODS}/bgp`]: 'own' });
    expect(await checkDataDirectory(PROMOTION, own, peer)).toEqual([]);
    await copyManifests(own, peer, false);
    expect(contentOf(own)).toMatchObject({ [`${PODS}/bgp`]: 'own', [`${PODS}/vip`]: 'value: 10.0.0.200' });
  });

  // A data directory is always read on Linux. macOS's tar would accept the broken link.
  test.runIf(isLinux)('nothing is replaced if the peer cannot be read completely', async () => {
    const [own, peer] = [await directory({ [`${MANIFESTS}/a`]: 'own' }), await directory({ [`${MANIFESTS}/a`]: '' })];
    symlinkSync('missing', join(peer.path, MANIFESTS, 'broken'));
    await expect(copyManifests(own, peer, false)).rejects.toThrow('broken');
    expect(contentOf(own)).toEqual({ [`${MANIFESTS}/a`]: 'own' });
  });

  test('a linked datastore is set aside on its own disk', async () => {
    const { path } = await directory({ 'disk/etcd/name': 'old', 'disk/snapshots/a': '', 'db.demoted/older': '' });
    symlinkSync('disk', join(path, 'db'));
    for (const _ of [1, 2]) await command('env', [...shell, '-c', SET_DATASTORE_ASIDE, 'sh', path]);
    expect(readlinkSync(join(path, 'db'))).toBe('disk');
    expect(readdirSync(join(path, 'db'))).toEqual([expect.stringMatching(/^\.demoted/)]);
    expect(contentOf({ path: join(path, 'db.demoted') })).toEqual({ 'etcd/name': 'old', 'snapshots/a': '' });
    expect(readdirSync(join(path, 'db.demoted.1'))).toEqual(['older']);
  });

  test('a link below the datastore directory is reported', async () => {
    const own = await directory({ 'server/db/disk/name': '' });
    symlinkSync('disk', join(own.path, 'server/db/etcd'));
    expect(await checkDataDirectory({ ...PROMOTION, role: 'agent' }, own, null)).toMatchObject([
      { reason: 'unsupported-setting' },
    ]);
  });

  test('etcd metrics are read from ::1 if 127.0.0.1 does not respond', async () => {
    const bash = '#!/bin/sh\ncase $* in *" ::1 2381 /metrics"*) echo etcd_disk_example 1 ;; *) exit 7 ;; esac\n';
    const { path } = await directory({ bash });
    const metrics = await readMetrics(
      connection,
      { dataDir: path } as Host,
      ['env', `PATH=${path}:${process.env.PATH}`],
      false,
    );
    expect(metrics).toMatchObject({ value: expect.stringContaining('etcd_disk_example 1') });
  });
});
