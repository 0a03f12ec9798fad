import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ClusterStep } from '#adapters/kubernetes/options.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { known } from '#core/state/observed/known.js';
import { FakeCluster, IDENTITY, memberOf, N1, N2, until } from './fake-cluster.js';

const timedOut = (text: string) => ({ ...failed(expect.stringContaining(text)), hasTimedOut: true });

let cluster: FakeCluster;
beforeEach(() => {
  vi.useFakeTimers();
  cluster = new FakeCluster(3);
});
afterEach(() => {
  vi.useRealTimers();
});

type Action = ClusterStep extends infer Each ? (Each extends ClusterStep ? Omit<Each, 'host' | 'why'> : never) : never;
/** Executes a step for n3 through the other two servers. */
const executeStep = (action: Action, stepTimeoutSeconds = 600): Promise<StepResult> => {
  const step = { ...action, host: 'n3', why: '' } as ClusterStep;
  return cluster.api({ stepTimeoutSeconds }).executeStep([N1, N2], step, 'n3', [N1, N2]);
};
const member = 'n3-0a1b2c33';
const PREFIX = 'etcd.k3s.cattle.io/';
const annotations = () => cluster.get('nodes', 'n3').metadata.annotations;

describe('etcd member removal', () => {
  it('is requested by one patch that identifies the member and clears the previous removal', async () => {
    cluster.node('n3', { annotations: { [`${PREFIX}removed-node-name`]: 'n3-0ld0ld00' } });
    cluster.calls.length = 0;
    expect(await executeStep({ action: 'remove-member', member })).toEqual(OK);
    expect(cluster.get('nodes', 'n3').metadata).toMatchObject({
      labels: { 'node-role.kubernetes.io/etcd': 'true' },
      annotations: {
        [`${PREFIX}remove`]: 'true',
        [`${PREFIX}node-name`]: member,
        [`${PREFIX}node-address`]: '10.0.0.3',
      },
    });
    expect(annotations()).not.toHaveProperty([`${PREFIX}removed-node-name`]);
    expect(cluster.calls.filter((each) => each.includes('patch'))).toHaveLength(1);
    expect(await executeStep({ action: 'cancel-removal' })).toEqual(OK);
    expect(annotations()).not.toHaveProperty([`${PREFIX}remove`]);
  });

  it('is confirmed only by the member lists of the other servers', async () => {
    await executeStep({ action: 'remove-member', member });
    const text = JSON.stringify({ members: cluster.members });
    const startedAt = Date.now();
    const done = executeStep({ action: 'confirm-removed', member });
    await until(done, (second) => {
      // First no server responds, then one returns a stale list.
      if (second === 20) cluster.unreachable.add('n1').add('n2');
      if (second === 30) cluster.members.pop();
      if (second === 60) cluster.unreachable.clear();
      cluster.intercept = (command, _, host) =>
        second < 90 && host === 'n2' && command.includes('/db/info') ? { kind: 'ok', text } : null;
    });
    expect(await done).toEqual(OK);
    expect(Date.now() - startedAt).toBeGreaterThanOrEqual(90_000);
    // Removing an absent member succeeds.
    expect(await executeStep({ action: 'remove-member', member })).toEqual(OK);
  });

  it('fails immediately if k3s silently rejects it', async () => {
    await executeStep({ action: 'remove-member', member });
    const startedAt = Date.now();
    const done = executeStep({ action: 'confirm-removed', member });
    await until(done, (second) => second === 9 && executeStep({ action: 'cancel-removal' }));
    expect(await done).toEqual(failed(expect.stringContaining('rejected the request')));
    expect(Date.now() - startedAt).toBeLessThan(20_000);
  });

  it('times out if the member stays listed', async () => {
    await executeStep({ action: 'remove-member', member });
    expect(await until(executeStep({ action: 'confirm-removed', member }, 300))).toEqual(
      timedOut('still an etcd member. The step timed out after 300'),
    );
  });
});

