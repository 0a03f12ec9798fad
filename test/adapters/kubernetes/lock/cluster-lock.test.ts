import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { AcquireResult, ClusterLock } from '#adapters/kubernetes/lock/cluster-lock.js';
import type { ClusterOptions } from '#adapters/kubernetes/options.js';
import { failed, OK } from '#core/operations/step-result.js';
import { FakeCluster, N1, N2, until } from '../fake-cluster.js';
import { putPod, READY } from '../objects.js';

let cluster: FakeCluster;
beforeEach(() => {
  vi.useFakeTimers();
  cluster = new FakeCluster(2);
});
afterEach(() => {
  vi.useRealTimers();
});

const acquire = (run: string, options: Partial<ClusterOptions> = {}): Promise<AcquireResult> =>
  cluster.api({ run, ...options }).acquire(() => [N1, N2]);
const take = async (run: string): Promise<ClusterLock> => {
  const acquired = await until(acquire(run));
  if (acquired.kind !== 'held') throw new Error(JSON.stringify(acquired));
  return acquired.lock;
};
const holder = (name = 'fleet-role') =>
  cluster.get('leases.coordination.k8s.io', name, 'kube-system')?.spec.holderIdentity;
const seconds = async (count: number): Promise<void> => {
  await vi.advanceTimersByTimeAsync(count * 1000);
};
/** Makes the collection hold its Lease without renewing it. */
const regrade = (holderIdentity: string, leaseDurationSeconds: number, renewTime?: string): void =>
  cluster.put('leases.coordination.k8s.io', {
    metadata: { name: 'fleet-regrade', namespace: 'kube-system' },
    spec: { holderIdentity, leaseDurationSeconds, renewTime },
  });

