import { expect } from 'vitest';
import { powerOff, reconnect, repair } from '../../model/events.js';
import { withMachine } from '../../model/fleet.js';
import { testPage } from './operator.js';

testPage('docs/guide/reboot-or-restart.md', async (operator) => {
  await operator.adopt();
  const isCordoned = (name: string) => Boolean(operator.session.state.nodes[name]?.cordoned);
  operator.show('drain', await operator.run('drain mini2'), ['✔ Observed', 'Done']);
  expect(isCordoned('mini2')).toBe(true);
  await operator.run('drain mini3', { fails: true });
  operator.happen(powerOff, 'mini2');
  expect(await operator.run('apply', { fails: true })).toContain('taken-out');
  operator.happen(reconnect, 'mini2');
  operator.show('uncordon', await operator.run('uncordon mini2'), ['✔ Observed', 'Done']);
  expect(isCordoned('mini2')).toBe(false);

  const starts = () => Object.values(operator.session.state.machines).map(({ k3s }) => k3s?.starts);
  const before = starts();
  operator.show('restart', await operator.run('restart --dry-run'), ['This run has']);
  await operator.run('restart', {
    fails: true,
    beforeStep: (state, { action, host }) =>
      action === 'restart-service' && host === 'mini4' ? withMachine(state, host, { crashes: 'agent' }) : state,
  });
  expect(isCordoned('mini4')).toBe(true);
  operator.happen(repair, 'mini4');
  await operator.run('restart');
  expect(starts()).toEqual(before.map((count, index) => (index === 3 ? expect.any(Number) : count + 1)));
  await operator.expectRoles([1, 2, 3], [4, 5]);
});