describe('a promotion', () => {
  it('completes when every server of the same cluster lists the voter', async () => {
    cluster.members[2] = { ...memberOf(3), isLearner: true };
    const done = executeStep({ action: 'await-voter', identity: IDENTITY });
    const startedAt = Date.now();
    await until(done, (second) => {
      if (second === 30) cluster.members[2] = memberOf(3);
    });
    expect(await done).toEqual(OK);
    expect(Date.now() - startedAt).toBeGreaterThanOrEqual(30_000);
    expect(await until(executeStep({ action: 'await-voter', identity: 'another' }, 300))).toEqual(
      timedOut('not an etcd voter yet'),
    );
    // Only the target Node is queried, since a cluster may have a thousand.
    const nodeQueries = cluster.calls.filter((each) => each.includes('get nodes'));
    expect(nodeQueries.filter((each) => !each.includes('metadata.name=n3'))).toEqual([]);
  });

  it('waits for the EtcdIsVoter condition if k3s sets it', async () => {
    cluster.node('n3', {}, {}, [{ type: 'EtcdIsVoter', status: 'False' }]);
    expect(await until(executeStep({ action: 'await-voter', identity: IDENTITY }, 300))).toEqual(
      timedOut('not an etcd voter yet'),
    );
    cluster.node('n3', {}, {}, [{ type: 'EtcdIsVoter', status: 'True' }]);
    expect(await executeStep({ action: 'await-voter', identity: IDENTITY })).toEqual(OK);
  });
});

describe('a node', () => {
  it('is ready after a new heartbeat and, for an agent, once its server metadata is removed', async () => {
    const ready = (role: 'server' | 'agent') => executeStep({ action: 'await-ready', role }, 300);
    const heartbeat = () => cluster.heartbeat('n3');
    // The Ready condition is left over from the previous k3s process.
    expect(await until(ready('server'))).toEqual(timedOut('not Ready'));
    expect(await until(ready('server'), heartbeat)).toEqual(OK);
    expect(await until(ready('agent'), heartbeat)).toEqual(timedOut('server labels'));
    expect(await executeStep({ action: 'clean-node', of: 'server' })).toEqual(OK);
    expect(await until(ready('agent'), heartbeat)).toEqual(OK);
  });

  it('is seen to be ready within a second of its heartbeat, and its Node is not read until then', async () => {
    const step = { action: 'await-ready', role: 'server', host: 'n2', why: '' } as const;
    cluster.heartbeat('n2');
    const startedAt = Date.now();
    const waiting = cluster.api().executeStep([N1], step, 'n2', [N2]);
    expect(await until(waiting, (second) => second === 5 && cluster.heartbeat('n2'))).toEqual(OK);
    expect(Date.now() - startedAt).toBe(6000);
    expect(cluster.calls.filter((call) => call.includes('get nodes'))).toHaveLength(1);
  });

  it('keeps its etcd label while EtcdIsVoter is true, for up to a minute', async () => {
    cluster.node('n3', cluster.get('nodes', 'n3').metadata, {}, [{ type: 'EtcdIsVoter', status: 'True' }]);
    const startedAt = Date.now();
    expect(await until(executeStep({ action: 'clean-node', of: 'server' }))).toEqual(OK);
    expect(Date.now() - startedAt).toBeGreaterThanOrEqual(60_000);
    expect(cluster.get('nodes', 'n3').metadata.labels).toEqual({});
  });

  it('loses its etcd label before it is deleted, so that k3s removes no member with it', async () => {
    cluster.node('n3', { ...cluster.get('nodes', 'n3').metadata, finalizers: ['wrangler.cattle.io/node'] });
    const deleted = executeStep({ action: 'delete-node' });
    await vi.advanceTimersByTimeAsync(10_000);
    const { labels, deletionTimestamp } = cluster.get('nodes', 'n3').metadata;
    expect([labels['node-role.kubernetes.io/etcd'], deletionTimestamp]).toEqual([undefined, 'now']);
    cluster.delete('nodes', 'n3');
    expect(await until(deleted)).toEqual(OK);
  });

  it('that a finalizer holds fails its deletion, which names the finalizer', async () => {
    cluster.node('n3', { finalizers: ['example.org/hold'] });
    expect(await until(executeStep({ action: 'delete-node' }, 30))).toEqual(
      failed(expect.stringMatching(/n3 still exists.*30 seconds.*example.org\/hold/)),
    );
  });

  it('is deleted idempotently', async () => {
    await executeStep({ action: 'clean-node', of: 'server' });
    expect(await executeStep({ action: 'delete-node' })).toEqual(OK);
    expect(cluster.get('nodes', 'n3')).toBeNull();
    expect(await executeStep({ action: 'delete-node' })).toEqual(OK);
  });
});

