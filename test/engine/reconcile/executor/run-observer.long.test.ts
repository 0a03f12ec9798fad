import { describe, expect, test, vi } from 'vitest';
import * as runningTimeModule from '#adapters/os/running-time.js';
import { NOT_RUN } from '#core/preflight/check.js';
import { NO_WORKLOADS } from '#core/state/pods/workloads.js';
import { applyCluster } from '#engine/reconcile/executor/execute.js';
import { observe } from '#engine/reconcile/observe/observe-cluster.js';
import { advance, Simulation } from '../../../model/clients.js';
import { powerOff, reconnect } from '../../../model/events.js';
import { type State, votersOf, withMachine } from '../../../model/fleet.js';
import { withVersions } from '../../../model/maintenance.js';
import { INTENT } from '../../../model/requests.js';
import { desiredOf, fleetOf, UNRESPONSIVE } from '../../../model/run.js';
import { adopted, MOVE as MOVE_EDIT } from '../../commands/five-hosts.js';

const MINUTE = 60_000;
const MOVE = ['SS', 'SS', 'SA', 'AS', 'AA'];

/** A run whose clock the test can move. `asked` lists the hosts that it has observed over SSH. */
function prepare(change: readonly string[], start = fleetOf(change), hooks = {}) {
  const desired = desiredOf(change);
  const simulation = new Simulation(start, hooks);
  const clients = simulation.clients();
  const asked: string[] = [];
  const apply = async ({ timeout = 0, intent = {}, ...overrides } = {}) => {
    const observeHost = async (host) => {
      // Otherwise an endless loop of promises would keep the test's timeout from firing.
      if (asked.push(host.name) > 500) throw new Error('The run keeps observing.');
      const observed = await clients.hosts.observe(host);
      if (observed.kind === 'unreachable') simulation.now += timeout;
      return observed;
    };
    const hosts = { ...clients.hosts, observe: observeHost };
    const options = { ...clients, hosts, retryTimeoutSeconds: 20, progress() {}, ...overrides };
    const input = { desired, preview: false, baseCommit: 'base', changes: [], notes: [] };
    const assess = async () => ({ input, intent: { ...INTENT, ...intent }, observed: await observe(desired, options) });
    return applyCluster(await assess(), { ...options, assess });
  };
  return { simulation, asked, apply };
}

const voters = (state: State) => votersOf(state, 0).map(({ host }) => host);

test.each([
  ['lasts half an hour', 30 * MINUTE],
  ['sets the clock back', -MINUTE],
])('a move waits for the leaving server, which falls asleep in a drain that %s', async (_, duration) => {
  const { simulation, apply } = prepare(MOVE, fleetOf(MOVE), {
    beforeStep(state, { action, host }) {
      if (action !== 'drain' || host !== 'n4') return state;
      simulation.now += duration;
      return withMachine(state, 'n3', { at: 'cut' });
    },
    onWait: (state) => advance(reconnect(state, 'n3')),
  });
  expect((await apply()).failures).toEqual([]);
  expect(voters(simulation.state)).toEqual(['n1', 'n2', 'n4']);
});

test.each([
  [0, 3],
  [MINUTE, 5],
])('if each drain of a move lasts %d ms, an agent without steps is observed %d times', async (duration, count) => {
  const { simulation, asked, apply } = prepare(MOVE, fleetOf(MOVE), {
    beforeStep(state, { action }) {
      if (action === 'drain') simulation.now += duration;
      return state;
    },
  });
  await apply();
  // Before the lock, under it, after each long drain, and at the end.
  expect(asked.filter((name) => name === 'n5')).toHaveLength(count);
});

test('an agent that has waited long for its turn in a batch is observed again before its drain', async () => {
  const change = ['SS', 'SS', 'SS', 'A-', 'A-'];
  const { simulation, apply } = prepare(change, fleetOf(change), {
    beforeStep(state, { action, host }) {
      if (action !== 'drain' || host !== 'n4') return state;
      simulation.now += 30 * MINUTE;
      return powerOff(state, 'n5');
    },
  });
  expect((await apply({ parallelism: 1 })).failures).toEqual([]);
  expect(simulation.log.filter((line) => line.endsWith('n5'))).toEqual(['delete-node n5']);
});

test('a host that has been fenced returns to service in the same batch, however long that takes', async () => {
  const batches = async (duration: number) => {
    const { simulation, apply } = prepare(MOVE, fleetOf(MOVE), {
      beforeStep(state) {
        simulation.now += duration;
        return state;
      },
    });
    const all = [];
    const checkSteps = (steps) => ({ ok: all.push(steps.map(({ action, host }) => `${action} ${host}`)) > 0 });
    await apply({ checkSteps });
    return all;
  };
  expect(await batches(2 * MINUTE)).toEqual(await batches(0));
});

