import { execFileSync, spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { CONTAINER_DATA_DIR } from '#adapters/hosts/compose/project.js';
import { NO_SPACE, STORAGE_SCRIPT } from '#adapters/hosts/compose/volumes/helper-container.js';
import { mountChange, storagePlaces, survives } from '#adapters/hosts/compose/volumes/mounts.js';
import { observeStorage } from '#adapters/hosts/compose/volumes/owning-role.js';
import { STORAGE } from '#core/state/volumes.js';
import { isLinux } from '../../../helpers/platform.js';
import { temporaryFolder } from '../../../helpers/temporary.js';

async function directories(setUp: string) {
  const cwd = await temporaryFolder('storage');
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const sh = (script: string) => execFileSync('sh', ['-ec', script], { cwd, encoding: 'utf8' });
  sh(`put() { mkdir -p "$1"; echo "$2" >"$1/f"; }; mkdir from to; ${setUp}`);
  const run = (operation: string, fault = '') =>
    spawnSync('sh', ['-c', `sync() { :; }\n${fault}\n${STORAGE_SCRIPT}`, 'sh', operation, 'from', 'to'], { cwd })
      .status;
  return { sh, run, files: () => sh('grep -r . from to | LC_ALL=C sort').trim().split('\n') };
}

describe.runIf(isLinux)('in the k3s image', () => {
  test('the copy keeps modes, times, links, holes and odd names', async () => {
    const { sh, run } = await directories(`put 'from/storage/-a b\n*' rows; put from/storage/.db rows; cd from/storage
    ln .db/f hard; ln -s /missing link; mkfifo pipe; truncate -s 1G sparse; chmod 2750 .db; chmod 701 .`);
    const list = (side: string) => sh(`cd ${side}/storage; find . -printf '%p %y %m %n %l %T@\n' | sort`);
    const before = list('from');
    expect([run('stage'), run('publish')]).toEqual([0, 0]);
    expect(list('to')).toBe(before);
    expect(Number.parseInt(sh('du -sk to'), 10)).toBeLessThan(1024);
  });

  test.each([1, 2, 3])('a run that is killed at rename %i continues, and deletes nothing', async (count) => {
    const { run, files } = await directories(
      'put from/storage new; put to/storage old; put to/storage.partial/deleted partial',
    );
    const fault = `mv() { command mv "$@"; echo >>count; [ "$(wc -l <count)" != ${count} ] || exit 137; }`;
    for (const operation of ['stage', 'publish']) expect(run(operation, fault) && run(operation)).toBe(0);
    expect(files()).toEqual(['from/storage.retired/f:new', 'to/storage.retired/f:old', 'to/storage/f:new']);
  });

  test('an older copy is set aside although there is nothing to copy', async () => {
    const { run, files } = await directories('put to/storage old; put to/storage.retired older');
    expect([run('stage'), run('publish')]).toEqual([0, 0]);
    expect(files()).toEqual(['to/storage.retired.1/f:older', 'to/storage.retired/f:old']);
  });

  test.each([
    ['df() { echo "/dev/a 100 99 1 99% /to"; }', NO_SPACE],
    ['df() { echo unreadable; }', 1],
    ['cp() { command cp "$@"; false; }', 1],
  ])('after %s, only the original exists', async (fault, status) => {
    const { run, files } = await directories('put from/storage new');
    expect(run('stage', fault)).toBe(status);
    expect(files()).toEqual(['from/storage/f:new']);
  });

  test.each([
    ['', true],
    ['timeout() { return 124; }', false],
  ])('a brief measurement still lists the volumes after "%s"', async (fault, isMeasured) => {
    const { sh, run } = await directories('put from/storage/db rows');
    expect(run('measure-briefly', `exec >out; ${fault}`)).toBe(0);
    const keys = sh('cat out')
      .split('\0')
      .map((record) => record.split(' ')[0]);
    expect(keys).toEqual(['from-volume', ...(isMeasured ? ['space'] : []), 'end', '']);
  });
});

/** An agent with a container and a server without one. Mounts are `{ target: source }`. */
function projectOf(agent: object, server: object, files = {}) {
  const definition = (mounts) => ({ volumes: Object.entries(mounts).map(([target, source]) => ({ target, source })) });
  const mounts = Object.entries({ [CONTAINER_DATA_DIR]: 'a', ...agent }).map(([Destination, source]) =>
    /^[/$]/.test(source)
      ? { Destination, Source: `/host_mnt${source.replace('$HOME', '/Users/u')}` }
      : { Destination, Name: `p_${source}` },
  );
  return {
    files: new Map(Object.entries(files)),
    containers: { agent: { mounts, state: 'exited' }, server: null },
    definitions: {
      agent: definition({ [CONTAINER_DATA_DIR]: 'a', ...agent }),
      server: definition({ [CONTAINER_DATA_DIR]: 's', ...server }),
    },
    volumes: new Map(['a', 'x'].map((name) => [name, `p_${name}`])),
  };
}

const PV = `${STORAGE}/pv`;
test.each([
  ['in storage', {}, {}, PV, true, true],
  ['beside storage', {}, {}, `${STORAGE}2/pv`, true, false],
  ['that leads out of storage', {}, {}, `${STORAGE}/../pv`, true, false],
  ["in the container's layer", {}, { [CONTAINER_DATA_DIR]: 'a' }, '/opt/pv', false, false],
  ['in a shared data directory', {}, { [CONTAINER_DATA_DIR]: 'a' }, `${CONTAINER_DATA_DIR}/pv`, false, true],
  ['in a shared storage', { [STORAGE]: '/disk' }, { [`${STORAGE}/`]: '/disk' }, PV, false, true],
  ['in a storage that one service mounts', {}, { [STORAGE]: 'x' }, PV, false, false],
  ['that contains a mount of one service', { [`${PV}/wal`]: 'x' }, {}, PV, true, false],
  ['in a shared mount with a variable', { '/d': '$HOME/d' }, { '/d': '$HOME/d' }, '/d/pv', true, true],
  ['in different mounts', { '/d': '/one' }, { '/d': '/two' }, '/d/pv', true, false],
])('a path %s', (_, agent, server, path, isCopied, isKept) => {
  const change = mountChange(projectOf(agent, server), 'server');
  expect([storagePlaces(change) !== null, survives(change, path)]).toEqual([isCopied, isKept]);
});

test.each([
  [{ role: '', volumes: 'server copied' }, 'server', 'copied'],
  [{ role: 'server', volumes: 'agent copying' }, 'server', null],
  [{ role: '' }, 'agent', null],
])('the holder file counts only behind the fence: %j', (files, holder, phase) => {
  const services = { server: { state: 'stopped' }, agent: { state: 'stopped' } };
  expect(observeStorage(projectOf({}, {}, files), services)).toEqual({ holder, phase, isSeparate: true });
});

test('a role without a container may still have the newer data in its volume', () => {
  const services = { server: { state: 'stopped' }, agent: { state: 'stopped' } };
  expect(observeStorage(projectOf({}, { [CONTAINER_DATA_DIR]: 'x' }, { role: '' }), services).holder).toBeNull();
});
