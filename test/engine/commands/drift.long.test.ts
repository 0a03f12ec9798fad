import { describe, expect, test, vi } from 'vitest';
import * as simulateModule from '#core/plan/simulate-run.js';
import type { NodeObservation } from '#core/state/observed/cluster.js';
import { known, unknown, valueOr } from '#core/state/observed/known.js';
import type { Observation } from '#core/state/observed/observation.js';
import { NO_WORKLOADS } from '#core/state/pods/workloads.js';
import * as confirmModule from '#engine/reconcile/drift/confirm-drift.js';
import type { Session } from '../../docs/session.js';
import { crashLoop, powerOff, stop } from '../../model/events.js';
import { quiesce, withMachine } from '../../model/fleet.js';
import { worldOf } from '../../model/sequences.js';
import { adopted, flat, MOVE } from './five-hosts.js';

vi.setConfig({ testTimeout: 120_000 });

const withNode =
  (name: string, patch: Partial<NodeObservation>) =>
  (observed: Observation): Observation => {
    const servers = [...observed.servers].map(([key, server]) => {
      const nodes = [...valueOr(server.nodes, [])].map(
        ([each, node]) => [each, each === name ? { ...node, ...patch } : node] as const,
      );
      return [key, { ...server, nodes: known(new Map(nodes)) }] as const;
    });
    return { ...observed, servers: new Map(servers) };
  };

function turnOff(fleet: Pick<Session, 'state'>, ...names: readonly string[]): void {
  fleet.state = quiesce(names.reduce(powerOff, fleet.state));
}

async function drift(session: Session, exitCode: number, distort = (observed: Observation) => observed) {
  const screen = await session.run('drift --json', { exitCode, distort });
  const start = screen.indexOf('\n{\n');
  const [cluster] = JSON.parse(screen.slice(start)).clusters;
  return { ...cluster.drift, text: flat(screen.slice(screen.indexOf('\n') + 1, start)) };
}

const rated = (severity: string, text: RegExp) => ({ severity, text: expect.stringMatching(text) });
const setVariable = (session: Session, entry: string) =>
  session.edit(`-  vars: { fleet_role_enabled: true }\n+  vars: { fleet_role_enabled: true, ${entry} }\n`);

