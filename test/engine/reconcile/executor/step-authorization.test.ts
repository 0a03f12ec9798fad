import { afterEach, expect, test, vi } from 'vitest';
import type { Step, StepAction } from '#core/operations/step.js';
import * as planner from '#core/plan/next-steps.js';
import { IGNORABLE_CHECKS } from '#core/preflight/check.js';
import * as nodeNames from '#core/state/node-names/host-to-node-mapping.js';
import { unknown } from '#core/state/observed/known.js';
import { importsOf } from '../../../helpers/source-imports.js';
import type { Scenario } from '../../../model/apply.js';
import { stop } from '../../../model/events.js';
import { type State, withMachine } from '../../../model/fleet.js';
import { fleetOf } from '../../../model/run.js';
import { runOnModel } from '../../../model/support.js';
import { cloneHostname, exchangeAddresses, rename } from '../../../model/wrong-hosts.js';

// The planner is made to go wrong, so that only the executor's own check stands between a step and a healthy server.

afterEach(() => void vi.restoreAllMocks());

const STEADY = ['SS', 'SS', 'SS', 'AA', 'AA'];
const EVERY_OVERRIDE = { forceUnreachable: true, allowRollback: true, ignorePreflight: IGNORABLE_CHECKS };

/** Runs one step that the planner has no reason to give. */
function runRogue(host: string, action: StepAction, scenario: Scenario = {}, change = STEADY) {
  const step: Step = { ...action, host, why: '' };
  vi.spyOn(planner, 'nextSteps').mockImplementation(({ observed }) => ({
    steps: observed.done.length === 0 ? [step] : [],
    refused: [],
  }));
  return runOnModel(change, { ...scenario, intent: { ...EVERY_OVERRIDE, ...scenario.intent } });
}

const STOPPED = { start: stop(fleetOf(STEADY), 'n3') };
const RESTART_N2 = {
  mode: 'restart',
  host: 'n2',
  maintenance: { mode: 'restart', host: 'n2', clusters: [], ansibleRun: null },
};

test.each<[string, string, StepAction, Scenario?]>([
  ['the member of a declared server', 'n3', { action: 'remove-member', member: 'n3-2' }],
  ["a server's member in an agent's name", 'n4', { action: 'remove-member', member: 'n3-2' }],
  [
    'the member of a server that is not being rejoined',
    'n3',
    { action: 'remove-member', member: 'n3-2' },
    { intent: { mode: 'rejoin', host: 'n2' } },
  ],
  ['the Node of a listed agent', 'n4', { action: 'delete-node' }],
  ['the datastore of a stopped voter', 'n3', { action: 'set-datastore-aside' }, STOPPED],
  ['a stop of a healthy voter', 'n3', { action: 'stop-service', role: 'server' }],
  [
    'a stop of a healthy voter during a rollout',
    'n3',
    { action: 'stop-service', role: 'server' },
    { intent: { rollout: 'servers' } },
  ],
  ['a fence of a healthy voter', 'n3', { action: 'write-role', role: 'nobody' }],
  ['a restart without a rollout', 'n3', { action: 'restart-service', role: 'server' }],
  [
    'a restart of another server than the named one',
    'n3',
    { action: 'restart-service', role: 'server' },
    { intent: RESTART_N2 },
  ],
])('the executor refuses %s', async (_, host, action, scenario) => {
  const run = await runRogue(host, action, scenario);
  expect(run.failures, run.story).toMatchObject([{ kind: 'not-authorized', reason: expect.stringContaining(host) }]);
  expect(run.trace).toEqual([]);
});

test('the executor refuses to move a datastore while the member list is unknown', async () => {
  let isPlanned = false;
  const start = withMachine(fleetOf(STEADY), 'n4', { data: { cluster: 0, member: 9 } });
  const distort: Scenario['distort'] = (observed) => {
    const servers = [...observed.servers].map(
      ([name, each]) => [name, { ...each, members: unknown('timeout') }] as const,
    );
    return isPlanned ? { ...observed, servers: new Map(servers) } : observed;
  };
  const checkSteps = () => {
    isPlanned = true;
    return { ok: true } as const;
  };
  const run = await runRogue('n4', { action: 'set-datastore-aside' }, { start, distort, options: { checkSteps } });
  expect([run.failures.map(({ kind }) => kind), run.trace]).toEqual([['not-authorized'], []]);
});

test('the executor runs the same step if the edit calls for it', async () => {
  const run = await runRogue('n3', { action: 'stop-service', role: 'server' }, {}, ['SS', 'SS', 'SA', 'AS', 'AA']);
  expect(run.log, run.story).toContain('stop-service n3');
});

/** Makes the planner take every host at its word. */
function believing(start: State): Scenario {
  vi.spyOn(nodeNames, 'mapHostsToNodes').mockImplementation((each) => ({
    names: nodeNames.listUncheckedNames(each),
    conflicts: new Map(),
  }));
  return { start, declaresNames: false, intent: { drain: 'none' } };
}

test('the executor keeps the Node of an agent whose hostname a leaving agent has', async () => {
  const run = await runOnModel(['SS', 'SS', 'SS', 'AA', 'A-'], believing(cloneHostname(fleetOf(STEADY), 'n5', 'n4')));
  expect(run.failures, run.story).toMatchObject([
    { kind: 'not-authorized', reason: expect.stringContaining('may be n4') },
  ]);
  expect(run.state.nodes).toHaveProperty('n4');
});

test('the executor keeps the member of a server whose hostname an agent has', async () => {
  const scenario = believing(cloneHostname(fleetOf(STEADY), 'n4', 'n3'));
  const run = await runRogue('n4', { action: 'remove-member', member: 'n3-2' }, scenario);
  expect(run.failures, run.story).toMatchObject([
    { kind: 'not-authorized', reason: expect.stringContaining('may be n3') },
  ]);
  expect(run.trace).toEqual([]);
});

test('the executor keeps the datastore of a renamed voter that only its node password identifies', async () => {
  const start = rename({ ...STOPPED.start, hasAliases: true, isOnMesh: true }, 'n3');
  const run = await runRogue('n3', { action: 'set-datastore-aside' }, believing(start));
  expect(run.failures, run.story).toMatchObject([
    { kind: 'not-authorized', reason: expect.stringContaining('box-n3') },
  ]);
  expect(run.trace).toEqual([]);
});

test('the executor does not fence a server at the address of an agent', async () => {
  const run = await runOnModel(STEADY, believing(exchangeAddresses(fleetOf(STEADY, { systemd: true }), 'n3', 'n4')));
  expect(run.failures, run.story).toMatchObject([
    { kind: 'not-authorized', reason: expect.stringContaining('may be n3') },
  ]);
  expect(run.state.machines.n3).toMatchObject({ server: 'runs', roleFile: 'server' });
});

test('the check imports nothing from the planner or its facts', () => {
  const imported = importsOf('engine/reconcile/executor/step-authorization.ts').flatMap(
    ({ target }) => /^core\/((?:plan|diagnosis|preflight|state)\/.+)\.ts$/.exec(target)?.[1] ?? [],
  );
  // These files hold only the types of the desired and the observed state, and their helpers.
  expect(imported).toEqual([
    'state/cluster-state',
    'state/desired',
    'state/observed/cluster',
    'state/observed/host',
    'state/observed/known',
  ]);
});
