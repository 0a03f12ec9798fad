import { expect, test } from 'vitest';
import * as events from './events.js';
import { machineOf, withMachine } from './fleet.js';
import { withRoles } from './history.js';
import { worldOf } from './sequences.js';

const APPLY = { kind: 'apply' } as const;

/** One edit removes both agents, and adds n6 and n7. n6 has joined. */
async function replaceAgents() {
  const world = worldOf('SSSAA--');
  await world.commit(withRoles(world.inventory, { n4: 'nobody', n5: 'nobody', n6: 'agent', n7: 'agent' }));
  world.state = events.playbook(world.state, world.inventory, ['n6']);
  const install = (state) => events.playbook(state, world.inventory, ['n7']);
  return { world, install };
}

const FAULTS = {
  'has no k3s': (state) => state,
  'is off': (state) => events.powerOff(state, 'n7'),
  'has joined and fallen asleep': (state, install) => withMachine(install(state), 'n7', { at: 'cut' }),
  'keeps exiting': (state, install) => install(events.crashLoop(state, 'n7', 'agent')),
};

test.for(Object.keys(FAULTS))('working agents stay while an added one %s', async (fault) => {
  const { world, install } = await replaceAgents();
  world.state = FAULTS[fault](world.state, install);
  const { succeeded, effects } = await world.run(APPLY);
  expect(succeeded).toBe(false);
  expect(effects.filter(({ step }) => step.action === 'drain' && step.host !== 'n7')).toEqual([]);

  world.state = install(events.repair(events.reconnect(world.state, 'n7'), 'n7'));
  expect((await world.run(APPLY)).succeeded).toBe(true);
  expect(Object.keys(world.state.nodes).sort()).toEqual(['n1', 'n2', 'n3', 'n6', 'n7']);
});

test('an added agent that is stopped starts before the others are drained, in the same run', async () => {
  const { world, install } = await replaceAgents();
  world.state = events.stop(install(world.state), 'n7');
  const { succeeded, effects } = await world.run(APPLY);
  const order = effects.map(({ step }) => `${step.action} ${step.host}`);
  expect(succeeded).toBe(true);
  expect(order.slice(0, order.indexOf('drain n4'))).toContain('await-ready n7');
});

test('an agent that is down leaves without waiting', async () => {
  const { world } = await replaceAgents();
  world.state = events.powerOff(world.state, 'n4');
  await world.run(APPLY);
  expect(['n4' in world.state.nodes, machineOf(world.state, 'n5').agent]).toEqual([false, 'runs']);
});
