import { testPage } from './operator.js';

testPage('docs/trouble/backups.md', async (operator) => {
  await operator.adopt();
  const rewind = 'recover mini2 --snapshot etcd-snapshot-mini2-1772355600 --allow-rollback';
  operator.show('rewind', await operator.run(`${rewind} --dry-run`), ['Notes']);
  await operator.run(rewind);
  await operator.expectRoles([1, 2, 3], [4, 5]);
});
