import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Connection } from '#adapters/hosts/ssh/connection.js';
import { type ClusterApi, createClusterApi } from '#adapters/kubernetes/cluster.js';
import { kubectlOn } from '#adapters/kubernetes/kubectl/kubectl.js';
import type { ClusterStep } from '#adapters/kubernetes/options.js';
import type { Host } from '#core/fleet/fleet.js';
import type { StepResult } from '#core/operations/step-result.js';
import { valueOr } from '#core/state/observed/known.js';
import { blocks, read } from '../docs/markdown.js';
import { createFleet, type Fleet } from '../test-fleet/fleet.js';
import { file } from '../test-fleet/tools/tool.js';

// One server leaves the cluster and comes back, through a real kubectl and a real etcd.

const [MINI1, MINI2, MINI3] = ['mini-1', 'mini-2', 'mini-3'].map((name) => {
  return { name, runtime: 'native', dataDir: '/var/lib/rancher/k3s' } as Host;
}) as [Host, Host, Host];
const OTHERS = [MINI1, MINI2];

let fleet: Fleet;
let api: ClusterApi;
beforeAll(async () => {
  fleet = await createFleet({ tool: 'k3s-ansible', servers: 3, agents: 0 });
  api = apiOf('run 1');
});
afterAll(() => fleet?.close());

/** Runs scripts in the host's own shell, as SSH would. */
const connectionTo = ({ name }: Host): Connection => ({
  async run(script, stdin) {
    const { code, stdout, stderr } = await fleet.machine(name).try(script, stdin);
    return code === 0 ? { kind: 'done', stdout } : { kind: 'exited', code: code ?? 1, stdout, stderr };
  },
});

function apiOf(run: string): ClusterApi {
  const commands = { kubectl: ['k3s', 'kubectl'], k3s: ['k3s'], dataDir: MINI1.dataDir };
  return createClusterApi((host) => kubectlOn(host.name, connectionTo(host), commands), {
    run,
    record: { commit: 'a'.repeat(40), repository: 'o/fleet' },
    runner: [],
    runnerSelector: 'actions-ephemeral-runner=True',
    drainTimeoutSeconds: 120,
    stepTimeoutSeconds: 180,
    lockTimeoutSeconds: 10,
    clock: Date.now,
    sleep: (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds)),
    signal: new AbortController().signal,
    progress: () => {},
  });
}

type ClusterAction = ClusterStep extends infer Each
  ? Each extends ClusterStep
    ? Omit<Each, 'host' | 'why'>
    : never
  : never;
const executeStep = (action: ClusterAction, voters = OTHERS): Promise<StepResult> => {
  const step = { ...action, host: 'mini-3', why: '' } as ClusterStep;
  return api.executeStep(OTHERS, step, 'mini-3', voters);
};

it('every server reports the same cluster identity', async () => {
  const [seen, ...rest] = await Promise.all([MINI1, MINI2, MINI3].map((host) => api.observe(host)));
  for (const each of rest)
    expect({ identity: each.identity, record: each.record }).toEqual({
      identity: seen?.identity,
      record: { kind: 'known', value: null },
    });
  expect(seen).toMatchObject({ identity: { kind: 'known' }, members: { kind: 'known' }, ready: { value: true } });
  expect([...(seen?.nodes.kind === 'known' ? seen.nodes.value.values() : [])]).toHaveLength(3);
});

it('one of two runs gets the lock, and the other after it', async () => {
  const [first, second] = await Promise.all(['run 1', 'run 2'].map((run) => apiOf(run).acquire(() => OTHERS)));
  expect([first?.kind, second?.kind].sort()).toEqual(['busy', 'held']);
  const held = first?.kind === 'held' ? first : second;
  if (held?.kind !== 'held') throw new Error('Neither run holds the lock.');
  expect(await held.lock.verify()).toEqual({ ok: true });
  expect(await held.lock.release()).toEqual({ ok: true });
  const next = await api.acquire(() => OTHERS);
  if (next.kind !== 'held') throw new Error(JSON.stringify(next));
  await next.lock.release();
});