it('waits for k3s to evict a learner that never started', async () => {
  cluster.members.push({ peerURLs: ['https://10.0.0.9:2380'], isLearner: true });
  const result = await until(executeStep({ action: 'confirm-removed', member: '' }), (second) => {
    if (second === 300) cluster.members.pop();
  });
  expect({ result, hasLearner: cluster.members.some(({ isLearner }) => isLearner) }).toEqual({
    result: OK,
    hasLearner: false,
  });
});

it('settles after all voters have been continuously healthy for 30 seconds', async () => {
  const startedAt = Date.now();
  await until(executeStep({ action: 'settle', seconds: 30 }), (second) => {
    if (second === 20) cluster.unhealthy.add('n2');
    if (second === 24) cluster.unhealthy.clear();
  });
  expect(Date.now() - startedAt).toBeGreaterThanOrEqual(54_000);
  cluster.unreachable.add('n2');
  expect(await until(executeStep({ action: 'settle', seconds: 30 }, 300))).toEqual(timedOut('unhealthy: n2'));
});

describe('a settle that follows the wait for a restarted server', () => {
  const step = { host: 'n2', why: '' };
  /** The seconds that both steps take if the heartbeat comes after six. `each` runs before every second. */
  async function secondsOf(settling = [N1, N2], each = (_second: number): unknown => null, pause = 0) {
    const [api, startedAt] = [cluster.api(), Date.now()];
    cluster.heartbeat('n2');
    const run = async () => {
      expect(await api.executeStep([N1], { ...step, action: 'await-ready', role: 'server' }, 'n2', [N1, N2])).toEqual(
        OK,
      );
      vi.setSystemTime(Date.now() + pause * 1000);
      expect(await api.executeStep([N1], { ...step, action: 'settle', seconds: 10 }, 'n2', settling)).toEqual(OK);
    };
    await until(run(), (second) => [second === 5 && cluster.heartbeat('n2'), each(second)]);
    return (Date.now() - startedAt) / 1000;
  }

  it('counts the time for which that wait has seen the voters healthy', async () => {
    expect(await secondsOf()).toBe(10);
  });

  it('starts again after a voter was unhealthy, which does not fail the wait for another server', async () => {
    const each = (second: number) =>
      second >= 2 && second < 6 ? cluster.unhealthy.add('n1') : cluster.unhealthy.clear();
    expect(await secondsOf(undefined, each)).toBeGreaterThanOrEqual(16);
  });

  it('counts from the end of the restart, whose heartbeat serves one wait only', async () => {
    const api = cluster.api({ stepTimeoutSeconds: 30 });
    const wait = (action) => until(api.executeStep([N1], { ...step, ...action }, 'n2', [N1, N2]));
    cluster.heartbeat('n2');
    await api.beginWatch([N1], 'n2', 'n2', [N1, N2]);
    const startedAt = Date.now();
    vi.setSystemTime(startedAt + 3000);
    cluster.heartbeat('n2');
    expect(await wait({ action: 'await-ready', role: 'server' })).toEqual(OK);
    expect(await wait({ action: 'settle', seconds: 5 })).toEqual(OK);
    expect(Date.now() - startedAt).toBe(5000);

    await api.beginWatch([N1], 'n2', 'n2', [N1, N2]);
    cluster.heartbeat('n2');
    expect(await wait({ action: 'await-ready', role: 'server' })).toEqual(OK);
    expect(await wait({ action: 'await-ready', role: 'server' })).toEqual(timedOut('not Ready'));
  });

  it('starts again for other voters, and after a gap between the steps', async () => {
    expect(await secondsOf([N1])).toBe(16);
    expect(await secondsOf(undefined, undefined, 20)).toBe(36);
  });
});

