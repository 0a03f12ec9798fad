import { beforeEach, describe, expect, it } from 'vitest';
import type { CheckCode } from '#core/preflight/check.js';
import { checkWorkloads } from '#core/preflight/pods/workloads.js';
import type { DisruptedNode } from '#core/state/pods/workloads.js';
import { FakeCluster, N1 } from '../fake-cluster.js';
import { putBudget, putDnsPod, putPod, READY } from '../objects.js';

let cluster: FakeCluster;
const otherNode = (spec: object = {}, ready = 'True'): void =>
  cluster.put('nodes', {
    metadata: { name: 'n1', labels: { host: 'n1', zone: 'a', cores: '2' } },
    spec,
    status: { conditions: [{ type: 'Ready', status: ready }], allocatable: { cpu: '2', memory: '1048576Ki' } },
  });
beforeEach(() => {
  cluster = new FakeCluster(1);
  cluster.put('nodes', {
    metadata: { name: 'mini', labels: { host: 'mini', zone: 'a', cores: '12', gpu: 'no' } },
    status: { conditions: [{ type: 'Ready', status: 'True' }], allocatable: { cpu: '12', memory: '8Gi' } },
  });
  otherNode();
});

const DRAINED: DisruptedNode = { host: 'mini.example', node: 'mini', isDrained: true, isRemoved: false };
const REMOVED = { ...DRAINED, isRemoved: true };
const BOTH_REMOVED = [REMOVED, { ...REMOVED, host: 'n1', node: 'n1' }];
const RUNNER = { labels: { 'actions-ephemeral-runner': 'True' } };
const results = async (nodes = [DRAINED]) => checkWorkloads(await cluster.api().observeWorkloads([N1]), nodes, 'wait');
const check = async (code: CheckCode, nodes = [DRAINED]): Promise<string> =>
  (await results(nodes))
    .flatMap((result) => (result.code === code ? `${result.status}: ${result.evidence}` : []))
    .join('\n');
const terms = (key: string, operator: string, ...values: string[]) => ({
  nodeSelectorTerms: [{ matchExpressions: [{ key, operator, values }] }],
});

it('passes in one remote command with three kubectl processes if no pod is at risk', async () => {
  putDnsPod(cluster, 'coredns-a-1', 'mini');
  putPod(cluster, 'daemon', { owner: 'DaemonSet' });
  putPod(cluster, 'static', { owner: 'Node' });
  putPod(cluster, 'finished', { owner: 'Job', status: { phase: 'Succeeded' } });
  putPod(cluster, 'elsewhere', { owner: null, spec: { nodeName: 'n1' } });
  putPod(cluster, 'runner', { owner: 'EphemeralRunner', metadata: RUNNER });
  putPod(cluster, 'runner-workflow', { owner: null, metadata: { labels: { 'runner-pod': 'runner' } } });
  expect((await results()).map(({ status }) => status)).toEqual(Array(7).fill('pass'));
  expect([cluster.commands, cluster.calls.length]).toEqual([1, 3]);
});

it('passes nothing without evidence, but does not block the repair of an undrained node', async () => {
  cluster.down.add('n1');
  // The drain itself finds out whether a budget blocks it.
  expect((await results([REMOVED])).map(({ status }) => status)).toEqual(Array(6).fill('unknown').with(1, 'warning'));
  expect(await check('local-volumes')).toMatch(/^warning: Could not list/);
  expect(await results([{ ...DRAINED, isDrained: false }])).toMatchObject([{ status: 'warning' }]);
});

it('treats malformed output as unknown', async () => {
  putPod(cluster, 'web', { metadata: { labels: 'map[app:web]' } });
  expect(await check('bare-pods')).toMatch(/^unknown: .*unexpected format/);
});

it('rejects an invalid runner-selector only if the drain uses it', async () => {
  const workloads = await cluster.api({ runnerSelector: 'app: runner' }).observeWorkloads([N1]);
  const failures = (drain: 'wait' | 'evict') =>
    checkWorkloads(workloads, [DRAINED], drain).filter(({ status }) => status !== 'pass');
  expect(failures('wait')).toMatchObject([{ code: 'runner-selector', status: 'failure' }]);
  expect(failures('evict')).toEqual([]);
});

it('names runners that are not waited for', async () => {
  putPod(cluster, 'selected', { metadata: RUNNER });
  putPod(cluster, 'other', { owner: 'EphemeralRunner' });
  expect(await check('runner-selector')).toMatch(/^warning: .*without a wait: apps\/other\.$/);
  expect(await check('runner-selector', [{ ...DRAINED, isDrained: false }])).toMatch(
    /^warning: mini is not drained.*apps\/selected, apps\/other/,
  );
});

