import { describe, expect, test } from 'vitest';
import { makePlan } from '#core/plan/make-plan.js';
import { describeHostDrift } from '#core/plan/outline/host-drift.js';
import { Facts } from '#core/state/facts.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { known, valueOr } from '#core/state/observed/known.js';
import type { Observation } from '#core/state/observed/observation.js';
import { crashLoop, repair, wipe } from '../../../model/events.js';
import { withMachine } from '../../../model/fleet.js';
import { INTENT } from '../../../model/requests.js';
import { desiredOf, fleetOf, observeFleet, UNRESPONSIVE } from '../../../model/run.js';
import { runOnModel, withHost } from '../../../model/support.js';

const STEADY = ['SS', 'SS', 'SS', 'AA'];
const MOVE = ['SS', 'SS', 'SA', 'AS'];

const notReady =
  (name: string) =>
  (observed: Observation): Observation => {
    const servers = [...observed.servers].map(([key, server]) => {
      const nodes = [...valueOr(server.nodes, [])].map(
        ([each, node]) => [each, each === name ? { ...node, ready: false } : node] as const,
      );
      return [key, { ...server, nodes: known(new Map(nodes)) }] as const;
    });
    return { ...observed, servers: new Map(servers) };
  };

const silentApi =
  (name: string) =>
  (observed: Observation): Observation =>
    observed.servers.has(name) ? { ...observed, servers: new Map(observed.servers).set(name, UNRESPONSIVE) } : observed;

test('a demotion whose agent crash-loops fails until the agent is repaired', async () => {
  const first = await runOnModel(MOVE, { start: crashLoop(fleetOf(MOVE), 'n3', 'agent') });
  const second = await runOnModel(MOVE, { start: first.state });
  for (const run of [first, second]) {
    expect(run, run.story).toMatchObject({ result: 'failed', state: { nodes: { n3: { cordoned: true } } } });
    expect(run.log).not.toContain('record');
  }
  const third = await runOnModel(MOVE, { start: repair(second.state, 'n3') });
  expect(third, third.story).toMatchObject({ result: 'applied', state: { nodes: { n3: { cordoned: false } } } });
  expect(third.log.at(-1)).toBe('record');
});

test('an agent that was started and never became Ready fails the next run too', async () => {
  const broken = { distort: notReady('n4'), failing: 'await-ready' } as const;
  const first = await runOnModel(STEADY, { ...broken, start: withMachine(fleetOf(STEADY), 'n4', { agent: 'off' }) });
  const second = await runOnModel(STEADY, { ...broken, start: first.state });
  expect({ first: first.result, second: second.result }, second.story).toEqual({ first: 'failed', second: 'failed' });
});

test('an agent that is not Ready is only noted if the change leaves it alone', async () => {
  const run = await runOnModel([...MOVE, 'AA'], { distort: notReady('n5') });
  expect(run.result, run.story).toBe('applied');
  expect(run.plan.notes).toContainEqual(expect.objectContaining({ code: 'not-ready', hosts: ['n5'] }));
});

test("another agent's crash loop fails the run, but only after the move", async () => {
  const change = [...MOVE, 'AA'];
  const run = await runOnModel(change, { start: crashLoop(fleetOf(change), 'n5', 'agent') });
  expect(run, run.story).toMatchObject({ result: 'failed', voters: ['n1', 'n2', 'n4'] });
});

test.each([
  {
    name: 'a crash-looping server',
    change: STEADY,
    start: crashLoop(fleetOf(STEADY), 'n2', 'server'),
    code: 'unhealthy-voter',
  },
  { name: 'a server whose API is down', change: STEADY, distort: silentApi('n2'), code: 'unhealthy-voter' },
  {
    name: 'a last new server whose API never starts',
    change: ['SS', 'AS', 'AS'],
    distort: silentApi('n3'),
    code: 'unhealthy-voter',
  },
  {
    name: 'a voter outside the inventory',
    change: ['SS', 'SS', 'SS'],
    start: fleetOf(['SS', 'SS', 'SS', 'SS']),
    code: 'ghost-member',
  },
  { name: 'an agent that has lost k3s', change: STEADY, start: wipe(fleetOf(STEADY), 'n4'), code: 'not-provisioned' },
  { name: 'no cluster', change: ['SS'], start: wipe(fleetOf(['SS']), 'n1'), code: 'not-provisioned' },
])('a run that ends with $name is neither green nor recorded', async ({ change, code, ...scenario }) => {
  const run = await runOnModel(change, scenario);
  expect(run.plan.refusals, run.story).toMatchObject([{ code }]);
  expect(run.log).not.toContain('record');
});

