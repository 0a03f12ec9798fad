import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { ClusterLock } from '#adapters/kubernetes/lock/cluster-lock.js';
import { valueOr } from '#core/state/observed/known.js';
import { type ConfirmOptions, confirmDrift } from '#engine/reconcile/drift/confirm-drift.js';
import { FakeCluster, N1, until } from '../../../adapters/kubernetes/fake-cluster.js';

let cluster: FakeCluster;
let hosts: string;
let isApiUp: boolean;
beforeEach(() => {
  vi.useFakeTimers();
  cluster = new FakeCluster(1);
  hosts = 'drifted';
  isApiUp = true;
});
afterEach(() => {
  vi.useRealTimers();
});

async function startApply(): Promise<ClusterLock> {
  const acquired = await cluster.api({ run: 'run 1' }).acquire(() => [N1]);
  if (acquired.kind !== 'held') throw new Error(acquired.kind);
  return acquired.lock;
}

function confirm(options: Partial<ConfirmOptions<string>> = {}): Promise<string> {
  return confirmDrift('first', {
    readLock: async () => valueOr(await cluster.api().lockState(isApiUp ? [N1] : []), null),
    observe: async () => hosts,
    sleep: (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds)),
    signal: new AbortController().signal,
    lockTimeoutSeconds: 300,
    onWait: () => {},
    ...options,
  }).catch(String);
}

test('drift in an unlocked cluster is confirmed without creating a Lease', async () => {
  expect(await until(confirm({ lockTimeoutSeconds: 0 }))).toBe('drifted');
  expect(cluster.get('leases.coordination.k8s.io', 'fleet-role', 'kube-system')).toBeNull();
});

test('a running apply is waited for, even through an API outage', async () => {
  const lock = await until(startApply());
  const onWait = vi.fn();
  const result = confirm({ onWait });
  await vi.advanceTimersByTimeAsync(120_000);
  isApiUp = false;
  await vi.advanceTimersByTimeAsync(20_000);
  isApiUp = true;
  hosts = 'converged';
  await lock.release();
  expect(await until(result)).toBe('converged');
  expect(onWait.mock.calls).toEqual([['Waiting for run 1 to release the lock.']]);
});

test('an observation that overlaps a whole apply is repeated', async () => {
  const observe = vi.fn(async () => 'converged');
  observe.mockImplementationOnce(async () => {
    await (await startApply()).release();
    return 'half applied';
  });
  expect(await until(confirm({ observe }))).toBe('converged');
});

test('the Lease of a killed run does not hide drift', async () => {
  const metadata = { name: 'fleet-role', namespace: 'kube-system' };
  cluster.put('leases.coordination.k8s.io', { metadata, spec: { holderIdentity: 'killed' } });
  expect(await until(confirm())).toBe('drifted');
});

test('the check fails if the apply outlasts the lock timeout', async () => {
  await until(startApply());
  expect(await until(confirm())).toMatch(/^UserError: Cannot check drift while run 1 is changing the cluster/);
});

test('the first observation stands after a cancellation or without an API', async () => {
  expect(await until(confirm({ signal: AbortSignal.abort() }))).toBe('first');
  isApiUp = false;
  expect(await until(confirm())).toBe('first');
});

function leaveLease(holderIdentity: string, minutesAgo: number): void {
  const renewTime = new Date(Date.now() - minutesAgo * 60_000).toISOString();
  const metadata = { name: 'fleet-regrade', namespace: 'kube-system' };
  cluster.put('leases.coordination.k8s.io', {
    metadata,
    spec: { holderIdentity, leaseDurationSeconds: 900, renewTime },
  });
}

test("the collection's Lease does not hide drift once it has expired", async () => {
  leaveLease('server-turn/n1/0a1b', 21);
  expect(await until(confirm())).toBe('drifted');
});

test.each([
  [0, 'Let the controller finish or undo it'],
  [600, 'finishes or undoes the swap once it runs again'],
])('a swap that was renewed %i minutes ago is reported in place of drift', async (minutesAgo, advice) => {
  leaveLease('fleet-role', minutesAgo);
  expect(await until(confirm())).toContain(advice);
});