describe('the cluster lock', () => {
  it("stays with a run whose machine's clock is set back", async () => {
    let offset = 0;
    expect((await until(acquire('run 1', { clock: () => Date.now() + offset }))).kind).toBe('held');
    offset = -120_000;
    expect((await until(acquire('run 2', { lockTimeoutSeconds: 300 }))).kind).toBe('busy');
  });

  it('outlasts a short API outage during which the clock is set forward', async () => {
    let offset = 0;
    const acquired = await until(acquire('run 1', { clock: () => Date.now() + offset }));
    offset = 3_600_000;
    cluster.intercept = () => ({ kind: 'refused', why: 'no leader' });
    await seconds(20);
    cluster.intercept = () => null;
    expect(acquired.kind === 'held' && (await until(acquired.lock.verify()))).toEqual(OK);
  });

  it('can be read on a busy server, which takes longer than a renewal may', async () => {
    cluster.latency = 20_000;
    expect(await until(cluster.api().lockState([N1]))).toMatchObject({ kind: 'known', value: { holder: null } });
  });

  it.each([
    ['is taken at once if a restore has brought it back', -1000, 'held'],
    ['is respected if it was renewed after the restore', 1000, 'busy'],
  ])('%s', async (_, offset, kind) => {
    const resetAt = Date.now() - 5000;
    regrade('another run', 60, new Date(resetAt + offset).toISOString());
    const acquired = await until(cluster.api({ lockTimeoutSeconds: 0 }).acquire(() => [N1, N2], resetAt));
    expect(acquired.kind).toBe(kind);
  });

  it('is exclusive for as long as its holder is alive', async () => {
    const first = await take('run 1');
    const second = acquire('run 2');
    let isAcquired = false;
    void second.then(() => {
      isAcquired = true;
    });
    await seconds(900);
    expect(isAcquired).toBe(false);
    expect(cluster.progress.at(-1)).toMatch(
      /^Waiting for run 1 \(Lease kube-system\/fleet-role\) to release the lock\.$/,
    );
    expect(await first.verify()).toEqual(OK);
    expect(await first.release()).toEqual(OK);
    const startedAt = Date.now();
    expect((await until(second)).kind).toBe('held');
    expect(Date.now() - startedAt).toBeLessThan(10_000);
    expect(await first.verify()).toEqual(failed(expect.stringContaining('run 2 acquired it')));
    expect(await first.release()).toEqual(OK);
    expect(holder()).toContain('run 2');
  });

  it('is renewed with one request, which also notices that it was deleted', async () => {
    const lock = await take('run 1');
    cluster.calls.length = 0;
    await seconds(46);
    expect(cluster.calls.map((call) => call.split(' ')[1])).toEqual(['patch', 'patch', 'patch']);
    cluster.delete('leases.coordination.k8s.io', 'fleet-role', 'kube-system');
    await seconds(15);
    expect(await lock.verify([], { trustsRenewal: true })).toEqual(failed(expect.stringContaining('released it')));
  });

  it('needs no request while its last renewal is trusted and on time', async () => {
    const lock = await take('run 1');
    cluster.calls.length = 0;
    expect(await lock.verify([], { trustsRenewal: true })).toEqual(OK);
    expect(cluster.calls).toEqual([]);
    // The laptop sleeps, and another run takes the expired lock.
    vi.clearAllTimers();
    await take('run 2');
    expect(await lock.verify([], { trustsRenewal: true })).toEqual(failed(expect.stringContaining('run 2 acquired')));
  });

  it('is granted to exactly one of several concurrent runs', async () => {
    const all = Promise.all(['a', 'b', 'c', 'd'].map((run) => acquire(run, { lockTimeoutSeconds: 30 })));
    const kinds = (await until(all)).map((acquired) => acquired.kind);
    expect(kinds.sort()).toEqual(['busy', 'busy', 'busy', 'held']);
  });

  it('is not overwritten after a stale read', async () => {
    await (await take('run 1')).release();
    cluster.intercept = (command) => {
      if (!command.startsWith('patch') || holder() !== undefined) return null;
      const { metadata } = cluster.get('leases.coordination.k8s.io', 'fleet-role', 'kube-system');
      cluster.put('leases.coordination.k8s.io', { metadata, spec: { holderIdentity: 'competitor' } });
      return null;
    };
    expect(await until(acquire('run 2', { lockTimeoutSeconds: 20 }))).toMatchObject({ kind: 'busy' });
    expect(holder()).toBe('competitor');
  });

  it('is released at any moment of a renewal', async () => {
    for (let moment = 0; moment < 40; moment++) {
      const lock = await take('run 1');
      vi.advanceTimersByTime(15_000);
      for (let turn = 0; turn < moment; turn++) await Promise.resolve();
      expect(await lock.release()).toEqual(OK);
      expect(holder()).toBeUndefined();
    }
  });

  it('is released during a renewal while API latency increases', async () => {
    for (let moment = 1; moment < 15; moment++) {
      const lock = await take('run 1');
      cluster.latency = 3000;
      await seconds(19);
      cluster.latency = 8000;
      await seconds(moment);
      expect(await until(lock.release()), `${moment} s later`).toEqual(OK);
      expect(holder()).toBeUndefined();
      cluster.latency = 0;
    }
  });

  it('expires one minute after its holder crashes', async () => {
    const dead = await take('dead');
    vi.clearAllTimers();
    const startedAt = Date.now();
    await take('next');
    expect(Date.now() - startedAt).toBeGreaterThanOrEqual(60_000);
    expect(Date.now() - startedAt).toBeLessThan(75_000);
    expect(await dead.verify()).toEqual(failed(expect.stringContaining('next acquired it')));
  });

  it('is awaited until the 30-minute timeout or a cancellation', async () => {
    await take('run 1');
    expect(await until(acquire('run 2'))).toEqual({
      kind: 'busy',
      message: expect.stringContaining('run 1 (Lease kube-system/fleet-role). This run waited 30 min'),
    });
    const third = acquire('run 3');
    cluster.abort.abort();
    expect(await until(third)).toEqual({ kind: 'cancelled' });
    expect(holder()).toContain('run 1');
  });

  it('survives the loss of a server and a leader election', async () => {
    const lock = await take('run 1');
    cluster.unreachable.add('n1');
    await seconds(120);
    expect(await until(lock.verify())).toEqual(OK);
    cluster.down.add('n2');
    await seconds(5);
    const startedAt = Date.now();
    expect(await until(lock.verify(), (second) => second === 20 && cluster.down.clear())).toEqual(OK);
    expect(Date.now() - startedAt).toBeGreaterThanOrEqual(20_000);
  });

  it('survives a restart of the only server if no other run acquired it', async () => {
    const lock = await take('run 1');
    cluster.down.add('n1').add('n2');
    await seconds(5);
    expect(await until(lock.verify(), (second) => second === 150 && cluster.down.clear())).toEqual(OK);
    // The check above also renewed the lock.
    const other = acquire('run 2', { lockTimeoutSeconds: 40 });
    expect(await until(other)).toMatchObject({ kind: 'busy' });

    cluster.down.add('n1').add('n2');
    await seconds(5);
    const reason = expect.stringContaining('has not responded for 5 min');
    expect(await until(lock.verify())).toEqual({ ok: false, reason, hasTimedOut: true });
    // A rollback may still bring the server back.
    cluster.down.clear();
    expect(await until(lock.verify())).toEqual(OK);
  });

  it('is not acquired during an API outage, but is acquired if only the response was lost', async () => {
    cluster.down.add('n1').add('n2');
    expect(await until(acquire('run 1'))).toEqual({ kind: 'no-lock', message: expect.stringContaining('was refused') });
    cluster.down.clear();
    cluster.intercept = (command, respond) => {
      if (!command.startsWith('create')) return null;
      respond();
      return { kind: 'timed-out', why: 'late' };
    };
    await take('run 1');
  });
});