test('growth is refused before its first step if one new server has no k3s', async () => {
  const change = ['SS', 'AS', '-S'];
  const run = await runOnModel(change, { start: wipe(fleetOf(change), 'n3') });
  expect(run, run.story).toMatchObject({ result: 'refused', voters: ['n1'] });
  expect(run.trace.filter(({ step }) => step.host !== 'n3')).toEqual([]);
});

test('a rejoin of a machine without k3s fences it and does not succeed', async () => {
  const run = await runOnModel(STEADY, { start: wipe(fleetOf(STEADY), 'n3'), intent: { mode: 'rejoin', host: 'n3' } });
  expect(run, run.story).toMatchObject({ result: 'refused', state: { machines: { n3: { roleFile: 'nobody' } } } });
});

describe('drift', () => {
  const driftOf = (observed: Observation) =>
    makePlan(
      { desired: desiredOf(STEADY), preview: false, baseCommit: 'base', changes: [], notes: [] },
      { ...INTENT, mode: 'drift' },
      observed,
    );
  const healthy = observeFleet(fleetOf(STEADY));
  const agentWith = (patch: Partial<ReachedHost>) => withHost(healthy, 'n4', () => patch);

  test("only notes an earlier release's intact guards", () => {
    expect(driftOf(agentWith({ hasGuards: false, hasEarlierGuards: true }))).toMatchObject({
      steps: [],
      refusals: [],
      notes: [{ code: 'guards-outdated', hosts: ['n4'] }],
    });
  });

  test.each([
    ['/etc/guard was modified', agentWith({ hasGuards: false, guardDifferences: ['/etc/guard was modified'] })],
    ['the role file is missing', agentWith({ roleFile: null })],
    ['the join URL is https://n2:6443 instead of https://n1:6443', agentWith({ joinUrl: 'https://n2:6443' })],
    ['n4 trusts the CA of another cluster', agentWith({ trustedCa: 'other' })],
    ["the agent n4 has a server's configuration: cluster-init", agentWith({ serverLeftovers: ['cluster-init'] })],
  ])('says that %s', (reason, observed) => {
    expect(driftOf(observed)).toMatchObject({ changes: [{ host: 'n4', cause: { reason } }], refusals: [] });
  });

  test('refers to the log of an agent that keeps exiting, and not to an apply', () => {
    expect(driftOf(observeFleet(crashLoop(fleetOf(STEADY), 'n4', 'agent')))).toMatchObject({
      steps: [],
      refusals: [{ hosts: ['n4'], remedy: { actions: [{ kind: 'read-log' }] } }],
    });
  });

  test('does not call the current join URL a difference when a plan changes it back', () => {
    const facts = new Facts({ desired: desiredOf(STEADY), intent: INTENT, observed: healthy });
    const steps = ['https://n2:6443', 'https://n1:6443'].map((url) => ({ action: 'write-join-url', url }));
    expect(describeHostDrift(facts, facts.host('n4'), steps)).toEqual([
      'the join URL is https://n1:6443 instead of https://n2:6443',
    ]);
  });

  test('reports a Node that is not Ready next to a sleeping agent', () => {
    const asleep = observeFleet(withMachine(fleetOf(STEADY), 'n4', { at: 'cut' }));
    expect(driftOf(notReady('n2')(asleep)).refusals).toMatchObject([{ code: 'not-ready', hosts: ['n2'] }]);
  });
});
