import { describe, expect, test, vi } from 'vitest';
import { assessStability } from '#adapters/hosts/probes/crash-loop.js';
import { assumeBase } from '#core/plan/inputs/offline-assumptions.js';
import { Facts } from '#core/state/facts.js';
import { PLAIN_NODE } from '#core/state/observed/cluster.js';
import { known } from '#core/state/observed/known.js';
import { observeUntilStable } from '#engine/reconcile/observe/crash-loops.js';
import { observe, readLastApplied } from '#engine/reconcile/observe/observe-cluster.js';
import { applyToModel } from '../../../model/apply.js';
import { Simulation } from '../../../model/clients.js';
import { stopEngine } from '../../../model/events.js';
import { quiesce, votersOf, withNode } from '../../../model/fleet.js';
import { INTENT } from '../../../model/requests.js';
import { desiredOf, fleetOf, observeHost, UNRESPONSIVE } from '../../../model/run.js';
import { adopted, flat, MOVE } from '../../commands/five-hosts.js';

test('only a host that left the inventory earlier counts as unreachable when Docker is down', async () => {
  const desired = desiredOf(['SS', 'AA']);
  const hosts = desired.hosts.with(1, { ...desired.hosts[1], leaving: true, listedAt: 'earlier' });
  const clients = {
    clock: Date.now,
    hosts: {
      observe: async ({ name }) => observeHost(stopEngine(fleetOf(['SS', 'AA']), name), name),
    },
  };
  const observed = await observe({ ...desired, hosts }, clients);
  const { state } = new Facts({ desired: { ...desired, hosts }, observed, intent: INTENT });
  expect(Object.fromEntries(state.observed.hosts)).toMatchObject({
    n1: { kind: 'reached' },
    n2: { kind: 'unreachable', answersSsh: true },
  });
});

test('the last-applied record is not read through an engine that is down, or a removed server', async () => {
  const clients = {
    hosts: {
      observe: async ({ name }) => ({
        kind: 'reached',
        engine: name === 'n1' ? { state: 'hung' } : undefined,
        tombstone: known(name === 'n2'),
      }),
    },
    cluster: { observe: async ({ name }) => ({ record: known({ commit: `read on ${name}` }) }) },
  };
  expect(await readLastApplied(desiredOf(['SS', 'SS', 'SS']).cluster.hosts, clients)).toEqual({ commit: 'read on n3' });
});

test('an unreachable agent is matched with the Node that has its address', () => {
  const desired = desiredOf(['SS', 'AA']);
  const observed = { ...assumeBase(desired), isLive: true };
  const host = { ...desired.hosts[1].host, name: '192.0.2.5', address: '192.0.2.5', nodeName: null };
  observed.hosts.set(host.name, { kind: 'unreachable', message: '' });
  observed.servers.get('n1').nodes.value.set('laptop', { ...PLAIN_NODE, addresses: [host.address] });
  const hosts = [...desired.hosts, { host, leaving: false, before: null, movedAcross: null }];
  expect(new Facts({ desired: { ...desired, hosts }, observed, intent: INTENT }).host(host.name).host.nodeName).toBe(
    'laptop',
  );
});

test.each([
  { name: 'exits again', lifetime: 30, isCrashLooping: true, seconds: 15 },
  { name: 'exits a second time', restarts: 1, lifetime: 50, isCrashLooping: true, seconds: 35 },
  { name: 'has exited only once', restarts: 1, lifetime: Infinity, isCrashLooping: false, seconds: 45 },
  { name: 'keeps running', lifetime: Infinity, isCrashLooping: false, seconds: 45 },
  { name: 'outlasts a cancelled run', lifetime: 30, cancelsAt: 15_000, isCrashLooping: false, seconds: 15 },
])(
  'a service that has crashed lately is watched: it $name',
  async ({ restarts = 2, lifetime, cancelsAt, isCrashLooping, seconds }) => {
    let now = 0;
    const cancel = new AbortController();
    const agent = () => {
      const elapsed = 15 + now / 1000;
      const history = {
        state: 'running',
        restarts: restarts + Math.floor(elapsed / lifetime),
        ageSeconds: elapsed % lifetime,
      };
      return { ...history, ...assessStability({ ...history, awaitsRestart: false }) };
    };
    const clients = {
      signal: cancel.signal,
      sleep: async (milliseconds) => {
        now += milliseconds;
        if (now === cancelsAt) cancel.abort();
      },
      hosts: {
        observe: async () => ({ kind: 'reached', services: known({ server: { state: 'absent' }, agent: agent() }) }),
      },
    };
    const observed = await observeUntilStable(desiredOf(['AA']).hosts[0].host, clients);
    expect({ ...observed.services.value.agent, seconds: now / 1000 }).toMatchObject({ isCrashLooping, seconds });
  },
);

