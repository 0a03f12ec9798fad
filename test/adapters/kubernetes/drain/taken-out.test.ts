import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { parseTakenOut } from '#adapters/kubernetes/nodes/annotations.js';
import { OK } from '#core/operations/step-result.js';
import { FakeCluster, N1, until } from '../fake-cluster.js';
import { putPod, READY } from '../objects.js';

const SINCE = '2026-03-01T09:00:00.000Z';
let cluster: FakeCluster;
beforeEach(() => {
  vi.useFakeTimers({ now: Date.parse(SINCE) });
  cluster = new FakeCluster(1);
  cluster.node('mini');
});
afterEach(() => {
  vi.useRealTimers();
});

const execute = (action: string, more = {}) =>
  until(cluster.api().executeStep([N1], { host: 'mini', why: '', action, ...more }, 'mini', []));
const observe = async () => (await until(cluster.api().observe(N1))).nodes.value.get('mini');

it('cordons a node so that no uncordon step lifts it before it is taken back, and keeps the first time', async () => {
  await execute('take-out');
  const { since } = (await observe()).takenOut;
  expect(since).toMatch(SINCE.slice(0, 16));
  vi.advanceTimersByTime(3_600_000);
  for (const action of ['drain', 'take-out', 'uncordon']) expect(await execute(action)).toEqual(OK);
  expect(await observe()).toMatchObject({ unschedulable: true, cordonedBy: null, takenOut: { since } });
  for (const action of ['take-back', 'take-back', 'uncordon']) expect(await execute(action)).toEqual(OK);
  expect(await observe()).toMatchObject({ unschedulable: false, cordonedBy: null, takenOut: undefined });
});

it("leaves another client's cordon", async () => {
  cluster.get('nodes', 'mini').spec = { unschedulable: true };
  for (const action of ['drain', 'take-out', 'take-back', 'uncordon']) await execute(action);
  expect(await observe()).toMatchObject({ unschedulable: true, cordonedBy: null, takenOut: undefined });
});

it('leaves a cordon that another client has set again since the node was taken out', async () => {
  await execute('take-out');
  const fieldsV1 = { 'f:metadata': { 'f:annotations': { 'f:fleet-role/taken-out': {} } } };
  cluster.get('nodes', 'mini').metadata.managedFields = [{ manager: 'fleet-role', fieldsV1 }];
  for (const action of ['take-back', 'uncordon']) await execute(action);
  expect(await observe()).toMatchObject({ unschedulable: true, takenOut: undefined });
});

it('does not revive a mark that kubectl uncordon has left', async () => {
  await execute('take-out');
  cluster.get('nodes', 'mini').spec = {};
  await execute('drain');
  expect(await observe()).toMatchObject({ unschedulable: true, takenOut: undefined });
});

it('waits for the evicted pods that fit another node, and for the others at the uncordon', async () => {
  putPod(cluster, 'web-1', { status: READY });
  cluster.put('replicasets.apps', { metadata: { name: 'web', namespace: 'apps' }, spec: { replicas: 1 } });
  for (const action of ['drain', 'take-out']) await execute(action);
  const wait = (nodeOutcome = 'returns') => execute('await-workloads', { ifUnready: 'warns', nodeOutcome });
  putPod(cluster, 'web-2', { spec: { nodeName: 'n1' } });
  expect(await wait('taken-out')).toMatchObject({ hasTimedOut: true });
  const conditions = [{ type: 'PodScheduled', message: '1 node(s) were unschedulable' }];
  putPod(cluster, 'web-2', { spec: { nodeName: '' }, status: { phase: 'Pending', conditions } });
  expect(await wait('taken-out')).toEqual(OK);
  expect((await observe()).takenOut).toBeDefined();
  expect(await wait()).toMatchObject({ hasTimedOut: true });
});

it.for(['yes', 'null', '{"since":"run this"}', '{"since":7}'])('keeps a node out whose mark is %s', (text) => {
  expect(parseTakenOut(text)).toEqual({ since: null, keepsCordon: false });
});
