import { expect, test } from 'vitest';
import { die, powerOff, stopEngine } from '../../../model/events.js';
import { adopted, flat } from '../five-hosts.js';

test.each([
  ['broken engine', 'Start Docker there (if n5 is beyond repair, power it off instead): '],
  ['read-only disk', '/etc has turned read-only. Only if n5 is beyond repair, power it off and run this again.'],
])('an agent with a %s is removed by following the advice', async (death, advice) => {
  const session = await adopted(death === 'read-only disk');
  session.state = die(session.state, 'n5', death);
  for (const command of ['status', 'drift'])
    expect(flat(await session.run(command, { exitCode: 1 }))).toContain(advice);
  session.edit('-        n5:\n');
  session.commit();
  expect(flat(await session.run('apply', { exitCode: 1 }))).toContain(advice);
  session.state = powerOff(session.state, 'n5');
  await session.run('apply');
  expect(Object.keys(session.state.nodes).sort()).toEqual(['n1', 'n2', 'n3', 'n4']);
});

test('no host is offered that advice while the API cannot show whether it has a member', async () => {
  const session = await adopted(false);
  session.state = ['n1', 'n2', 'n5'].reduce(stopEngine, session.state);
  const screen = flat(await session.run('status', { exitCode: 1 }));
  expect(screen).toContain('The Docker engine on n5');
  expect(screen).not.toContain('power it off instead');
});
