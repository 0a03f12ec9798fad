import { expect } from 'vitest';
import { onSqlite, restart, stop, undoMigration } from '../../model/events.js';
import { quiesce, withMachine } from '../../model/fleet.js';
import { type Operator, testSpecialCase, testTask } from './operator.js';

async function adoptOneServer(operator: Operator, datastore: 'sqlite' | 'etcd'): Promise<void> {
  await operator.start({ servers: 1, hosts: 3, variables: `    github_runner_cluster_datastore: ${datastore}\n` });
  if (datastore === 'sqlite') operator.happen(onSqlite, 'mini1');
  await operator.session.adopt();
}

function declareThreeServers(operator: Operator): void {
  operator.declare('server', 'mini2', 'mini3');
  operator.allowServers(3);
  operator.replace('inventory.yml', 'sqlite', 'etcd');
}

testTask('one server on SQLite grows to three, and shrinks to another one', async (operator) => {
  await adoptOneServer(operator, 'sqlite');
  declareThreeServers(operator);
  expect((await operator.run('plan')).replace(/\s+/g, ' ')).toContain('can miss changes until you restart them');
  const report = await operator.commitAndApply();
  expect(report).toMatch(operator.isOnGitHub ? /^Next: .*`mode: restart`/m : /\n {4}fleet-role restart$/);
  await operator.run('restart');
  await operator.expectRoles([1, 2, 3], []);

  operator.declare('agent', 'mini1', 'mini3');
  operator.allowServers(1);
  const plan = await operator.run('plan');
  expect(plan).toContain('[tolerance-lowered]');
  expect(plan).toContain('[bootstrap-moved]');
  await operator.commitAndApply();
  await operator.expectRoles([2], [1, 3]);
});

testTask('after a failed migration, the way back is all that the report advises', async (operator) => {
  await adoptOneServer(operator, 'sqlite');
  operator.happen(withMachine, 'mini1', { migrationFault: 'serves nothing' });
  declareThreeServers(operator);
  const report = await operator.commitAndApply({ fails: true });
  expect(report.match(/mv etcd/g)).toHaveLength(1);
  expect(report).not.toMatch(/To retry|revert its commit/);
});

testTask('after the way back from a failed migration, a revert keeps the cluster on SQLite', async (operator) => {
  await adoptOneServer(operator, 'sqlite');
  operator.happen(withMachine, 'mini1', { migrationFault: 'keeps exiting' });
  declareThreeServers(operator);
  await operator.commitAndApply({ fails: true });
  operator.happen((state) => quiesce(restart(undoMigration(stop(state, 'mini1'), 'mini1'), 'mini1', 'server')));
  operator.revert();
  await operator.commitAndApply();
  expect(operator.session.state.nodes.mini1.cordoned).toBe(false);
  expect(await operator.run('status')).toContain('SQLite');
});

testTask('after the only server is wiped, the advice is a restore rather than a repair', async (operator) => {
  await adoptOneServer(operator, 'etcd');
  operator.wipe('mini1');
  for (const command of ['status', 'apply']) {
    const report = (await operator.run(command, { fails: true })).replace(/\s+/g, ' ');
    expect(report).toContain('from a snapshot');
    expect(report).not.toContain('Fix that first');
  }
});

testSpecialCase('the only server moves in one commit on etcd', async (operator) => {
  await adoptOneServer(operator, 'etcd');
  await operator.run('move mini1 mini2');
  await operator.commitAndApply();
  await operator.expectRoles([2], [1, 3]);
});
