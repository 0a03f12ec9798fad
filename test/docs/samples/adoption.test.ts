import { expect } from 'vitest';
import { powerOff, reconnect, stop } from '../../model/events.js';
import { minis, testSpecialCase, testTask } from './operator.js';

// The tutorial's test covers an ordinary adoption.

testTask('fleet-role is turned off although a server is dead', async (operator) => {
  await operator.adopt();
  operator.happen(powerOff, 'mini3');
  const before = operator.session.state;
  operator.replace('group_vars/all.yml', 'fleet_role_enabled: true', 'fleet_role_enabled: false');
  expect(await operator.commitAndApply({ fails: true })).toMatch(/force[-_]unreachable/);
  expect(await operator.run('status', { fails: true })).not.toContain('--lost');
  expect(operator.session.state).toEqual(before);
  expect(await operator.run('apply --force-unreachable')).toMatch(/Warning(: |s\n- \[unreachable] )mini3 is left out/);
  const roleFiles = Object.values(operator.session.state.machines).map(({ roleFile }) => roleFile);
  expect(roleFiles).toEqual([null, null, 'server', null, null]);
  expect(await operator.run('apply')).toContain('Nothing to do');
});

testTask('the first apply replaces a dead server', async (operator) => {
  await operator.start();
  operator.happen(powerOff, 'mini1');
  await operator.init('--no-observe');
  expect(await operator.run('move mini1 mini4 --lost')).toContain('mini1 has no guards');
  expect(await operator.commitAndApply()).toContain('mini1 has no guards');
  await operator.expectRoles([2, 3, 4], [5]);
  operator.happen(stop, 'mini1');
  operator.happen(reconnect, 'mini1');
  await operator.run('apply');
  await operator.expectRoles([2, 3, 4], [1, 5]);
});

for (const servers of [2, 4])
  (servers === 4 ? testTask : testSpecialCase)(
    `${servers} servers are adopted as they are, and then become three`,
    async (operator) => {
      const hosts = minis(1, 2, 3, 4, 5);
      await operator.start({ servers });
      operator.declare('server', ...hosts.slice(0, servers));
      operator.declare('agent', ...hosts.slice(servers));
      expect(await operator.run('plan')).toMatch(/Warnings\n- \[even-servers\]/);
      await operator.init();
      expect(await operator.commitAndApply()).toMatch(
        operator.isOnGitHub ? /even-servers/ : /Warnings\n- \[even-servers\]/,
      );
      operator.allowServers(3);
      operator.declare(servers === 2 ? 'server' : 'agent', servers === 2 ? 'mini3' : 'mini4');
      await operator.commitAndApply();
      await operator.expectRoles([1, 2, 3], [4, 5]);
    },
  );
