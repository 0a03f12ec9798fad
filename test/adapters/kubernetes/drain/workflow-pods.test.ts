import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { failed, OK } from '#core/operations/step-result.js';
import { applyToModel } from '../../../model/apply.js';
import { FakeCluster, N1, N2, until } from '../fake-cluster.js';
import { putPod } from '../objects.js';

let cluster: FakeCluster;
beforeEach(() => {
  vi.useFakeTimers();
  cluster = new FakeCluster(2);
  cluster.node('mini');
  cluster.node('other');
});
afterEach(() => void vi.useRealTimers());

const STEP = { host: 'mini', why: '', action: 'drain', pods: 'must-leave', waits: true, stopsApi: true } as const;
const drain = () => cluster.api({ drainTimeoutSeconds: 120, runner: ['own'] }).executeStep([N1, N2], STEP, 'mini', []);
function startJob(runner: string, nodeName = 'other', phase = 'Running'): void {
  putPod(cluster, runner, { spec: { nodeName } });
  putPod(cluster, `${runner}-workflow`, {
    metadata: { labels: { 'runner-pod': runner } },
    spec: { nodeName },
    status: { phase },
  });
}

test.each([
  ['waits for the jobs on other nodes', [], /^Waiting for .*apps\/first-workflow/],
  ['continues at the timeout if only newer jobs remain', ['later'], /^Continuing .*apps\/later-workflow/],
])("a server's drain %s", async (_, later, message) => {
  startJob('first');
  const result = await until(drain(), async (second) => {
    if (second !== 30) return;
    for (const name of later) startJob(name);
    cluster.delete('pods', 'first-workflow', 'apps');
  });
  expect({ result, first: cluster.get('pods', 'first-workflow', 'apps') }).toEqual({ result: OK, first: null });
  expect(cluster.progress.at(-1)).toMatch(message);
});

test('a job that outlasts the timeout fails the drain', async () => {
  startJob('slow');
  expect(await until(drain())).toEqual(failed(expect.stringMatching(/apps\/slow-workflow.*was uncordoned/)));
});

test("finished and orphaned jobs, those of a lost node and this run's own are not waited for", async () => {
  cluster.put('nodes', { metadata: { name: 'lost' }, status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } });
  startJob('own');
  startJob('crashed');
  cluster.delete('pods', 'crashed', 'apps');
  startJob('stranded', 'lost');
  startJob('finished', 'other', 'Succeeded');
  expect({ result: await until(drain()), progress: cluster.progress }).toEqual({ result: OK, progress: [] });
});

test('a demotion waits for them, and a promotion does not', async () => {
  vi.useRealTimers();
  const { plan } = await applyToModel(['SS', 'SS', 'SA', 'AS']);
  expect(plan.steps.filter((step) => 'stopsApi' in step)).toMatchObject([{ host: 'n3' }]);
});
