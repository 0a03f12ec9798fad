import { expect, test } from 'vitest';
import * as events from './events.js';
import { quiesce } from './fleet.js';
import { withRoles } from './history.js';
import { followAdvice } from './operator.js';
import { worldOf } from './sequences.js';
import * as wrong from './wrong-hosts.js';

// Two problems at once. The first fix on the screen must be one that can be followed now.

const errorsOf = ({ problems }) => problems.filter(({ severity }) => severity === 'error').map(({ code }) => code);

test('a stopped voter comes before the rejoin of another server', async () => {
  const world = worldOf('SSSSS', { adopted: false });
  world.state = quiesce(events.stop(events.loseDatastore(world.state, 'n2'), 'n3'));
  expect(errorsOf(await world.status())).toEqual(['not-running', 'needs-rejoin']);
  expect((await world.drift()).refusals.at(-1)).toMatchObject({ code: 'needs-rejoin' });
  await followAdvice(world, { startsWithDrift: true });
});

test('an old branch does not hide a server that runs under another name', async () => {
  const world = worldOf('SSSA');
  const old = world.history.head;
  await world.commit(world.inventory);
  await world.run({ kind: 'apply' });
  world.history.fallBehind(old, true);
  world.state = quiesce(events.restart(wrong.rename(world.state, 'n1'), 'n1', 'server'));
  const status = await world.status();
  expect(status).toMatchObject({ healthy: false, lastApplied: { relation: 'behind' } });
  expect(errorsOf(status)).toContain('untrusted-members');
});

test('a recovery that meets a node which is taken out is ended before the uncordon', async () => {
  const world = worldOf('SSSA-');
  await world.run({ kind: 'drain', host: 'n4' });
  world.state = quiesce(events.stop(world.state, 'n4'));
  await world.commit(withRoles(world.inventory, { n4: 'server', n5: 'server' }));
  world.state = quiesce(events.loseDatastore(events.loseDatastore(world.state, 'n1'), 'n2'));
  const { plan } = await world.run({ kind: 'recover', host: 'n3' });
  expect(plan.refusals[0]).toMatchObject({
    code: 'taken-out',
    remedy: { actions: [{ kind: 'recover', abandon: true }, { kind: 'status' }] },
  });
});

test('a half-finished rejoin advises the uncordon that the next apply needs', async () => {
  const world = worldOf('SSSSSAA');
  await world.run({ kind: 'drain', host: 'n3' });
  world.state = events.loseDatastore(events.wipe(world.state, 'n2'), 'n3');
  await world.commit(withRoles(world.inventory, { n2: 'nobody', n5: 'agent', n6: 'server', n7: 'server' }));
  const { plan } = await world.run({ kind: 'rejoin', host: 'n3' });
  expect(plan.refusals).toMatchObject([
    { code: 'unhealthy-voter', remedy: { actions: [{ kind: 'uncordon', host: 'n3' }] } },
  ]);
  await followAdvice(world);
});

test('a half-finished rejoin advises an apply that nothing blocks', async () => {
  const world = worldOf('SSSSSA');
  world.state = events.loseDatastore(events.wipe(world.state, 'n2'), 'n3');
  await world.commit(withRoles(world.inventory, { n2: 'nobody', n6: 'server' }));
  const { plan } = await world.run({ kind: 'rejoin', host: 'n3' });
  expect(plan.refusals).toMatchObject([{ code: 'unhealthy-voter', remedy: { actions: [{ kind: 'apply' }] } }]);
  await followAdvice(world);
});