describe('a run whose laptop sleeps in a drain', () => {
  const DRAIN = { action: 'drain', pods: 'must-leave', waits: true, host: 'mini', why: '' } as const;
  const labels = { 'actions-ephemeral-runner': 'True' };
  const isCordoned = () => cluster.get('nodes', 'mini').spec.unschedulable;
  const sleepFor = (minutes: number) => vi.setSystemTime(Date.now() + minutes * 60_000);
  const drain = async (each: (second: number) => unknown) => {
    cluster.node('mini');
    putPod(cluster, 'job', { metadata: { labels }, spec: { nodeName: 'mini' }, status: READY });
    putPod(cluster, 'web', { spec: { nodeName: 'mini' }, status: READY });
    const api = cluster.api();
    const { lock } = await until(api.acquire(() => [N1, N2]));
    return { lock, result: await until(api.executeStep([N1, N2], DRAIN, 'mini', []), each) };
  };

  it('goes on and keeps the lock, although the sleep outlasts every timeout and the network is slow to return', async () => {
    const { lock, result } = await drain((second) => {
      if (second === 22) {
        sleepFor(600);
        cluster.unreachable.add('n1').add('n2');
      }
      if (second === 42) cluster.unreachable.clear();
      if (second === 60) cluster.delete('pods', 'job', 'apps');
    });
    expect(result).toEqual(OK);
    expect(await lock.verify()).toEqual(OK);
  });

  it.each([
    ['run 2', 'run 2 acquired it'],
    [undefined, 'another client released it'],
  ])('neither evicts nor uncordons if another run has had the lock, whose holder is now %s', async (other, cause) => {
    // The drain lists the pods again before the next renewal is attempted.
    cluster.latency = 700;
    const { result } = await drain((second) => {
      if (second !== 22) return;
      sleepFor(2);
      cluster.delete('pods', 'job', 'apps');
      const { metadata } = cluster.get('leases.coordination.k8s.io', 'fleet-role', 'kube-system');
      cluster.put('leases.coordination.k8s.io', { metadata, spec: { holderIdentity: other } });
    });
    expect(result).toEqual(failed(expect.stringContaining(cause)));
    await seconds(30);
    expect(cluster.get('pods', 'web', 'apps')).toBeDefined();
    expect(isCordoned()).toBe(true);
  });
});

