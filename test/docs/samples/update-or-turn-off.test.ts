import { expect } from 'vitest';
import { testPage } from './operator.js';

testPage('docs/guide/update-or-turn-off.md', async (operator) => {
  await operator.adopt();
  const starts = () => Object.values(operator.session.state.machines).map(({ k3s }) => k3s?.starts);
  const before = starts();
  operator.replace('group_vars/all.yml', 'fleet_role_enabled: true', 'fleet_role_enabled: false');
  operator.show('off', await operator.commitAndApply(), ['✔ Observed', 'Stop'], ['Warnings']);
  expect((await operator.expectRoles([1, 2, 3], [4, 5])).match(/^\W*mini\d.* none( \|)?$/gm)).toHaveLength(5);
  expect(Object.values(operator.session.state.machines).map(({ roleFile }) => roleFile)).toEqual(Array(5).fill(null));
  expect(starts()).toEqual(before);
});
