import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, rm, symlink, writeFile } from 'node:fs/promises';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { probeHost, REQUEST_FUNCTIONS } from '#adapters/hosts/probes/preflight.js';
import type { Connection, Result } from '#adapters/hosts/ssh/connection.js';
import { isNotRunning, known, valueOr } from '#core/state/observed/known.js';
import { command } from '../../../helpers/command.js';
import { temporaryFolder } from '../../../helpers/temporary.js';

const BUSYBOX = '/bin/busybox';
const connection: Connection = {
  run: async (script) => ({ kind: 'done', stdout: await command('sh', ['-c', script]) }),
};

async function listen(listener: RequestListener) {
  const server = createServer(listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  return { server, host: '127.0.0.1', port: (server.address() as AddressInfo).port };
}

test.for(['bash', 'busybox'])('the probe measures a host with %s', async (tools, { skip }) => {
  skip(tools === 'busybox' && !existsSync(BUSYBOX), 'BusyBox is not installed');
  const folder = await temporaryFolder('probe');
  onTestFinished(() => rm(folder, { recursive: true }));
  const etcd = await listen(({ url }, response) => {
    const isHealthy = url === '/health?exclude=CORRUPT';
    response.writeHead(isHealthy ? 200 : 503).end(`{"health":"${isHealthy}"}`);
  });
  const hangsUp = await listen(({ socket }) => socket.destroy());
  const closed = await listen(() => {});
  closed.server.close();

  const dataDir = join(folder, "it's $data");
  const path = join(dataDir, 'server/db/etcd');
  const program = join(folder, 'k3s');
  await mkdir(join(path, 'member/snap'), { recursive: true });
  await writeFile(join(path, 'member/snap/db'), 'x'.repeat(8192));
  await writeFile(join(path, 'config'), `listen-metrics-urls: http://127.0.0.1:${etcd.port}\n`);
  await writeFile(program, '#!/bin/sh\necho "k3s version v1.33.6+k3s1 (abc)"\n', { mode: 0o755 });
  for (const name of 'sh wget sleep tr cut grep sed date df du dirname head tail'.split(' '))
    await symlink(BUSYBOX, join(folder, name));

  const execPrefix = tools === 'busybox' ? ['env', `PATH=${folder}`] : [];
  const request = { endpoints: [etcd, hangsUp, closed], etcd: true, clock: () => Date.now() - 600_000 };
  const evidence = valueOr(await probeHost({ connection, execPrefix, program, dataDir }, request), null);
  expect([...(evidence?.ports.values() ?? [])]).toEqual(['open', 'open', 'refused'].map(known));
  expect(evidence).toMatchObject({
    disk: known({ path, freeBytes: expect.toSatisfy((bytes) => bytes > 0) }),
    datastoreBytes: expect.toSatisfy((bytes) => bytes > 0),
    version: known('v1.33.6+k3s1'),
    clockOffset: known(expect.toSatisfy(({ min, max }) => min > 0 && min <= 600_000 && max >= 600_000)),
    etcd: known('CORRUPT'),
  });
});

test('a long response is not cut inside a word, which may be a secret', async () => {
  const { port } = await listen((_, response) => response.end(`start ${'zebra'.repeat(300)}`));
  expect(await command('sh', ['-c', `${REQUEST_FUNCTIONS}\nrequest 127.0.0.1 ${port} /`])).toMatch(/start …\s*$/);
});

test('missing output is unknown', async () => {
  const silent: Connection = { run: async () => ({ kind: 'done', stdout: 'port-0 sh: wget: not found status=127\n' }) };
  const request = { endpoints: [{ host: '::1', port: 2380 }], etcd: true, clock: () => 0 };
  const evidence = await probeHost({ connection: silent, execPrefix: [], program: 'k3s', dataDir: '/data' }, request);
  const { ports, disk, version, clockOffset, etcd } = valueOr(evidence, null) ?? {};
  const kinds = [ports?.get('[::1]:2380'), disk, version, clockOffset, etcd].map((each) => each?.kind);
  expect(kinds).toEqual(Array(5).fill('unknown'));
});

test.each<{ result: Result; isDown: boolean }>([
  { result: { kind: 'done', stdout: 'etcd-healthy connect: Connection refused status=1\n' }, isDown: true },
  { result: { kind: 'done', stdout: 'etcd-healthy status=143\n' }, isDown: false },
  { result: { kind: 'exited', code: 1, stdout: '', stderr: 'Container 1a is restarting' }, isDown: true },
  { result: { kind: 'exited', code: 1, stdout: '', stderr: 'container 1a is not running' }, isDown: true },
  { result: { kind: 'unreachable', message: 'ssh: connect to host n1 port 22: Connection refused' }, isDown: false },
])('whether a probe shows that etcd is down: %j', async ({ result, isDown }) => {
  const target = { connection: { run: async () => result }, execPrefix: [], program: 'k3s', dataDir: '/data' };
  const probe = await probeHost(target, { endpoints: [], etcd: true, clock: () => 0 });
  const health = probe.kind === 'known' ? probe.value.etcd : probe;
  expect(health.kind === 'unknown' && isNotRunning(health)).toBe(isDown);
});