it('confirms the lock before the first write after a sleep, and before no other', async () => {
  const api = cluster.api();
  await until(api.acquire(() => [N1]));
  const renewalsAtWrite = async () => {
    cluster.calls.length = 0;
    expect(await api.record([N1], true)).toEqual(OK);
    return cluster.calls.findIndex((call) => !call.includes('leases'));
  };
  expect(await renewalsAtWrite()).toBe(0);
  vi.setSystemTime(Date.now() + 120_000);
  expect([await renewalsAtWrite(), await renewalsAtWrite()]).toEqual([1, 0]);
});

it('quotes one error if no server can be reached', async () => {
  cluster.unreachable.add('n1').add('n2');
  const why = 'n1: Connection refused; n2 could not be reached either';
  expect(await cluster.api().lockState([N1, N2])).toEqual({ kind: 'unknown', why });
});

describe("the collection's Lease", () => {
  it('is also held if the collection is installed', async () => {
    await (await take('run 1')).release();
    expect(holder('fleet-regrade')).toBeUndefined();
    cluster.put('namespaces', { kind: 'Namespace', metadata: { name: 'github-runner-platform' } });
    const lock = await take('run 2');
    expect(holder('fleet-regrade')).toContain('run 2');
    await seconds(100);
    expect(await lock.verify()).toEqual(OK);
    await lock.release();
    expect({ ownHolder: holder(), regradeHolder: holder('fleet-regrade') }).toEqual({
      ownHolder: undefined,
      regradeHolder: undefined,
    });
    // A client with a skewed clock takes over the Lease.
    const displaced = await take('run 3');
    regrade('n2', 600);
    await seconds(5);
    expect(await displaced.verify()).toEqual(failed(expect.stringContaining('n2 acquired it')));
  });

  it('is acquired if the collection is installed during the run', async () => {
    const lock = await take('run 1');
    cluster.put('namespaces', { metadata: { name: 'github-runner-platform' } });
    expect(await lock.verify()).toEqual(OK);
    expect(holder('fleet-regrade')).toContain('run 1');
    regrade('', 600);
    expect(await lock.verify()).toEqual(failed(expect.stringContaining('another client released it')));
  });

  const minutesAgo = (minutes: number): string => new Date(Date.now() - minutes * 60_000).toISOString();

  it('is taken over after a minute only if it expired over five minutes ago', async () => {
    regrade('n2', 3600, minutesAgo(61));
    expect(await until(acquire('run 1', { lockTimeoutSeconds: 90 }))).toEqual({
      kind: 'busy',
      message: expect.stringMatching(/or has expired, in 3 min.*delete lease fleet-regrade/),
    });
    expect(cluster.progress).toHaveLength(1);
    regrade('n2', 3600, minutesAgo(66));
    expect(await until(acquire('run 1', { lockTimeoutSeconds: 50 }))).toMatchObject({ kind: 'busy' });
    expect(await until(acquire('run 1', { lockTimeoutSeconds: 90 }))).toMatchObject({ kind: 'held' });
  });

  it.each([
    [64, 3600, true],
    [66, 60, false],
  ])('of an hour, renewed %i minutes ago, is watched for %i seconds by a reader', async (minutes, watched, isHeld) => {
    regrade('n2', 3600, minutesAgo(minutes));
    const { value } = await until(cluster.api().lockState([N1]));
    expect([value.seconds, value.expiresAt > Date.now()]).toEqual([watched, isHeld]);
  });

  describe('of a swap', () => {
    const SWAP_ID = 'github-runner.exadev.com/swap-id';
    const lease = () => cluster.get('leases.coordination.k8s.io', 'fleet-regrade', 'kube-system');
    const leave = (name: string, minutes: number): void => {
      regrade(name, 900, minutesAgo(minutes));
      const metadata = { ...lease().metadata, annotations: { [SWAP_ID]: '20260301T110000Z-n2-n4' } };
      cluster.put('leases.coordination.k8s.io', { ...lease(), metadata });
    };

    // A client that took the expired Lease with a patch has left the annotation.
    it.each(['fleet-role', ''])('is never taken, with the holder "%s"', async (name) => {
      leave(name, 3000);
      const startedAt = Date.now();
      expect(await until(acquire('run 1'))).toEqual({
        kind: 'busy',
        message: expect.stringContaining('finishes or undoes the swap once it runs again'),
      });
      expect(Date.now() - startedAt).toBeLessThan(90_000);
      expect(holder('fleet-regrade')).toBe(name);
    });

    it("is not taken after a playbook run has taken and released it, until the controller's status ends the swap", async () => {
      const metadata = { name: 'fleet-role-status', namespace: 'github-runner-platform' };
      const publish = (swap) =>
        cluster.put('configmaps', { metadata, data: { 'status.json': JSON.stringify({ swap }) } });
      regrade('', 3120, minutesAgo(2));
      publish({ id: '20260301T110000Z-n2-n4', step: 'drain' });
      expect((await until(acquire('run 1', { lockTimeoutSeconds: 90 }))).message).toContain('once it runs again');
      expect((await until(cluster.api().lockState([N1]))).value.isSwap).toBe(true);
      publish(null);
      expect((await until(acquire('run 1'))).kind).toBe('held');
    });

    it('is not taken after its deletion, while a Node has a mark of the swap', async () => {
      cluster.put('namespaces', { metadata: { name: 'github-runner-platform' } });
      cluster.node('n1', { annotations: { 'github-runner.exadev.com/snapshot-request': '20260301T110000Z-n2-n4' } });
      expect((await until(acquire('run 1'))).message).toContain('collection.md#give-up-a-swap');
    });

    it('is waited for while the role controller works, and nobody is told to delete it', async () => {
      leave('fleet-role', 0);
      const { message } = await until(acquire('run 1', { lockTimeoutSeconds: 300 }));
      expect(message).toContain('exec deployment/fleet-role -- /app/scripts/fleet-role.sh status');
      expect(message).not.toContain('delete');
      expect(cluster.progress[0]).toContain('Waiting for the role controller');
    });

    it('is taken by a recovery whose snapshot has brought it back, and then names no swap', async () => {
      leave('fleet-role', 10);
      const { lock } = await until(cluster.api().acquire(() => [N1], Date.now()));
      await seconds(30);
      expect(await lock.verify()).toEqual(OK);
      await lock.release();
      expect(lease().metadata.annotations?.[SWAP_ID]).toBeUndefined();
    });
  });

  it('is respected for its full duration without renewals', async () => {
    regrade('n2', 600);
    const startedAt = Date.now();
    await take('run 1');
    expect(Date.now() - startedAt).toBeGreaterThanOrEqual(600_000);
    expect(cluster.progress[0]).toBe('Waiting for n2 (Lease kube-system/fleet-regrade) to release the lock.');
  });
});

