import { describe, expect, test } from 'vitest';
import { minis, Operator } from '../../../docs/samples/operator.js';
import { exchangeAddresses } from '../../../model/wrong-hosts.js';

/** Under systemd, the nodes also have other names than their hosts, so nothing in the inventory points to a Node. */
async function onMesh(way: 'under systemd' | 'on Macs' = 'under systemd'): Promise<Operator> {
  const operator = new Operator(way);
  await operator.start();
  operator.session.state = { ...operator.session.state, hasAliases: !operator.isOnMacs, isOnMesh: true };
  await operator.session.adopt();
  return operator;
}

function commitMove(operator: Operator): void {
  operator.declare('agent', 'mini3');
  operator.declare('server', 'mini4');
  operator.session.commit();
}

const inOneLine = (screen: string): string => screen.replace(/\s+/g, ' ');

test.each([
  ['under systemd', 'The addresses of mini3 and mini4 seem to be exchanged'],
  ['on Macs', 'reports the node name mini4, which belongs to the host mini4'],
] as const)('exchanged addresses are refused until they are corrected, %s', async (way, cause) => {
  const operator = await onMesh(way);
  operator.session.shell('echo >notes.txt');
  operator.session.commit();
  operator.happen(exchangeAddresses, 'mini3', 'mini4');
  const { machines } = operator.session.state;
  for (const command of ['apply', 'status']) {
    const screen = inOneLine(await operator.run(command, { fails: true }));
    expect(screen.split(cause), screen).toHaveLength(2);
    expect(screen).toMatch(/correct ansible_host for both/i);
  }
  expect(operator.session.state.machines).toEqual(machines);

  operator.happen(exchangeAddresses, 'mini3', 'mini4');
  await operator.apply();
  await operator.expectRoles([1, 2, 3], [4, 5]);
});

test('declared node names confirm that the addresses are right', async () => {
  const operator = await onMesh();
  operator.happen(exchangeAddresses, 'mini3', 'mini4');
  operator.session.shell(`mkdir host_vars
    echo 'github_runner_cluster_node_name: box-mini4' >host_vars/mini3.yml
    echo 'github_runner_cluster_node_name: box-mini3' >host_vars/mini4.yml`);
  await operator.commitAndApply();
  await operator.expectRoles([1, 2, 4], [3, 5]);
});

describe('no addresses are suspected', () => {
  /** Both hosts have their new role when the run is cancelled, but the cluster has not recorded the commit. */
  async function interruptMove(): Promise<Operator> {
    const operator = await onMesh();
    commitMove(operator);
    const beforeStep = (state) => {
      if (state.machines.mini3.roleFile === 'agent') process.emit('SIGINT');
      return state;
    };
    await operator.session.run('apply', { beforeStep, exitCode: 'any' });
    expect(minis(3, 4).map((name) => operator.session.state.machines[name].roleFile)).toEqual(['agent', 'server']);
    expect(await operator.session.run('status', { exitCode: 'any' })).not.toContain('(the current commit)');
    return operator;
  }

  test('if an interrupted exchange of roles is resumed', async () => {
    const operator = await interruptMove();
    await operator.apply();
    await operator.expectRoles([1, 2, 4], [3, 5]);
  });

  test('if an interrupted exchange of roles is reverted', async () => {
    const operator = await interruptMove();
    operator.session.revert();
    await operator.apply();
    await operator.expectRoles([1, 2, 3], [4, 5]);
  });

  test('if a failed exchange of roles is rolled back, and retried', async () => {
    const operator = await onMesh();
    commitMove(operator);
    expect(await operator.apply({ fails: true, failing: 'remove-member' })).not.toContain('unknown-node');
    await operator.apply();
    await operator.expectRoles([1, 2, 4], [3, 5]);
  });

  test('if the commit before an exchange of roles is applied again', async () => {
    const operator = await onMesh();
    operator.session.shell('echo >notes.txt');
    operator.session.commit();
    commitMove(operator);
    await operator.apply();
    operator.session.switchTo('HEAD^');
    expect(await operator.apply({ fails: true })).not.toContain('unknown-node');
    await operator.run('apply --allow-rollback');
    await operator.expectRoles([1, 2, 3], [4, 5]);
  });

  test('if the base commit that the operator names has the exchange of roles already', async () => {
    const operator = await onMesh();
    commitMove(operator);
    expect(await operator.session.run('apply --base-ref HEAD', { exitCode: 'any' })).not.toContain('unknown-node');
  });

  test("if the collection's role controller has swapped two hosts", async () => {
    const operator = await onMesh();
    operator.session.shell(
      'mkdir -p group_vars; echo "github_runner_cluster_voter_eligible: true" >>group_vars/all.yml',
    );
    await operator.commitAndApply();
    // A run cannot tell this from a swap.
    operator.happen(exchangeAddresses, 'mini3', 'mini4');
    expect(await operator.apply({ fails: true })).toContain('[swapped]');
  });

  test('in a first adoption that exchanges roles', async () => {
    const operator = new Operator('under systemd');
    await operator.start();
    operator.session.state = { ...operator.session.state, hasAliases: true, isOnMesh: true };
    await operator.init('--no-observe');
    commitMove(operator);
    expect(await operator.session.run('apply', { exitCode: 'any' })).not.toContain('unknown-node');
  });
});