test('the severity rises with each machine that goes down', async () => {
  const session = await adopted();
  expect(await drift(session, 0)).toMatchObject(rated('none', /^Nothing to do/));
  turnOff(session, 'n5');
  expect(await drift(session, 0)).toMatchObject(rated('warning', /n5 does not answer SSH .* The agent is skipped/));
  expect(await session.run('status')).toContain('is healthy (1 warning)');
  turnOff(session, 'n3');
  expect(await drift(session, 1, withNode('n3', { ready: true }))).toMatchObject(
    rated('error', /^The server n3 does not answer SSH, but its Node is still Ready\. If .*move n3 n4 --lost/),
  );
  expect(await drift(session, 1, withNode('n3', { readinessSince: '2026-02-28T04:30:00Z' }))).toMatchObject({
    ...rated('degraded', /^The server n3 has been down for 31 hours\. The cluster has no fault tolerance left/),
    servers: ['n3'],
  });
  turnOff(session, 'n4');
  expect((await drift(session, 1)).text).toMatch(/n4 is unreachable.*repair-server.md#without-a-spare-agent/);
  turnOff(session, 'n2');
  expect(await drift(session, 1)).toMatchObject(rated('outage', /^The Kubernetes API is down/));
  turnOff(session, 'n1');
  expect(await drift(session, 1)).toMatchObject(rated('unknown', /^fleet-role could not check/));
});

test('a server that is down on a reachable host is to be repaired', async () => {
  const session = await adopted(false);
  const { state } = session;
  for (const broken of [stop(state, 'n2'), crashLoop(state, 'n2', 'server')]) {
    session.state = broken;
    expect(await drift(session, 1)).toMatchObject(rated('degraded', /^The server n2 is down(?!.*--lost)/));
  }
});

test('a move is drift from its commit until its apply', async () => {
  const session = await adopted();
  session.edit(MOVE);
  expect(await drift(session, 0)).toMatchObject({ severity: 'none' });
  session.commit();
  const confirmed = vi.fn(confirmModule.confirmDrift);
  vi.spyOn(confirmModule, 'confirmDrift').mockImplementation((...args) => confirmed(...args));
  expect(await drift(session, 1)).toMatchObject(
    rated(
      'error',
      /^\[not-applied] The move from n3 to n4 is committed, .* fleet-role apply The next apply may restart n4 and n3\. Message codes are explained in \S+$/,
    ),
  );
  expect(confirmed).toHaveBeenCalledOnce();
  await session.run('apply');
  expect(await drift(session, 0)).toMatchObject({ severity: 'none' });
  expect(await session.run('drift --ref HEAD~1')).toContain('Nothing to do');
});

test('a downgraded node and a pending rollout are the headline', async () => {
  const session = await adopted();
  setVariable(session, 'k3s_version: v1.33.6+k3s1');
  session.commit();
  expect(await drift(session, 0, withNode('n2', { version: 'v1.33.1+k3s1' }))).toMatchObject(
    rated('pending', /^k3s is not at the declared version on n2(?!.*Nothing to do).*fleet-role upgrade/),
  );
  session.state = withMachine(session.state, 'n4', { dialled: { host: 'n2', answered: false } });
  expect(await drift(session, 0)).toMatchObject(rated('pending', /^A rollout is pending on n4(?!.*Nothing to do)/));
});

describe('the replacement of a dead server', () => {
  test.each([true, false])('needs no force after a refused merge, and ends green (systemd: %s)', async (systemd) => {
    const session = await adopted(systemd);
    turnOff(session, 'n3');
    session.edit(MOVE);
    session.commit();
    for (const command of ['drift', 'apply', 'status'])
      expect(flat(await session.run(command, { exitCode: 1 }))).toContain('move n3 n4 --lost');
    setVariable(session, 'fleet_role_lost_hosts: [n3]');
    session.commit();
    expect(await session.run('status', { exitCode: 1 })).not.toMatch(/--force|--lost/);
    await session.run('apply');
    expect(await drift(session, 0)).toMatchObject(rated('warning', /n3 stays set up as a server/));
    expect(await session.run('status')).toContain('n3 has left etcd');
    turnOff(session, 'n2');
    expect((await drift(session, 1)).text).toContain('move n2 n5 --lost');
  });

  test('must pass preflight', async () => {
    const world = worldOf('SSSA', { systemd: true });
    turnOff(world, 'n3');
    const { problems } = await world.status({
      workloads: async () => ({ ...NO_WORKLOADS, runners: unknown('timeout') }),
    });
    expect(problems[0]?.message).toMatch(/n4 does not pass runner-selector: .*timeout.*without-a-spare-agent/);
  });

  test('is an eligible agent, unless that is cordoned', async () => {
    const session = await adopted();
    session.edit('-        n5:\n+        n5: { github_runner_cluster_voter_eligible: true }\n');
    session.commit();
    turnOff(session, 'n3');
    expect((await drift(session, 1)).text).toContain('move n3 n5 --lost');
    expect((await drift(session, 1, withNode('n5', { unschedulable: true }))).text).toContain('move n3 n4 --lost');
  });

  test.each([true, false])('is another agent for each server (systemd: %s)', async (systemd) => {
    const world = worldOf('SSSSSAA', { systemd });
    turnOff(world, 'n1', 'n2');
    const { problems } = await world.status();
    expect(problems.flatMap(({ remedy }) => remedy.fallback?.slice(1) ?? [])).toEqual([
      { kind: 'move', host: 'n1', to: 'n6', lost: true },
      { kind: 'apply' },
      { kind: 'move', host: 'n2', to: 'n7', lost: true },
      { kind: 'apply' },
    ]);
  });
});

test('a status and a drift check each simulate the apply of an edit once', async () => {
  const session = await adopted();
  session.edit(MOVE);
  session.commit();
  for (const command of ['status', 'drift']) {
    let results = [];
    const prepare = () => {
      ({ results } = vi.spyOn(simulateModule, 'planSteps').mock);
    };
    await session.run(command, { exitCode: 'any', prepare });
    const moves = results.filter(({ value }) => value.steps.some(({ action }) => action === 'remove-member'));
    expect(moves, command).toHaveLength(1);
  }
});