describe("a run that lends the collection's Lease", () => {
  const lease = () => cluster.get('leases.coordination.k8s.io', 'fleet-regrade', 'kube-system');
  let lock: ClusterLock;
  beforeEach(async () => {
    regrade('', 900);
    lock = await take('run 1');
    await lock.verify(['n1']);
  });

  it('leaves it free, renews only its own, and keeps other runs out', async () => {
    expect(await lock.lend()).toEqual(OK);
    expect(await until(acquire('run 2', { lockTimeoutSeconds: 200 }))).toMatchObject({ kind: 'busy' });
    expect(await lock.verify()).toEqual(OK);
    expect(holder('fleet-regrade')).toBeUndefined();
  });

  it('renews it and lists its nodes there once it is back, and notices its loss', async () => {
    await lock.lend();
    regrade('', 3000);
    await seconds(20);
    expect(await lock.reclaim({ waits: true })).toBeNull();
    await seconds(100);
    expect(Date.now() - Date.parse(lease().spec.renewTime)).toBeLessThan(25_000);
    expect(lease().metadata.annotations).toEqual({ 'github-runner.exadev.com/swap-nodes': 'n1' });
    regrade('n2', 600);
    expect(await lock.verify()).toEqual(failed(expect.stringContaining('n2 acquired it')));
  });

  it.each([15.5, 17.5])('is not confused by a slow renewal that is under way at second %s', async (second) => {
    cluster.latency = 2000;
    await seconds(second);
    await until(lock.lend());
    await seconds(60);
    expect(holder('fleet-regrade')).toBeUndefined();
    expect(await until(lock.verify())).toEqual(OK);
  });

  it('renews it again whenever it comes back in relation to a slow renewal', async () => {
    cluster.latency = 3000;
    for (let offset = 0; offset < 20; offset++) {
      await until(lock.lend());
      await seconds(offset);
      await until(lock.reclaim({ waits: true }));
      await seconds(60);
      expect(Date.now() - Date.parse(lease().spec.renewTime), `offset ${offset}`).toBeLessThan(30_000);
    }
  });

  it('waits five minutes for the API, and keeps its own Lease if that is not enough', async () => {
    await lock.lend();
    cluster.down.add('n1').add('n2');
    expect(await lock.reclaim({ waits: false })).toMatchObject({ kind: 'no-lock' });
    const startedAt = Date.now();
    expect(await until(lock.reclaim({ waits: true }))).toEqual({
      kind: 'no-lock',
      message: expect.stringContaining('(Lease kube-system/fleet-regrade)'),
    });
    expect(Date.now() - startedAt).toBeGreaterThanOrEqual(300_000);
    cluster.down.clear();
    expect(await until(lock.verify())).toEqual(OK);
  });

  it('keeps its own Lease if another client takes that one first', async () => {
    await lock.lend();
    cluster.intercept = (command) => {
      if (/patch .*fleet-regrade/.test(command)) regrade('n2', 600);
      return null;
    };
    expect(await lock.reclaim({ waits: false })).not.toBeNull();
    expect([holder(), holder('fleet-regrade')]).toEqual([expect.stringContaining('run 1'), 'n2']);
  });
});

