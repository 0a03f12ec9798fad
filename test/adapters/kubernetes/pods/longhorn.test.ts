import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { DRAIN_CHECKS } from '#core/operations/step.js';
import { OK } from '#core/operations/step-result.js';
import { checkWorkloads } from '#core/preflight/pods/workloads.js';
import { FakeCluster, N1, until } from '../fake-cluster.js';
import { drainSettings, putBudget, putDrainPolicy, putLonghornVolume, putPod, READY } from '../objects.js';

let cluster: FakeCluster;
beforeEach(() => {
  vi.useFakeTimers();
  cluster = new FakeCluster(2);
  cluster.node('mini');
  const ownerReferences = [{ apiVersion: 'longhorn.io/v1beta2', kind: 'InstanceManager', controller: true }];
  putPod(cluster, 'manager', { metadata: { ownerReferences }, status: READY });
  putDrainPolicy(cluster);
});
afterEach(() => vi.useRealTimers());

const MOVES = 'block-for-eviction-if-contains-last-replica';
const STOPS = 'allow-if-replica-is-stopped';
const DEGRADED = { attachedTo: 'n1', isDegraded: true };
const failLists = () => {
  cluster.intercept = (command) => (command.includes('volumes.longhorn.io') ? { kind: 'refused', why: 'busy' } : null);
};

describe('the check local-volumes', () => {
  async function findFailures(change: object = {}) {
    const node = { host: 'mini', node: 'mini', pods: 'restart', isDrained: true, isRemoved: false, ...change };
    const results = checkWorkloads(await cluster.api().observeWorkloads([N1]), [node], drainSettings());
    return results.filter(({ status }) => status === 'failure' || status === 'unknown');
  }
  const REMOVAL = { pods: 'must-leave', isRemoved: true };
  const ONLY = { mini: 'healthy' };

  // There is a letter for a restart under systemd, a reboot and a removal. The run Passes, is refused unless it is
  // Overridden, or is Refused in any case.
  it.each([
    ['a second healthy replica', 'PPP', { ...ONLY, n1: 'healthy' }, {}],
    ['one replica', 'PRR', ONLY, {}],
    ['a replica that was never used', 'PPP', { mini: 'unused' }, {}],
    ['a second replica that is being rebuilt', 'PPP', { ...ONLY, n1: 'building' }, DEGRADED],
    ['a second replica that awaits its rebuild', 'PPP', { ...ONLY, n1: 'failed' }, DEGRADED],
    ['a second replica that has failed for good', 'PRR', { ...ONLY, n1: 'failed' }, { ...DEGRADED, hasNoRoom: true }],
    ['one replica that Longhorn moves', 'PPP', ONLY, { policy: MOVES }],
    ['one replica that Longhorn cannot move', 'PRR', ONLY, { policy: MOVES, dataLocality: 'strict-local' }],
    ['one replica that may always stop', 'PPO', ONLY, { policy: 'always-allow', attachedTo: 'n1' }],
    ['one replica that stops with its pod', 'PPO', ONLY, { policy: STOPS, attachedTo: 'mini' }],
    ['one replica that serves another node', 'PRR', ONLY, { policy: STOPS, attachedTo: 'n1' }],
  ])('on a volume with %s: %s', async (_, expected, replicas, options) => {
    putLonghornVolume(cluster, 'db', replicas, options);
    putDrainPolicy(cluster, options.policy);
    let letters = '';
    for (const change of [{ pods: 'keep-running' }, {}, REMOVAL]) {
      const [failure] = await findFailures(change);
      letters += failure === undefined ? 'P' : 'OR'[Number(failure.isMandatory)];
    }
    expect(letters).toBe(expected);
  });

  it.each([
    ['can move', {}, MOVES],
    ['cannot move', { dataLocality: 'strict-local', attachedTo: 'mini' }, STOPS],
  ])('names the claim, and the policy that helps a replica which %s', async (_, options, policy) => {
    putLonghornVolume(cluster, 'db', ONLY, options);
    const [{ evidence, fix }] = await findFailures();
    expect([evidence, fix]).toEqual([expect.stringMatching(/: apps\/db\.$/), expect.stringContaining(` ${policy},`)]);
    putDrainPolicy(cluster, policy);
    expect(await findFailures()).toEqual([]);
  });

  it('does not expect a replica to stop if the drain moves its pod', async () => {
    putLonghornVolume(cluster, 'db', ONLY, { attachedTo: 'mini' });
    putDrainPolicy(cluster, STOPS);
    putPod(cluster, 'db', { spec: { volumes: [{ persistentVolumeClaim: { claimName: 'db' } }] } });
    expect(await findFailures()).toMatchObject([{ fix: expect.stringContaining(MOVES) }]);
  });

  it('advises one policy for a cluster that has both kinds of replica', async () => {
    putLonghornVolume(cluster, 'db', { n1: 'healthy' }, { dataLocality: 'strict-local' });
    putLonghornVolume(cluster, 'files', ONLY);
    const advice = [...(await findFailures()), ...(await findFailures({ node: 'n1' }))].map(({ fix }) => fix).join();
    expect(advice.match(/another node|policy to [\w-]+/g)).toEqual(['another node', `policy to ${STOPS}`]);
  });

  it('does not count a replica on a node that is down', async () => {
    putLonghornVolume(cluster, 'db', { ...ONLY, n1: 'healthy' });
    expect(await findFailures({ deadNodes: ['n1'] })).toMatchObject([{ code: 'local-volumes' }]);
  });

  it('does not rely on a move that no drain starts', async () => {
    putLonghornVolume(cluster, 'db', ONLY);
    putDrainPolicy(cluster, MOVES);
    expect(await findFailures({ ...REMOVAL, isDrained: false })).toMatchObject([{ isMandatory: false }]);
  });

  it("lets the only node reboot if its volumes may stop, in spite of Longhorn's budgets", async () => {
    for (const name of ['n1', 'n2']) cluster.delete('nodes', name);
    putPod(cluster, 'attacher', { metadata: { namespace: 'longhorn-system' }, status: READY });
    for (const [app, namespace] of Object.entries({ manager: 'apps', attacher: 'longhorn-system' })) {
      putBudget(cluster, app, 0, { namespace });
      const { status } = cluster.get('poddisruptionbudgets.policy', `${app}-budget`, namespace);
      Object.assign(status, { expectedPods: 1, desiredHealthy: 1 });
    }
    putLonghornVolume(cluster, 'db', ONLY, { attachedTo: 'mini' });
    expect(await findFailures()).toMatchObject([{ fix: expect.stringContaining(STOPS) }]);
    putDrainPolicy(cluster, STOPS);
    expect(await findFailures()).toEqual([]);
  });

  it('passes no removal while the volumes cannot be read', async () => {
    failLists();
    expect(await findFailures(REMOVAL)).toMatchObject([{ code: 'local-volumes', status: 'unknown' }]);
  });
});

