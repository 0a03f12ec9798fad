import { expect } from 'vitest';
import { crashLoop, hangEngine, powerOff, repair, stop } from '../../model/events.js';
import { quiesce } from '../../model/fleet.js';
import { blocks, sectionOf } from '../markdown.js';
import { testPage, testSpecialCase, testTask } from './operator.js';

testPage('docs/trouble/troubleshooting.md', async (operator) => {
  await operator.adopt();
  operator.happen(stop, 'mini3');
  operator.show('stopped', await operator.run('status', { fails: true }), ['Message codes']);
  await operator.run('apply');
  await operator.run('status');

  operator.happen(crashLoop, 'mini4', 'server');
  await operator.run('move mini3 mini4');
  const failure = await operator.commitAndApply({ fails: true });
  expect(failure).toContain('The promotion failed on mini4, which is back in service.');
  operator.revert();
  await operator.commitAndApply();
  await operator.expectRoles([1, 2, 3], [4, 5]);

  operator.happen(repair, 'mini4');
  await operator.run('move mini3 mini4');
  await operator.commitAndApply({ fails: true, failing: 'start-service' });
  await operator.run('apply');
  await operator.expectRoles([1, 2, 4], [3, 5]);
});

testSpecialCase('status gives the commands for a crashing k3s and a hung Docker engine', async (operator) => {
  await operator.adopt();
  operator.happen(crashLoop, 'mini3', 'server');
  operator.happen(quiesce);
  expect(await operator.run('status', { fails: true })).toContain(operator.isOnMacs ? 'logs --tail' : 'journalctl');
  operator.happen(repair, 'mini3');
  await operator.run('status');
  if (!operator.isOnMacs) return;
  operator.happen(hangEngine, 'mini2');
  expect(await operator.run('status', { fails: true })).toContain('colima restart');
});

testSpecialCase('a move is refused while another server is down, with one piece of advice', async (operator) => {
  await operator.adopt();
  await operator.run('move mini3 mini4');
  operator.happen(powerOff, 'mini2');
  operator.happen(quiesce);
  const before = operator.session.state;
  expect((await operator.commitAndApply({ fails: true })).match(/Wake\s+or\s+reconnect/g)).toHaveLength(1);
  expect(operator.session.state).toEqual(before);
});

// test/model/keep-what-works.ts takes the same steps after random faults.
testTask('the example of "Keep what works" leaves a healthy cluster', async (operator) => {
  await operator.adopt();
  operator.happen(crashLoop, 'mini2', 'server');
  operator.happen(crashLoop, 'mini5', 'agent');
  operator.happen(quiesce);
  operator.happen(({ nodes: { mini5: _, ...nodes }, ...state }) => ({ ...state, nodes }));
  const status = await operator.run('status', { fails: true });
  expect(status).toContain('2 of 3 voters healthy');
  expect(status).toContain('troubleshooting.md');

  for (const name of ['mini2', 'mini5']) operator.happen(powerOff, name);
  operator.happen(quiesce);
  if (operator.isOnMacs) {
    operator.session.edit(blocks('diff', sectionOf('docs/trouble/troubleshooting.md', 'Keep what works'))[0]);
  } else {
    operator.declare('server', 'mini4');
    operator.declare('agent', 'mini2');
    operator.declare('deleted', 'mini5');
  }
  await operator.commit();
  if (operator.isOnGitHub) await operator.apply({ fails: true });
  await operator.run('apply --force-unreachable');

  expect(await operator.expectRoles([1, 3, 4], [])).toContain('3 of 3 voters healthy');
  expect(operator.session.state.machines.mini2.data).not.toBeNull();
});
