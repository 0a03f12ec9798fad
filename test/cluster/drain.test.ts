import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ClusterOptions } from '../../src/cluster/options.js';
import { FakeCluster, N1, N2, until } from './fake-cluster.js';

let world: FakeCluster;
beforeEach(() => {
  vi.useFakeTimers();
  world = new FakeCluster(2);
  world.node('mini');
});
afterEach(() => {
  vi.useRealTimers();
});

const RUN = 'https://github.example/o/fleet/actions/runs/1/attempts/1';
const ABOUT = { host: 'mini', why: '' };
const drain = (options: Partial<ClusterOptions> = {}, waits = true) =>
  world.api(options).executeStep([N1, N2], { ...ABOUT, action: 'drain', waits }, 'mini', []);
const node = () => {
  const { spec, metadata } = world.get('nodes', 'mini');
  return [spec.unschedulable === true, metadata.annotations?.['fleet-role/cordoned-by'] ?? null];
};

/** A runner pod on the node; `status` is that of its EphemeralRunner, null where there is none. */
function runner(name: string, status: object | null): void {
  const metadata = { name, namespace: 'arc', labels: { 'actions-ephemeral-runner': 'True' } };
  world.put('pods', {
    metadata: { ...metadata, ownerReferences: [{ kind: 'EphemeralRunner' }] },
    spec: { nodeName: 'mini' },
    status: { phase: 'Running' },
  });
  if (status !== null)
    world.put('ephemeralrunners.actions.github.com', { metadata: { ...metadata, finalizers: ['arc'] }, status });
}
/** The runner ends, with its pod. */
function end(name: string): void {
  world.delete('ephemeralrunners.actions.github.com', name, 'arc');
  world.delete('pods', name, 'arc');
}

describe('a drain', () => {
  it('waits for runners with a job, says for how many and since when, and lets idle ones sign off', async () => {
    runner('busy', { runnerId: 1, jobId: 'a-job' });
    runner('older-release', { runnerId: 2, jobRequestId: 7 });
    runner('idle', { runnerId: 3 });
    runner('unregistered', {});
    runner('unknown', null);
    const done = drain();
    await until(done, async (second) => {
      if (second === 10) {
        expect(node()).toEqual([true, RUN]);
        const leaving = [];
        for (const name of ['busy', 'older-release', 'idle', 'unregistered']) {
          const { metadata } = world.get('ephemeralrunners.actions.github.com', name, 'arc');
          if (metadata.deletionTimestamp !== undefined) leaving.push(name);
        }
        expect(leaving).toEqual(['idle']);
        end('idle');
        end('unregistered');
      }
      if (second === 130) for (const name of ['busy', 'older-release']) end(name);
      if (second === 200) end('unknown');
      if (second < 200) expect(world.get('pods', 'unknown', 'arc')).not.toBeNull();
    });
    expect(await done).toBeNull();
    expect([...new Set(world.told)]).toEqual([
      'waits for 3 jobs on mini, 0 min',
      'waits for 3 jobs on mini, 1 min',
      'waits for 3 jobs on mini, 2 min',
      'waits for 1 job on mini, 2 min',
      'waits for 1 job on mini, 3 min',
    ]);
  });

  it('evicts an idle runner that does not go by itself', async () => {
    runner('idle', { runnerId: 3 });
    expect(await until(drain())).toBeNull();
    expect(world.get('pods', 'idle', 'arc')).toBeNull();
  });

  it('gives the node back when the jobs take too long, or the run is cancelled', async () => {
    runner('busy', { runnerId: 1, jobId: 'a-job' });
    expect(await until(drain({ drainSeconds: 600 }))).toMatch(
      /^1 job still ran on mini after 10 min .*takes jobs again/,
    );
    expect(node()).toEqual([false, null]);
    const done = drain();
    expect(await until(done, (second) => second === 9 && world.abort.abort())).toContain('cancelled');
    expect(node()).toEqual([false, null]);
    expect(world.get('pods', 'busy', 'arc')).not.toBeNull();
  });

  it('that meets its time limit is not repeated through the next server', async () => {
    world.meddle = (command) =>
      command.startsWith('drain') ? { kind: 'refused', why: 'global timeout reached: 10m0s' } : null;
    expect(await until(drain())).toContain('global timeout');
    expect(world.asked.filter((each) => each.includes(': drain mini'))).toHaveLength(1);
  });

  it('outlives the server that it goes through, and half a minute without any', async () => {
    runner('busy', { runnerId: 1, jobId: 'a-job' });
    const done = drain();
    await until(done, async (second) => {
      if (second === 20) world.gone.add('n1');
      if (second === 40) world.down.add('n2');
      if (second === 70) world.down.clear();
      if (second === 100) end('busy');
    });
    expect(await done).toBeNull();
  });

  it('without waiting evicts at once', async () => {
    runner('busy', { runnerId: 1, jobId: 'a-job' });
    expect(await until(drain({}, false))).toBeNull();
    expect(world.get('pods', 'busy', 'arc')).toBeNull();
  });
});

describe('a cordon', () => {
  const uncordon = () => world.api().executeStep([N1], { ...ABOUT, action: 'uncordon' }, 'mini', []);

  it('of ours is lifted, and one that cannot be lifted is told', async () => {
    await drain();
    world.meddle = (command) => (command.startsWith('patch') ? { kind: 'refused', why: 'no quorum' } : null);
    expect(await uncordon()).toBe('no quorum');
    world.meddle = () => null;
    expect(await uncordon()).toBeNull();
    expect(node()).toEqual([false, null]);
  });

  it('of somebody else stays, after a drain, one that fails, and an uncordon', async () => {
    world.node('mini', {}, { unschedulable: true });
    expect(await drain()).toBeNull();
    runner('busy', { runnerId: 1, jobId: 'a-job' });
    expect(await until(drain({ drainSeconds: 60 }))).toContain('still ran');
    expect(await uncordon()).toBeNull();
    expect(node()).toEqual([true, null]);
  });
});
