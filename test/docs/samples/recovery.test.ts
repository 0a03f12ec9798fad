import { expect } from 'vitest';
import { loseDatastore, powerOff, reconnect, wipe } from '../../model/events.js';
import { read } from '../markdown.js';
import { minis, type Operator, testPage, testSpecialCase, testTask } from './operator.js';

const RECOVER = 'recover mini2 --force-unreachable';

async function loseQuorum(operator: Operator): Promise<void> {
  await operator.adopt();
  for (const name of minis(1, 3)) operator.happen(powerOff, name);
}

async function recover(operator: Operator): Promise<void> {
  await loseQuorum(operator);
  await operator.run(RECOVER);
}

/** Runs the moves that status prints. A check run words them as edits, so this reads the terminal's status. */
async function replaceLostServers(operator: Operator): Promise<void> {
  const status = await operator.session.run('status', { exitCode: 1 });
  for (const [, move] of status.matchAll(/^ +fleet-role (move .* --lost)$/gm)) await operator.run(move);
  await operator.commitAndApply();
}

/** Step 6. */
async function expectRecovered(operator: Operator, servers: readonly number[], agents: readonly number[]) {
  if ((await operator.expectRoles(servers, agents)).includes('rollout')) await operator.run('apply --rollout');
  const status = await operator.run('status');
  expect(status).toContain(`${operator.cluster} is healthy`);
  expect(status).toContain('3 of 3 voters healthy');
}

testPage('docs/trouble/recovery.md', async (operator) => {
  await loseQuorum(operator);
  const status = await operator.run('status', { fails: true });
  expect(status).toContain('fleet-role recover mini2');
  operator.show('status', status, ['- [unreachable]']);
  const plan = await operator.run(`${RECOVER} --dry-run`);
  expect(plan).toContain('data-loss');
  const prose = plan.replace(/\s+/g, ' ');
  expect(prose).toContain('Recovery is experimental');
  expect(prose).toContain('Every write that did not reach mini2 will be lost. Its etcd log was last written at');
  expect(prose).toContain('mini1, mini3 cannot be fenced, and may still be running behind a network partition.');
  expect(prose).toContain('etcd members afterwards: mini2.');
  await operator.run(RECOVER);
  await replaceLostServers(operator);
  operator.declare('deleted', 'mini1', 'mini3');
  operator.emptyLostHosts();
  await operator.commitAndApply();
  await operator.run('apply --force-unreachable');
  expect(await operator.run('apply')).not.toContain('mini1');
  await expectRecovered(operator, [2, 4, 5], []);
});

testSpecialCase('the lost servers are repaired', async (operator) => {
  await recover(operator);
  operator.happen(reconnect, 'mini1');
  await operator.run('rejoin mini1');
  expect(operator.session.state.machines.mini1.server).toBe('runs');
  operator.happen(reconnect, 'mini3');
  expect((await operator.run('apply')).includes('fleet-role apply --rollout')).toBe(!operator.isOnMacs);
  await expectRecovered(operator, [1, 2, 3], [4, 5]);
});

testSpecialCase('one lost server returns, and an agent replaces the other', async (operator) => {
  await recover(operator);
  operator.happen(reconnect, 'mini1');
  const screen = await operator.run('apply', { fails: true });
  expect(screen).toContain('Partly done');
  expect(screen).not.toContain('Blocked');
  await replaceLostServers(operator);
  await expectRecovered(operator, [1, 2, 4], [5]);
});

testSpecialCase('a recovered cluster shrinks to one server, and grows with new agents', async (operator) => {
  await recover(operator);
  operator.declare('deleted', 'mini1', 'mini3');
  if (operator.isOnMacs) {
    operator.declare('server', 'mini2');
    operator.declare('agent', 'mini4', 'mini5');
  }
  await operator.commitAndApply();
  operator.declare('agent', 'mini6', 'mini7');
  await operator.commit();
  for (const name of minis(6, 7)) {
    operator.addMachine(name);
    operator.install(name, { servers: ['mini2'], agents: [name] });
  }
  await operator.apply();
  operator.declare('server', 'mini6', 'mini7');
  await operator.commitAndApply();
  await expectRecovered(operator, [2, 6, 7], [4, 5]);
});

testTask(
  'the lost servers return with empty disks',
  async (operator) => {
    await recover(operator);
    for (const name of minis(1, 3)) {
      operator.happen(wipe, name);
      operator.happen(reconnect, name);
      expect(await operator.run('apply', { fails: true })).toContain('[not-provisioned]');
      operator.install(name, { servers: minis(1, 2, 3), agents: [] });
      await operator.run('apply', { fails: name === 'mini1' });
    }
    await expectRecovered(operator, [1, 2, 3], [4, 5]);
  },
  ['under systemd'],
);

testSpecialCase('the same steps restore a snapshot', async (operator) => {
  await loseQuorum(operator);
  operator.happen(loseDatastore, 'mini2');
  const [, command = ''] = /^fleet-role (recover .*--snapshot.*)/m.exec(read('docs/trouble/backups.md')) ?? [];
  await operator.run(command);
  await replaceLostServers(operator);
  await expectRecovered(operator, [2, 4, 5], []);
});

testTask(
  "an apply joins the other servers after k3s's own restore",
  async (operator) => {
    await operator.adopt();
    const clusters = operator.session.state.clusters.map((members) => members.filter(({ host }) => host === 'mini1'));
    for (const name of minis(2, 3)) operator.happen(loseDatastore, name);
    operator.session.state = { ...operator.session.state, clusters };
    await operator.run('apply');
    await expectRecovered(operator, [1, 2, 3], [4, 5]);
  },
  ['under systemd'],
);
