import { describe, expect, test } from 'vitest';
import { exitsOnce, loseDatastore } from './events.js';
import { machineOf, quiesce } from './fleet.js';
import { withRoles } from './history.js';
import { worldOf } from './sequences.js';
import { courseOf, PATCH, upgradingWorld } from './upgrading-world.js';

describe.each([
  ['Compose', false],
  ['systemd', true],
])('under %s, a single exit of k3s is waited out', (_, systemd) => {
  test.each(['SSSAA', 'SA'])('on every node of an upgrade of %s', async (roles) => {
    const { world, happen, merge, running } = upgradingWorld(systemd, roles);
    const names = [...roles].map((_, index) => `n${index + 1}`);
    happen(exitsOnce, ...names);
    const outcome = await merge(PATCH);
    expect([outcome.succeeded, outcome.failures]).toEqual([true, []]);
    expect(courseOf(outcome).split(' ').sort()).toEqual([...names, 'snapshot']);
    expect(running().slice(0, names.length)).toEqual(names.map(() => PATCH));
    expect(names.filter((name) => machineOf(world.state, name).singleExit)).toEqual([]);
  });

  test('in a promotion', async () => {
    const world = worldOf('SSSAA', { systemd });
    world.state = exitsOnce(world.state, 'n4');
    await world.commit(withRoles(world.inventory, { n3: 'agent', n4: 'server' }));
    expect(await world.run({ kind: 'apply' })).toMatchObject({ succeeded: true, failures: [] });
    expect(machineOf(world.state, 'n4')).toMatchObject({ server: 'runs', singleExit: undefined });
  });

  test('in a rejoin', async () => {
    const world = worldOf('SSSAA', { systemd });
    world.state = exitsOnce(quiesce(loseDatastore(world.state, 'n1')), 'n1');
    expect(await world.run({ kind: 'rejoin', host: 'n1' })).toMatchObject({ succeeded: true, failures: [] });
    expect(machineOf(world.state, 'n1')).toMatchObject({ server: 'runs', singleExit: undefined });
  });
});
