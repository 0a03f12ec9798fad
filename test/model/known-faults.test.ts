import { expect, test } from 'vitest';
import * as events from './events.js';
import { quiesce } from './fleet.js';
import { withRoles } from './history.js';
import { findKnownFault, KNOWN_FAULTS } from './known-faults.js';
import { followAdvice } from './operator.js';
import { worldOf } from './sequences.js';
import type { World } from './world.js';
import { exchangeAddresses, leaveForeignFiles } from './wrong-hosts.js';

// Expected failures. Each test asserts the wrong outcome itself, because `test.fails` would also accept a broken set-up.
// When one turns red because its fault is fixed, assert the right outcome, and move it to the tests of that subject.

const [OLD, PATCH] = ['34.7', '34.8'].map((each) => `v1.${each}+k3s1`);
const APPLY = { kind: 'apply' } as const;

const CAUSES: Record<keyof typeof KNOWN_FAULTS, () => Promise<World>> = {
  'no advice replaces a crashing release on a node that no upgrade is working on': async () => {
    const world = worldOf('SSSA-', { version: OLD });
    await world.commit({ ...withRoles(world.inventory, { n5: 'agent' }), version: PATCH });
    world.state = events.playbook({ ...world.state, brokenRelease: PATCH }, world.inventory, ['n5']);
    await world.commit({ ...world.inventory, version: OLD });
    return world;
  },
  "the only advice for another recovery's files is to delete them, even from a read-only disk": async () => {
    const world = worldOf('SSSA');
    world.state = events.die(leaveForeignFiles(world.state, 'n4', false), 'n4', 'read-only disk');
    return world;
  },
  'a half-finished rejoin advises an apply that a taken-out server blocks': async () => {
    const world = worldOf('SSSSSAA');
    await world.run({ kind: 'drain', host: 'n3' });
    world.state = events.loseDatastore(events.wipe(world.state, 'n2'), 'n3');
    await world.commit(withRoles(world.inventory, { n2: 'nobody', n5: 'agent', n6: 'server', n7: 'server' }));
    await world.run({ kind: 'rejoin', host: 'n3' });
    return world;
  },
};

test.for(Object.keys(KNOWN_FAULTS))('expected failure: %s', async (name) => {
  const world = await CAUSES[name]();
  const violation = await followAdvice(world).catch((error) => error);
  expect(violation && findKnownFault(violation, world.state), world.story.join('\n')).toBe(name);
  expect(findKnownFault(violation, world.image)).toBeUndefined();
});

// The rewind should be refused before it stops a server.
test('expected failure: a rewind fails half way if two servers on a mesh have exchanged their SSH addresses', async () => {
  const world = worldOf('SSSA', { mesh: true });
  world.saveSnapshot('nightly');
  world.state = exchangeAddresses(world.state, 'n1', 'n2');
  await world.run(APPLY);
  const rewind = world.run({ kind: 'recover', host: 'n1', snapshot: 'nightly', allowRollback: true });
  await expect(rewind).rejects.toThrow('harm: a rewind leaves n1 out of service');
});

// The rewind should be refused before it stops a server, or else finish.
test('expected failure: a rewind stops half way if the readiness probe of one server keeps timing out', async () => {
  const world = worldOf('SSSA');
  world.saveSnapshot('nightly');
  world.slow = { machine: 'n1', lasts: Infinity };
  const rewind = world.run({ kind: 'recover', host: 'n2', snapshot: 'nightly', allowRollback: true });
  await expect(rewind).rejects.toThrow('harm: a rewind leaves n3 out of service');
});

// The rejoin should pass over that agent, or be refused with its repair.
test('expected failure: a rejoin fails at the join URL of an agent with a read-only disk', async () => {
  const world = worldOf('SSSAA');
  world.state = quiesce(events.die(events.loseDatastore(world.state, 'n1'), 'n5', 'read-only disk'));
  const { failures } = await world.run({ kind: 'rejoin', host: 'n1' });
  expect(failures).toMatchObject([{ step: { action: 'write-join-url', host: 'n5' } }]);
});
