import { expect, test } from 'vitest';
import { observe } from '../../../src/hosts/compose/observe.js';
import { parseProject } from '../../../src/hosts/compose/project.js';
import { staleServerSettings } from '../../../src/hosts/compose/server-settings.js';
import { desiredOf } from '../../model/run.js';

const CONTAINER = {
  id: 'a1',
  name: '/k3s',
  state: 'running',
  restarts: 3,
  command: ['/entry', 'server'],
  environment: {},
};
const EXITED = 'server Error response from daemon: Container a1 is restarting\n';
const PROBED = 'server there db/etcd/member/wal\nserver end\n';

test.each([
  ['once is observed again', [EXITED, PROBED], { kind: 'known', value: 'etcd' }],
  ['every time stays unknown', [], { kind: 'unknown' }],
])('a container that exits during its probe %s', async (_, probes, datastore) => {
  const run = async (script: string) => ({
    kind: 'done',
    stdout: script.includes('docker exec') ? (probes.shift() ?? EXITED) : `container ${JSON.stringify(CONTAINER)}\n`,
  });
  expect(await observe({ run }, desiredOf(['SS']).hosts[0].host)).toMatchObject({ datastore });
});

test('a local host without the project directory is unknown, not unprovisioned', async () => {
  const run = async () => ({ kind: 'done', stdout: 'missing /srv/node\n' });
  const host = { ...desiredOf(['SS']).hosts[0].host, directory: '/srv/node', connection: { type: 'local' } };
  expect(await observe({ run }, host)).toMatchObject({
    services: { why: expect.stringContaining('/srv/node') },
    obstacle: expect.stringContaining('/srv/node'),
  });
});

test.each([
  { inEnv: '', obstacle: expect.stringContaining('K3S_ETCD_PEER_ADDRESS') },
  { inEnv: '192.0.2.9', obstacle: expect.stringContaining('K3S_ETCD_PEER_ADDRESS') },
  { inEnv: '192.0.2.4', obstacle: null },
])('with etcd over the LAN, a new member needs its own peer address: $inEnv', async ({ inEnv, obstacle }) => {
  const config = JSON.stringify({ services: { k3s: { command: 'server' } } });
  const project = `env 1:K3S_ETCD_PEER_ADDRESS=${inEnv}\ncontainer ${JSON.stringify(CONTAINER)}\nconfig\n${config}`;
  const run = async (script: string) => ({
    kind: 'done',
    stdout: script.includes('docker exec') ? 'server obeys\nserver end\n' : project,
  });
  const host = { ...desiredOf(['SS']).hosts[0].host, etcdLan: { isDeclared: true, address: '192.0.2.4' } };
  expect(await observe({ run }, host)).toMatchObject({ obstacle });
});

test.each([
  { stored: 'sha256:old', image: 'sha256:old' },
  { stored: 'sha256:rebuilt', image: 'node' },
])('temporary containers use $image if the engine has $stored', ({ stored, image }) => {
  const stdout = `image ${stored}\ncontainer ${JSON.stringify({ ...CONTAINER, image: 'sha256:old', imageName: 'node' })}`;
  expect(parseProject({ stdout }).containers.server.image).toBe(image);
});

test.each([
  { list: 'a old', stale: ['K3S_TLS_SAN_LIST'] },
  { list: 'a b old', stale: ['K3S_TLS_SAN_LIST'] },
  { list: 'a b virtual', stale: [] },
  { list: 'virtual', stale: [] },
])('with the servers a and b, the SAN list "$list" makes $stale outdated', ({ list, stale }) => {
  const container = JSON.stringify({ ...CONTAINER, environment: { K3S_TLS_SAN_LIST: list } });
  const project = parseProject({ stdout: `servers a old\nenv 1:K3S_TLS_SAN_LIST=${list}\ncontainer ${container}` });
  expect(staleServerSettings({ role: 'server', address: 'a', tlsSans: ['a', 'b'] }, project)).toEqual(stale);
});

test('an engine that is down is the only cause given, with its fix', async () => {
  const run = async () => ({ kind: 'done', stdout: 'docker Is the docker daemon running?\n' });
  expect(await observe({ run }, desiredOf(['SS']).hosts[0].host)).toMatchObject({
    services: { why: expect.stringContaining('running? Start Docker') },
    obstacle: null,
  });
});
