import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { digestOfToken } from '#adapters/hosts/probes/token-digest.js';
import type { StartRequest } from '#adapters/hosts/runtime.js';
import { sha256 } from '#adapters/hosts/sha256.js';
import { systemd } from '#adapters/hosts/systemd/runtime.js';
import * as waitModule from '#adapters/os/wait.js';
import { unknown } from '#core/state/observed/known.js';
import { isLinux } from '../../../helpers/platform.js';
import { temporaryFolder } from '../../../helpers/temporary.js';
import { CONFIG, DATA, machineOf, stepTo, UNITS } from './machine.js';

test.each([`--config ${CONFIG}`, '--token-file /token'])(
  'preflight sends a candidate no secret of a server with %s',
  async (flags) => {
    const config =
      'token: hush-1\netcd-s3: true\nvpn-auth: joinKey=hush-2\nkube-apiserver-arg: [encryption-provider-config=/keys]\n';
    const files = { [CONFIG]: config, '/token': 'hush-3', '/keys': 'hush-4' };
    const server = await machineOf(2, 'server', { flags, files, env: 'AWS_SECRET_ACCESS_KEY=hush-5\n' });
    const peer = { ...server, host: { ...server.host, runtime: 'native' } } as const;
    const [agent, step] = [await machineOf(4, 'agent'), stepTo('server')];
    const run = vi.spyOn(agent.connection, 'run');

    const start = await systemd.inspectStart(agent, { step } as StartRequest, peer);
    expect(await systemd.checkConfig(agent, step, peer)).toMatchObject({ value: [] });
    expect(run.mock.calls.join().match(/hush-\d|server-token|base64 -d/g)).toBeNull();
    expect(start).toMatchObject({ value: { token: { kind: 'known' } } });
  },
);

const UNKNOWN = expect.objectContaining({ kind: 'unknown' });

test.each([
  [{ env: 'K3S_TOKEN=old\n' }, digestOfToken('old')],
  [{ env: 'K3S_TOKEN=old\n', files: { [CONFIG]: 'token: new\n' } }, digestOfToken('new')],
  [{ env: 'K3S_TOKEN=old\n', files: { '/etc/github-runner/join.env': 'K3S_TOKEN=new\n' } }, digestOfToken('new')],
  [{ flags: '--token-file /token -t old', files: { '/token': 'new\n' } }, digestOfToken('new')],
  [{ flags: '--token-file /token', lines: 'ExecStartPre=fetch /token\n', files: { '/token': 'old' } }, UNKNOWN],
  [{ flags: '--token $TOKEN' }, UNKNOWN],
  [{ env: "K3S_TOKEN='a$$b'\n" }, UNKNOWN],
  [{}, null],
])('the preflight of a restart reads the token of %j', async (setup, token) => {
  const request = { step: { action: 'restart-service', role: 'server' } } as StartRequest;
  expect((await systemd.inspectStart(await machineOf(2, 'server', setup), request, null)).value.token).toEqual(token);
});

test('the stop before a migration to etcd backs up the stopped datastore', async () => {
  const server = await machineOf(1, 'server', { files: { writable: 'yes' } });
  const { run } = server.connection;
  // `sh` runs the operations of sqlite-copy.sh. After a failure, the real `setsid` would reach the real `systemctl`.
  const programs = `systemctl() { if [ "$1" = show ]; then echo 0; else echo "$1" >&2; fi; }
    setsid() { :; }
    sh() { echo "$5" >&2; [ "$5" != publish ] || echo "backup $4/db/copy"; }`;
  let calls = '';
  vi.spyOn(server.connection, 'run').mockImplementation(async (script, ...rest) => {
    if (!script.includes('stop_k3s')) return run(script, ...rest);
    const { status, stdout, stderr } = spawnSync('sh', ['-c', `${programs}\n${script}`], {
      encoding: 'utf8',
    });
    calls += stderr;
    return { kind: status === 0 ? 'done' : 'exited', code: status, stdout, stderr };
  });
  const step = { action: 'stop-service', role: 'server', backsUp: true };
  const result = await systemd.executeStep(server, step, { services: unknown('not needed') }, null);
  expect(result).toEqual({ ok: true, backup: `${DATA}/server/db/copy` });
  expect(calls).toBe('check\nstop\ncopy\npublish\n');
});

// Only Linux runs systemd, and upgrade-binary.sh uses GNU or BusyBox options.
describe.runIf(isLinux)('with a pinned checksum', () => {
  const [OLD, NEW] = ['v1.34.1+k3s1', 'v1.34.2+k3s1'];
  const binaryOf = (version: string) => `#!/bin/sh\necho "k3s version ${version} (0abc)"\n`;

  /** A server whose inventory declares and pins NEW. `binaries` are real files, on which upgrade-binary.sh works. */
  async function pinnedServer(binaries: Readonly<Record<string, string>>) {
    const folder = await temporaryFolder('pin');
    const sleep = vi.spyOn(waitModule, 'realSleep').mockReturnValue(async () => {});
    onTestFinished(() => sleep.mockRestore());
    onTestFinished(() => rm(folder, { recursive: true }));
    for (const [name, text] of Object.entries(binaries)) writeFileSync(join(folder, name), text, { mode: 0o755 });
    const program = join(folder, 'k3s');
    const files = {
      writable: 'yes',
      'unit k3s.service': `ActiveState=active\nFragmentPath=${UNITS.server}\nExecCondition=fleet-role-is.sh`,
      [UNITS.server]: `[Service]\nExecStart=${program} server\n`,
    };
    const { connection, host } = await machineOf(1, 'server', { files });
    const { run } = connection;
    vi.spyOn(connection, 'run').mockImplementation(async (script, ...rest) => {
      if (script.includes('show -p ActiveState')) return { kind: 'done', stdout: 'ActiveState=active\nNRestarts=0\n' };
      if (!script.includes('install_staged')) return run(script, ...rest);
      const { status, stdout, stderr } = spawnSync('sh', ['-c', `systemctl() { :; }\n${script}`], { encoding: 'utf8' });
      return { kind: status === 0 ? 'done' : 'exited', code: status, stdout, stderr };
    });
    const pin = { sha256: sha256(binaryOf(NEW)), file: 'hosts.ini', line: 7 };
    const server = { connection, host: { ...host, k3sVersion: { text: NEW, pin } } };
    return { server, installed: () => readFileSync(program, 'utf8') };
  }

  test('a rollback installs the previous binary, although the checksum is that of the failed one', async () => {
    const { server, installed } = await pinnedServer({ k3s: binaryOf(NEW), 'k3s.previous': binaryOf(OLD) });
    const step = { action: 'restart-service', role: 'server', version: OLD, replacesFailed: true };
    await systemd.inspectStart(server, { step, builds: true, releases: {} } as StartRequest, null);
    expect(await systemd.executeStep(server, step, { roleFile: 'server' }, null)).toEqual({ ok: true });
    expect(installed()).toBe(binaryOf(OLD));
  });

  test('an upgrade installs no other build of the declared release', async () => {
    const otherBuild = `${binaryOf(NEW)}# another build\n`;
    const { server, installed } = await pinnedServer({ k3s: binaryOf(OLD), '.k3s.staged': otherBuild });
    const step = { action: 'restart-service', role: 'server', version: NEW };
    await expect(systemd.executeStep(server, step, { roleFile: 'server' }, null)).rejects.toThrow(
      /not match \w+_sha256/,
    );
    expect(installed()).toBe(binaryOf(OLD));
  });
});
