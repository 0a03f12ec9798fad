import { describe, expect, test } from 'vitest';
import type { Step } from '#core/operations/step.js';
import { failed } from '#core/operations/step-result.js';
import { known, valueOr } from '#core/state/observed/known.js';
import type { Observation } from '#core/state/observed/observation.js';
import { onSqlite, restart, stop } from './events.js';
import { type Machine, machineOf, type State, withMachine } from './fleet.js';
import { type Command, type Invocation, MaintainedFleet, NEW, OLD, playbook } from './maintenance.js';

const ALL = ['n1', 'n2', 'n3', 'n4'];
const UNTOUCHED = { restarted: [], upgraded: [], cordoned: [], pending: null };
const FINISHED = { restarted: ALL, cordoned: [], pending: null };
const APPLIED = { failures: [], refusals: [], result: 'applied' };
const labels = (steps: readonly Step[]) => steps.map(({ action, host }) => `${action} ${host}`);
const saying = (text: string) => expect.stringContaining(text);
const changing =
  (change: (state: State, name: string) => State): Command =>
  (simulation, { host }) => {
    simulation.state = change(simulation.state, host.name);
  };
const setting = (patch: Partial<Machine>) => changing((state, name) => withMachine(state, name, patch));
const sequence =
  (...commands: readonly Command[]): Command =>
  (...args) =>
    commands.map((each) => each(...args)).at(-1);
const fails: Command = () => failed('exit 2');
const hangs: Command = (simulation, { timeoutSeconds }) => {
  simulation.now += timeoutSeconds * 1000;
  return { ok: false, reason: 'timed out', hasTimedOut: true };
};

describe.each([
  ['a restart under systemd', 'restart', true, undefined],
  ['a restart under Compose', 'restart', false, undefined],
  ['a restart by a command', 'restart', true, playbook],
  ['an upgrade under systemd', 'upgrade', true, undefined],
  ['an upgrade by a command', 'upgrade', true, playbook],
] as const)('%s', (_, mode, systemd, command) => {
  const end = { ...FINISHED, upgraded: mode === 'upgrade' ? ALL : [] };

  test('takes the servers first, as planned', async () => {
    const fleet = new MaintainedFleet(undefined, systemd);
    const run = await fleet.run(mode, { command });
    expect(run).toMatchObject(APPLIED);
    expect(labels(run.steps)).toEqual(labels(run.predicted));
    const action = command ? 'run-command' : 'restart-service';
    const first = ['snapshot', 'drain', action, 'await-ready', 'settle', 'uncordon', 'await-workloads'].map(
      (each) => `${each} n2`,
    );
    expect(run.log.slice(0, 9)).toEqual(['lock', ...first, 'drain n3']);
    expect(run.predicted.filter((step) => step.action === action)).toMatchObject([
      ...['n2', 'n3', 'n4'].map((host) => ({ host, voters: { healthy: 2 } })),
      { host: 'n1', voters: { healthy: 3 } },
    ]);
    expect(labels(run.steps.filter((step) => 'stopsApi' in step))).toEqual(['drain n2', 'drain n3', 'drain n4']);
    expect(fleet.summary).toEqual(end);
  });

  test('restarts every node exactly once, wherever the first run is killed', async () => {
    let killedAt = 0;
    for (; ; killedAt++) {
      const fleet = new MaintainedFleet(undefined, systemd);
      if (!(await fleet.run(mode, { command, killedAt })).cancelled) break;
      const { record } = fleet;
      const resumed = await fleet.run(mode, { command });
      expect(resumed, `killed at ${killedAt}`).toMatchObject(APPLIED);
      expect(fleet.summary, `killed at ${killedAt}`).toEqual(end);
      const getsRelease =
        mode === 'upgrade' && resumed.steps.some((step) => step.role === 'server' && /^r/.test(step.action));
      expect(resumed.log.some((line) => line.startsWith('snapshot'))).toBe(record === null || getsRelease);
      expect(fleet.now).toBeGreaterThanOrEqual(record?.active?.deadline ?? 0);
    }
    expect(killedAt).toBeGreaterThan(30);
  });
});

