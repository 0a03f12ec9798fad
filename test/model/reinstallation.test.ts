import { describe, expect, test } from 'vitest';
import * as events from './events.js';
import { machineOf, votersOf, withMachine } from './fleet.js';
import { withRoles } from './history.js';
import { worldOf } from './sequences.js';
import type { World } from './world.js';

const OLD = 'v1.34.7+k3s1';

describe('a server that was fenced and reinstalled', () => {
  async function reinstall(version: string, staleRoles = {}) {
    const world = worldOf('SSSA', { version: OLD });
    world.state = events.wipe(world.state, 'n3');
    await world.run({ kind: 'apply' });
    await world.commit({ ...world.inventory, version });
    world.state = events.playbook(world.state, withRoles(world.inventory, staleRoles), ['n3']);
    return world;
  }

  async function expectRejoinBlockedBy(world: World, check: string) {
    const voters = votersOf(world.state, 0);
    const { plan } = await world.run({ kind: 'rejoin', host: 'n3' });
    expect(plan.preflight.results.filter(({ effect }) => effect === 'blocks')).toMatchObject([{ code: check }]);
    expect(votersOf(world.state, 0)).toEqual(voters);
    expect(machineOf(world.state, 'n3').roleFile).toBe('nobody');
  }

  test('does not rejoin two minor releases ahead of the others', async () => {
    await expectRejoinBlockedBy(await reinstall('v1.36.4+k3s1'), 'version-skew');
  });

  test('is checked too if a stale clone has installed it as an agent', async () => {
    await expectRejoinBlockedBy(await reinstall('v1.36.4+k3s1', { n3: 'agent' }), 'version-skew');
  });

  test('rejoins only once its disk has space', async () => {
    const world = await reinstall(OLD);
    world.state = withMachine(world.state, 'n3', { isShortOfSpace: true });
    await expectRejoinBlockedBy(world, 'disk-space');
    world.state = withMachine(world.state, 'n3', { isShortOfSpace: false });
    expect((await world.run({ kind: 'rejoin', host: 'n3' })).succeeded).toBe(true);
  });
});

describe('if the playbook would bootstrap a second cluster on a host without k3s, drift and status withhold it', () => {
  async function expectNoInstallation(world: World, host: string) {
    expect(events.playbook(world.state, world.inventory, [host]).clusters).toHaveLength(2);
    const { notes, refusals } = await world.drift();
    const advice = [...notes, ...refusals, ...(await world.status()).problems];
    expect(advice.map(({ remedy }) => remedy?.actions[0])).not.toContainEqual({ kind: 'install', host });
    expect(advice.find(({ code }) => code === 'not-provisioned')?.remedy).toEqual({ actions: [{ kind: 'status' }] });
  }

  test('after a rejected edit has made that host the first server', async () => {
    const world = worldOf('SAA-');
    await world.commit(withRoles(world.inventory, { n4: 'agent' }));
    await world.commit(withRoles(world.inventory, { n1: 'agent', n2: 'server' }));
    await world.run({ kind: 'apply' });
    await world.commit(withRoles(world.inventory, { n2: 'agent', n4: 'server' }));
    await expectNoInstallation(world, 'n4');
  });

  test('on a branch that predates a move', async () => {
    const world = worldOf('SSSA');
    const before = world.history.head;
    await world.commit(withRoles(world.inventory, { n1: 'agent', n4: 'server' }));
    await world.run({ kind: 'apply' });
    world.state = events.wipe(world.state, 'n1');
    world.history.fallBehind(before, true);
    await expectNoInstallation(world, 'n1');
  });
});