describe.each([false, true])('a removed server that keeps running (systemd: %s)', (systemd) => {
  const lingering = (change) => ({ ...fleetOf(change, { systemd }), outlivesRemoval: true });

  test.each([
    ['a move', 'SA SS SS AS', 'n2 n3 n4'],
    ['the removal of two servers', 'S- S- SS SS SS', 'n3 n4 n5'],
  ])('is stopped without a request to its API in %s', async (_, text, voters) => {
    const change = text.split(' ');
    const { failures, hungRequests, state, trace } = await applyToModel(change, { start: lingering(change) });
    expect({ failures, hungRequests }).toEqual({ failures: [], hungRequests: [] });
    expect(votersOf(state, 0).map(({ host }) => host)).toEqual(voters.split(' '));
    const stop = trace.find(({ step }) => step.action === 'stop-service' && step.host === 'n1');
    expect(stop.before.machines.n1).toMatchObject({ server: 'runs', tombstone: true });
  });

  test('is not asked in its rejoin, after someone else has removed it', async () => {
    const change = ['SS', 'SS', 'SS'];
    const start = quiesce(withNode(lingering(change), 'n1', { removalRequested: true }));
    expect(start.machines.n1).toMatchObject({ server: 'runs', tombstone: true });
    const { hungRequests, state } = await applyToModel(change, { start, intent: { mode: 'rejoin', host: 'n1' } });
    expect(hungRequests).toEqual([]);
    expect(votersOf(state, 0).map(({ host }) => host)).toEqual(['n2', 'n3', 'n1']);
  });

  test('is not asked why the other servers fail to settle', async () => {
    const change = ['SA', 'SS', 'SS', 'AS'];
    const beforeStep = (state, { action, host }) =>
      action === 'settle' && host === 'n1' ? stopEngine(state, 'n2') : state;
    const { failures, hungRequests } = await applyToModel(change, { start: lingering(change), beforeStep });
    expect(failures[0].step).toMatchObject({ action: 'settle', host: 'n1' });
    expect(hungRequests).toEqual([]);
  });

  test('is not asked by the commands that follow a failed move', async () => {
    const session = await adopted(systemd);
    session.edit(MOVE);
    session.commit();
    session.state = { ...session.state, outlivesRemoval: true };
    const inject = ({ action, host }) => (action === 'stop-service' && host === 'n3' ? 'fail' : undefined);
    await session.run('apply', { exitCode: 1, inject });
    expect(session.state.machines.n3).toMatchObject({ server: 'runs', tombstone: true });
    for (const command of ['status', 'drift', 'apply']) {
      const clients = vi.spyOn(Simulation.prototype, 'clients');
      const { contexts } = clients.mock;
      const screen = flat(await session.run(command, { exitCode: command === 'apply' ? 0 : 1 }));
      expect(contexts[0].hungRequests, command).toEqual([]);
      if (command !== 'apply') expect(screen).toContain('fleet-role apply');
    }
    expect(session.state.machines.n3).toMatchObject({ agent: 'runs', data: null });
  });
});

describe('an observation that may reuse every host', () => {
  const change = ['SS', 'SS', 'SS', 'AA'];
  const desired = desiredOf(change);
  const clients = new Simulation(fleetOf(change)).clients();
  const offline = { kind: 'unreachable', message: 'Network is unreachable' };
  const observeAgain = async (more: object) =>
    observe(desired, { ...clients, ...more }, { done: [] }, (await observe(desired, clients)).hosts);

  test.each([
    ['is still down', { ...clients.hosts, observe: async () => offline }, offline],
    ['fails only for the queries', clients.hosts, { ...offline, answersSsh: true }],
  ])('blames SSH, and not kubectl, if the network %s', async (_, hosts, expected) => {
    const cluster = { ...clients.cluster, observe: async () => ({ ...UNRESPONSIVE, sshError: offline.message }) };
    const observed = await observeAgain({ hosts, cluster });
    expect(observed.hosts.get('n1')).toEqual(expected);
    expect(observed.servers.size).toBe(0);
  });

  test('starts again, and reuses none, if this machine sleeps meanwhile', async () => {
    let asleep = 0;
    const sleepInQuery = (...args) => {
      asleep = 60_000;
      return clients.cluster.observe(...args);
    };
    const observed = await observeAgain({
      timeAsleep: () => asleep,
      hosts: {
        ...clients.hosts,
        observe: async (host) => (host.name === 'n4' ? offline : clients.hosts.observe(host)),
      },
      cluster: { ...clients.cluster, observe: sleepInQuery },
    });
    expect(observed.hosts.get('n4')).toEqual(offline);
  });
});