it("lists the changing nodes on the collection's Lease for as long as it is held", async () => {
  const listed = () =>
    cluster.get('leases.coordination.k8s.io', 'fleet-regrade', 'kube-system').metadata.annotations?.[
      'github-runner.exadev.com/swap-nodes'
    ];
  regrade('', 900);
  const lock = await take('run 1');
  expect(await until(lock.verify(['n1', 'n2']))).toEqual(OK);
  expect(listed()).toBe('n1,n2');
  await seconds(120);
  expect(listed()).toBe('n1,n2');
  await lock.release();
  expect(listed()).toBeUndefined();
});

it('ends a drain once the lock is lost', async () => {
  regrade('', 900);
  const api = cluster.api();
  await until(api.acquire(() => [N1]));
  cluster.intercept = (command) => (command.includes('get pods') ? { kind: 'refused', why: 'busy' } : null);
  const drained = api.executeStep(
    [N1],
    { action: 'drain', pods: 'must-leave', waits: false, host: 'n2', why: '' },
    'n2',
    [],
  );
  const startedAt = Date.now();
  regrade('n1', 900);
  expect(await until(drained)).toEqual(failed(expect.stringContaining('was lost: n1 acquired it')));
  expect(Date.now() - startedAt).toBeLessThan(30_000);
});
