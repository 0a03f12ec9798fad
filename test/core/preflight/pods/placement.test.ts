import { beforeEach, describe, expect, test } from 'vitest';
import { makePlan } from '#core/plan/make-plan.js';
import { checkWorkloads } from '#core/preflight/pods/workloads.js';
import { Scope } from '#core/preflight/scope.js';
import { known } from '#core/state/observed/known.js';
import { FakeCluster, N1 } from '../../../adapters/kubernetes/fake-cluster.js';
import { drainSettings, putDnsPod, putPod, READY, waiting } from '../../../adapters/kubernetes/objects.js';
import { observedBase, toolEdit } from '../../../helpers/tool-edit.js';
import { INTENT } from '../../../model/requests.js';
import { clusterStateOf, desiredOf, fleetOf } from '../../../model/run.js';

// The servers n1 to n3 are tainted. In the move, n4 replaces n3.

const MOVE = ['SS', 'SS', 'SA', 'AS', 'AA'];
const SERVERS = ['n1', 'n2', 'n3'];
const HOSTNAME = 'kubernetes.io/hostname';
const ROLE = 'node-role.kubernetes.io/control-plane';
const TOLERATES = { tolerations: [{ key: ROLE, operator: 'Exists' }] };
const ARM = { nodeSelector: { arch: 'arm64' } };

let cluster: FakeCluster;
function node(name: string, labels = {}, spec = {}, status: object = READY) {
  const isServer = SERVERS.includes(name);
  cluster.put('nodes', {
    metadata: { name, labels: { [HOSTNAME]: name, ...(isServer && { [ROLE]: 'true' }), ...labels } },
    spec: { taints: isServer ? [{ key: ROLE, effect: 'NoSchedule' }] : [], ...spec },
    status: { allocatable: { cpu: '4' }, ...status },
  });
}
beforeEach(() => {
  cluster = new FakeCluster(1);
  for (const name of [...SERVERS, 'n5']) node(name);
  node('n4', ARM.nodeSelector);
});

const pod = (name: string, spec = {}, owner = 'StatefulSet') =>
  putPod(cluster, name, { owner, spec: { nodeName: 'n4', ...spec }, status: READY });
const scaleSet = (spec: object) =>
  cluster.put('autoscalingrunnersets.actions.github.com', {
    metadata: { name: 'arm', namespace: 'apps' },
    spec: { template: { spec } },
  });

/** Creates a local volume on n4, and returns the part of a pod spec that uses it. */
function volume(name: string) {
  const nodeSelectorTerms = [{ matchExpressions: [{ key: HOSTNAME, operator: 'In', values: ['n4'] }] }];
  const spec = { claimRef: { namespace: 'apps', name }, nodeAffinity: { required: { nodeSelectorTerms } } };
  cluster.put('persistentvolumes', { metadata: { name }, spec });
  return { volumes: [{ name, persistentVolumeClaim: { claimName: name } }] };
}

async function findings(nodes, changes = []) {
  return checkWorkloads(await cluster.api().observeWorkloads([N1]), nodes, drainSettings('evict'), changes)
    .filter(({ status, evidence }) => status !== 'pass' && !evidence.includes('no replica on another'))
    .map(({ code, status, evidence }) => `${code} ${status}: ${evidence}`)
    .join('\n');
}

function move({ effect = 'NoSchedule', drain = 'wait' } = {}) {
  const [desired, intent] = [desiredOf(MOVE), { ...INTENT, drain }];
  const plain = clusterStateOf(fleetOf(MOVE), desired, intent, []).observed;
  const taint = ([name, each]) => [name, SERVERS.includes(name) ? { ...each, taints: [`${ROLE}:${effect}`] } : each];
  const servers = [...plain.servers].map(([name, each]) => [
    name,
    each.nodes.kind === 'known' ? { ...each, nodes: known(new Map([...each.nodes.value].map(taint))) } : each,
  ]);
  const observed = { ...plain, servers: new Map(servers) };
  const plan = makePlan({ desired, preview: false, baseCommit: 'base', changes: [], notes: [] }, intent, observed);
  const scope = new Scope({ desired, intent, observed }, plan);
  return findings(scope.disruptedNodes, scope.nodeChanges);
}

