import { expect } from 'vitest';
import { blocks } from '../markdown.js';
import { testPage, testSpecialCase } from './operator.js';

testPage('docs/guide/change-roles.md', async (operator, page) => {
  await operator.adopt();
  await operator.run('move mini3 mini4');
  operator.show('move', await operator.commitAndApply(), ['✔ Observed', 'Applied']);
  await operator.expectRoles([1, 2, 4], [3, 5]);
  operator.revert();
  await operator.commitAndApply();

  if (operator.isOnMacs) operator.session.edit(blocks('diff', page)[0]);
  else operator.declare('server', 'mini4', 'mini5');
  operator.show('five', await operator.run('plan'), ['Offline plan', '  ! mini4'], ['  etcd members']);
  await operator.commitAndApply();
  await operator.expectRoles([1, 2, 3, 4, 5], []);
});

testSpecialCase('the first server moves', async (operator) => {
  await operator.adopt();
  await operator.run('move mini1 mini4');
  const needsRollout = (await operator.commitAndApply()).includes('rollout');
  expect(needsRollout).toBe(!operator.isOnMacs);
  if (needsRollout) await operator.run('apply --rollout');
  expect(await operator.expectRoles([2, 3, 4], [1, 5])).not.toContain('rollout');

  operator.declare('server', 'mini1', 'mini5');
  operator.allowServers(5);
  expect(await operator.run('plan')).toContain('Promote mini1 and mini5 to server.');
});
