import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { reachUrl } from '#adapters/hosts/probes/join-urls.js';
import { nodeFactsFunction, parseNodeFacts } from '#adapters/hosts/probes/node-facts.js';
import { probeHost } from '#adapters/hosts/probes/preflight.js';
import type { PrepareStep } from '#adapters/hosts/runtime.js';
import type { Connection } from '#adapters/hosts/ssh/connection.js';
import { checkPreparation } from '#adapters/hosts/systemd/role-change/prepare.js';
import { known } from '#core/state/observed/known.js';
import { command } from '../../helpers/command.js';
import { WITH_SHA256SUM } from '../../helpers/platform.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { machineOf } from './systemd/machine.js';

const connection: Connection = {
  run: async (script) => ({ kind: 'done', stdout: await command('sh', ['-c', script]) }),
};

async function emptyFolder(): Promise<string> {
  const folder = await temporaryFolder('probes');
  onTestFinished(() => rm(folder, { recursive: true }));
  return folder;
}

test('the size of a SQLite datastore includes its write-ahead log, if it has one', async () => {
  const dataDir = await emptyFolder();
  await mkdir(`${dataDir}/server/db`, { recursive: true });
  const target = { connection, execPrefix: [], program: 'true', dataDir };
  for (const [index, name] of ['state.db', 'state.db-wal'].entries()) {
    await writeFile(`${dataDir}/server/db/${name}`, randomBytes(2 ** 20));
    const { value } = await probeHost(target, { endpoints: [], etcd: false, clock: Date.now });
    expect(value.datastoreBytes / 2 ** 20).toBeCloseTo(index + 1, 1);
  }
});

test('a URL answers only while its port is open', async () => {
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const open = await reachUrl({ connection, execPrefix: [] }, url);
  await once(server.close(), 'close');
  const closed = await reachUrl({ connection, execPrefix: [] }, url);
  expect({ open: open.answers, closed: closed.answers }).toEqual({ open: known(true), closed: known(false) });
});

test.each([
  { server: '127.0.0.1:7443', apiPort: 7443 },
  { server: '[::1]:7443', apiPort: 7443 },
  { server: 'balancer.example.org:443', apiPort: undefined },
])('reads the trusted CA, and the port of $server as $apiPort', async ({ server, apiPort }) => {
  const folder = await emptyFolder();
  await mkdir(`${folder}/agent`);
  await writeFile(`${folder}/agent/server-ca.crt`, 'ca');
  await writeFile(`${folder}/k3s.yaml`, `clusters:\n- cluster:\n    server: https://${server}\n`);
  const script = `${WITH_SHA256SUM}${nodeFactsFunction()}K3S_KUBECONFIG_OUTPUT=$0/k3s.yaml; node_facts "$0"`;
  expect(parseNodeFacts(await command('sh', ['-c', script, folder]))).toMatchObject({
    trustedCa: createHash('sha256').update('ca').digest('hex'),
    serverCa: undefined,
    apiPort,
  });
});

test.each([
  ['K10ab::node:limited\n', true],
  ['K10ab::server:hush\n', false],
  ['K10ab::node:hush\n', false],
  [null, undefined],
])('a server with the agent token %j has a separate one: %s', async (agentToken, hasAgentToken) => {
  const folder = await emptyFolder();
  await mkdir(`${folder}/server`);
  await writeFile(`${folder}/server/token`, 'K10ab::server:hush\n');
  if (agentToken !== null) await writeFile(`${folder}/server/agent-token`, agentToken);
  const output = await command('sh', ['-c', `${WITH_SHA256SUM}${nodeFactsFunction()}node_facts "$0"`, folder]);
  expect(parseNodeFacts(output).hasAgentToken).toBe(hasAgentToken);
  expect(output).not.toMatch(/hush|limited/);
});

test("a promotion needs the peer's custom snapshot directory", async () => {
  const directory = `${await emptyFolder()}/snapshots`;
  const [agent, peer] = [
    await machineOf(4, 'agent'),
    await machineOf(2, 'server', { flags: `--etcd-snapshot-dir=${directory}` }),
  ];
  const run: Connection['run'] = (script, ...more) =>
    (script.includes(directory) ? connection : agent.connection).run(script, ...more);
  const step: PrepareStep = {
    action: 'prepare-service',
    host: 'n4',
    why: '',
    role: 'server',
    like: 'n2',
    joinUrl: 'https://n1:6443',
    tlsSans: [],
  };
  const check = () => checkPreparation({ ...agent, connection: { run } }, step, peer);
  expect(await check()).toMatchObject([{ severity: 'failure', evidence: expect.stringContaining(directory) }]);
  await mkdir(directory);
  expect(await check()).toEqual([]);
});
