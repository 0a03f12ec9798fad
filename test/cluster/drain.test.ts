import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ClusterOptions } from '../../src/cluster/options.js';
import { failed, OK } from '../../src/plan/step-result.js';
import { FakeCluster, N1, N2, until } from './fake-cluster.js';

let cluster: FakeCluster;
beforeEach(() => {
  vi.useFakeTimers();
  cluster = new FakeCluster(2);
  cluster.node('mini');
});
afterEach(() => {
  vi.useRealTimers();
});

const RUN = 'https://github.example/o/fleet/actions/runs/1/attempts/1';
const TARGET = { host: 'mini', why: '' };
const drain = (options: Partial<ClusterOptions> = {}, waits = true) =>
  cluster.api(options).executeStep([N1, N2], { ...TARGET, action: 'drain', waits }, 'mini', []);
const node = () => {
  const { spec, metadata } = cluster.get('nodes', 'mini');
  return [spec.unschedulable === true, metadata.annotations?.['fleet-role/cordoned-by'] ?? null];
};

/** Creates a runner pod, and an EphemeralRunner with `status` unless that is null. */
function runner(name: string, status: object | null): void {
  const metadata = { name, namespace: 'arc', labels: { 'actions-ephemeral-runner': 'True' } };
  cluster.put('pods', {
    metadata: { ...metadata, ownerReferences: [{ kind: 'EphemeralRunner' }] },
    spec: { nodeName: 'mini' },
    status: { phase: 'Running' },
  });
  if (status !== null)
    cluster.put('ephemeralrunners.actions.github.com', { metadata: { ...metadata, finalizers: ['arc'] }, status });
}
function finishRunner(name: string): void {
  cluster.delete('ephemeralrunners.actions.github.com', name, 'arc');
  cluster.delete('pods', name, 'arc');
}

describe('a drain', () => {
  it('waits for busy runners, reports progress and deletes idle runners', async () => {
    runner('busy', { runnerId: 1, jobId: 'a-job' });
    runner('older-release', { runnerId: 2, jobRequestId: 7 });
    runner('idle', { runnerId: 3 });
    runner('unregistered', {});
    runner('unknown', null);
    const done = drain();
    await until(done, async (second) => {
      if (second === 10) {
        expect(node()).toEqual([true, RUN]);
        const terminating = [];
        for (const name of ['busy', 'older-release', 'idle', 'unregistered']) {
          const { metadata } = cluster.get('ephemeralrunners.actions.github.com', name, 'arc');
          if (metadata.deletionTimestamp !== undefined) terminating.push(name);
        }
        expect(terminating).toEqual(['idle']);
        finishRunner('idle');
        finishRunner('unregistered');
      }
      if (second === 130) for (const name of ['busy', 'older-release']) finishRunner(name);
      if (second === 200) finishRunner('unknown');
      if (second < 200) expect(cluster.get('pods', 'unknown', 'arc')).not.toBeNull();
    });
    expect(await done).toEqual(OK);
    expect([...new Set(cluster.progress)]).toEqual([
      'Waiting for 3 runner jobs on mini (0 min).',
      'Waiting for 3 runner jobs on mini (1 min).',
      'Waiting for 3 runner jobs on mini (2 min).',
      'Waiting for 1 runner job on mini (2 min).',
      'Waiting for 1 runner job on mini (3 min).',
    ]);
  });

  it('evicts an idle runner that does not deregister', async () => {
    runner('idle', { runnerId: 3 });
    expect(await until(drain())).toEqual(OK);
    expect(cluster.get('pods', 'idle', 'arc')).toBeNull();
  });

  it('uncordons the node after a timeout or a cancellation', async () => {
    runner('busy', { runnerId: 1, jobId: 'a-job' });
    expect(await until(drain({ drainSeconds: 600 }))).toEqual(
      failed(expect.stringMatching(/^mini still had 1 runner job after 10 min.*was uncordoned/)),
    );
    expect(node()).toEqual([false, null]);
    const done = drain();
    expect(await until(done, (second) => second === 9 && cluster.abort.abort())).toEqual(
      failed(expect.stringContaining('cancelled')),
    );
    expect(node()).toEqual([false, null]);
    expect(cluster.get('pods', 'busy', 'arc')).not.toBeNull();
  });

  it('is not retried on another server after a timeout', async () => {
    cluster.intercept = (command) =>
      command.startsWith('drain') ? { kind: 'refused', why: 'global timeout reached: 10m0s' } : null;
    expect(await until(drain())).toEqual(failed(expect.stringContaining('global timeout')));
    expect(cluster.calls.filter((each) => each.includes(': drain mini'))).toHaveLength(1);
  });

  it('survives the loss of a server and a 30-second API outage', async () => {
    runner('busy', { runnerId: 1, jobId: 'a-job' });
    const done = drain();
    await until(done, async (second) => {
      if (second === 20) cluster.unreachable.add('n1');
      if (second === 40) cluster.down.add('n2');
      if (second === 70) cluster.down.clear();
      if (second === 100) finishRunner('busy');
    });
    expect(await done).toEqual(OK);
  });

  it('evicts immediately if waiting is disabled', async () => {
    runner('busy', { runnerId: 1, jobId: 'a-job' });
    expect(await until(drain({}, false))).toEqual(OK);
    expect(cluster.get('pods', 'busy', 'arc')).toBeNull();
  });
});

describe('a cordon', () => {
  const uncordon = () => cluster.api().executeStep([N1], { ...TARGET, action: 'uncordon' }, 'mini', []);

  it('set by fleet-role is removed, and a failure to remove it is reported', async () => {
    await drain();
    cluster.intercept = (command) => (command.startsWith('patch') ? { kind: 'refused', why: 'no quorum' } : null);
    expect(await uncordon()).toEqual(failed('no quorum'));
    cluster.intercept = () => null;
    expect(await uncordon()).toEqual(OK);
    expect(node()).toEqual([false, null]);
  });

  it('set by an operator survives a drain, a failed drain and an uncordon', async () => {
    cluster.node('mini', {}, { unschedulable: true });
    expect(await drain()).toEqual(OK);
    runner('busy', { runnerId: 1, jobId: 'a-job' });
    expect(await until(drain({ drainSeconds: 60 }))).toEqual(failed(expect.stringContaining('still had 1 runner job')));
    expect(await uncordon()).toEqual(OK);
    expect(node()).toEqual([true, null]);
  });
});
