import { expect } from 'vitest';
import { powerOff } from '../../model/events.js';
import { minis, type Operator, testPage, testSpecialCase, testTask } from './operator.js';

// The tutorial's test covers an ordinary adoption.

testPage('docs/adopt.md', async (operator) => {
  await operator.adopt();
  const starts = () => Object.values(operator.session.state.machines).map(({ k3s }) => k3s?.starts);
  const before = starts();
  operator.replace('group_vars/all.yml', 'fleet_role_enabled: true', 'fleet_role_enabled: false');
  operator.show('off', await operator.commitAndApply(), ['✔ Observed', 'Stop'], ['Warnings']);
  expect((await operator.expectRoles([1, 2, 3], [4, 5])).match(/^\W*mini\d.* none( \|)?$/gm)).toHaveLength(5);
  expect(Object.values(operator.session.state.machines).map(({ roleFile }) => roleFile)).toEqual(Array(5).fill(null));
  expect(starts()).toEqual(before);
});

/** On GitHub, both commits of these cases go into one pull request. */
function commitFirstStep({ session, isOnGitHub }: Operator): void {
  if (isOnGitHub) session.shell('git switch -qc adoption');
  session.commit();
}

async function mergeRefused({ session, github }: Operator): Promise<void> {
  session.switchTo('main');
  await github.pullRequest('adoption');
  expect((await github.merge('adoption')).check.conclusion).toBe('failure');
}

testTask('the first apply replaces a dead server', async (operator) => {
  await operator.start();
  operator.happen(powerOff, 'mini2');
  await operator.init('--no-observe');
  commitFirstStep(operator);
  await operator.run('move mini2 mini4');
  operator.session.commit();
  if (operator.isOnGitHub) await mergeRefused(operator);
  await operator.run('apply --force-unreachable');
  await operator.expectRoles([1, 3, 4], [5]);
});

for (const servers of [2, 4])
  (servers === 4 ? testTask : testSpecialCase)(
    `${servers} servers are adopted as they are, and then become three`,
    async (operator) => {
      const hosts = minis(1, 2, 3, 4, 5);
      await operator.start({ servers });
      operator.declare('server', ...hosts.slice(0, servers));
      operator.declare('agent', ...hosts.slice(servers));
      if (operator.isOnMacs) expect(await operator.run('plan', { fails: true })).toMatch(/Errors\n- \[even-servers\]/);
      commitFirstStep(operator);
      await operator.init('--no-observe');
      operator.session.commit();
      if (operator.isOnGitHub) await mergeRefused(operator);
      expect(await operator.run('apply')).toMatch(
        operator.isOnGitHub ? /even-servers/ : /Warnings\n- \[even-servers\]/,
      );
      operator.allowServers(3);
      operator.declare(servers === 2 ? 'server' : 'agent', servers === 2 ? 'mini3' : 'mini4');
      await operator.commitAndApply();
      await operator.expectRoles([1, 2, 3], [4, 5]);
    },
  );
