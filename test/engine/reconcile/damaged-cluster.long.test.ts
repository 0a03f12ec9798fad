import { describe, expect, test } from 'vitest';
import { nextSteps } from '#core/plan/next-steps.js';
import { leftoverSqlite, loseDatastore, onSqlite, playbook, restart, straySqlite, wipe } from '../../model/events.js';
import { type State, withMachine, withNode } from '../../model/fleet.js';
import { DEAD, killedAt, withMachines } from '../../model/recover.js';
import { INTENT } from '../../model/requests.js';
import { type Change, clusterStateOf, desiredOf, fleetOf } from '../../model/run.js';
import { runOnModel } from '../../model/support.js';

const STEADY = ['SS', 'SS', 'SS', 'AA'];
const MOVE = ['SS', 'SS', 'SA', 'AS'];
const FORCED = { forceUnreachable: true };
const rejoin = (change: Change, start: State, host: string) =>
  runOnModel(change, { start, intent: { mode: 'rejoin', host } });

describe('a stray state.db is set aside, not migrated,', () => {
  const migrated = ({ trace }) => trace.filter(({ step }) => step.toEtcd).map(({ step }) => step.host);

  test('on a server that came back as a cluster of its own', async () => {
    const run = await rejoin(STEADY, straySqlite(fleetOf(STEADY), 'n2'), 'n2');
    expect(run, run.story).toMatchObject({ result: 'applied', state: { machines: { n2: { data: { cluster: 0 } } } } });
    expect(migrated(run)).toEqual([]);
  });

  test.each([
    { name: 'on a stopped new server', change: ['SS', 'SS', 'SA', '-S'] },
    { name: 'on a promoted agent', change: MOVE },
  ])('$name', async ({ change }) => {
    const run = await runOnModel(change, { start: leftoverSqlite(fleetOf(change), 'n4') });
    expect(run, run.story).toMatchObject({ result: 'applied', voters: ['n1', 'n2', 'n4'] });
    expect(migrated(run)).toEqual([]);
  });

  test("while the cluster's own one is migrated", async () => {
    const change = ['SS', 'AS', 'AS'];
    const run = await runOnModel(change, { start: leftoverSqlite(onSqlite(fleetOf(change), 'n1'), 'n2') });
    expect(run, run.story).toMatchObject({ result: 'applied', voters: ['n1', 'n2', 'n3'] });
    expect(migrated(run)).toEqual(['n1']);
  });
});

describe('a dead server is replaced', () => {
  test('although the playbook has already started its replacement', async () => {
    const change = ['SS', 'SS', 'S-', '-S'];
    const start = withMachines(fleetOf(change), { n3: DEAD, n4: { server: 'runs' } });
    const run = await runOnModel(change, { start, intent: FORCED });
    expect(run, run.story).toMatchObject({ result: 'applied', voters: ['n1', 'n2', 'n4'] });
  });

  test('although a killed run has already started its replacement', async () => {
    const change = ['SS', 'SS', 'S-', 'AS'];
    const { state } = await runOnModel(change, killedAt('await-voter'));
    const run = await runOnModel(change, { start: withMachines(state, { n3: DEAD }), intent: FORCED });
    expect(run, run.story).toMatchObject({ result: 'applied', voters: ['n1', 'n2', 'n4'] });
  });

  test('together with a second one of five', async () => {
    const change = ['SS', 'SS', 'SS', 'S-', 'S-', 'AS', 'AS'];
    const run = await runOnModel(change, {
      start: withMachines(fleetOf(change), { n4: DEAD, n5: DEAD }),
      intent: FORCED,
    });
    expect(run, run.story).toMatchObject({ result: 'applied', voters: ['n1', 'n2', 'n3', 'n6', 'n7'] });
  });
});

test('two servers of five without their datastores are repaired by two rejoins and an apply', async () => {
  const change = ['SS', 'SS', 'SS', 'SS', 'SS'];
  const first = await rejoin(change, loseDatastore(loseDatastore(fleetOf(change), 'n4'), 'n5'), 'n4');
  expect(first.plan.refusals, first.story).toMatchObject([{ remedy: { actions: [{ kind: 'rejoin', host: 'n5' }] } }]);
  const second = await rejoin(change, first.state, 'n5');
  expect(second.plan.notes, second.story).toContainEqual(
    expect.objectContaining({ code: 'pending-change', hosts: ['n4'] }),
  );
  const third = await runOnModel(change, { start: second.state });
  expect(third, third.story).toMatchObject({ result: 'applied', voters: ['n1', 'n2', 'n3', 'n4', 'n5'] });
});

test('the member of a demoted server is removed although its machine has no k3s', async () => {
  const run = await runOnModel(MOVE, { start: wipe(fleetOf(MOVE), 'n3') });
  expect(run, run.story).toMatchObject({
    voters: ['n1', 'n2', 'n4'],
    plan: { refusals: [{ code: 'not-provisioned' }] },
  });
});

