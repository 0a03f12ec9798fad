import { describe, expect, test } from 'vitest';
import { failed } from '#core/operations/step-result.js';
import { known } from '#core/state/observed/known.js';
import { FakeCluster, N1 } from '../adapters/kubernetes/fake-cluster.js';
import { putDnsPod } from '../adapters/kubernetes/objects.js';
import { reconnect, stop } from './events.js';
import { machineOf, reboot, type State, withMachine, withNode } from './fleet.js';
import { type Command, MaintainedFleet, NEW, OLD, playbook } from './maintenance.js';

// What a restart requires of each node before it takes the next, and what it does with sick and sleeping ones.

const ALL = ['n1', 'n2', 'n3', 'n4'];
const APPLIED = { failures: [], refusals: [], result: 'applied' };
const ignoring = (...ignorePreflight: string[]) => ({ intent: { ignorePreflight } });
const saying = (text: string) => expect.stringContaining(text);
/** Changes the fleet once k3s has restarted on the host. */
const afterRestartOf = (name: string, change: (state: State) => State) => ({
  beforeStep: (state: State, { action, host }) => (action === 'await-ready' && host === name ? change(state) : state),
});
const withNodeAs = (node: string, patch: object) => (observed) => {
  for (const [name, server] of observed.servers) {
    const nodes = new Map(server.nodes.value);
    observed.servers.set(name, { ...server, nodes: known(nodes.set(node, { ...nodes.get(node), ...patch })) });
  }
  return observed;
};

describe('workloads that do not recover', () => {
  const breaking = (name: string) => afterRestartOf(name, (state) => withNode(state, name, { workloads: 'broken' }));

  test('stop this run and the next, until the wait is overridden', async () => {
    const fleet = new MaintainedFleet();
    for (const invocation of [breaking('n2'), {}])
      expect(await fleet.run('restart', invocation)).toMatchObject({
        failures: [{ step: { action: 'await-workloads' } }],
      });
    expect(fleet.summary).toMatchObject({ restarted: ['n2'], cordoned: [] });
    const run = await fleet.run('restart', ignoring('workloads'));
    expect(run).toMatchObject(APPLIED);
    expect(run.steps.flatMap((step) => step.ifUnready ?? [])).toEqual(['skips', 'warns', 'warns', 'warns']);
    expect(fleet.summary.restarted).toEqual(ALL);
  });

  test('are forgotten with an abandoned restart', async () => {
    const fleet = new MaintainedFleet();
    await fleet.run('restart', breaking('n2'));
    await fleet.run('restart', { abandons: true });
    expect(await fleet.run('apply')).toMatchObject({ result: 'unchanged' });
  });

  test('stop a rollout too, also when it is run again', async () => {
    const fleet = new MaintainedFleet(undefined, false);
    fleet.state = ['n2', 'n3'].reduce((state, name) => withMachine(state, name, { guarded: false }), fleet.state);
    const intent = { rollout: 'servers' };
    for (const invocation of [breaking('n2'), {}])
      expect(await fleet.run('apply', { ...invocation, intent })).toMatchObject({ result: 'failed' });
    expect(fleet.summary).toMatchObject({ restarted: ['n2'], cordoned: [] });
    expect(await fleet.run('apply', { intent: { ...intent, ignorePreflight: ['workloads'] } })).toMatchObject(APPLIED);
    expect(fleet.summary.restarted).toEqual(['n2', 'n3']);
  });

  test('do not stop a move', async () => {
    const fleet = new MaintainedFleet();
    fleet.change = ['AS', 'SA', 'SS', 'SS'];
    const run = await fleet.run('apply', { ...breaking('n1'), ...ignoring('version-skew') });
    expect(run).toMatchObject(APPLIED);
    expect(run.steps.flatMap((step) => step.ifUnready ?? [])).toEqual(['warns', 'warns']);
  });
});

