import { describe, expect, test } from 'vitest';
import type { Hooks } from './clients.js';
import { exitsOnce, loseDatastore, restart } from './events.js';
import { machineOf, quiesce } from './fleet.js';
import { withRoles } from './history.js';
import { worldOf } from './sequences.js';
import { ahead, courseOf, failsAt, PATCH, upgradingWorld } from './upgrading-world.js';

/** The server n2 exits just before its first such step. */
function exitsAt(action: string): Hooks {
  let count = 0;
  return ahead(action, 'n2', (state) => (count++ === 0 ? restart(exitsOnce(state, 'n2'), 'n2', 'server') : state));
}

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

  test.each(['await-ready', 'settle', 'uncordon', 'await-workloads'])('if it comes as late as %s', async (action) => {
    const { merge } = upgradingWorld(systemd);
    const outcome = await merge(PATCH, exitsAt(action));
    expect([outcome.succeeded, courseOf(outcome)]).toEqual([true, 'snapshot n2 n3 n1 n4 n5']);
  });

  test('before a run that has failed for another reason judges the release', async () => {
    const { merge, running } = upgradingWorld(systemd);
    const outcome = await merge(PATCH, { ...exitsAt('uncordon'), ...failsAt('uncordon', 'n2') });
    expect([outcome.succeeded, courseOf(outcome), running()[1]]).toEqual([false, 'snapshot n2', PATCH]);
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