const N4 = { host: 'n4', node: 'n4', pods: 'must-leave', isDrained: true, isRemoved: false };
const REMOVED = [{ ...N4, isRemoved: true }];

describe('a move', () => {
  test('is refused if the taint shuts a pod out from its local volume, until the pod tolerates it', async () => {
    pod('db-0', volume('db'));
    expect((await move()).split('\n')).toEqual([
      `pod-placement failure: After the change of n4, these pods would stay Pending for good: apps/db-0 (n4 is tainted with ${ROLE}:NoSchedule; no other node has its volume).`,
      expect.stringMatching(/^local-volumes warning: .*until it admits them again/),
    ]);
    pod('db-0', { ...volume('db'), ...TOLERATES });
    expect(await move()).toMatch(/^local-volumes warning: .*until it is uncordoned.*$/);
  });

  test('is still refused after a killed drain has evicted that pod, but not for a pod that never fitted', async () => {
    node('n4', {}, { unschedulable: true });
    pod('gpu-0', { nodeName: undefined, nodeSelector: { gpu: 'yes' } });
    expect(await move()).toBe('');
    pod('db-0', { ...volume('db'), nodeName: undefined });
    expect(await move()).toMatch(/failure: .*apps\/db-0/);
  });

  test('without a drain ends the pod only under NoExecute', async () => {
    pod('db-0', volume('db'));
    expect(await move({ drain: 'none' })).toMatch(/^pod-placement warning: .*replacement.*apps\/db-0/);
    expect(await move({ drain: 'none', effect: 'NoExecute' })).toMatch(/^pod-placement failure/);
  });

  test('names a claim without a pod', async () => {
    volume('nightly');
    expect(await move()).toMatch(/^pod-placement warning: n4 gets the taint .*apps\/nightly\.$/);
  });

  test('is refused for a scale set without runners, unless the demoted server can take it', async () => {
    scaleSet(ARM);
    expect(await move()).toMatch(/^pod-placement failure: .*runner scale set apps\/arm .*n4 is tainted/);
    node('n3', ARM.nodeSelector);
    expect(await move()).toMatch(
      /^pod-placement warning: .*while it is cordoned: those of the runner scale set apps\/arm.*$/,
    );
  });

  test('judges a runner without a scale set by its pod', async () => {
    pod('runner', ARM, 'Runner');
    expect(await move()).toMatch(/^pod-placement failure: .*apps\/runner/m);
  });

  test.each([
    [`error: the server doesn't have a resource type "autoscalingrunnersets"`, /^$/],
    ['etcdserver: request timed out', /^pod-placement unknown: Could not list runner scale sets/],
  ])('with the scale sets unread: %s', async (why, expected) => {
    cluster.intercept = (command) => (command.startsWith('get autoscaling') ? { kind: 'refused', why } : null);
    expect(await move()).toMatch(expected);
  });

  test("takes the servers' labels from one node to the other", async () => {
    node('n3', { disk: 'ssd' });
    pod('vip-0', { nodeName: 'n3', nodeSelector: { [ROLE]: 'true', disk: 'ssd' }, ...TOLERATES });
    expect(await move()).toMatch(/^pod-placement failure: After the change of n3/);
    node('n4', { disk: 'ssd' });
    expect(await move()).toBe('');
  });

  test('only warns if a sleeping node could take the pod', async () => {
    node('n5', ARM.nodeSelector, {}, {});
    pod('web-0', ARM);
    expect(await move()).toMatch(/^pod-placement warning: .*not in service: apps\/web-0 \(n5\)\.$/);
  });
});

describe('a removal', () => {
  test('is refused for a pod that fits no other node, unless a new host may take it or the node is down', async () => {
    pod('web-0', ARM);
    expect(await findings(REMOVED)).toMatch(/^pod-placement failure: After the removal of n4/);
    expect(await findings(REMOVED, [{ node: 'n6', role: 'agent' }])).toMatch(/^pod-placement warning: .*\(n6\)\.$/);
    node('n4', ARM.nodeSelector, {}, {});
    expect(await findings(REMOVED)).toMatch(/^pod-placement warning/);
  });

  test('needs only the override of local-volumes to abandon a volume', async () => {
    pod('db-0', volume('db'));
    expect((await findings(REMOVED)).match(/\S+ failure/g)).toEqual(['local-volumes failure']);
  });

  test('counts the room that jobs will free, but only once', async () => {
    const large = { containers: [{ resources: { requests: { cpu: '3' } } }] };
    pod('runner', { ...large, nodeName: 'n5' }, 'EphemeralRunner');
    pod('web-0', large);
    expect(await findings(REMOVED)).not.toContain('failure');
    pod('web-1', large);
    expect(await findings(REMOVED)).toMatch(/failure: .*good: apps\/web-1 .*n5 is short of cpu/);
  });
});

