import { expect, test, vi } from 'vitest';
import { minis } from '../../docs/samples/operator.js';
import { powerOff, reconnect } from '../../model/events.js';
import { withMachine } from '../../model/fleet.js';
import { recipe, settingsOwner } from './settings-owner.js';
import { failing, isGreen, textOf, upgradingOwner } from './upgrading-owner.js';

vi.setConfig({ testTimeout: 120_000 });

const [PODS, MORE_PODS] = ['--kubelet-arg max-pods=200', '--kubelet-arg max-pods=250'];

test('a command that writes nothing fails at the first node, and leaves no work behind', async () => {
  const { session, set, restart } = await settingsOwner();
  await set('agent', PODS);
  const { hosts, screen } = await restart({ writes: false, exitCode: 1 });
  expect(hosts).toEqual(['mini4']);
  expect(screen).toMatch(/\[not-verified\] k3s on mini4 still does not run with the declared --kubelet-arg/);
  expect(screen).not.toContain('restarted k3s');
  expect([session.state.nodes.mini4.cordoned, await session.run('status')]).toEqual([
    false,
    expect.not.stringContaining('maintenance-pending'),
  ]);
  expect((await restart()).hosts).toEqual(minis(4, 5));
  expect(await restart()).toMatchObject({ hosts: [], screen: expect.stringContaining('Nothing to do') });
});

test('settings that were written by hand need no command', async () => {
  const { operator, session, set } = await settingsOwner();
  await set('agent', PODS);
  const refusal = await session.run('restart --only-outdated', { exitCode: 1 });
  for (const part of ['[needs-command]', 'ansible-playbook k3s.orchestration.site']) expect(refusal).toContain(part);
  for (const name of minis(4, 5)) operator.happen(withMachine, name, { settings: { agent: PODS.split(' ') } });
  expect(await session.run('restart --only-outdated')).toContain('Done: Restart k3s on mini4 and mini5');
});

test.each(['before the run', 'during the run'])(
  'a laptop that falls asleep %s is named once it wakes',
  async (when) => {
    const { operator, on, session, set, restart } = await settingsOwner();
    await set('agent', PODS);
    if (when === 'before the run') operator.happen(powerOff, 'mini5');
    expect((await restart({ beforeStep: (state) => powerOff(state, 'mini5') })).hosts).toEqual(['mini4']);
    expect(await session.run('status')).not.toMatch(/maintenance-pending|settings-outdated/);
    expect((await on.nightly()).check.title).toContain('every host except mini5');
    operator.happen(reconnect, 'mini5');
    expect((await on.nightly()).check.title).toBe('A declared k3s setting is not in effect on mini5.');
    expect((await restart()).hosts).toEqual(['mini5']);
  },
);

test('a correction reaches the failed node first, and then the one that had finished', async () => {
  const { session, set, restart } = await settingsOwner();
  await set('agent', PODS);
  expect((await restart({ breaks: 'mini5', exitCode: 1 })).hosts).toEqual(minis(4, 5));
  expect(await session.run('status', { exitCode: 1 })).toMatch(/continue with\s+"?fleet-role restart --only-outdated/);
  await set('agent', MORE_PODS);
  expect((await restart()).hosts).toEqual(minis(5, 4));
});

test('a flag that is removed after a failure also leaves the node that had finished, even if that sleeps', async () => {
  const { operator, session, set, restart } = await settingsOwner();
  await set('agent', PODS);
  await restart({ breaks: 'mini5', exitCode: 1 });
  await set('agent', '');
  operator.happen(powerOff, 'mini4');
  expect((await restart({ exitCode: 1 })).hosts).toEqual(['mini5']);
  operator.happen(reconnect, 'mini4');
  expect((await restart()).hosts).toEqual(['mini4']);
  expect(session.state.nodes.mini4.args).not.toContain('--kubelet-arg');
});

test('a continued run leaves out the nodes whose edit was reverted, unless it is for every node', async () => {
  for (const [args, expected] of [
    [undefined, minis(4, 5)],
    [recipe(), minis(2, 3, 1, 4, 5)],
  ]) {
    const { set, restart } = await settingsOwner();
    await set('server', PODS);
    await set('agent', PODS);
    await restart({ ...failing('drain', 'mini2'), exitCode: 1 });
    await set('server', '');
    expect((await restart({ args })).hosts).toEqual(expected);
  }
});

test.each([
  ['with --allow-unchanged', recipe()],
  ['that always restarts k3s', recipe().filter((word) => word !== '--allow-unchanged')],
])('a playbook %s returns to the finished nodes only in another commit', async (_, args) => {
  const { operator, set, restart } = await settingsOwner();
  operator.happen(powerOff, 'mini4');
  await set('agent', PODS);
  expect((await restart({ args, exitCode: 1 })).hosts).toEqual(minis(2, 3, 1, 5));
  expect((await restart({ args, exitCode: 1 })).hosts).toEqual([]);
  operator.happen(reconnect, 'mini4');
  await set('server', '--disable traefik');
  expect((await restart({ exitCode: 1 })).screen).toMatch(/The commit has changed.* It began without --only-outdated/);
  expect((await restart({ args })).hosts.toSorted()).toEqual(minis(1, 2, 3, 4, 5));
});

test('a node whose command had succeeded in the earlier commit is not merely verified', async () => {
  const { set, restart } = await settingsOwner();
  const args = recipe();
  await restart({ args, ...failing('await-workloads', 'mini2'), exitCode: 1 });
  await set('server', '--disable traefik');
  expect((await restart({ args })).hosts).toEqual(minis(2, 3, 1, 4, 5));
});

test('a reboot is not repeated in another commit', async () => {
  const { operator, set, restart } = await settingsOwner();
  const args = ['restart', '--command', 'ansible "$FLEET_ROLE_HOST" -m reboot'];
  operator.happen(powerOff, 'mini4');
  await restart({ args, exitCode: 1 });
  operator.happen(reconnect, 'mini4');
  await set('server', '--disable traefik');
  expect((await restart({ args })).hosts).toEqual(['mini4']);
});

test('on Macs, the pull request names the edit, and no run claims to have compared it', async () => {
  const { operator, on, merge } = await upgradingOwner();
  const line = '    github_runner_cluster_node_taints: [gpu=true:NoSchedule]\n';
  const { plan } = await merge(() => operator.replace('inventory.yml', /$/, line));
  expect(textOf(plan)).toMatch(/node_taints.*kubectl taint.*one drained node at a time/);
  expect((await on.nightly()).check.title).toMatch(
    /every host matches the inventory in role, join URL and k3s release\.$/,
  );
  const run = await on.manual({ mode: 'restart', 'only-outdated': true });
  expect([isGreen(run), run.check.title]).toEqual([false, expect.stringContaining('cannot read the k3s settings')]);
});

test('an apply claims neither a channel nor settings that a node lacks', async () => {
  const { operator, session, declare, set } = await settingsOwner();
  await set('agent', PODS);
  declare('stable')();
  await operator.commitAndApply();
  expect(await session.run('apply')).toContain('every host matches the inventory in role and join URL.');
});