describe('a drain', () => {
  const drain = (rules: object = {}) =>
    cluster
      .api({ drainTimeoutSeconds: 900 })
      .executeStep(
        [N1],
        { host: 'mini', why: '', action: 'drain', pods: 'restart', waits: true, ...rules },
        'mini',
        [],
      );
  const hasManager = () => cluster.get('pods', 'manager', 'apps') !== null;

  it('evicts nothing from the failure of a replica until the end of its rebuild', async () => {
    putPod(cluster, 'web');
    putLonghornVolume(cluster, 'db', { mini: 'healthy', n1: 'failed' }, DEGRADED);
    const start = Date.now();
    const result = await until(drain(), (second) => {
      const n1 = ['failed', 'building', 'healthy'][Math.floor(second / 400)];
      if (second <= 800) expect([hasManager(), cluster.get('pods', 'web', 'apps') !== null]).toEqual([true, true]);
      if (second % 400 === 0)
        putLonghornVolume(cluster, 'db', { mini: 'healthy', n1 }, { ...DEGRADED, isDegraded: second < 800 });
    });
    expect([result, hasManager(), Date.now() - start >= 800_000]).toEqual([OK, false, true]);
  });

  it.each([
    ['of a volume that has no replica here', { n1: 'healthy', n2: 'building' }, DEGRADED, {}],
    ['on this node', { n1: 'healthy', mini: 'building' }, DEGRADED, {}],
    ['for which no node has room', { mini: 'healthy', n1: 'healthy' }, { ...DEGRADED, hasNoRoom: true }, {}],
    ['if the replicas keep running', { mini: 'healthy', n1: 'building' }, DEGRADED, { pods: 'keep-running' }],
  ])('does not wait for a rebuild %s', async (_, replicas, options, rules) => {
    putLonghornVolume(cluster, 'db', replicas, options);
    expect((await until(drain(rules))).ok).toBe(true);
  });

  it('fails if the rebuild outlasts drain-timeout, whatever is overridden', async () => {
    putLonghornVolume(cluster, 'db', { mini: 'healthy', n1: 'building' });
    const { reason } = await until(drain({ overrides: DRAIN_CHECKS }));
    expect([reason, hasManager()]).toEqual([
      expect.stringMatching(/^After 15 min.*: apps\/db\. Wait, and run this again/),
      true,
    ]);
  });

  it('evicts nothing while the volumes cannot be read', async () => {
    failLists();
    expect([(await until(drain())).reason, hasManager()]).toEqual([expect.stringContaining('busy'), true]);
  });
});
