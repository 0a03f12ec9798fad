import { describe, expect, test } from 'vitest';
import * as events from './events.js';
import { machineOf, votersOf, withMachine } from './fleet.js';
import { withRoles } from './history.js';
import { followAdvice } from './operator.js';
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
  async function expectNoInstallation(world: World, host: string, kind = 'status') {
    expect(events.playbook(world.state, world.inventory, [host]).clusters).toHaveLength(2);
    const { notes, refusals } = await world.drift();
    const advice = [...notes, ...refusals, ...(await world.status()).problems];
    expect(advice.map(({ remedy }) => remedy?.actions[0])).not.toContainEqual({ kind: 'install', host });
    expect(advice.find(({ code }) => code === 'not-provisioned')?.remedy).toEqual({ actions: [{ kind }] });
    return notes;
  }

  test('after a rejected edit has made that host the first server', async () => {
    const world = worldOf('SAA-');
    await world.commit(withRoles(world.inventory, { n4: 'agent' }));
    await world.commit(withRoles(world.inventory, { n1: 'agent', n2: 'server' }));
    await world.run({ kind: 'apply' });
    // That apply has guarded n4, so only a new disk leaves it open.
    world.state = events.wipe(world.state, 'n4');
    await world.commit(withRoles(world.inventory, { n2: 'agent', n4: 'server' }));
    const [cause] = await expectNoInstallation(world, 'n4', 'manual');
    expect(cause.message).toContain('n4 is a new host and would be the first server');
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

describe('a wiped agent that was once the first server', () => {
  async function wipeFormerServer(options = {}) {
    const world = worldOf('SSSA', options);
    const before = world.inventory;
    await world.commit(withRoles(world.inventory, { n1: 'agent', n4: 'server' }));
    await world.run({ kind: 'apply' });
    world.state = events.wipe(world.state, 'n1');
    const adviceOf = async () => (await world.status()).problems.find(({ code }) => code === 'not-provisioned');
    return { world, before, adviceOf };
  }

  test('is guarded before status advises its installation, so an old clone starts no second cluster', async () => {
    const { world, before, adviceOf } = await wipeFormerServer();
    expect((await adviceOf()).remedy.actions).toEqual([{ kind: 'apply' }]);
    const { plan } = await world.run({ kind: 'apply' });
    expect(plan.refusals[0].remedy.actions).toEqual([{ kind: 'install', host: 'n1' }]);
    expect(events.playbook(world.state, before, ['n1']).clusters).toHaveLength(1);

    world.state = events.playbook(world.state, before, ['n1']);
    await followAdvice(world);
    expect(machineOf(world.state, 'n1').agent).toBe('runs');
  });

  test('is installed from a named commit', async () => {
    const { world, adviceOf } = await wipeFormerServer();
    await world.run({ kind: 'apply' });
    expect((await adviceOf()).message).toContain(`only from commit ${world.history.head.slice(0, 12)}`);
  });
});

test('before the adoption, a wiped agent is not written to, and the advice names the commit', async () => {
  const world = worldOf('SSSA', { adopted: false });
  world.state = events.wipe(world.state, 'n4');
  const { message, remedy } = (await world.status()).problems.find(({ code }) => code === 'not-provisioned');
  expect(remedy.actions).toEqual([{ kind: 'install', host: 'n4' }]);
  expect(message).toContain(`only from commit ${world.history.head.slice(0, 12)}`);
});

test('a wiped agent is guarded although a failed check blocks a promotion, as the plan says', async () => {
  const world = worldOf('SSSAA', { version: 'v1.35.4+k3s1' });
  const k3s = { installed: OLD, running: OLD, starts: 1 };
  world.state = events.wipe(withMachine(world.state, 'n4', { k3s }), 'n5');
  await world.commit(withRoles(world.inventory, { n3: 'agent', n4: 'server' }));
  const { plan } = await world.run({ kind: 'apply' });
  expect(plan.refusals.map(({ code }) => code)).toContain('preflight');
  expect(machineOf(world.state, 'n5').roleFile).toBe('agent');
});