it("the role controller's swap and status are read, and a planned restart is marked for it", async () => {
  const namespace = 'github-runner-platform';
  const status = JSON.stringify({ vote_only: { 'mini-3': { spells: [1] } }, waiting: ['a "quoted"\treason'] });
  const labels = { app: 'controller' };
  const containers = [{ name: 'controller', image: 'none', env: [{ name: 'FLEET_ROLE_VOTE_ONLY', value: 'true' }] }];
  const annotations = { 'github-runner.exadev.com/swap-id': '20260301T110000Z-mini-1-mini-4' };
  const items = [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'fleet-role-status', namespace },
      data: { 'status.json': status },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'fleet-role', namespace },
      spec: {
        replicas: 0,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers } },
      },
    },
    {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name: 'fleet-regrade', namespace: 'kube-system', annotations },
    },
  ];
  await fleet
    .machine('mini-1')
    .run('k3s kubectl create -f -', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  expect(await api.lockState(OTHERS)).toMatchObject({ value: { isSwap: true } });

  const readStatus = async () => (await api.observeWorkloads([{ ...MINI1, pinned: true }])).voteOnlyStatus;
  expect(await readStatus()).toBe(status);
  await fleet.kubectl(`set env deployment/fleet-role --namespace=${namespace} FLEET_ROLE_VOTE_ONLY=false`);
  expect(await readStatus()).toBeUndefined();

  await executeStep({ action: 'await-workloads', ifUnready: 'skips', nodeOutcome: 'returns', marksRestart: true });
  const { metadata } = JSON.parse(await fleet.kubectl('get node mini-3 --output=json'));
  expect(metadata.annotations['github-runner.exadev.com/host-agent-restarted']).toMatch(/^[-\d]{10}T[:\d]{8}Z$/);
});

it("a swap that is marked on a Node holds the lock until the manual's commands have given it up", async () => {
  await fleet.kubectl('delete lease fleet-regrade --namespace=kube-system');
  await fleet.kubectl('annotate node mini-2 github-runner.exadev.com/role-swap=20260301T110000Z-mini-1-mini-2');
  expect(await api.lockState(OTHERS)).toMatchObject({ value: { isSwap: true } });
  const commands = blocks('sh', read('docs/reference/collection.md')).find((text) => text.includes('role-swap-'));
  await fleet.machine('mini-1').run(`set -e\n${commands.replaceAll('kubectl', 'k3s kubectl')}`);
  expect(await api.lockState(OTHERS)).toMatchObject({ value: { holder: null } });
});

it('a server leaves and comes back', async () => {
  const { identity, members } = await api.observe(MINI1);
  const member = valueOr(members, []).find((each) => each.nodeName === 'mini-3')?.name ?? '';
  const machine = fleet.machine('mini-3');
  const fence = '/etc/systemd/system/k3s.service.d/fence.conf';
  await machine.put({ [fence]: file('[Service]\nExecCondition=/bin/false\n') });
  await machine.run('systemctl daemon-reload');

  expect(await api.snapshot(MINI1, 'mini-1')).toMatchObject({ kind: 'saved' });
  expect(await executeStep({ action: 'drain', pods: 'must-leave', waits: true })).toEqual({ ok: true });
  expect(await executeStep({ action: 'remove-member', member })).toEqual({ ok: true });
  expect(await executeStep({ action: 'confirm-removed', member })).toEqual({ ok: true });
  expect(await fleet.voters()).toEqual(['mini-1', 'mini-2']);
  await machine.run('systemctl stop k3s');
  expect(await executeStep({ action: 'clean-node', of: 'server' })).toEqual({ ok: true });
  const left = valueOr((await api.observe(MINI1)).nodes, null)?.get('mini-3');
  expect(left).toMatchObject({ hasServerMetadata: false, unschedulable: true, cordonedBy: 'run 1' });

  await machine.run(`rm ${fence} && mv /var/lib/rancher/k3s/server/db /var/lib/rancher/k3s/server/db.demoted`);
  await machine.run('systemctl daemon-reload && systemctl start --no-block k3s');
  expect(await executeStep({ action: 'await-voter', identity: valueOr(identity, '') })).toEqual({ ok: true });
  expect(await executeStep({ action: 'await-ready', role: 'server' })).toEqual({ ok: true });
  expect(await executeStep({ action: 'settle', seconds: 10 }, [MINI1, MINI2, MINI3])).toEqual({ ok: true });
  expect(await executeStep({ action: 'uncordon' })).toEqual({ ok: true });
  expect(await api.record(OTHERS, true)).toEqual({ ok: true });
  const seen = await api.observe(MINI3);
  expect(seen.record).toMatchObject({ value: { commit: 'a'.repeat(40) } });
  expect(valueOr(seen.nodes, null)?.get('mini-3')).toMatchObject({ ready: true, unschedulable: false });
  expect(await api.record(OTHERS, false)).toEqual({ ok: true });
});