test('the host gets the deadline that is recorded for its restart', async () => {
  const fleet = new MaintainedFleet();
  let deadline: number | undefined;
  const beforeStep = (state, step) => {
    if (step.action === 'restart-service') deadline = step.deadline;
    return state;
  };
  await fleet.run('upgrade', { beforeStep, killedAt: () => deadline !== undefined });
  expect(fleet.record?.active).toMatchObject({ host: 'n2', deadline: deadline ?? 'missing' });
});

describe('a command', () => {
  const failure = (reason: string) => ({ result: 'failed', failures: [{ reason: saying(reason) }] });
  const refusal = (text: string) => ({
    result: 'refused',
    refusals: [{ code: 'not-verified', message: saying(text) }],
  });

  test.each<[string, Command, object]>([
    ['stops k3s and fails', sequence(changing(stop), fails), failure('exit 2')],
    ['fails after the upgrade', sequence(playbook, fails), failure('exit 2')],
    ['hangs', sequence(changing(stop), hangs), failure('timed out')],
    ['does nothing', () => undefined, refusal('did not restart')],
    ['only restarts', changing((state, name) => restart(state, name, 'server')), refusal(`runs k3s ${OLD}`)],
    ['leaves k3s stopped', changing(stop), failure('not ready')],
    ['leaves k3s crashing', sequence(setting({ crashes: 'server' }), playbook), failure('not ready')],
    [
      'restarts a second server',
      sequence(
        playbook,
        changing((state) => restart(state, 'n4', 'server')),
      ),
      failure('on n4'),
    ],
    [
      'restarts an agent too',
      sequence(
        playbook,
        changing((state) => restart(state, 'n1', 'agent')),
      ),
      failure('on n1'),
    ],
  ])('that %s stops everything, and is repeated by the next run', async (_, command, outcome) => {
    const fleet = new MaintainedFleet();
    const run = await fleet.run('upgrade', { command });
    expect(run).toMatchObject(outcome);
    expect(run.log.filter((line) => !line.endsWith('n2'))).toEqual(['lock']);
    expect(fleet.summary).toMatchObject({ cordoned: ['n2'], pending: ['n2', 'n3', 'n4', 'n1'] });
    expect(fleet.record).toMatchObject({ snapshot: 'n2:/snapshots/1', active: { host: 'n2', deadline: null } });

    const next = await fleet.run('upgrade', { command: sequence(setting({ crashes: null }), playbook) });
    expect(next).toMatchObject({ ...APPLIED, log: expect.arrayContaining(['run-command n2']) });
    expect(fleet.summary).toMatchObject({ upgraded: ALL, cordoned: [], pending: null });
  });

  test('that drops the guards stops the run until the advised apply has restored them', async () => {
    const fleet = new MaintainedFleet();
    const run = await fleet.run('upgrade', {
      command: sequence(setting({ guarded: false, lacksGuards: true }), playbook),
    });
    expect(run).toMatchObject(refusal('"fleet-role apply --rollout"'));
    expect(await fleet.run('upgrade', { command: playbook })).toMatchObject(refusal('guards'));
    expect(await fleet.run('apply', { intent: { rollout: 'servers' } })).toMatchObject(APPLIED);
    expect(fleet.summary.upgraded).toEqual(['n2']);
    expect(await fleet.run('upgrade', { command: playbook })).toMatchObject(APPLIED);
    expect(fleet.summary).toEqual({ ...FINISHED, upgraded: ALL });
  });

  test('that replaces the etcd member is not accepted', async () => {
    const rejoins = changing((state, name) => ({
      ...withMachine(state, name, { data: { cluster: 0, member: 9 } }),
      clusters: [state.clusters[0].map((member) => (member.host === name ? { ...member, id: 9 } : member))],
    }));
    const run = await new MaintainedFleet().run('upgrade', { command: sequence(rejoins, playbook) });
    expect(run).toMatchObject(refusal('etcd member'));
  });
});