describe('a budget for three replicas, two of them with a local volume on the drained node', () => {
  const budget = (desiredHealthy: number, disruptionsAllowed: number) =>
    cluster.put('poddisruptionbudgets.policy', {
      metadata: { name: 'kv', namespace: 'apps' },
      spec: { selector: { matchLabels: { app: 'kv' } } },
      status: { expectedPods: 3, desiredHealthy, disruptionsAllowed },
    });
  beforeEach(() => {
    for (const name of ['kv-0', 'kv-1']) pod(name, volume(name));
    pod('kv-2', { nodeName: 'n5' });
  });

  test('is refused until it lets both be down', async () => {
    budget(2, 1);
    expect(await findings([N4])).toMatch(
      /^disruption-budgets failure: .*: apps\/kv-0, apps\/kv-1 \(apps\/kv lets 1 pod be down, but 2 fit no other node: no other node has the volume\)/,
    );
    budget(1, 2);
    expect(await findings([N4])).not.toContain('disruption-budgets');
  });

  test('is refused after a killed drain has evicted the first', async () => {
    putPod(cluster, 'kv-0', {
      owner: 'StatefulSet',
      spec: { ...volume('kv-0'), nodeName: undefined },
      status: { phase: 'Pending' },
    });
    budget(2, 0);
    expect(await findings([N4])).toMatch(/^disruption-budgets failure/);
  });
});

test.each([
  ['can move', {}, {}, /^$/],
  ['fits no other node', { unschedulable: true }, {}, /^cluster-dns warning: .*jobs on other nodes.*n5 is cordoned.*$/],
  ['is not drained', {}, { isDrained: false }, /^cluster-dns warning: Cluster DNS stays on n4/],
  ['outlives the restart', {}, { pods: 'keep-running' }, /^$/],
  ['may be replaced by an upgrade', {}, { upgradesServer: true }, /^cluster-dns warning: If the new release/],
])('the only DNS pod %s', async (_, other, turn, expected) => {
  node('n5', {}, other);
  putDnsPod(cluster, 'coredns-a-1', 'n4');
  expect(await findings([{ ...N4, ...turn }])).toMatch(expected);
  putDnsPod(cluster, 'coredns-a-2', 'n1');
  expect(await findings([{ ...N4, ...turn }])).not.toContain('cluster-dns');
});

test('DNS that is down already is named once', async () => {
  putDnsPod(cluster, 'coredns-a-1', 'n1', waiting('ImagePullBackOff'));
  expect(await findings([N4, { ...N4, host: 'n5', node: 'n5' }])).toMatch(
    /^cluster-dns warning: Cluster DNS is down.*$/,
  );
});

test('a Helm Job needs no other node, because the drain waits for it', async () => {
  pod('helm-install-traefik-1', ARM, 'Job');
  expect(await findings([N4])).toBe('');
});

test("a role's label leaves the promoted node and reaches the demoted one", async () => {
  const input = toolEdit('k3s-ansible', 'sssaa', 'ssasa', { all: { extra_agent_args: '--node-label pool=ci' } });
  const [intent, observed] = [{ ...INTENT, drain: 'wait' }, observedBase(input)];
  const scope = new Scope({ desired: input.desired, intent, observed }, makePlan(input, intent, observed));
  const spec = { nodeSelector: { pool: 'ci' }, ...TOLERATES };
  node('n4', spec.nodeSelector);
  pod('web-0', spec);
  expect(await findings(scope.disruptedNodes, scope.nodeChanges)).not.toContain('failure');
  pod('db-0', { ...spec, ...volume('db') });
  expect(await findings(scope.disruptedNodes, scope.nodeChanges)).toMatch(/pod-placement failure: .*apps\/db-0/);
});
