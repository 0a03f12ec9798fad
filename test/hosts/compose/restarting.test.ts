import { expect, test } from 'vitest';
import { observe } from '../../../src/hosts/compose/observe.js';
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
  expect(await observe({ run }, host)).toMatchObject({ services: { why: expect.stringContaining('/srv/node') } });
});