describe('a command that may leave a node unchanged', () => {
  /** Like a playbook, it restarts n3 and n1 only until they have their new setting. */
  const converges: Command = (simulation, request) => {
    const { name } = request.host;
    const isOutdated = ['n3', 'n1'].includes(name) && machineOf(simulation.state, name).k3s.starts === 0;
    return isOutdated ? playbook(simulation, request) : undefined;
  };
  const RECIPE = { command: converges, allowsUnchanged: true };
  const DONE = { ...APPLIED, purpose: [{ outcome: { restarted: ['n3', 'n1'], unchanged: ['n2', 'n4'] } }] };
  const END = { ...UNTOUCHED, restarted: ['n1', 'n3'] };

  test.each([true, false])('gives every node its turn, as planned (systemd: %s)', async (systemd) => {
    const fleet = new MaintainedFleet(undefined, systemd);
    const run = await fleet.run('restart', RECIPE);
    expect(run).toMatchObject({ ...DONE, impact: { restarted: ['n3', 'n1'], drained: ['n2', 'n3', 'n4', 'n1'] } });
    expect(labels(run.steps)).toEqual(labels(run.predicted));
    expect(fleet.summary).toEqual(END);
  });

  test('runs on every node and has the same result, wherever the first run is killed', async () => {
    let killedAt = 0;
    for (; ; killedAt++) {
      const fleet = new MaintainedFleet();
      const first = await fleet.run('restart', { ...RECIPE, killedAt });
      if (!first.cancelled) break;
      const resumed = await fleet.run('restart', RECIPE);
      expect(resumed, `killed at ${killedAt}`).toMatchObject(DONE);
      for (const name of ALL) expect([...first.log, ...resumed.log]).toContain(`run-command ${name}`);
      expect(fleet.summary).toEqual(END);
    }
    expect(killedAt).toBeGreaterThan(30);
  });

  describe.each(['n2', 'n3'])('on %s', (host) => {
    test.each(['fails', 'hangs', 'is killed'])('is repeated if it %s', async (ending) => {
      const fleet = new MaintainedFleet();
      let isDead = false;
      const dies: Command = () => {
        isDead = true;
      };
      const command = sequence(converges, { fails, hangs }[ending] ?? dies);
      await fleet.run('restart', { ...RECIPE, host, command, killedAt: () => isDead });
      expect(fleet.record).toMatchObject({ finished: [] });
      expect(await fleet.run('restart', { ...RECIPE, host })).toMatchObject({
        ...APPLIED,
        log: expect.arrayContaining([`run-command ${host}`]),
        purpose: [{ outcome: { restarted: host === 'n3' ? [host] : [] } }],
      });
    });
  });

  test('needs the option, which the refusal names and later advice keeps', async () => {
    const fleet = new MaintainedFleet();
    const advice = async () =>
      (await fleet.status()).problems.find(({ code }) => code === 'maintenance-pending').message;
    const { refusals } = await fleet.run('restart', { command: converges });
    expect(refusals).toMatchObject([{ message: saying('add allow-unchanged: true') }]);
    expect(await advice()).not.toContain('allow-unchanged');
    await fleet.run('restart', { ...RECIPE, command: fails });
    expect(await advice()).toContain('your command and allow-unchanged');
    expect(await fleet.run('restart', RECIPE)).toMatchObject(DONE);
  });

  test('is not offered for an upgrade', async () => {
    const { refusals } = await new MaintainedFleet().run('upgrade', { command: converges });
    expect(refusals[0].message).not.toContain('allow-unchanged');
  });

  test('must keep the guards of such a node', async () => {
    const command = setting({ guarded: false, lacksGuards: true });
    const run = await new MaintainedFleet().run('restart', { ...RECIPE, command });
    expect(run.refusals).toMatchObject([{ hosts: ['n2'], message: saying('guards') }]);
  });

  test('can activate the guards of a container in an adopted cluster', async () => {
    const fleet = new MaintainedFleet(undefined, false);
    fleet.state = withMachine(fleet.state, 'n3', { guarded: false });
    const command = sequence(setting({ guarded: true }), converges);
    expect(await fleet.run('restart', { ...RECIPE, command })).toMatchObject(DONE);
  });

  test('does not wait for such a node that is not Ready, and the advised commands restart it', async () => {
    const fleet = new MaintainedFleet();
    let hasRun = false;
    const command: Command = () => {
      hasRun = true;
    };
    const distort = (observed) => withNodeAs('n1', { ready: !hasRun }, observed);
    const run = await fleet.run('restart', { ...RECIPE, host: 'n1', command, distort });
    expect(run.log.at(-1)).toBe('run-command n1');
    for (const { mode, host, abandon } of run.refusals[0].remedy.actions)
      expect(await fleet.run(mode, { host, abandons: abandon })).toMatchObject(APPLIED);
    expect(fleet.summary).toEqual({ ...UNTOUCHED, restarted: ['n1'] });
  });
});

