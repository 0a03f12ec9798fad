import { describe, expect, it } from 'vitest';
import { PLAIN_NODE } from '#core/state/observed/cluster.js';
import { known, valueOr } from '#core/state/observed/known.js';
import { FakeCluster, IDENTITY, memberOf, N1, N2 } from './fake-cluster.js';

const RECORD = { commit: 'a'.repeat(40), repository: 'o/fleet' };

describe('observing a server', () => {
  it('reads the whole state in one remote command', async () => {
    const cluster = new FakeCluster(1);
    cluster.node('mini', {}, { unschedulable: true });
    cluster.put('configmaps', {
      kind: 'ConfigMap',
      metadata: { name: 'fleet-role', namespace: 'kube-system' },
      data: RECORD,
    });
    cluster.members = [
      { name: 'n1-0a1b2c31', peerURLs: ['https://[fd7a::1]:2380'] },
      { peerURLs: ['https://10.0.0.2:2380'], isLearner: true },
    ];
    expect(await cluster.api().observe(N2)).toEqual({
      identity: known(IDENTITY),
      members: known([
        { name: 'n1-0a1b2c31', nodeName: 'n1', addresses: ['fd7a::1'], learner: false, id: 1 },
        { name: '', nodeName: null, addresses: ['10.0.0.2'], learner: true, id: 1 },
      ]),
      ready: known(true),
      nodes: known(
        new Map([
          ['n1', { ...PLAIN_NODE, ready: true, hasServerMetadata: true }],
          ['mini', { ...PLAIN_NODE, unschedulable: true }],
        ]),
      ),
      record: known(RECORD),
    });
    expect(cluster.commands).toBe(1);
    expect(cluster.calls.every((each) => each.startsWith('n2: '))).toBe(true);
  });

  it('reads the pressure conditions that hold', async () => {
    const cluster = new FakeCluster(1);
    cluster.node('mini', {}, {}, [
      { type: 'DiskPressure', status: 'False' },
      { type: 'MemoryPressure', status: 'True' },
    ]);
    const { nodes } = await cluster.api().observe(N1);
    expect(valueOr(nodes, null)?.get('mini')?.pressures).toEqual(['MemoryPressure']);
  });

  it('reads all addresses of a Node', async () => {
    const cluster = new FakeCluster(1);
    const addresses = [
      { type: 'InternalIP', address: '192.0.2.1' },
      { type: 'Hostname', address: 'mini' },
    ];
    cluster.put('nodes', { metadata: { name: 'mini' }, status: { addresses } });
    const { nodes } = await cluster.api().observe(N1);
    expect(valueOr(nodes, null)?.get('mini')?.addresses).toEqual(['192.0.2.1', 'mini']);
  });

  it('reports everything as unknown, with the reason, if the server is unreachable', async () => {
    const cluster = new FakeCluster(1);
    cluster.unreachable.add('n1');
    const unknown = { kind: 'unknown', why: 'n1: Connection refused' };
    const all = { identity: unknown, members: unknown, ready: unknown, nodes: unknown, record: unknown };
    expect(await cluster.api().observe(N1)).toEqual({ ...all, sshError: unknown.why });
  });

  it.each([
    ['Error from server (InternalError): an error on the server ("[-]etcd failed: reason withheld")', known(false)],
    ['The connection to the server 127.0.0.1:6443 was refused - did you specify the right host or port?', known(false)],
    ['Unable to connect to the server: net/http: TLS handshake timeout', { kind: 'unknown' }],
    ['Unable to connect to the server: context deadline exceeded', { kind: 'unknown' }],
    ['Error from server (TooManyRequests): the server has received too many requests', { kind: 'unknown' }],
  ])('after "%s", the readiness is %j', async (why, expected) => {
    const cluster = new FakeCluster(1);
    cluster.intercept = (command) => (command.includes('/readyz') ? { kind: 'refused', why } : undefined);
    expect((await cluster.api().observe(N1)).ready).toMatchObject(expected);
  });

  it.each([
    ['no ConfigMap', null, known(null)],
    ['a ConfigMap without a commit', {}, known(null)],
    [
      'an incomplete record',
      { ...RECORD, repository: '' },
      { kind: 'unknown', why: expect.stringContaining('damaged') },
    ],
    [
      'an invalid commit hash',
      { ...RECORD, commit: 'main' },
      { kind: 'unknown', why: expect.stringContaining('damaged') },
    ],
  ])('reads %s', async (_, data, record) => {
    const cluster = new FakeCluster(1);
    const metadata = { name: 'fleet-role', namespace: 'kube-system' };
    if (data !== null) cluster.put('configmaps', { kind: 'ConfigMap', metadata, data });
    expect((await cluster.api().observe(N1)).record).toEqual(record);
  });

  it.each(['', '<html>', '{"members":[]}', '{"members":[{"name":7}]}', '{"members":[null]}'])(
    'treats the member list %o as unknown',
    async (text) => {
      const cluster = new FakeCluster(1);
      cluster.intercept = (command) => (command.includes('/db/info') ? { kind: 'ok', text } : null);
      expect((await cluster.api().observe(N1)).members.kind).toBe('unknown');
    },
  );

  it('distinguishes members whose IDs round to the same JavaScript number', async () => {
    const cluster = new FakeCluster(1);
    const text = `{"members":[${[1, 2].map((n) => `{"ID":1844674407370955161${n},${JSON.stringify(memberOf(n)).slice(1)}`)}]}`;
    cluster.intercept = (command) => (command.includes('/db/info') ? { kind: 'ok', text } : null);
    expect(valueOr((await cluster.api().observe(N1)).members, []).map((each) => each.nodeName)).toEqual(['n1', 'n2']);
  });
});
