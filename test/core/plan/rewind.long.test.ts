import { expect, test } from 'vitest';
import { makePlan } from '#core/plan/make-plan.js';
import { known } from '#core/state/observed/known.js';
import { applyToModel, DATASTORE, type Scenario } from '../../model/apply.js';
import { crashLoop } from '../../model/events.js';
import { type State, servedBy } from '../../model/fleet.js';
import { withVersions } from '../../model/maintenance.js';
import { DEAD, killedAt, recoverModel, THREE, withMachines } from '../../model/recover.js';
import { fleetOf } from '../../model/run.js';
import { worldOf } from '../../model/sequences.js';

const WORKING = fleetOf(THREE);
const REWIND = { snapshot: 'nightly', rewinds: true };

const rewind = (state: State, { intent, ...scenario }: Scenario = {}) =>
  recoverModel(state, { recovery: REWIND, intent: { forceUnreachable: false, ...intent }, ...scenario });
const planOf = ({ first: { input, intent, observed } }) => makePlan(input, intent, observed);
const finds = (patch) => ({ hosts: { inspectDatastore: async () => known({ ...DATASTORE, ...patch }) } });
const rewound = (await rewind(WORKING)).state;

/** SSH fails on n3, whose k3s keeps working. */
const WITHOUT_SSH = {
  intent: { forceUnreachable: true },
  distort: (observed) => ({
    ...observed,
    hosts: new Map(observed.hosts).set('n3', { kind: 'unreachable', message: 'Connection refused.' }),
  }),
};

test.each([
  ['has-quorum', /--snapshot nightly --allow-rollback"/, WORKING, { recovery: { snapshot: 'nightly' } }],
  ['has-quorum', /run "fleet-role status"/, rewound, { recovery: { snapshot: 'nightly' } }],
  ['unusable-snapshot', /already restored/, rewound, {}],
  ['unusable-snapshot', /damaged/, WORKING, finds({ source: 'damaged' })],
  ['unusable-token', /does not match/, WORKING, finds({ token: 'differs' })],
  ['rollback', /last applied commit/, WORKING, { intent: { relation: 'behind', allowRollback: true } }],
  ['runs-on-node', /pod of this cluster/, WORKING, { intent: { runsOn: ['n4'] } }],
  ['unknown-state', /pods could not be listed/, WORKING, { intent: { runnerUnknown: 'timed out' } }],
  ['unreachable', /--force-unreachable --allow-rollback"/, withMachines(WORKING, { n3: DEAD }), {}],
  ['unreachable', /still Ready/, WORKING, WITHOUT_SSH],
  ['old-k3s', /v1.29/, withVersions(WORKING, 'v1.29.9+k3s1'), {}],
])('%#: a working cluster is refused with %s (%s), and keeps running', async (code, message, start, scenario) => {
  const { plan, log } = await rewind(start, scenario);
  expect(plan.refusals).toMatchObject([{ code, message: expect.stringMatching(message) }]);
  expect(log).toEqual([]);
});

function rewindWithSlowProbe(machine: string, lasts: number) {
  const world = worldOf('SSSA');
  world.saveSnapshot('nightly');
  world.slow = { machine, lasts };
  return world.run({ kind: 'recover', host: 'n2', snapshot: 'nightly', allowRollback: true });
}

test.each(['n1', 'n2'])('nothing is stopped while the readiness probe of %s keeps timing out', async (name) => {
  const { plan, effects } = await rewindWithSlowProbe(name, Infinity);
  expect(plan.refusals).toMatchObject([{ code: 'unknown-state', hosts: [name] }]);
  expect(effects).toEqual([]);
});

test('a readiness probe that times out only briefly is waited for', async () => {
  expect((await rewindWithSlowProbe('n1', 5000)).succeeded).toBe(true);
});

test('a role change that is not applied comes first', async () => {
  const intent = { mode: 'recover', host: 'n2' } as const;
  const { plan, log } = await applyToModel(['SS', 'SS', 'SA', 'AS'], { recovery: REWIND, intent });
  expect({ refusals: plan.refusals, log }).toMatchObject({
    refusals: [{ code: 'pending-change', hosts: ['n3', 'n4'] }],
    log: [],
  });
});

test('the snapshot and the markers are written under the lock, which is taken anew after the restore', async () => {
  const { log, failures } = await rewind(WORKING);
  expect(failures).toEqual([]);
  expect(log.slice(0, 3)).toEqual(['lock', 'snapshot n2', 'mark-recovery n1']);
  expect(log[log.lastIndexOf('lock') - 1]).toBe('start-service n2');
  expect(log).toContain('start-service n4');
});

test('a snapshot that cannot be saved leaves the hosts as they are', async () => {
  const { state, failures } = await rewind(WORKING, { failing: 'snapshot' });
  expect({ machines: state.machines, failures: failures.length }).toEqual({ machines: WORKING.machines, failures: 1 });
});

test('a sleeping agent needs no force, because the member list has ruled it out', async () => {
  const run = await rewind(withMachines(WORKING, { n4: DEAD }));
  expect({ failures: run.failures, refusals: run.plan.refusals }).toEqual({ failures: [], refusals: [] });
  expect(run.log).toContain('await-voter n3');
  for (const { notes } of [planOf(run), run.plan])
    expect(notes.filter(({ hosts }) => hosts.includes('n4'))).toMatchObject([
      { code: 'unreachable', message: expect.stringContaining('fleet-role restart n4') },
    ]);
});

test('a server that keeps exiting is left out once it is powered off, as its refusal advises', async () => {
  const state = crashLoop(WORKING, 'n3', 'server');
  expect((await rewind(state)).plan.refusals[0]?.message).toMatch(/keeps exiting on n3.* Power off/);
  const run = await rewind(withMachines(state, { n3: DEAD }), { intent: { forceUnreachable: true } });
  expect(run.log).toContain('reset-cluster n2');
  expect(['n1', 'n2'].map((name) => servedBy(run.state, name))).toEqual([0, 0]);
});

test('the plan warns of a node that is taken out', async () => {
  const takenOut = { since: '2026-03-01T09:00:00.000Z', keepsCordon: false };
  const nodes = { ...WORKING.nodes, n4: { ...WORKING.nodes.n4, cordoned: true, takenOut } };
  const { notes } = planOf(await rewind({ ...WORKING, nodes }, killedAt(0)));
  expect(notes[0]?.message).toMatch(/n4 may return to service\./);
});

test('abandoned before the restored server has started, it gives the old cluster back', async () => {
  const { trace } = await rewind(WORKING);
  const reset = trace.findIndex(({ step }) => step.action === 'record-recovery');
  for (const index of trace.slice(0, reset + 2).keys()) {
    const { state } = await rewind(WORKING, killedAt(index));
    const run = await recoverModel(state, { recovery: { abandons: true } });
    expect(
      { clusters: ['n1', 'n2', 'n3'].map((name) => servedBy(run.state, name)), members: run.state.clusters[0] },
      `killed at step ${index}`,
    ).toEqual({ clusters: [0, 0, 0], members: WORKING.clusters[0] });
  }
});