test('partial observations do not keep an agent without steps from being observed again', async () => {
  const { simulation, asked, apply } = prepare(MOVE, fleetOf(MOVE), {
    beforeStep(state) {
      simulation.now += 5000;
      return state;
    },
  });
  await apply();
  expect(asked.filter((name) => name === 'n5').length).toBeGreaterThan(3);
});

describe('after a long wait for the API to confirm the lock', () => {
  test('no server restarts if another has failed meanwhile', async () => {
    const session = await adopted();
    let simulation: Simulation;
    await session.run('restart n3', {
      exitCode: 1,
      prepare(running) {
        simulation = running;
      },
      verifyLock(log) {
        if (log.at(-1) === 'drain n3' && simulation.state.machines.n2.at === 'up') {
          simulation.now += 4 * MINUTE;
          simulation.state = powerOff(simulation.state, 'n2');
        }
        return { ok: true };
      },
    });
    expect(simulation.log).toContain('drain n3');
    expect(simulation.log).not.toContain('restart-service n3');
  });

  test('that repeats itself before every step, the run fails instead of observing for ever', async () => {
    const { simulation, apply } = prepare(MOVE, fleetOf(MOVE), {
      verifyLock() {
        simulation.now += 2 * MINUTE;
        return { ok: true };
      },
    });
    expect((await apply()).failures).toMatchObject([{ reason: expect.stringContaining('so slow') }]);
    expect(simulation.log).not.toContain('drain n4');
  });
});

describe('after slow preflight checks', () => {
  test('no server restarts if another has failed meanwhile', async () => {
    const session = await adopted(false);
    session.state = withVersions(session.state, 'v1.33.6+k3s1');
    await session.run('restart --drain none --yes', { exitCode: 1, failing: 'restart-service' });
    let simulation: Simulation;
    await session.run('restart --drain none', {
      exitCode: 1,
      answer(running) {
        simulation = running;
        return 'yes';
      },
      // After the prompt, only the preflight checks under the lock list the workloads.
      async workloads() {
        if (simulation === undefined) return NO_WORKLOADS;
        simulation.state = powerOff(simulation.state, 'n1');
        simulation.now += 5 * MINUTE;
        return NO_WORKLOADS;
      },
    });
    expect(simulation.log).not.toContain('restart-service n2');
  });

  test('no file is sent to an agent that has fallen asleep meanwhile', async () => {
    const { simulation, apply } = prepare(['SA', 'SS', 'SS', 'AS', 'AA']);
    const preflight = async () => {
      simulation.state = powerOff(simulation.state, 'n5');
      simulation.now += 5 * MINUTE;
      return NOT_RUN;
    };
    expect((await apply({ preflight })).failures).toEqual([]);
    expect(voters(simulation.state)).toEqual(['n2', 'n3', 'n4']);
  });

  test('a restart still leaves the etcd leader for last', async () => {
    const session = await adopted();
    session.state = withVersions(session.state, 'v1.33.6+k3s1');
    let simulation: Simulation;
    await session.run('restart', {
      answer(running) {
        simulation = running;
        return 'yes';
      },
      async workloads() {
        if (simulation !== undefined) simulation.now += 5 * MINUTE;
        return NO_WORKLOADS;
      },
    });
    const restarts = simulation.log.filter((line) => /^restart-service n[123]/.test(line));
    expect(restarts.map((line) => line.slice(-2))).toEqual(['n2', 'n3', 'n1']);
  });

  test('the Node of a removed agent that has woken meanwhile is not deleted without a drain', async () => {
    const change = ['SS', 'SS', 'SS', 'A-'];
    const { simulation, apply } = prepare(change, powerOff(fleetOf(change), 'n4'));
    const preflight = async () => {
      simulation.state = reconnect(simulation.state, 'n4');
      simulation.now += 5 * MINUTE;
      return NOT_RUN;
    };
    expect((await apply({ preflight })).failures).toEqual([]);
    expect(simulation.log.find((line) => line.endsWith('n4'))).toBe('drain n4');
  });

  test('that block the run each time, it makes its repairs and ends', async () => {
    const { simulation, apply } = prepare(MOVE, withMachine(fleetOf(MOVE), 'n2', { server: 'off' }));
    const preflight = async () => {
      simulation.now += 5 * MINUTE;
      const failure = { code: 'disk-space', status: 'failure', effect: 'blocks', hosts: ['n4'], evidence: '' };
      return { ...NOT_RUN, results: [failure] };
    };
    await apply({ preflight });
    expect(simulation.log).toContain('start-service n2');
    expect(simulation.log).not.toContain('drain n4');
  });
});

