import { expect } from 'vitest';
import { hostKeyFailure, loginFailure } from '#adapters/hosts/ssh/failures.js';
import { powerOff } from '../../model/events.js';
import { blocks } from '../markdown.js';
import { minis, testPage, testSpecialCase, testTask } from './operator.js';

testPage('docs/guide/add-or-remove-nodes.md', async (operator, page) => {
  await operator.adopt();
  operator.addMachine('mini6');
  if (operator.isOnMacs) operator.session.edit(blocks('diff', page)[0]);
  else operator.declare('agent', 'mini6');
  await operator.commit();
  if (!operator.isOnGitHub) expect(await operator.apply({ fails: true })).toContain('[not-provisioned]');
  operator.install('mini6', { servers: minis(1, 2, 3), agents: minis(4, 5, 6) });
  operator.show('add', await operator.apply(), ['✔ Observed', 'Applied']);
  expect(operator.session.state.machines.mini6).toMatchObject({ roleFile: 'agent', guarded: true });
  await operator.expectRoles([1, 2, 3], [4, 5, 6]);

  operator.declare('deleted', 'mini5');
  operator.show('remove', await operator.commitAndApply(), ['✔ Observed', '✔ Drained']);
  expect(operator.session.state.nodes).not.toHaveProperty('mini5');
  await operator.expectRoles([1, 2, 3], [4, 6]);
});

testSpecialCase(
  'a server is removed in the edit that promotes an agent, and a dead agent is forgotten',
  async (operator) => {
    await operator.adopt();
    operator.declare('deleted', 'mini3');
    operator.declare('server', 'mini4');
    await operator.commitAndApply();
    await operator.expectRoles([1, 2, 4], [5]);

    operator.happen(powerOff, 'mini5');
    operator.declare('deleted', 'mini5');
    await operator.commitAndApply();
    expect(operator.session.state.nodes).not.toHaveProperty('mini5');
    expect(await operator.run('apply')).toContain('mini5');
    await operator.run('status');
    await operator.run('apply --force-unreachable');
    expect(await operator.run('apply')).not.toContain('mini5');
  },
);

testTask(
  'the check of a new host lists every step, and that of a new server asks for an agent in its title',
  async (operator) => {
    await operator.adopt();
    const { summary } = (await operator.github.propose('agent', () => operator.declare('agent', 'mini6'))).check;
    expect(summary).toMatch(/SSH access.*tailnet grant.*fleet-role init.*--limit mini6.*Then merge/s);
    expect(summary).toContain('mini6 may be drained and restarted once');
    expect(summary).not.toContain('Nothing restarts');

    const { title } = (
      await operator.github.propose('server', () => {
        operator.declare('server', 'mini6');
        operator.declare('agent', 'mini3');
      })
    ).check;
    expect(title).toMatch(/^First add mini6 as an agent in a separate pull request\./);
  },
  ['on Macs from GitHub'],
);

const REJECTIONS = {
  "the workflow's key": () => loginFailure('Permission denied (publickey).'),
  'its host key': () => hostKeyFailure('', 'mini6 ssh-ed25519 AAAA', false),
};

for (const [lacking, reject] of Object.entries(REJECTIONS)) {
  testTask(
    `the merge of a new host names init if the login fails for ${lacking}`,
    async (operator) => {
      await operator.adopt();
      operator.addMachine('mini6');
      operator.declare('agent', 'mini6');
      operator.install('mini6', { servers: minis(1, 2, 3), agents: minis(6) });
      const report = await operator.commitAndApply({
        distort: (observed) => ({ ...observed, hosts: new Map(observed.hosts).set('mini6', reject()) }),
      });
      expect(report).toMatch(/If mini6 is new or was reinstalled, run `fleet-role init`/);
      expect(report).not.toContain('when it is back');
    },
    ['on Macs from GitHub'],
  );
}

testTask('agents stay while the machine that replaces them has no k3s', async (operator) => {
  await operator.adopt();
  operator.addMachine('mini6');
  operator.declare('deleted', 'mini4', 'mini5');
  operator.declare('agent', 'mini6');
  const report = await operator.commitAndApply({ fails: true });
  expect(report.replace(/\s+/g, ' ')).toMatch(/Install k3s, or revert the edit.*only from commit/);
  expect(Object.keys(operator.session.state.nodes)).toEqual(minis(1, 2, 3, 4, 5));

  operator.install('mini6', { servers: minis(1, 2, 3), agents: minis(6) });
  await operator.run('apply');
  await operator.expectRoles([1, 2, 3], [6]);
});

testSpecialCase('an agent is reinstalled', async (operator) => {
  await operator.adopt();
  operator.wipe('mini5');
  const commit = operator.session.shell('git rev-parse --short=12 HEAD').trim();
  expect((await operator.run('apply', { fails: true })).replace(/\s+/g, ' ')).toContain(`only from commit ${commit}`);
  operator.install('mini5', { servers: minis(1, 2, 3), agents: minis(4, 5) });
  await operator.run('apply');
  await operator.expectRoles([1, 2, 3], [4, 5]);
});