describe('unfinished maintenance', () => {
  async function killedWhileStopped() {
    const fleet = new MaintainedFleet();
    await fleet.run('upgrade', {
      command: changing(stop),
      killedAt: (state) => machineOf(state, 'n2').server === 'off',
    });
    return fleet;
  }
  const pending = { log: [], refusals: [{ code: 'maintenance-pending' }] };

  test('keeps an apply away until its deadline, and an apply never continues it', async () => {
    const fleet = await killedWhileStopped();
    expect(await fleet.run('apply')).toMatchObject(pending);
    expect((await fleet.status()).problems[0]).toMatchObject({
      severity: 'error',
      remedy: { actions: [{ kind: 'wait' }] },
    });
    fleet.now += 600_000;
    expect(await fleet.run('apply')).toMatchObject(APPLIED);
    expect(fleet.summary).toEqual({ restarted: ['n2'], upgraded: [], cordoned: [], pending: ['n2', 'n3', 'n4', 'n1'] });
    expect(await fleet.run('upgrade', { command: playbook })).toMatchObject(APPLIED);
    expect(fleet.summary.upgraded).toEqual(ALL);
  });

  test('refuses another mode, host or target', async () => {
    const fleet = await killedWhileStopped();
    expect(await fleet.run('restart')).toMatchObject(pending);
    expect(await fleet.run('upgrade', { command: playbook, host: 'n3' })).toMatchObject(pending);
    fleet.declared = 'v1.34.4+k3s1';
    expect(await fleet.run('upgrade', { command: playbook })).toMatchObject(pending);
  });

  test('does not run the command with a role change that has not been applied', async () => {
    const fleet = await killedWhileStopped();
    fleet.change = ['AS', 'SA', 'SS', 'SS'];
    expect(await fleet.run('upgrade', { command: playbook })).toMatchObject({ result: 'refused' });
    expect(fleet.summary.restarted).toEqual([]);
  });

  test('is shown by status until it is abandoned', async () => {
    const fleet = new MaintainedFleet();
    const problem = async () => (await fleet.status()).problems.find(({ code }) => code === 'maintenance-pending');
    await fleet.run('restart', { command: fails });
    expect(await problem()).toMatchObject({ severity: 'warning', message: saying('"fleet-role restart --abandon"') });
    expect(await fleet.run('restart')).toMatchObject(pending);
    expect(await fleet.run('restart', { abandons: true })).toMatchObject(APPLIED);
    expect(fleet.summary).toEqual(UNTOUCHED);
    expect(await problem()).toBeUndefined();
    expect(await fleet.run('restart', { abandons: true })).toMatchObject({ result: 'unchanged' });
  });

  test('leaves a stopped node cordoned when it is abandoned, and an apply returns it to service', async () => {
    const fleet = await killedWhileStopped();
    await fleet.run('upgrade', { abandons: true });
    expect(fleet.summary).toEqual({ ...UNTOUCHED, cordoned: ['n2'] });
    expect(await fleet.run('apply')).toMatchObject(APPLIED);
    expect(fleet.summary).toEqual({ ...UNTOUCHED, restarted: ['n2'] });
  });

  test.each(['{', '{"mode":"restart"}'])('is not begun again if its record is %s', async (maintenance) => {
    const fleet = new MaintainedFleet();
    fleet.configMap = { ...fleet.configMap, maintenance };
    expect(await fleet.run('restart')).toMatchObject({ result: 'refused', log: [] });
  });
});

function withNodeAs(node: string, patch: object, observed: Observation): Observation {
  const servers = [...observed.servers].map(([name, server]) => {
    const nodes = new Map(valueOr(server.nodes, []));
    return [name, { ...server, nodes: known(nodes.set(node, { ...nodes.get(node), ...patch })) }] as const;
  });
  return { ...observed, servers: new Map(servers) };
}

const locatedOnLast = (isOwnMachine: object): Invocation => ({
  distort: (observed) => ({
    ...observed,
    hosts: new Map(observed.hosts).set('n1', { ...observed.hosts.get('n1'), isOwnMachine }),
  }),
});