test('a run finishes although the SSH timeout of a lost server makes each observation outlast the limit', async () => {
  const { simulation, apply } = prepare(MOVE, powerOff(fleetOf(MOVE), 'n3'));
  expect((await apply({ timeout: 2 * MINUTE, intent: { forceUnreachable: true } })).failures).toEqual([]);
  expect(voters(simulation.state)).toEqual(['n1', 'n2', 'n4']);
});

describe("after a sleep of the run's own machine", () => {
  /** The machine sleeps for half a minute, which alone does not outdate an observation, in the first such step. */
  function sleepIn(action: string, { fault = undefined, change = (state) => state, ...hooks } = {}) {
    let asleep = 0;
    let isAsleep = false;
    const run = prepare(MOVE, fleetOf(MOVE), {
      beforeStep(state, step) {
        isAsleep = asleep === 0 && step.action === action;
        if (!isAsleep) return state;
        asleep = MINUTE / 2;
        run.simulation.now += asleep;
        return change(state);
      },
      inject: () => (isAsleep ? fault : undefined),
      ...hooks,
    });
    return { ...run, apply: (more = {}) => run.apply({ timeAsleep: () => asleep, ...more }) };
  }

  test.each([
    ['stop-service', 'fail'],
    ['start-service', 'lost'],
    ['remove-member', 'lost'],
  ])('a move finishes although the sleep has ended the connection of %s (%s)', async (action, fault) => {
    const { simulation, apply } = sleepIn(action, { fault });
    const { failures, plan } = await apply();
    expect(failures).toEqual([]);
    expect(plan.steps.map((step) => `${step.action} ${step.host} ${step.state}`)).toEqual(
      simulation.trace.map(({ step }) => `${step.action} ${step.host} done`),
    );
    expect(voters(simulation.state)).toEqual(['n1', 'n2', 'n4']);
  });

  test('the rest of a batch waits for a new observation', async () => {
    const { simulation, apply } = sleepIn('write-role', { change: (state) => powerOff(state, 'n1') });
    await apply();
    expect(simulation.log.filter((line) => /^st(art|op)-service/.test(line))).toEqual([]);
  });

  test('a command notices the sleep, and repeats the step that it has interrupted', async () => {
    const session = await adopted();
    session.edit(MOVE_EDIT);
    session.commit();
    let asleep = 0;
    await session.run('apply', {
      prepare: () =>
        vi.mocked(runningTimeModule.watchForSleep).mockReturnValue({ timeAsleep: () => asleep, stop() {} }),
      inject({ action }) {
        if (action !== 'stop-service' || asleep > 0) return undefined;
        asleep = MINUTE / 2;
        return 'fail';
      },
    });
    expect(voters(session.state)).toEqual(['n1', 'n2', 'n4']);
  });

  test('a drain that fails is not repeated', async () => {
    const { failures } = await sleepIn('drain', { fault: 'fail' }).apply();
    expect(failures).toMatchObject([{ kind: 'step', step: { action: 'drain' } }]);
  });

  test('a lock that was lost in a drain is the only failure', async () => {
    const lockLoss = new AbortController();
    const { simulation, apply } = sleepIn('drain', {
      fault: 'lost',
      change: (state) => lockLoss.abort() ?? state,
      verifyLock: () => (lockLoss.signal.aborted ? { ok: false, reason: 'taken' } : { ok: true }),
    });
    const { failures } = await apply({ cluster: { ...simulation.clients().cluster, lockLoss: lockLoss.signal } });
    expect(failures).toEqual([{ kind: 'lock-lost', reason: 'taken' }]);
    expect(simulation.log.at(-1)).toBe('drain n4');
  });
});

test('a run that loses its network does not call a node unready, and releases its lock through the last servers', async () => {
  const { simulation, apply } = prepare(MOVE, fleetOf(MOVE), {
    inject: ({ action, host }) => (action === 'drain' && host === 'n3' ? 'fail' : undefined),
  });
  const { cluster } = simulation.clients();
  let isOffline = false;
  let releasedThrough = [];
  const { plan } = await apply({
    cluster: {
      ...cluster,
      observe: async (...args) =>
        isOffline ? { ...UNRESPONSIVE, ready: UNRESPONSIVE.nodes } : cluster.observe(...args),
      async executeStep(...args) {
        const result = await cluster.executeStep(...args);
        isOffline ||= !result.ok;
        return result;
      },
      async acquire(through) {
        const { lock } = await cluster.acquire(through);
        const release = async () => {
          releasedThrough = through();
          return { ok: true };
        };
        return { kind: 'held', lock: { ...lock, release } };
      },
    },
  });
  expect(plan.notes.find(({ code, hosts }) => code === 'node-state' && hosts.includes('n3'))).toMatchObject({
    message: expect.stringContaining('Its Node could not be read.'),
    brief: 'On n3, the readiness of k3s is unknown.',
    condition: 'in an unknown state',
  });
  expect(releasedThrough).not.toEqual([]);
});