describe('a node must come back as it was', () => {
  test('with its address', async () => {
    const fleet = new MaintainedFleet();
    const run = await fleet.run(
      'restart',
      afterRestartOf('n2', (state) => withNode(state, 'n2', { address: '172.18.0.2' })),
    );
    expect(run.refusals).toMatchObject([{ code: 'not-verified', message: saying('172.18.0.2 instead of n2') }]);
    expect(await fleet.run('restart', ignoring('node-address'))).toMatchObject(APPLIED);
    expect(fleet.summary.restarted).toEqual(ALL);
  });

  test('with its version, so a newer binary on disk is not started', async () => {
    const fleet = new MaintainedFleet();
    fleet.state = withMachine(fleet.state, 'n1', { k3s: { installed: NEW, running: OLD, starts: 0 } });
    for (const command of [undefined, playbook])
      expect((await fleet.run('restart', { command })).refusals).toMatchObject([
        { message: saying('fleet-role upgrade') },
      ]);
    expect(fleet.summary.restarted).toEqual([]);
    expect(await fleet.run('upgrade')).toMatchObject(APPLIED);
    expect(fleet.summary.upgraded).toEqual(ALL);
  });

  test('with its version, whatever the command installs', async () => {
    const fleet = new MaintainedFleet();
    const command: Command = (simulation, request) => playbook(simulation, { ...request, version: NEW });
    expect((await fleet.run('restart', { command })).refusals).toMatchObject([{ message: saying(`${OLD} to ${NEW}`) }]);
    expect(fleet.summary.upgraded).toEqual(['n2']);
  });
});

describe('restart HOST', () => {
  test.each(['n1', 'n2'])('starts %s when it is down', async (host) => {
    const fleet = new MaintainedFleet();
    fleet.state = stop(fleet.state, host);
    expect(await fleet.run('restart', { host, isUndrained: true })).toMatchObject(APPLIED);
    expect(fleet.summary).toMatchObject({ restarted: [host], pending: null });
  });

  test('restarts an agent that runs but is not Ready', async () => {
    const fleet = new MaintainedFleet();
    const distort = (observed, steps) => (steps === 0 ? withNodeAs('n1', { ready: false })(observed) : observed);
    expect(await fleet.run('restart', { host: 'n1', distort, isUndrained: true })).toMatchObject(APPLIED);
    expect(fleet.summary.restarted).toEqual(['n1']);
  });

  test('leaves a sick server alone while another one is down', async () => {
    const fleet = new MaintainedFleet(['SS', 'SS', 'SS', 'SS', 'SS']);
    fleet.state = stop(stop(fleet.state, 'n1'), 'n2');
    expect(await fleet.run('restart', { host: 'n1' })).toMatchObject({ result: 'refused', log: [] });
  });

  test("can override another server's cordon, which stays", async () => {
    const fleet = new MaintainedFleet();
    const invocation = { host: 'n2', distort: withNodeAs('n3', { unschedulable: true }) };
    const { refusals } = await fleet.run('restart', invocation);
    expect(refusals).toMatchObject([{ code: 'cordoned-server', message: saying('ignore-preflight: cordoned-server') }]);
    const run = await fleet.run('restart', { ...invocation, ...ignoring('cordoned-server') });
    expect(run).toMatchObject(APPLIED);
    expect(run.log).not.toContain('uncordon n3');
  });
});

describe('a command', () => {
  const rebootsSlowly: Command = (simulation, { host: { name } }) => {
    simulation.state = withMachine(reboot(simulation.state, name), name, { at: 'cut' });
  };

  test.each<[string, Command]>([
    ['returns', rebootsSlowly],
    ['gives up', (...args) => rebootsSlowly(...args) ?? failed('exit 2')],
  ])('that %s before its node is back is not repeated', async (_, command) => {
    const fleet = new MaintainedFleet();
    expect(await fleet.run('restart', { command })).toMatchObject({ result: 'failed' });
    fleet.state = reconnect(fleet.state, 'n2');
    expect(await fleet.run('restart', { command: playbook })).toMatchObject(APPLIED);
    expect(fleet.summary).toMatchObject({ restarted: ALL, cordoned: [] });
  });

  test('that fails without touching k3s leaves no cordon, and is repeated', async () => {
    const fleet = new MaintainedFleet();
    expect(await fleet.run('upgrade', { command: () => failed('exit 2') })).toMatchObject({ result: 'failed' });
    expect(fleet.summary).toMatchObject({ restarted: [], cordoned: [] });
    expect(await fleet.run('upgrade', { command: playbook })).toMatchObject(APPLIED);
    expect(fleet.summary.upgraded).toEqual(ALL);
  });
});

