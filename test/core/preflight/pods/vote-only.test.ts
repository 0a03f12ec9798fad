import { beforeEach, expect, test } from 'vitest';
import { checkWorkloads } from '#core/preflight/pods/workloads.js';
import { describeUnschedulable } from '#core/state/pods/unschedulable.js';
import { FakeCluster, N1 } from '../../../adapters/kubernetes/fake-cluster.js';
import { drainSettings, putPod, READY } from '../../../adapters/kubernetes/objects.js';

// Three servers without an agent, and the role controller's objects in the format of exadev.github_runner 4.29.5.

const NOW = Date.parse('2026-03-01T12:00:00Z');
const SERVERS = ['n1', 'n2', 'n3'];
const TAINTED = { taints: [{ key: 'github-runner.exadev.com/vote-only', value: 'fleet-role', effect: 'NoSchedule' }] };
const namespace = 'github-runner-platform';

let cluster: FakeCluster;
beforeEach(() => {
  cluster = new FakeCluster(3);
  putPod(cluster, 'web', { owner: 'ReplicaSet', spec: { nodeName: 'n1' }, status: READY });
});

function publish(hoursSinceOutage: readonly (number | null)[], { voteOnly = 'true', minutesAgo = 0 } = {}): void {
  const hosts = hoursSinceOutage.map((hours, index) => {
    const spells = hours === null ? [] : [NOW / 1000 - hours * 3600];
    return [SERVERS[index], { ready: true, held: false, spells }];
  });
  const status = { last_run: new Date(NOW - minutesAgo * 60_000).toISOString(), vote_only: Object.fromEntries(hosts) };
  const data = { 'status.json': JSON.stringify(status) };
  cluster.put('configmaps', { metadata: { name: 'fleet-role-status', namespace }, data });
  const env = [
    { name: 'FLEET_ROLE_DRY_RUN', value: 'false' },
    { name: 'FLEET_ROLE_VOTE_ONLY', value: voteOnly },
  ];
  const spec = { template: { spec: { containers: [{ env }] } } };
  cluster.put('deployments.apps', { metadata: { name: 'fleet-role', namespace }, spec });
}

const observe = () => cluster.api().observeWorkloads([{ ...N1, collectionController: true }]);

async function failures(restartsServerContainer = true): Promise<readonly string[]> {
  const restart = { isDrained: true, isRemoved: false, pods: 'restart', restartsServerContainer } as const;
  const nodes = SERVERS.map((node) => ({ host: node, node, ...restart }));
  const results = checkWorkloads(await observe(), nodes, { ...drainSettings(), now: NOW });
  return results.flatMap(({ status, evidence, fix }) => (status === 'failure' ? `${evidence} ${fix}` : []));
}

test('restarts that would close every server are refused, with the time until the last outage is forgotten', async () => {
  publish([3.5, 3.4, 1.2]);
  expect(await failures()).toEqual([
    expect.stringMatching(/off n1, n2 and n3 .* apps\/web\. Run this again in 5 hours, or set \w+_vote_only: false/),
  ]);
});

test.each([
  ['one server has had no outage', () => publish([1, null, 1])],
  ['one outage is over six hours old', () => publish([1, 6.1, 1])],
  ['the controller sets no taint', () => publish([1, 1, 1], { voteOnly: 'false' })],
  ['the controller is not running', () => publish([1, 1, 1], { minutesAgo: 11 })],
  ['the controller is not installed', () => {}],
  ['an agent can take the pod', () => [publish([1, 1, 1]), cluster.node('n4')]],
])('nothing is refused if %s', async (_, setUp) => {
  setUp();
  expect(await failures()).toEqual([]);
});

test('a restart that may leave the Node Ready is not refused', async () => {
  publish([1, 1, 1]);
  expect(await failures(false)).toEqual([]);
});

test('a server that is tainted for its load counts too, and no toleration is advised for it', async () => {
  publish([1, null, 1]);
  cluster.node('n2', {}, TAINTED);
  expect(await failures()).toEqual([expect.stringContaining('Run this again once that taint is lifted, or set')]);
});

test('a status advises no toleration for a pod that only this taint keeps Pending', async () => {
  for (const name of SERVERS) cluster.node(name, {}, TAINTED);
  putPod(cluster, 'web', { owner: 'ReplicaSet', spec: { nodeName: undefined }, status: { phase: 'Pending' } });
  expect(describeUnschedulable(await observe())).toMatch(/apps\/web .*\. Wait until that taint is lifted, or set/);
});