it('names bare pods and Jobs', async () => {
  putPod(cluster, 'debug', { owner: null });
  putPod(cluster, 'backup-1', { owner: 'Job' });
  expect(await check('bare-pods')).toMatch(/^warning: .*: apps\/debug\.$/);
  expect(await check('jobs')).toMatch(/^warning: .*: apps\/backup-1 \(Job backup\)\.$/);
});

it('names exhausted and overlapping budgets in the namespace of the pod', async () => {
  putPod(cluster, 'db');
  putBudget(cluster, 'db', 0);
  expect(await check('disruption-budgets')).toMatch(/^warning: .*apps\/db \(apps\/db-budget allows no/);
  putBudget(cluster, 'db', 1);
  putBudget(cluster, 'db', 0, { namespace: 'other' });
  putBudget(cluster, 'web', 0);
  expect(await check('disruption-budgets')).toMatch(/^pass/);
  putBudget(cluster, 'db', 1, { name: 'second' });
  expect(await check('disruption-budgets')).toContain('apps/db-budget and apps/second overlap');
});

describe('a budget that allows no disruption', () => {
  const ELSEWHERE = { nodeSelector: { host: 'mini' } };
  const budget = (expectedPods: number, desiredHealthy: number, currentHealthy: number, metadata = {}) =>
    cluster.put('poddisruptionbudgets.policy', {
      metadata: { name: 'db', namespace: 'apps', ...metadata },
      spec: { selector: { matchLabels: { app: 'db' } } },
      status: {
        expectedPods,
        desiredHealthy,
        currentHealthy,
        disruptionsAllowed: Math.max(0, currentHealthy - desiredHealthy),
      },
    });

  it.each<[string, () => void, RegExp]>([
    ['requires every replica', () => budget(1, 1, 1), /^failure: .*apps\/db requires every replica/],
    ['awaits an unready replica', () => budget(2, 1, 1), /^warning/],
    ['belongs to an operator', () => budget(1, 1, 1, { ownerReferences: [{ kind: 'Cluster' }] }), /^warning/],
    [
      'selects only the primary',
      () => {
        budget(1, 1, 1);
        putPod(cluster, 'db-2', { metadata: { labels: {} }, spec: { nodeName: 'n1' }, status: READY });
      },
      /^warning/,
    ],
    [
      "is an operator's, on the only node",
      () => {
        budget(1, 1, 1, { ownerReferences: [{ kind: 'Cluster' }] });
        cluster.delete('nodes', 'n1');
      },
      /^failure: .*there is no other node/,
    ],
    [
      'lets only one of two pinned replicas go',
      () => {
        budget(2, 1, 2);
        for (const name of ['db-1', 'db-2']) putPod(cluster, name, { spec: ELSEWHERE, status: READY });
      },
      /^failure: .*2 fit no other node/,
    ],
  ])('and %s', async (_, arrange, expected) => {
    putPod(cluster, 'db-1', { status: READY });
    arrange();
    expect(await check('disruption-budgets')).toMatch(expected);
  });

  it('names drain: none, and does not concern a drain that evicts nothing', async () => {
    putPod(cluster, 'db-1', { status: READY });
    budget(1, 1, 1);
    expect((await results()).find(({ status }) => status === 'failure')?.fix).toContain('drain: none');
    expect(await check('disruption-budgets', [{ ...DRAINED, keepsPods: true }])).toBe('');
    expect(await check('disruption-budgets', [{ ...DRAINED, isDrained: false }])).toBe('');
  });
});

describe('pod placement', () => {
  const required = (kind: string, rule: object) => ({
    affinity: { [kind]: { requiredDuringSchedulingIgnoredDuringExecution: rule } },
  });
  const affinity = (...args: Parameters<typeof terms>) => required('nodeAffinity', terms(...args));
  const avoiding = (app: string) =>
    required('podAntiAffinity', [{ topologyKey: 'host', labelSelector: { matchLabels: { app } } }]);
  const requesting = (...all: object[]) => ({ containers: all.map((requests) => ({ resources: { requests } })) });
  const taint = { key: 'role', value: 'server', effect: 'NoSchedule' };
  const tainted = { taints: [taint, { key: 'soft', effect: 'PreferNoSchedule' }] };

  it.each([
    ['nodeSelector', {}, { nodeSelector: { host: 'mini' } }, { nodeSelector: { zone: 'a' } }],
    ['node affinity', {}, affinity('host', 'In', 'mini'), affinity('host', 'In', 'mini', 'n1')],
    ['node affinity', {}, affinity('host', 'NotIn', 'n1'), affinity('gpu', 'NotIn', 'yes')],
    ['node affinity', {}, affinity('gpu', 'Exists'), affinity('gpu', 'DoesNotExist')],
    ['node affinity', {}, affinity('cores', 'Gt', '10'), affinity('cores', 'Lt', '10')],
    ['anti-affinity', {}, avoiding('web'), avoiding('db')],
    ['role:NoSchedule', tainted, {}, { tolerations: [{ operator: 'Exists' }] }],
    ['role:NoSchedule', tainted, { tolerations: [{ ...taint, value: 'agent' }] }, { tolerations: [taint] }],
    ['short of cpu', {}, requesting({ cpu: '600m' }, { cpu: '500m' }), requesting({ cpu: '900m' })],
    ['short of memory', {}, requesting({ memory: '1025Mi' }), requesting({ memory: '1025M' })],
  ])('reports "%s" (case %#)', async (cause, node, stranded, movable) => {
    otherNode(node);
    putPod(cluster, 'web-2', { spec: { nodeName: 'n1', ...requesting({ cpu: '1' }) } });
    putPod(cluster, 'web-1', { spec: stranded });
    expect(await check('pod-placement')).toMatch(new RegExp(`^warning: .*apps/web-1 .*${cause}`));
    putPod(cluster, 'web-1', { spec: movable });
    expect(await check('pod-placement')).toMatch(/^pass/);
  });

  it('reports a single replica, and does not count on unavailable nodes', async () => {
    putPod(cluster, 'dns');
    expect(await check('pod-placement')).toMatch(/^warning: .*no replica.*apps\/dns/);
    expect(await check('pod-placement', BOTH_REMOVED)).toContain('no other node remains');
    otherNode({ unschedulable: true });
    expect(await check('pod-placement')).toContain('n1 is cordoned');
    otherNode({}, 'Unknown');
    expect(await check('pod-placement')).toContain('n1 is not Ready');
  });
});

describe('a claimed volume', () => {
  const LOCAL = { nodeAffinity: { required: terms('host', 'In', 'mini') } };
  const volume = (spec: object, phase = 'Bound'): void =>
    cluster.put('persistentvolumes', {
      metadata: { name: 'pv' },
      spec: { claimRef: { namespace: 'apps', name: 'db-data' }, ...spec },
      status: { phase },
    });
  const mount = (source: object = { persistentVolumeClaim: { claimName: 'db-data' } }): void =>
    putPod(cluster, 'db', { spec: { volumes: [{ name: 'data', ...source }] } });

  it('fails a removal even without a pod, and is a warning for a role change', async () => {
    volume(LOCAL);
    expect(await check('local-volumes', [REMOVED])).toMatch(/^failure: .*pv \(claim apps\/db-data\)/);
    expect(await check('local-volumes')).toMatch(/^pass/);
    mount();
    expect(await check('local-volumes')).toMatch(/^warning: .*pod apps\/db\)/);
    volume({ hostPath: { path: '/data' } });
    expect(await check('local-volumes', [REMOVED])).toMatch(/^failure/);
  });

  it('passes if it is remote, released, reachable from a remaining node or ephemeral', async () => {
    mount();
    volume({ nfs: {} });
    expect(await check('local-volumes', [REMOVED])).toMatch(/^pass/);
    volume(LOCAL, 'Released');
    expect(await check('local-volumes', [REMOVED])).toMatch(/^pass/);
    volume({ nodeAffinity: { required: terms('zone', 'In', 'a') } });
    expect(await check('local-volumes', [REMOVED])).toMatch(/^pass/);
    expect(await check('local-volumes', BOTH_REMOVED)).toMatch(/^failure/);
    mount({ ephemeral: {} });
    expect(await check('local-volumes', BOTH_REMOVED)).toMatch(/^pass/);
  });
});

it("counts the nodes of this job's workflow pods as its own", async () => {
  putPod(cluster, 'own');
  for (const [runner, nodeName] of [
    ['own', 'n1'],
    ['other', 'n2'],
  ])
    putPod(cluster, `${runner}-workflow`, { metadata: { labels: { 'runner-pod': runner } }, spec: { nodeName } });
  expect(await cluster.api({ runner: ['own'] }).ownNodes([N1])).toEqual({ kind: 'known', value: ['mini', 'n1'] });
});
