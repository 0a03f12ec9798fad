import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Acquired, ClusterLock } from '../../src/cluster/lock.js';
import type { ClusterOptions } from '../../src/cluster/options.js';
import { FakeCluster, N1, N2, until } from './fake-cluster.js';

let world: FakeCluster;
beforeEach(() => {
  vi.useFakeTimers();
  world = new FakeCluster(2);
});
afterEach(() => {
  vi.useRealTimers();
});

const acquire = (run: string, options: Partial<ClusterOptions> = {}): Promise<Acquired> =>
  world.api({ run, ...options }).acquire(() => [N1, N2]);
const take = async (run: string): Promise<ClusterLock> => {
  const acquired = await until(acquire(run));
  if (acquired.kind !== 'held') throw new Error(JSON.stringify(acquired));
  return acquired.lock;
};
const holder = (name = 'fleet-role') =>
  world.get('leases.coordination.k8s.io', name, 'kube-system')?.spec.holderIdentity;
const seconds = async (count: number): Promise<void> => {
  await vi.advanceTimersByTimeAsync(count * 1000);
};
/** Somebody of the collection holds its Lease for so many seconds, and never renews it. */
const regrade = (holderIdentity: string, leaseDurationSeconds: number): void =>
  world.put('leases.coordination.k8s.io', {
    metadata: { name: 'fleet-regrade', namespace: 'kube-system' },
    spec: { holderIdentity, leaseDurationSeconds },
  });

describe('the lock of a cluster', () => {
  it('is one run’s alone, for as long as that one lives', async () => {
    const first = await take('run 1');
    const second = acquire('run 2');
    let got = false;
    second.then(() => {
      got = true;
    });
    await seconds(900);
    expect(got).toBe(false);
    expect(world.told.at(-1)).toMatch(/^waits for run 1 \(Lease kube-system\/fleet-role\) to end, 1[45] min$/);
    expect(await first.lost()).toBeNull();
    expect(await first.release()).toBeNull();
    const began = Date.now();
    expect((await until(second)).kind).toBe('held');
    expect(Date.now() - began).toBeLessThan(10_000);
    expect(await first.lost()).toContain('run 2 took it');
    expect(await first.release()).toBeNull();
    expect(holder()).toContain('run 2');
  });

  it('goes to one of many that try at the same moment', async () => {
    const all = Promise.all(['a', 'b', 'c', 'd'].map((run) => acquire(run, { lockSeconds: 30 })));
    const kinds = (await until(all)).map((acquired) => acquired.kind);
    expect(kinds.sort()).toEqual(['busy', 'busy', 'busy', 'held']);
  });

  it('is not written over by who saw it free a moment ago', async () => {
    await (await take('run 1')).release();
    world.meddle = (command) => {
      if (!command.startsWith('patch') || holder() !== undefined) return null;
      const { metadata } = world.get('leases.coordination.k8s.io', 'fleet-role', 'kube-system');
      world.put('leases.coordination.k8s.io', { metadata, spec: { holderIdentity: 'who was faster' } });
      return null;
    };
    expect(await until(acquire('run 2', { lockSeconds: 20 }))).toMatchObject({ kind: 'busy' });
    expect(holder()).toBe('who was faster');
  });

  it('is released at any moment of a renewal', async () => {
    for (let moment = 0; moment < 40; moment++) {
      const lock = await take('run 1');
      vi.advanceTimersByTime(15_000);
      for (let turn = 0; turn < moment; turn++) await Promise.resolve();
      expect(await lock.release()).toBeNull();
      expect(holder()).toBeUndefined();
    }
  });

  it('is released while the API is slower and slower to renew it', async () => {
    for (let moment = 1; moment < 15; moment++) {
      const lock = await take('run 1');
      world.slowness = 3000;
      await seconds(19);
      world.slowness = 8000;
      await seconds(moment);
      expect(await until(lock.release()), `${moment} s later`).toBeNull();
      expect(holder()).toBeUndefined();
      world.slowness = 0;
    }
  });

  it('of a run that died is taken over after a minute, and not before', async () => {
    const dead = await take('dead');
    vi.clearAllTimers();
    const began = Date.now();
    await take('next');
    expect(Date.now() - began).toBeGreaterThanOrEqual(60_000);
    expect(Date.now() - began).toBeLessThan(75_000);
    expect(await dead.lost()).toContain('next took it');
  });

  it('is waited for half an hour at most, and not after the run is cancelled', async () => {
    await take('run 1');
    expect(await until(acquire('run 2'))).toEqual({
      kind: 'busy',
      message: expect.stringContaining('run 1 (Lease kube-system/fleet-role). This run waited 30 min'),
    });
    const third = acquire('run 3');
    world.abort.abort();
    expect(await until(third)).toEqual({ kind: 'cancelled' });
    expect(holder()).toContain('run 1');
  });

  it('outlives the server that it was taken through, and the seconds of an election', async () => {
    const lock = await take('run 1');
    world.gone.add('n1');
    await seconds(120);
    expect(await until(lock.lost())).toBeNull();
    world.down.add('n2');
    await seconds(5);
    const began = Date.now();
    expect(await until(lock.lost(), (second) => second === 20 && world.down.clear())).toBeNull();
    expect(Date.now() - began).toBeGreaterThanOrEqual(20_000);
  });

  it('outlives the restart of the only server, if nobody took it', async () => {
    const lock = await take('run 1');
    world.down.add('n1').add('n2');
    await seconds(5);
    expect(await until(lock.lost(), (second) => second === 150 && world.down.clear())).toBeNull();
    // It was renewed with that.
    const other = acquire('run 2', { lockSeconds: 40 });
    expect(await until(other)).toMatchObject({ kind: 'busy' });

    world.down.add('n1').add('n2');
    await seconds(5);
    expect(await until(lock.lost())).toContain('has not answered for 5 min');
  });

  it('is refused where no API answers, and held where only the answer was lost', async () => {
    world.down.add('n1').add('n2');
    expect(await until(acquire('run 1'))).toEqual({ kind: 'no-lock', message: expect.stringContaining('was refused') });
    world.down.clear();
    world.meddle = (command, answer) => {
      if (!command.startsWith('create')) return null;
      answer();
      return { kind: 'timed-out', why: 'late' };
    };
    await take('run 1');
  });
});

describe('the Lease of the collection', () => {
  it('is held as well where it is, or where the collection is', async () => {
    await (await take('run 1')).release();
    expect(holder('fleet-regrade')).toBeUndefined();
    world.put('namespaces', { kind: 'Namespace', metadata: { name: 'github-runner-platform' } });
    const lock = await take('run 2');
    expect(holder('fleet-regrade')).toContain('run 2');
    await seconds(100);
    expect(await lock.lost()).toBeNull();
    await lock.release();
    expect([holder(), holder('fleet-regrade')]).toEqual([undefined, undefined]);
    // Another takes it by a clock that is wrong.
    const robbed = await take('run 3');
    regrade('n2', 600);
    await seconds(5);
    expect(await robbed.lost()).toContain('n2 took it');
  });

  it('is waited for as long as its holder wants it, who does not renew it', async () => {
    regrade('n2', 600);
    const began = Date.now();
    await take('run 1');
    expect(Date.now() - began).toBeGreaterThanOrEqual(600_000);
    expect(world.told[0]).toBe('waits for n2 (Lease kube-system/fleet-regrade) to end, 0 min');
  });
});