test('a former server on which the playbook has installed an agent loses its server labels', async () => {
  const start = playbook(wipe(fleetOf(MOVE), 'n3'), { servers: ['n1', 'n2', 'n4'], agents: ['n3'] }, ['n3']);
  const run = await runOnModel(MOVE, { start });
  expect(run, run.story).toMatchObject({ result: 'applied', state: { nodes: { n3: { hasServerMetadata: false } } } });
});

test('a cordoned server that is to leave lets its replacement join first', async () => {
  const run = await runOnModel(MOVE, { start: withNode(fleetOf(MOVE), 'n3', { cordoned: true }) });
  expect(run, run.story).toMatchObject({ result: 'applied', voters: ['n1', 'n2', 'n4'] });
});

test('a server that never joined and is no longer wanted stops before another one joins', async () => {
  const change = [...MOVE, 'AA'];
  const start = withMachine(fleetOf(change), 'n5', {
    agent: 'off',
    server: 'loops',
    crashes: 'server',
    roleFile: 'server',
  });
  const run = await runOnModel(change, { start });
  expect(run, run.story).toMatchObject({ result: 'applied', voters: ['n1', 'n2', 'n4'] });
});

test('a stopped voter is started before a move', async () => {
  const run = await runOnModel(MOVE, { start: withMachine(fleetOf(MOVE), 'n2', { server: 'off' }) });
  expect(run.result, run.story).toBe('applied');
  expect(run.log).not.toContain('set-datastore-aside n2');
});

test('a voter whose removal is refused after its fence is unfenced and uncordoned', async () => {
  const run = await runOnModel(MOVE, {
    beforeStep: (state, { action, host }) =>
      action === 'write-role' && host === 'n3' ? withMachine(state, 'n2', DEAD) : state,
  });
  expect(run, run.story).toMatchObject({
    result: 'refused',
    voters: ['n1', 'n2', 'n3', 'n4'],
    state: { machines: { n3: { roleFile: 'server' } }, nodes: { n3: { cordoned: false } } },
  });
});

describe('after a playbook run', () => {
  const fleet = fleetOf(STEADY, { systemd: true });
  const inventory = { servers: ['n1', 'n2', 'n3'], agents: ['n4'] };

  test.each([
    { name: 'runs', after: (state: State) => state },
    { name: 'loops', after: (state: State) => restart(state, 'n4', 'agent') },
  ])("an agent that $name with a server's configuration is repaired", async ({ after }) => {
    const early = playbook(fleet, { servers: ['n1', 'n2', 'n4'], agents: [] }, ['n4']);
    const run = await runOnModel(STEADY, { start: after(early) });
    expect(run, run.story).toMatchObject({
      result: 'applied',
      state: { machines: { n4: { agent: 'runs', serverConfig: false } } },
    });
    expect(run.log).not.toContain('drain n4');
  });

  test('an agent that waits for a lost server is restarted with its new join URL', async () => {
    const recovered = withMachine(fleetOf(['-S', 'SS', '-S', 'AA'], { systemd: true }), 'n1', DEAD);
    const run = await runOnModel(STEADY, { start: playbook(withMachine(recovered, 'n3', DEAD), inventory, ['n4']) });
    expect(
      run.log.filter((line) => line.endsWith('n4')),
      run.story,
    ).toEqual(['write-join-url n4', 'restart-service n4', 'await-ready n4']);
  });

  test('a rejoin brings back the agents that followed the server into a second cluster', async () => {
    const run = await rejoin(STEADY, playbook(wipe(fleet, 'n1'), inventory), 'n1');
    expect(run, run.story).toMatchObject({ result: 'applied', state: { machines: { n4: { trusts: 0 } } } });
  });
});

test('a container that idles in the other role is stopped without a drain, even on the node of the runner', async () => {
  const start = withMachine(fleetOf(STEADY), 'n1', { agent: 'held' });
  const run = await runOnModel(STEADY, { start, intent: { runsOn: ['n1'] } });
  expect(run, run.story).toMatchObject({
    log: ['lock', 'stop-service n1', 'record'],
    state: { machines: { n1: { agent: 'off', server: 'runs' } } },
  });
});

describe('disabling fleet-role is refused', () => {
  const change = ['SS', 'SS', 'SS'];
  const disable = (state: State, intent = {}) => {
    const desired = desiredOf(change);
    return nextSteps(
      clusterStateOf(
        state,
        { ...desired, cluster: { ...desired.cluster, isEnabled: false } },
        { ...INTENT, ...intent },
        [],
      ),
    );
  };

  test.each(['confirm-removed', 'settle', 'prepare-service'])(
    'after a demotion was killed at %s, until an apply',
    async (action) => {
      const { state } = await runOnModel(['SS', 'SA', 'SA'], killedAt(action));
      expect(disable(state)).toMatchObject({ steps: [], refused: [{ code: 'pending-change', hosts: ['n2'] }] });
      const repaired = await runOnModel(change, { start: state });
      expect(disable(repaired.state), repaired.story).toMatchObject({ steps: { length: 3 }, refused: [] });
    },
  );

  test('by an older commit', () => {
    expect(disable(fleetOf(change), { relation: 'behind' })).toMatchObject({
      steps: [],
      refused: [{ code: 'rollback' }],
    });
  });
});
