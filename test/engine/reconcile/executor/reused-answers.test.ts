import { expect, test } from 'vitest';
import { applyCluster } from '#engine/reconcile/executor/execute.js';
import { observe } from '#engine/reconcile/observe/observe-cluster.js';
import { Simulation } from '../../../model/clients.js';
import { machineOf, withNode } from '../../../model/fleet.js';
import { INTENT } from '../../../model/requests.js';
import { desiredOf, fleetOf } from '../../../model/run.js';

const MOVE = ['SS', 'SS', 'SA', 'AS', 'AA'];
const DISRUPTIVE = /^(drain|stop-service|remove-member|set-datastore-aside|delete-node)$/;

/** Applies a change, and lists the batches with the questions that preceded each. Every drain takes `drainSeconds`. */
async function batchesOf(change: string[], drainSeconds = 0, beforeStep = (state, _step) => state) {
  const desired = desiredOf(change);
  const simulation = new Simulation(fleetOf(change), {
    beforeStep(state, step) {
      if (step.action === 'drain') simulation.now += drainSeconds * 1000;
      return beforeStep(state, step);
    },
  });
  const clients = simulation.clients();
  let questions: string[] = [];
  const batches = [];
  const cluster = {
    ...clients.cluster,
    observe(host, topics = ['nodes', 'members', 'objects', 'passwords', 'ready']) {
      // The executor's own check reads these during a batch.
      if (String(topics) !== 'nodes,members') questions.push(...topics.map((topic) => `${host.name} ${topic}`));
      return clients.cluster.observe(host, topics);
    },
  };
  const endBatch = (steps) => {
    const { state } = simulation;
    const servers = Object.keys(state.machines).filter((name) => machineOf(state, name).server === 'runs');
    const unasked = servers.filter(
      (name) => !['members', 'ready'].every((each) => questions.includes(`${name} ${each}`)),
    );
    batches.push({ actions: steps.map(({ action }) => action), questions, unasked });
    questions = [];
    return { ok: true };
  };
  const options = { ...clients, cluster, retryTimeoutSeconds: 20, progress() {}, checkSteps: endBatch };
  const input = { desired, preview: false, baseCommit: 'base', changes: [], notes: [] };
  const assess = async () => ({ input, intent: INTENT, observed: await observe(desired, options) });
  expect((await applyCluster(await assess(), { ...options, assess })).failures).toEqual([]);
  endBatch([]);
  return batches;
}

test.each([[MOVE], [['SA', 'SS', 'SS', 'AS']], [['SS', 'SS', 'SS', 'S-', 'S-', 'A-']], [['SS', 'AS', 'AS']]])(
  '%j: every server is asked before a step drains, stops, removes or moves anything, and before the run ends',
  async (change) => {
    const batches = await batchesOf(change);
    const checked = batches.filter(
      ({ actions }) => actions.length === 0 || actions.some((each) => DISRUPTIVE.test(each)),
    );
    expect(checked.length).toBeGreaterThan(3);
    expect(checked.filter(({ unasked }) => unasked.length > 0)).toEqual([]);
  },
);

test('an uncordon and a snapshot rest on the Nodes alone, unless the drain before them has taken long', async () => {
  const withKeptHealth = async (drainSeconds: number) =>
    (await batchesOf(MOVE, drainSeconds)).flatMap(({ actions, unasked }) => (unasked.length > 0 ? actions[0] : []));
  expect(await withKeptHealth(0)).toEqual(['snapshot', 'uncordon', 'uncordon']);
  expect(await withKeptHealth(60)).toEqual(['uncordon', 'uncordon']);
});

test('every server is asked before a drain that comes earlier than the plan predicted', async () => {
  // An operator uncordons the new server, so the run skips that step.
  const uncordon = (state, { action }) =>
    action === 'write-identity' ? withNode(state, 'n4', { cordoned: false, hasBaseline: false }) : state;
  const batches = await batchesOf(MOVE, 0, uncordon);
  const next = batches[batches.findIndex(({ actions }) => actions.includes('write-identity')) + 1];
  expect(next).toMatchObject({ actions: ['drain'], unasked: [] });
});

test('the last observation of a move is not repeated', async () => {
  const { questions } = (await batchesOf(MOVE)).at(-1);
  expect(questions).toEqual([...new Set(questions)]);
});
