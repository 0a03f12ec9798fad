import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ClusterLock } from '#adapters/kubernetes/lock/cluster-lock.js';
import { failed, OK } from '#core/operations/step-result.js';
import { NO_PENDING_WORK } from '#core/state/observed/last-applied-record.js';
import { FakeCluster, N1, N2, until } from '../fake-cluster.js';

let cluster: FakeCluster;
let lock: ClusterLock;
beforeEach(async () => {
  vi.useFakeTimers();
  cluster = new FakeCluster(2);
  const acquired = await until(cluster.api().acquire(() => [N1, N2]));
  if (acquired.kind !== 'held') throw new Error(JSON.stringify(acquired));
  lock = acquired.lock;
  cluster.put('configmaps', { metadata: { name: 'fleet-role', namespace: 'kube-system' }, data: { commit: 'old' } });
});
afterEach(() => {
  vi.useRealTimers();
});

const record = () => cluster.get('configmaps', 'fleet-role', 'kube-system');

describe.each([
  {
    name: 'the release of the lock',
    request: () => lock.release(),
    isDone: () => !cluster.get('leases.coordination.k8s.io', 'fleet-role', 'kube-system').spec.holderIdentity,
  },
  {
    name: 'the update of the record',
    request: () => cluster.api().record([N1, N2], true),
    isDone: () => record().data.commit !== 'old',
  },
  {
    name: 'the deletion of the record',
    request: () => cluster.api().record([N1, N2], false),
    isDone: () => record() === null,
  },
  {
    name: 'the record of pending work',
    request: () => cluster.api().recordPending([N1, N2], { ...NO_PENDING_WORK, unverified: ['n1'] }),
    isDone: () => record().data.pending !== undefined,
  },
  {
    name: 'the record of a restart',
    request: () => cluster.api().recordMaintenance([N1, N2], { mode: 'restart' }),
    isDone: () => record().data.maintenance !== undefined,
  },
])('$name', ({ request, isDone }) => {
  it('outlasts a leader election', async () => {
    cluster.down.add('n1').add('n2');
    expect(await until(request(), (second) => second === 10 && cluster.down.clear())).toEqual(OK);
    expect(isDone()).toBe(true);
  });

  it('moves on from a server that hangs', async () => {
    cluster.intercept = (command, _, host) =>
      host === 'n1' && !command.startsWith('create') ? { kind: 'timed-out', why: 'late' } : null;
    expect(await until(request())).toEqual(OK);
    expect(isDone()).toBe(true);
  });

  it.each([
    { when: 'after 30 seconds', isCancelled: false, milliseconds: 30_000 },
    { when: 'at once in a cancelled run', isCancelled: true, milliseconds: 0 },
  ])('reports an outage $when', async ({ isCancelled, milliseconds }) => {
    cluster.down.add('n1').add('n2');
    if (isCancelled) cluster.abort.abort();
    const startedAt = Date.now();
    expect(await until(request())).toEqual(failed(expect.stringContaining('was refused')));
    expect(Date.now() - startedAt).toBe(milliseconds);
  });
});