test.each<[string, string, Partial<MaintainedFleet>, Invocation]>([
  ['a command for its own machine', 'runs-on-node', {}, locatedOnLast(known(true))],
  [
    'a command for what may be its own machine',
    'unknown-state',
    {},
    locatedOnLast({ kind: 'unknown', why: 'timeout' }),
  ],
  ['a cluster that is not adopted', 'adoption', { configMap: null }, {}],
  ['a pending role change', 'pending-change', { change: ['AS', 'SA', 'SS', 'SS'] }, {}],
  ['a runner on the last node', 'runs-on-node', {}, { intent: { runsOn: ['n1'] } }],
  ['a sleeping server', 'unreachable', { state: withMachine(new MaintainedFleet().state, 'n4', { at: 'cut' }) }, {}],
  [
    "another tool's cordon",
    'cordoned-server',
    {},
    { distort: (observed) => withNodeAs('n2', { unschedulable: true }, observed) },
  ],
  ['a channel', 'no-target-version', { declared: 'stable' }, {}],
  [
    'a binary that cannot be staged',
    'preflight',
    {},
    { command: undefined, beforeStaging: (name) => (name === 'n1' ? 'fail' : undefined) },
  ],
  ['an agent ahead of the servers', 'servers-first', {}, { host: 'n1' }],
  ['a downgrade', 'preflight', { declared: 'v1.34.0+k3s1' }, {}],
  ['a skipped minor release', 'preflight', { declared: 'v1.36.1+k3s1' }, {}],
])('an upgrade refuses %s before it changes anything', async (_, code, setup, invocation) => {
  const fleet = Object.assign(new MaintainedFleet(), setup);
  const { refusals } = await fleet.run('upgrade', { command: playbook, ...invocation });
  expect(refusals[0]).toMatchObject({ code });
  expect(fleet.summary).toEqual(UNTOUCHED);
});

test('an upgrade takes only outdated nodes, and keeps the servers within one minor release', async () => {
  const fleet = Object.assign(new MaintainedFleet(), { declared: 'v1.35.1+k3s1' });
  const one = { command: playbook, host: 'n3' };
  await fleet.run('upgrade', one);
  fleet.declared = 'v1.36.1+k3s1';
  expect(await fleet.run('upgrade', one)).toMatchObject({ refusals: [{ message: saying('skips a minor release') }] });
  fleet.declared = 'v1.35.1+k3s1';
  for (const result of ['applied', 'unchanged'])
    expect(await fleet.run('upgrade', { command: playbook })).toMatchObject({ result });
  expect(fleet.summary).toEqual({ ...FINISHED, upgraded: ALL });
});

test.each([
  { runtime: 'systemd', systemd: true },
  { runtime: 'Compose', systemd: false },
])('under $runtime, a release that crashes is installed on no other node, and is tried again', async ({ systemd }) => {
  const fleet = new MaintainedFleet(undefined, systemd);
  const beforeStep = (state: State, { action, host }: Step) =>
    action === 'restart-service' ? withMachine(state, host, { crashes: 'server' }) : state;
  const { result, log } = await fleet.run('upgrade', { beforeStep });
  expect([result, log.filter((line) => line.startsWith('restart-service'))]).toEqual([
    'failed',
    ['restart-service n2', 'restart-service n2'],
  ]);

  const repair = (state: State, { action, host }: Step) =>
    action === 'restart-service' ? withMachine(state, host, { crashes: null }) : state;
  expect(await fleet.run('upgrade', { beforeStep: repair })).toMatchObject(APPLIED);
  expect(fleet.summary).toMatchObject({ upgraded: ALL, cordoned: [], pending: null });
});

test('a server that fails during the drain of another keeps that one from restarting', async () => {
  const fleet = new MaintainedFleet();
  const run = await fleet.run('restart', {
    beforeStep: (state, { action }) => (action === 'drain' ? stop(state, 'n4') : state),
  });
  expect(run.refusals).toMatchObject([{ code: 'unhealthy-voter', hosts: ['n4'] }]);
  expect(fleet.summary).toMatchObject({ restarted: [], cordoned: [] });
});

test.each(['etcd', 'SQLite'])('the only server, on %s, restarts once the outage is accepted', async (datastore) => {
  const fleet = new MaintainedFleet(['SS', 'AA']);
  if (datastore === 'SQLite') fleet.state = onSqlite(fleet.state, 'n1');
  expect(await fleet.run('restart')).toMatchObject({ refusals: [{ message: saying('ignore-preflight: api-outage') }] });
  const run = await fleet.run('restart', { intent: { ignorePreflight: ['api-outage'] } });
  expect(run).toMatchObject(APPLIED);
  expect(run.log.includes('snapshot n1')).toBe(datastore === 'etcd');
  expect(fleet.summary).toEqual({ ...UNTOUCHED, restarted: ['n1', 'n2'] });
});

