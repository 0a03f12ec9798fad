import { afterEach, describe, expect, test, vi } from 'vitest';
import { phaseEndedBy } from '#core/report/progress-phases.js';
import { known } from '#core/state/observed/known.js';
import { Simulation } from './clients.js';
import { withContainers } from './containers.js';
import { powerOff, stop } from './events.js';
import { machineOf, withMachine, withNode } from './fleet.js';
import { MaintainedFleet, NEW, OLD } from './maintenance.js';

// A restart and a rollout give a Compose node the same turn, so each situation is played with both.

afterEach(() => vi.restoreAllMocks());

const ALL = ['n1', 'n2', 'n3', 'n4'];
const saying = (text: string) => [{ message: expect.stringContaining(text) }];
const at = (action: string, host: string, change) => ({
  beforeStep: (state, step) => (step.action === action && step.host === host ? change(state) : state),
});
const withNewAddress = at('await-ready', 'n2', (state) => withNode(state, 'n2', { address: '172.18.0.2' }));

function start(how: string) {
  const fleet = new MaintainedFleet(['AA', 'SS', 'SS', 'SS'], false);
  fleet.declared = OLD;
  if (how === 'rollout') for (const name of ALL) fleet.state = withMachine(fleet.state, name, { guarded: false });
  const run = (hooks = {}, ...ignorePreflight: string[]) =>
    how === 'restart'
      ? fleet.run('restart', { ...hooks, intent: { ignorePreflight } })
      : fleet.run('apply', { ...hooks, intent: { rollout: 'all', ignorePreflight } });
  return { fleet, run };
}

describe.each(['restart', 'rollout'])('a %s', (how) => {
  test('saves a snapshot, takes the servers first, and does what it has predicted', async () => {
    const { steps, predicted, result } = await start(how).run();
    const names = (list) => list.map(({ action, host }) => `${action} ${host}`);
    expect(result).toBe('applied');
    expect(names(steps)).toEqual(names(predicted));
    expect(names(steps).filter((each) => /^(snapshot|restart)/.test(each))).toEqual([
      'snapshot n2',
      ...['n2', 'n3', 'n4', 'n1'].map((name) => `restart-service ${name}`),
    ]);
  });

  test('does not start the newer image that an abandoned upgrade has left', async () => {
    const { clients } = Simulation.prototype;
    const image = { name: 'k3s', source: 'build', state: 'ready', version: known(NEW), command: 'build', error: null };
    vi.spyOn(Simulation.prototype, 'clients').mockImplementation(function (...args) {
      const real = clients.apply(this, args);
      return { ...real, hosts: { ...real.hosts, inspectStart: async () => known({ image, token: null }) } };
    });
    const { fleet, run } = start(how);
    expect((await run()).refusals.map(({ hosts }) => hosts[0]).sort()).toEqual(ALL);
    expect(fleet.summary.restarted).toEqual([]);
  });

  test.each(['n2', 'n4'])('restarts nothing while another tool has cordoned %s', async (cordoned) => {
    const distort = (observed) => {
      for (const [name, server] of observed.servers) {
        const nodes = new Map(server.nodes.value);
        nodes.set(cordoned, { ...nodes.get(cordoned), unschedulable: true, cordonedBy: null });
        observed.servers.set(name, { ...server, nodes: known(nodes) });
      }
      return observed;
    };
    const { fleet, run } = start(how);
    expect((await run({ distort, isUndrained: true })).refusals[0]?.code).toBe('cordoned-server');
    expect(fleet.summary.restarted).toEqual([]);
    const { predicted } = await run({ distort, killedAt: 0 }, 'cordoned-server');
    expect(predicted.map(phaseEndedBy)).toContain(`${cordoned} is ready, and stays cordoned`);
  });

  test('does not restart a server if another one fails during its drain', async () => {
    const { fleet, run } = start(how);
    expect((await run(at('drain', 'n2', (state) => powerOff(state, 'n4')))).result).toBe('refused');
    expect(fleet.summary).toMatchObject({ restarted: [], cordoned: [] });
  });

  test('stops at a server that returns with another address, in every run, until that is accepted', async () => {
    const { fleet, run } = start(how);
    for (const hooks of [withNewAddress, {}]) {
      expect((await run(hooks)).refusals).toMatchObject(saying('172.18.0.2 instead of n2'));
      expect(fleet.summary).toMatchObject({ restarted: ['n2'], cordoned: ['n2'] });
    }
    expect((await run({}, 'node-address')).result).toBe('applied');
    expect(fleet.summary).toMatchObject({ restarted: ALL, cordoned: [] });
  });

  test('stops at a server that returns with another version', async () => {
    const { fleet, run } = start(how);
    const install = (state) => withMachine(state, 'n2', { k3s: { ...machineOf(state, 'n2').k3s, installed: NEW } });
    expect((await run(at('restart-service', 'n2', install))).refusals).toMatchObject(saying(`${OLD} to ${NEW}`));
    expect(fleet.summary).toMatchObject({ restarted: ['n2'], cordoned: ['n2'] });
  });
});