it('does not wait for a whole interval when the servers have nearly settled', async () => {
  cluster.latency = 1000;
  const startedAt = Date.now();
  expect(await until(executeStep({ action: 'settle', seconds: 4 }))).toEqual(OK);
  // The first check, the four seconds, and the check that follows them.
  expect(Date.now() - startedAt).toBe(6000);
});

it('creates, updates and deletes the last-applied record', async () => {
  const record = async () => (await cluster.api().observe(N1)).record;
  for (const run of ['first', 'second']) {
    expect(await cluster.api({ run }).record([N1], true)).toEqual(OK);
    expect(await record()).toEqual({ kind: 'known', value: { commit: 'a'.repeat(40), repository: 'o/fleet' } });
  }
  expect(await cluster.api().record([N1], false)).toEqual(OK);
  expect(await record()).toEqual({ kind: 'known', value: null });
});

it("finds the node that runs the runner's own pod", async () => {
  cluster.put('pods', { metadata: { name: 'runner-x', namespace: 'arc' }, spec: { nodeName: 'n2' } });
  expect(await cluster.api({ runner: ['My Mac', 'other', 'runner-x'] }).ownNodes([N1])).toEqual(known(['n2']));
  expect(await cluster.api({ runner: ['other'] }).ownNodes([N1])).toEqual(known([]));
});

it("does not take a failed search for the runner's pod to mean that it runs elsewhere", async () => {
  cluster.intercept = (command) => (command.includes('metadata.name=') ? { kind: 'refused', why: 'timeout' } : null);
  expect(await cluster.api({ runner: ['runner-x'] }).ownNodes([N1])).toMatchObject({ kind: 'unknown' });
});

it("waits for a new server's own API, although its Node is Ready", async () => {
  const step = { action: 'await-ready', role: 'server', host: 'n2', why: '' } as const;
  const ready = () =>
    until(cluster.api({ stepTimeoutSeconds: 60 }).executeStep([N1], step, 'n2', [N2]), () => cluster.heartbeat('n2'));
  cluster.unhealthy.add('n2');
  expect(await ready()).toEqual(timedOut('The API server on n2 is not ready'));
  cluster.unhealthy.clear();
  expect(await ready()).toEqual(OK);
});

describe('pending work', () => {
  const applied = { commit: 'a'.repeat(40), repository: 'o/fleet' };
  const begun = 'b'.repeat(40);
  const pending = {
    commits: [begun],
    latest: begun,
    unverified: ['a\t"b"'],
    deferred: [],
    removed: [{ host: 'n5', commit: begun }],
  };
  const record = async () => (await cluster.api().observe(N1)).record;

  it('is kept next to the last applied commit until an apply is complete', async () => {
    await cluster.api().record([N1], true);
    await cluster.api().recordPending([N1], pending);
    expect(await record()).toEqual({ kind: 'known', value: { ...applied, pending } });
    await cluster.api().record([N1], true);
    expect(await record()).toEqual({ kind: 'known', value: applied });
  });

  it.each(['{', 'null', '{}', JSON.stringify({ ...pending, latest: '--all' })])(
    'makes the record unknown if it is %s',
    async (text) => {
      cluster.put('configmaps', {
        metadata: { name: 'fleet-role', namespace: 'kube-system' },
        data: { ...applied, pending: text },
      });
      expect(await record()).toEqual({ kind: 'unknown', why: expect.stringContaining('damaged') });
    },
  );
});