describe('a sleeping agent', () => {
  const asleep = (state: State) => withMachine(state, 'n1', { at: 'cut' });

  test.each([
    ['restart', 'from the start', true],
    ['upgrade', 'from the start', true],
    ['restart', 'since the node before it', false],
  ] as const)('is left for the next %s, if it has slept %s', async (mode, _, isEarly) => {
    const fleet = new MaintainedFleet(['AA', 'SS', 'SS', 'SS', 'AA']);
    if (isEarly) fleet.state = asleep(fleet.state);
    const run = await fleet.run(mode, afterRestartOf('n4', asleep));
    const unfinished = { result: 'refused', refusals: [{ code: 'maintenance-pending', hosts: ['n1'] }] };
    expect(run).toMatchObject(mode === 'upgrade' ? APPLIED : unfinished);
    const pending = mode === 'upgrade' ? null : ['n1'];
    expect(fleet.summary).toMatchObject({ restarted: ['n2', 'n3', 'n4', 'n5'], cordoned: [], pending });
    fleet.state = reconnect(fleet.state, 'n1');
    expect(await fleet.run(mode)).toMatchObject(APPLIED);
    expect(fleet.summary).toMatchObject({ restarted: [...ALL, 'n5'], pending: null });
    expect(machineOf(fleet.state, 'n1').k3s.running).toBe(mode === 'upgrade' ? NEW : OLD);
  });

  test('is refused by name, and leaves no record', async () => {
    const fleet = new MaintainedFleet();
    fleet.state = asleep(fleet.state);
    expect(await fleet.run('restart', { host: 'n1' })).toMatchObject({ log: [], refusals: [{ code: 'unreachable' }] });
  });
});

test.each([
  [true, undefined, true],
  [true, playbook, undefined],
  [false, undefined, undefined],
])('the only node keeps its pods only if they outlive the restart (%#)', async (systemd, command, onlyCordons) => {
  const run = await new MaintainedFleet(['SS'], systemd).run('restart', { command, ...ignoring('api-outage') });
  expect(run).toMatchObject(APPLIED);
  expect(run.steps.filter(({ action }) => action === 'drain').map((step) => step.onlyCordons)).toEqual([onlyCordons]);
});

test.each([
  ['under systemd', true, {}, 'keep-running'],
  ['with a command', true, { command: playbook }, 'restart'],
  ['under Compose', false, {}, 'restart'],
])('a restart %s tells each drain what becomes of the pods that stay', async (_, systemd, options, effect) => {
  const run = await new MaintainedFleet(['SS', 'AA'], systemd).run('restart', {
    ...ignoring('api-outage'),
    ...options,
  });
  expect(run).toMatchObject(APPLIED);
  expect(run.steps.filter(({ action }) => action === 'drain').map(({ pods }) => pods)).toEqual([effect, effect]);
});

test('an upgrade that is cancelled in the wait for workloads reports no cordon, and warns about DNS only once', async () => {
  const cluster = new FakeCluster(4);
  putDnsPod(cluster, 'coredns-a-1', 'n1');
  const workloads = () => cluster.api().observeWorkloads([N1]);
  const dnsCheck = ({ preflight }) => preflight.results.find(({ code }) => code === 'cluster-dns').status;
  const fleet = new MaintainedFleet();
  const killedAt = ({ nodes }: State) => nodes.n2.hasBaseline === true && !nodes.n2.cordoned;
  const first = await fleet.run('upgrade', { workloads, killedAt });
  expect(first.notes.find(({ code }) => code === 'maintenance-pending').message).not.toContain('cordoned');
  expect([dnsCheck(first), dnsCheck(await fleet.run('upgrade', { workloads }))]).toEqual(['warning', 'pass']);
});
