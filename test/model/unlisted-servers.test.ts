import { describe, expect, test } from 'vitest';
import * as events from './events.js';
import { hasQuorum, machineOf, quiesce, votersOf, withMachine } from './fleet.js';
import { withRoles } from './history.js';
import { followAdvice } from './operator.js';
import { worldOf } from './sequences.js';
import type { World } from './world.js';

const APPLY = { kind: 'apply' } as const;
const RESTORE = { kind: 'recover', host: 'n1', snapshot: 'backup' } as const;

describe('a restore from a clone that predates two new servers', () => {
  /** The last two machines become servers, and n1 then loses its datastore. */
  async function fallBehind(roles: string, systemd = true): Promise<World> {
    const world = worldOf(roles, { systemd });
    const [before, added] = [world.history.head, Object.keys(world.state.machines).slice(-2)];
    const as = (role) => withRoles(world.inventory, Object.fromEntries(added.map((name) => [name, role])));
    world.saveSnapshot('backup');
    await world.commit(as('agent'));
    world.state = events.playbook(world.state, world.inventory, added);
    await world.run(APPLY);
    await world.commit(as('server'));
    await world.run(APPLY);
    world.state = quiesce(events.loseDatastore(world.state, 'n1'));
    world.history.fallBehind(before, false);
    return world;
  }

  async function expectRefusal(world: World): Promise<void> {
    const { plan, effects } = await world.run({ ...RESTORE, forceUnreachable: true });
    expect([plan.refusals, effects]).toMatchObject([[{ code: 'has-quorum' }], []]);
    const { problems, quorum } = await world.status();
    expect([quorum, problems]).toMatchObject([null, [{ message: expect.stringContaining('cluster still works') }]]);
  }

  test.for([true, false])(
    'is refused, even with force, while an agent reaches the API (systemd: %s)',
    async (systemd) => {
      const world = await fallBehind('SA--', systemd);
      world.state = withMachine(world.state, 'n1', { join: '' });
      await expectRefusal(world);
    },
  );

  test("is refused without any agent, because the server's join URL answers", async () => {
    await expectRefusal(await fallBehind('S--'));
  });

  test('needs force if no node can be asked', async () => {
    const world = await fallBehind('S--', false);
    world.state = events.stop(world.state, 'n1');
    const { plan, effects } = await world.run(RESTORE);
    expect([plan.refusals, effects]).toMatchObject([[{ message: expect.stringContaining('Pull first') }], []]);
  });

  test('goes ahead once those servers are off', async () => {
    const world = await fallBehind('SA--');
    world.state = ['n3', 'n4'].reduce(events.powerOff, world.state);
    expect((await world.run(RESTORE)).succeeded).toBe(true);
    expect(world.state.clusters.filter((_, index) => hasQuorum(world.state, index))).toHaveLength(1);
  });
});

describe('a new host with the node name of a running server that the inventory lacks', () => {
  async function withNamesake(adopted: boolean): Promise<World> {
    const world = worldOf('SSSA-', { adopted });
    world.state = withMachine(world.state, 'n5', { hostname: 'n3', server: 'off', token: true });
    const nodeNames = { n5: 'n3' };
    expect(await world.commit({ ...withRoles(world.inventory, { n3: 'nobody', n5: 'server' }), nodeNames })).toBe(true);
    return world;
  }

  const SETUPS = {
    'is stopped': (state) => state,
    'tries to join': (state) => events.restart(withMachine(state, 'n5', { join: 'n1' }), 'n5', 'server'),
    'serves a cluster of its own': (state) => events.restart(state, 'n5', 'server'),
  };

  describe.for([true, false])('adopted: %s', (adopted) => {
    test.for(Object.keys(SETUPS))('is not rejoined in its place if it %s', async (setup) => {
      const world = await withNamesake(adopted);
      world.state = quiesce(SETUPS[setup](world.state));
      const voters = votersOf(world.state, 0);
      const { plan } = await world.run({ kind: 'rejoin', host: 'n5' });
      expect(votersOf(world.state, 0), world.story.join('\n')).toEqual(voters);
      // An apply record makes the edit a removal of n3, so that machine is contacted and reports the name itself.
      const cause = adopted ? 'n3 reports the node name n3' : 'another machine (n3) runs as node n3';
      expect(plan.refusals[0].message).toContain(cause);
      expect(world.state.nodes.n3.cordoned).toBe(false);
    });
  });

  test('is rejoined once that server is off', async () => {
    const world = await withNamesake(true);
    world.state = events.powerOff(world.state, 'n3');
    await world.run({ kind: 'rejoin', host: 'n5' });
    expect(machineOf(world.state, 'n5').server, world.story.join('\n')).toBe('runs');
  });
});

test('dead servers that have left the inventory are an error, although nothing ties them to their members', async () => {
  const world = worldOf('SSSSSA', { aliases: true, mesh: true });
  world.state = ['n4', 'n5'].reduce(events.powerOff, world.state);
  await world.commit(withRoles(world.inventory, { n4: 'nobody', n5: 'nobody' }));
  const { healthy, problems } = await world.status();
  expect([healthy, problems[0].message]).toEqual([false, expect.stringContaining('member box-n4 or box-n5')]);
  await followAdvice(world);
  expect(votersOf(world.state, 0)).toHaveLength(3);
});
