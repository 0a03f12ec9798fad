import { expect, test } from 'vitest';
import { readEtcdStatus } from '#adapters/hosts/probes/etcd-status.js';
import { judgeActivity } from '#engine/reconcile/lost-hosts/member-activity.js';

const LOST = '8e9e05c52164694d';
const OTHER = '91bc3c398fb3c146';
/** As `/db/info` gives it: in decimal, and too large for an exact number. */
const LOST_ID = JSON.parse('10276657743932975437');

async function metricsOf(isLeader: boolean, received: Record<string, string>) {
  const stdout = [
    'etcd_server_has_leader 1',
    `etcd_server_is_leader ${Number(isLeader)}`,
    ...Object.entries(received).map(([id, bytes]) => `etcd_network_peer_received_bytes_total{From="${id}"} ${bytes}`),
  ].join('\n');
  const connection = { run: async () => ({ kind: 'done', stdout }) };
  return (await readEtcdStatus({ connection, execPrefix: [], dataDir: '/data' })).metrics.value;
}

const BEFORE = { 0: '30', [LOST]: '1.2345678e+07', [OTHER]: '500' };

test.each([
  ['the leader hears only the other member', [true, true], { [OTHER]: '600' }, 'silent'],
  ['the leader hears it', [true, true], { [OTHER]: '600', [LOST]: '1.2345699e+07' }, 'active'],
  ['a follower hears it', [false, false], { [LOST]: '1.2345699e+07' }, 'active'],
  ['only a follower was asked', [false, false], { [OTHER]: '600' }, 'unknown'],
  ['the leader was elected between the samples', [false, true], { [OTHER]: '600' }, 'unknown'],
  ['the leader gets only keepalives', [true, true], { 0: '60' }, 'unknown'],
])('the activity of a member, if %s', async (_, [led, leads], changed, activity) => {
  const [before, after] = [await metricsOf(led, BEFORE), await metricsOf(leads, { ...BEFORE, ...changed })];
  expect(judgeActivity(LOST_ID, [null, before], [null, after])).toBe(activity);
});

test('a leader that has started since the loss has no series for the member', async () => {
  const [before, after] = [await metricsOf(true, { [OTHER]: '1' }), await metricsOf(true, { [OTHER]: '2' })];
  expect(judgeActivity(LOST_ID, [before], [after])).toBe('silent');
  expect(judgeActivity(LOST_ID, [await metricsOf(true, {})], [after])).toBe('unknown');
});