describe('a rollout', () => {
  test('that is killed at any step of two turns restarts each node once, and leaves no turn open', async () => {
    for (let killedAt = 0; killedAt < 16; killedAt++) {
      const { fleet, run } = start('rollout');
      expect((await run({ killedAt })).cancelled).toBe(true);
      expect((await run()).result).toBe('applied');
      expect(fleet.summary).toMatchObject({ restarted: ALL, cordoned: [] });
      expect(Object.values(fleet.state.nodes).filter((node) => node.beforeRestart)).toEqual([]);
    }
  });

  test('continues once a restart of that node has restored its address', async () => {
    const { fleet, run } = start('rollout');
    await run(withNewAddress);
    const restores = at('await-ready', 'n2', (state) => withNode(state, 'n2', { address: 'n2' }));
    expect(await fleet.run('restart', { host: 'n2', ...restores })).toMatchObject({ refusals: [], result: 'applied' });
    expect((await run()).result).toBe('applied');
  });

  test('ends at the first restart that activates nothing, with that node in service', async () => {
    const { fleet, run } = start('rollout');
    const { refusals } = await run(at('await-ready', 'n2', (state) => withMachine(state, 'n2', { guarded: false })));
    expect(refusals).toMatchObject(saying('The restart of n2 has not activated the guards'));
    expect(fleet.summary).toMatchObject({ restarted: ['n2'], cordoned: [] });
  });

  test.each(['n1', 'n4'])('first starts %s, which is down', async (name) => {
    const { fleet, run } = start('rollout');
    fleet.state = stop(fleet.state, name);
    const { result, log } = await run();
    expect(result).toBe('applied');
    expect(log.find((line) => /^(start|drain)/.test(line))).toBe(`start-service ${name}`);
  });
});

// n1 and n3 exchange roles, so every container is outdated afterwards, including that of the new bootstrap server.
test.each([
  ['continued', ['AS', 'SS', 'SA', 'SS', 'AA']],
  ['reverted', ['AA', 'SS', 'SS', 'SS', 'AA']],
])('a move with its rollout can be %s in one apply, wherever it was killed', { timeout: 300_000 }, async (_, next) => {
  const intent = { rollout: 'all', ignorePreflight: ['version-skew'] };
  for (let killedAt = 0; ; killedAt++) {
    const fleet = new MaintainedFleet(['AS', 'SS', 'SA', 'SS', 'AA'], false);
    fleet.state = withContainers(fleet.state, ['n2', 'n3', 'n4']);
    if (!(await fleet.run('apply', { intent, killedAt })).cancelled) return expect(killedAt).toBeGreaterThan(50);
    fleet.change = next;
    const { refusals, failures, steps, predicted } = await fleet.run('apply', { intent });
    const restarts = (list) => list.flatMap(({ isRollout, host }) => (isRollout ? host : []));
    expect({ killedAt, refusals, failures, restarts: restarts(steps) }).toEqual({
      killedAt,
      refusals: [],
      failures: [],
      restarts: restarts(predicted),
    });
    expect(await fleet.run('apply', { intent })).toMatchObject({ result: 'unchanged' });
  }
});
