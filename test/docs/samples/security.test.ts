import { expect } from 'vitest';
import { testPage } from './operator.js';

testPage('docs/reference/security.md', async (operator) => {
  await operator.adopt();
  await operator.run('move mini3 mini4');
  await operator.commitAndApply();
  expect(await operator.run('status')).toContain('leftover-keys');
  operator.show('purge', await operator.run('purge-keys mini3'), ['1 step']);
  expect(await operator.run('status')).not.toContain('leftover-keys');
});
