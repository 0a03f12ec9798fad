import { expect, test } from 'vitest';
import * as events from './events.js';
import { machineOf, quiesce } from './fleet.js';
import { followAdvice } from './operator.js';
import { worldOf } from './sequences.js';

test.for([
  ['read-only disk', true],
  ['broken engine', false],
] as const)('a rejoin passes over an agent with a %s that joins through its server', async ([death, systemd]) => {
  const world = worldOf('SSSAA', { systemd });
  world.state = quiesce(events.die(events.loseDatastore(world.state, 'n1'), 'n5', death));
  const { succeeded, failures, plan } = await world.run({ kind: 'rejoin', host: 'n1' });
  expect({ succeeded, failures, refusals: plan.refusals }).toEqual({ succeeded: true, failures: [], refusals: [] });
  expect(machineOf(world.state, 'n1')).toMatchObject({ server: 'runs', data: { cluster: 0 } });
  expect(plan.steps.map(({ host }) => host)).not.toContain('n5');
  expect(plan.notes.flatMap(({ hosts }) => hosts)).toContain('n5');
  await followAdvice(world);
});
