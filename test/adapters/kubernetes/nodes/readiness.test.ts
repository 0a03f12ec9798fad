import { expect, onTestFinished, test, vi } from 'vitest';
import { OK } from '#core/operations/step-result.js';
import { FakeCluster, N1, until } from '../fake-cluster.js';

test("an upgrade's wait outlasts a Node status that lags behind the heartbeat", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const cluster = new FakeCluster(1);
  const version = 'v1.34.3+k3s1';
  const step = { host: 'mini', why: '', action: 'await-ready', role: 'agent', version } as const;
  let kubeletVersion = '';
  const result = await until(cluster.api().executeStep([N1], step, 'mini', []), async (second) => {
    kubeletVersion = second < 20 ? 'v1.34.1+k3s1' : version;
    const status = { conditions: [{ type: 'Ready', status: 'True' }], nodeInfo: { kubeletVersion } };
    cluster.put('nodes', { metadata: { name: 'mini' }, status });
    cluster.heartbeat('mini');
  });
  expect({ result, kubeletVersion }).toEqual({ result: OK, kubeletVersion: version });
});