test('a server that was left stopped does not wait for a sleeping agent', async () => {
  const fleet = new MaintainedFleet();
  await fleet.run('upgrade', { command: sequence(changing(stop), fails) });
  fleet.state = withMachine(fleet.state, 'n1', { at: 'cut' });
  expect(await fleet.run('upgrade', { command: playbook })).toMatchObject(APPLIED);
  expect(fleet.summary).toMatchObject({ upgraded: ['n2', 'n3', 'n4'], cordoned: [] });
});

test('a finished agent that is not Ready stops later runs too', async () => {
  const fleet = new MaintainedFleet(['AA', 'SS', 'SS', 'SS', 'AA']);
  await fleet.run('restart', { killedAt: ({ nodes }) => nodes.n5.cordoned });
  const run = await fleet.run('restart', { distort: (observed) => withNodeAs('n1', { ready: false }, observed) });
  expect(run).toMatchObject({ log: [], refusals: [{ code: 'not-ready', hosts: ['n1'] }] });
});

test('a fault at the very end does not make the next run begin again', async () => {
  const fleet = new MaintainedFleet();
  const beforeStep = (state: State, { action, host }: Step) =>
    action === 'uncordon' && host === 'n1' ? stop(state, 'n3') : state;
  expect(await fleet.run('restart', { beforeStep })).toMatchObject({ result: 'refused' });
  await fleet.run('apply');
  expect(await fleet.run('restart')).toMatchObject({ ...APPLIED, log: ['lock'] });
  expect(fleet.record).toBeNull();
});

describe.each([
  ['systemd', true],
  ['Compose', false],
])('after a release has crashed a node under %s', (_, systemd) => {
  async function crashed(declared: string): Promise<MaintainedFleet> {
    const fleet = new MaintainedFleet(undefined, systemd);
    fleet.state = { ...fleet.state, brokenRelease: fleet.declared };
    // The run dies before it can put the old release back.
    await fleet.run('upgrade', { killedAt: (state) => machineOf(state, 'n2').server === 'loops' });
    fleet.declared = declared;
    return fleet;
  }

  test.each([OLD, 'v1.34.7+k3s1'])('an upgrade to %s begins there, wherever it is killed', async (declared) => {
    for (let killedAt = 0; killedAt < 10; killedAt++) {
      const fleet = await crashed(declared);
      await fleet.run('upgrade', { killedAt });
      expect(await fleet.run('upgrade'), `killed at ${killedAt}`).toMatchObject({ failures: [], refusals: [] });
      const versions = Object.values(fleet.state.machines).flatMap(({ k3s }) => [k3s.installed, k3s.running]);
      expect(new Set(versions)).toEqual(new Set([declared]));
      expect(fleet.summary).toMatchObject({ cordoned: [], pending: null });
    }
  });

  test('that node gets the old release back, although the downgrade of the others is blocked', async () => {
    const fleet = new MaintainedFleet(undefined, systemd);
    const beforeStep = (state: State, { action, host }: Step) =>
      action === 'restart-service' && host === 'n4' ? { ...state, brokenRelease: fleet.declared } : state;
    await fleet.run('upgrade', { beforeStep, killedAt: (state) => machineOf(state, 'n4').server === 'loops' });
    fleet.declared = OLD;
    expect(await fleet.run('upgrade')).toMatchObject({ failures: [], refusals: [{ message: saying('downgrade') }] });
    expect(machineOf(fleet.state, 'n4')).toMatchObject({ server: 'runs', k3s: { installed: OLD } });
    await fleet.run('upgrade', { intent: { ignorePreflight: ['upgrade-path'] } });
    expect(fleet.summary).toMatchObject({ upgraded: [], cordoned: [], pending: null });
  });

  test('an upgrade that would skip a minor release leaves the node as it is', async () => {
    const fleet = await crashed('v1.36.0+k3s1');
    expect(await fleet.run('upgrade')).toMatchObject({ refusals: [{ message: saying('skips a minor') }] });
    expect(machineOf(fleet.state, 'n2').k3s.installed).toBe(NEW);
  });
});
