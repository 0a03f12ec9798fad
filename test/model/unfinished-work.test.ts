import { expect, test } from 'vitest';
import { startEngine, stopEngine } from './events.js';
import { withRoles } from './history.js';
import { killedAt } from './recover.js';
import { worldOf } from './sequences.js';

// Work counts as finished exactly if it is. While the servers' guards await a rollout, no apply records its commit.

const BEFORE_ROLLOUT = { systemd: false, guarded: false };

test('abandoning a recovery names the repair of a host that keeps its marker, and succeeds after it', async () => {
  const world = worldOf('SSSA', { systemd: false });
  const abandon = () => world.run({ kind: 'recover', host: 'n1', abandon: true });
  world.saveSnapshot('nightly');
  await world.run({ kind: 'recover', host: 'n1', snapshot: 'nightly', allowRollback: true }, killedAt('write-role'));
  world.state = stopEngine(world.state, 'n3');
  expect(await abandon()).toMatchObject({
    succeeded: false,
    plan: { refusals: [{ remedy: { actions: [{ kind: 'start-engine', host: 'n3' }] } }] },
  });
  world.state = startEngine(world.state, 'n3');
  expect((await abandon()).succeeded).toBe(true);
  expect((await world.status()).healthy).toBe(true);
});

test('drift advises continuing an interrupted upgrade whose commit is not on record', async () => {
  const world = worldOf('SSSA', { ...BEFORE_ROLLOUT, version: 'v1.34.7+k3s1' });
  await world.commit({ ...world.inventory, version: 'v1.35.4+k3s1' });
  await world.run({ kind: 'apply' }, killedAt('await-workloads'));
  const { remedy } = (await world.drift()).notes.find(({ code }) => code === 'maintenance-pending');
  expect(remedy.actions).toEqual([{ kind: 'maintenance', mode: 'upgrade' }]);
  expect((await world.run(remedy.actions[0])).succeeded).toBe(true);
});

test('after a finished move, drift and status advise the postponed rollout instead of another apply', async () => {
  const world = worldOf('SSSAA', BEFORE_ROLLOUT);
  await world.commit(withRoles(world.inventory, { n3: 'agent', n4: 'server' }));
  expect((await world.run({ kind: 'apply' })).succeeded).toBe(true);
  for (const advice of [(await world.drift()).notes, (await world.status()).problems]) {
    const applies = advice.flatMap(({ remedy }) => remedy?.actions ?? []).filter(({ kind }) => kind === 'apply');
    expect(applies).toEqual([{ kind: 'apply', rollout: true }]);
  }
  await world.run({ kind: 'apply', rollout: true });
  expect(world.appliedCommit).toBe(world.history.head);
});
