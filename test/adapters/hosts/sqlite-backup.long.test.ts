import { execFileSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import * as projectModule from '#adapters/hosts/compose/inspect-project.js';
import { compose } from '#adapters/hosts/compose/runtime.js';
import { asFailure } from '#adapters/hosts/remote/command.js';
import { createConnector } from '#adapters/hosts/ssh/connection.js';
import * as machineModule from '#adapters/hosts/systemd/inspect.js';
import { systemd } from '#adapters/hosts/systemd/runtime.js';
import * as waitModule from '#adapters/os/wait.js';
import { unknown } from '#core/state/observed/known.js';
import { sketchFleet } from '../../helpers/inventory.js';
import { isLinux } from '../../helpers/platform.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { onPath } from '../../node/shells.js';
import { machineOf, UNITS } from './systemd/machine.js';

// The real scripts under their supervisor, with sqlite-backup-host.sh as `docker` and `systemctl`.

afterEach(() => vi.restoreAllMocks());

const [OLD, NEW] = ['v1.33.6+k3s1', 'v1.33.6+k3s2'];
const DB = 'data/server/db';
const UPGRADE = { action: 'restart-service', version: NEW };
const BACKUP = expect.stringMatching(/\/server\/db\/fleet-role-backup-\d{8}T\d{6}Z$/);
const EARLIER = ['2001', '2002', '2003'].map((year) => `fleet-role-backup-${year}0101T000000Z`);

const PROJECT = {
  dockerError: null,
  composeError: null,
  env: [],
  files: new Map(),
  hostFiles: new Map(),
  roleDirectory: { volume: null, hostPaths: [], obstacle: null },
  definitions: { server: { service: 'k3s', readsVersion: true, words: [] }, agent: null },
  containers: {
    server: {
      id: 'old',
      image: 'node',
      state: 'running',
      tlsSans: null,
      mounts: [{ Destination: '/etc/rancher/node' }, { Destination: '/var/lib/tailscale' }],
    },
    agent: null,
  },
};

describe.runIf(isLinux).each([
  ['Compose', compose],
  ['systemd', systemd],
])('under %s', (_, runtime) => {
  async function server(shell = 'sh', limit = Infinity) {
    const dir = await temporaryFolder('sqlite-backup');
    onTestFinished(() => rmSync(dir, { recursive: true }));
    const sh = (script: string) => execFileSync('sh', ['-ec', script], { cwd: dir, encoding: 'utf8' }).trim();
    const program = (name: string, code: string) =>
      writeFileSync(`${dir}/bin/${name}`, `#!/bin/sh\n${code}\n`, { mode: 0o755 });
    sh(`mkdir -p bin ${DB}; touch .env; cd ${DB}; mkdir ${EARLIER.join(' ')}
      echo secret >../token; echo data >state.db; echo log >state.db-wal; touch state.db-shm unrelated`);
    for (const name of ['docker', 'systemctl', 'journalctl'])
      program(name, `. '${import.meta.dirname}/sqlite-backup-host.sh'`);
    program('ash', 'exec busybox ash "$@"');
    program('k3s', `echo 'k3s version ${OLD} (0abc)'`);
    program('.k3s.staged', `echo 'k3s version ${NEW} (0abc)'`);
    sh('bin/k3s >running');

    // The connector is real, and so is the end of its connection.
    const connector = createConnector({ temp: dir, privateKeys: [], knownHosts: null, sshUser: null });
    onTestFinished(() => connector.close());
    const local = connector.connect('n1', { type: 'local', become: false });
    const exports = `export PATH='${dir}/bin:/usr/bin:/bin' HOME='${dir}' CONTAINER_SHELL=${shell}\n`;
    const connection = {
      run: (script: string, input: string, seconds: number, options?: { outlivesConnection: boolean }) =>
        local.run(exports + script, input, Math.min(seconds, limit), options),
    };
    const [host] = sketchFleet('commit', { hosts: { n1: { dir } } }).clusters[0].hosts;
    vi.spyOn(waitModule, 'realSleep').mockReturnValue(async () => {});
    const machine = await machineOf(1, 'server', {
      files: {
        [UNITS.server]: `[Service]\nExecStart=${dir}/bin/k3s server\n`,
        'unit k3s.service': `ActiveState=active\nFragmentPath=${UNITS.server}\nExecCondition=fleet-role-is.sh`,
      },
    });
    vi.spyOn(machineModule, 'inspectMachine').mockResolvedValue({
      ...machine,
      isWritable: true,
      // Otherwise a restart would install the guards in this machine's /etc.
      hasCollectionGuards: true,
      connection,
      dataDir: `${dir}/data`,
    });
    vi.spyOn(projectModule, 'inspectProject').mockResolvedValue(PROJECT);
    const observed = { services: unknown('not needed') };
    return {
      sh,
      program,
      disconnect: () => connector.close(),
      execute: (step: object = UPGRADE) =>
        runtime
          .executeStep({ connection, host }, { role: 'server', backsUp: true, ...step }, observed, null)
          .catch(asFailure),
      running: () => sh("[ ! -e running ] || cut -d ' ' -f 3 running"),
      backups: () => sh(`cd ${DB}; ls -d fleet-role-backup-*`).split('\n'),
    };
  }

  test.each([
    ['an upgrade', UPGRADE, NEW],
    ["the restart before an operator's command", { action: 'restart-service' }, OLD],
    ['the stop before a migration', { action: 'stop-service' }, ''],
  ])('%s copies the stopped datastore privately, and keeps three copies', async (_, step, release) => {
    const { execute, sh, running, backups } = await server();
    sh(`mkdir ${DB}/fleet-role-partial-1`);
    const result = await execute(step);
    expect([result, running()]).toEqual([{ ok: true, backup: BACKUP }, release]);
    expect(sh(`cd ${result.backup}; echo $(stat -c %a .) * $(cat *)`)).toBe(
      '700 state.db state.db-shm state.db-wal token data flushed log secret',
    );
    expect(backups().slice(0, -1)).toEqual(EARLIER.slice(1));
    expect(sh(`ls ${DB}`)).not.toContain('partial');
  });

  test.each([
    ['server/db is a link', `mv ${DB} 'a disk'; ln -s "$PWD/a disk" ${DB}`],
    [
      'state.db is a link',
      `for end in '' -wal -shm; do mv ${DB}/state.db$end my$end; done; ln -s "$PWD/my" ${DB}/state.db`,
    ],
    ['the clock was set back', `for year in 3001 3002 3003; do mkdir ${DB}/fleet-role-backup-$year-Z; done`],
  ])('the copy is whole if %s', async (_, setUp) => {
    const { execute, sh } = await server(onPath('busybox') ? 'ash' : 'sh');
    sh(setUp);
    const { backup } = await execute();
    expect(sh(`echo later >${DB}/state.db; cd ${backup}; cat state.db state.db-wal`)).toBe('data\nflushed\nlog');
  });

  test('k3s is not stopped if the copy would not fit', async () => {
    const { execute, sh, program } = await server();
    program('df', 'echo /dev/a 99999 1 9216 99% /a disk');
    expect(await execute()).toEqual({
      ok: false,
      reason: expect.stringContaining('9 MiB free, and the copy and its restore need 16'),
    });
    expect(sh(`cat ${DB}/state.db`)).toBe('data');
  });

  test.each([
    ['I/O error', 'case $2 in *-wal) echo I/O error >&2; exit 1; esac'],
    ['k3s was started during the copy', 'systemctl start k3s'],
  ])('a failed copy installs nothing, displaces none, and leaves k3s running: %s', async (reason, fault) => {
    const { execute, program, running, backups, sh } = await server();
    program('cp', `${fault}; /bin/cp "$@"`);
    expect(await execute()).toEqual({ ok: false, reason: expect.stringContaining(reason) });
    expect([running(), backups(), sh('cat .env')]).toEqual([OLD, EARLIER, '']);
  });

  test.each([
    ['with a backup', UPGRADE, 4],
    ['without a backup', { ...UPGRADE, backsUp: undefined }, 3],
  ])('an upgrade %s finishes if the connection ends during the stop', async (_, step, copies) => {
    const { execute, running, backups, sh, disconnect } = await server();
    sh('touch stops-slowly');
    const result = execute(step);
    await expect.poll(running, { timeout: 10_000 }).toBe('');
    await disconnect();
    expect(await result).toMatchObject({ ok: false, wasDisconnected: true });
    sh('rm stops-slowly');
    await expect.poll(running, { timeout: 10_000 }).toBe(NEW);
    expect(new Set([...EARLIER, ...backups()]).size).toBe(copies);
  });

  test.each([
    ['a restart reaches its time limit', UPGRADE],
    ['the stop before a migration loses its connection', { action: 'stop-service' }],
  ])('the old release starts again if %s during the copy', async (_, step) => {
    const { execute, program, running, backups, sh, disconnect } = await server('sh', step === UPGRADE ? 4 : Infinity);
    // Like a container, this copy ignores SIGTERM. The start outlasts the supervisor's SIGKILL.
    program('cp', 'trap "" TERM; touch ~/copying; sleep 30');
    program('k3s', `sleep 1.5; echo 'k3s version ${OLD} (0abc)'`);
    const result = execute(step);
    await expect.poll(() => sh('ls'), { timeout: 10_000 }).toContain('copying');
    expect(running()).toBe('');
    if (step !== UPGRADE) await disconnect();
    expect(await result).not.toHaveProperty('backup');
    await expect.poll(running, { timeout: 10_000 }).toBe(OLD);
    expect(backups()).toEqual(EARLIER);
  });

  test('the copy is named although the new release does not start', async () => {
    const { execute, sh } = await server();
    sh(runtime === systemd ? 'touch crashes' : 'touch fails-start');
    expect(await execute()).toMatchObject({ ok: false, backup: BACKUP });
  });
});
