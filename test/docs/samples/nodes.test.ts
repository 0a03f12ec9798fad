import { expect } from 'vitest';
import { powerOff } from '../../model/events.js';
import { minis, testPage, testSpecialCase } from './operator.js';

testPage('docs/nodes.md', async (operator, page) => {
  await operator.adopt();
  operator.addMachine('mini6');
  const [, addition = ''] = /^ {3}```diff\n(.*?)^ {3}```/ms.exec(page) ?? [];
  if (operator.isOnMacs) operator.session.edit(addition.replace(/^ {3}/gm, ''));
  else operator.declare('agent', 'mini6');
  await operator.commit();
  if (!operator.isOnGitHub) expect(await operator.apply({ fails: true })).toContain('[not-provisioned]');
  operator.install('mini6', { servers: minis(1, 2, 3), agents: minis(4, 5, 6) });
  operator.show('add', await operator.apply(), ['Apply this', 'Applied']);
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
