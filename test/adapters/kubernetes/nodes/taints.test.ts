import { expect, test } from 'vitest';
import { FakeCluster, N1 } from '../fake-cluster.js';

test('a taint that a controller adds during the step survives', async () => {
  const cluster = new FakeCluster(1);
  const master = { key: 'node-role.kubernetes.io/master', effect: 'NoSchedule' };
  const notReady = { key: 'node.kubernetes.io/not-ready', effect: 'NoExecute', timeAdded: '2026-01-01T00:00:00Z' };
  cluster.node('n2', {}, { taints: [master] });
  let patches = 0;
  cluster.intercept = (command) => {
    if (command.startsWith('patch') && ++patches === 1) cluster.node('n2', {}, { taints: [master, notReady] });
    return null;
  };
  const step = { action: 'sync-taints', host: 'n2', why: '', add: [], remove: [`${master.key}:NoSchedule`] } as const;
  expect(await cluster.api().executeStep([N1], step, 'n2', [])).toEqual({ ok: true });
  expect(cluster.get('nodes', 'n2').spec.taints).toEqual([notReady]);
});
