import { expect } from 'vitest';
import { crashLoop, hangEngine, powerOff, repair, stop } from '../../model/events.js';
import { quiesce } from '../../model/fleet.js';
import { testPage, testSpecialCase } from './operator.js';

testPage('docs/trouble/troubleshooting.md', async (operator) => {
  await operator.adopt();
  operator.happen(stop, 'mini3');
  operator.show('stopped', await operator.run('status', { fails: true }), ['Message codes']);
  await operator.run('apply');
  await operator.run('status');

  operator.happen(crashLoop, 'mini4', 'server');
  await operator.run('move mini3 mini4');
  const failure = await operator.commitAndApply({ fails: true });
  operator.show('rollback', failure, ['✔ Observed', '✔ Stopped the k3s agent'], ['Notes', 'The promotion failed']);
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
