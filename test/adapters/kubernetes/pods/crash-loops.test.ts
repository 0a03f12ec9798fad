import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { NO_TURN } from '#core/operations/step.js';
import { OK } from '#core/operations/step-result.js';
import { Container } from '../../../model/kubelet.js';
import { FakeCluster, N1, until } from '../fake-cluster.js';
import { putPod } from '../objects.js';

const TURN = { ...NO_TURN, release: 'v1.34.8+k3s1', releases: ['v1.34.7+k3s1', 'v1.34.8+k3s1'] };
const DAY = 86_400;

let cluster: FakeCluster;
let container: Container;
let exitsAt: (startedAt: number) => number | undefined;
let origin: number;
const now = () => (Date.now() - origin) / 1000;

beforeEach(() => {
  vi.useFakeTimers();
  [cluster, container, exitsAt, origin] = [new FakeCluster(1), new Container(-DAY), () => undefined, Date.now()];
  cluster.node('mini');
  cluster.put('configmaps', { metadata: { name: 'fleet-role', namespace: 'kube-system' } });
});
afterEach(() => vi.useRealTimers());

function pass(seconds = 0): void {
  vi.advanceTimersByTime(seconds * 1000);
  container.runUntil(now(), exitsAt);
  const conditions = [{ type: 'Ready', status: container.isRunning(now()) ? 'True' : 'False' }];
  const status = { conditions, containerStatuses: [container.status(now())] };
  putPod(cluster, 'app-1', { spec: { nodeName: 'mini' }, status });
}
const record = () => {
  pass();
  return until(cluster.api().recordBaseline([N1], 'mini', TURN), () => pass());
};
const wait = (options = {}) => {
  const step = { host: 'mini', why: '', action: 'await-workloads', ifUnready: 'fails', turn: TURN };
  return until(cluster.api(options).executeStep([N1], step, 'mini', []), () => pass());
};
const isBlamed = async () => (await cluster.api().observeDamage([N1], '')).shortfalls.length > 0;

it.each([3, 30, 90, 300, 590])('a loop with runs of %i seconds fails a wait, and then a status', async (uptime) => {
  await record();
  exitsAt = (startedAt) => Math.max(startedAt, 0) + uptime;
  pass(2 * uptime + 12);
  expect([container.isRunning(now()), (await wait()).hasTimedOut, await isBlamed()]).toEqual([true, true, true]);
});

it('a loop with runs of half an hour fails both from its third crash', async () => {
  await record();
  exitsAt = (startedAt) => Math.max(startedAt, 0) + 1800;
  pass(3 * 1800 + 60);
  expect([await isBlamed(), (await wait()).hasTimedOut]).toEqual([true, true]);
});

it.each([
  ['one crash', [10], 0],
  ['two crashes that are far apart', [10, 1500], 0],
  ['two crashes within two minutes', [10, 130], 150],
  ['two crashes within ten minutes', [10, 600], 620],
])('after %s, a status blames nothing, and a wait outlasts step-timeout if it has to', async (_, crashes, seconds) => {
  await record();
  exitsAt = (startedAt) => crashes.find((at) => at > startedAt);
  pass(crashes.at(-1) + 10);
  const startedAt = now();
  expect([await isBlamed(), await wait({ stepTimeoutSeconds: 60 })]).toEqual([false, OK]);
  expect(now() - startedAt).toBeCloseTo(seconds, -1.5);
});

it('the restart of its node is no crash', async () => {
  container = new Container(-60);
  await record();
  container.restartWithNode(now());
  pass(5);
  expect([await wait(), now() < 10]).toEqual([OK, true]);
});

it.each([30, 900])(
  'a loop with runs of %i seconds from before stops nothing, also after an eviction',
  async (uptime) => {
    exitsAt = (startedAt) => startedAt + uptime;
    await record();
    container = new Container(now());
    await record();
    pass(4 * uptime + 100);
    expect([await wait(), await isBlamed()]).toEqual([OK, false]);
  },
);

it('a pod that has only just recovered stops nothing either', async () => {
  container = new Container(-200);
  exitsAt = (startedAt) => (startedAt < -190 ? -190 : Math.max(startedAt, 0) + 10);
  await record();
  pass(100);
  expect(await wait()).toEqual(OK);
});
