import { describe, expect, test } from 'vitest';
import { powerOff, reconnect } from '../../model/events.js';
import { start, withMachine, withNode } from '../../model/fleet.js';
import { ownerOf } from './demoting-owner.js';
import { flat } from './five-hosts.js';
import { failing, isGreen, textOf } from './upgrading-owner.js';

describe('under systemd', () => {
  test('with an agent token, a demotion deletes the keys after a snapshot and before the agent starts', async () => {
    const owner = await ownerOf(false);
    const { plan, apply } = await owner.merge(owner.swap('mini3', 'mini4'), owner.record());
    expect(textOf(plan)).toContain('permanently deletes the CA keys, the datastore and the snapshots on mini3');
    expect(textOf(plan) + textOf(apply)).not.toContain('keys stay');
    expect([isGreen(apply), owner.keysOn('mini3')]).toEqual([true, 'purged']);
    expect(owner.steps.filter((step) => /^snapshot|^(?:purge-keys|start-service|uncordon) mini3/.test(step))).toEqual([
      'snapshot mini1',
      'purge-keys mini3',
      'start-service mini3',
      'uncordon mini3',
    ]);

    expect(isGreen((await owner.merge(owner.swap('mini4', 'mini3'))).apply)).toBe(true);
    await owner.operator.expectRoles([1, 2, 3], [4, 5]);
  });

  test('a terminal announces and reports the deletion, also in a move of the only server', async () => {
    const { swap, operator, session, keysOn } = await ownerOf(false, { servers: 1 });
    swap('mini1', 'mini2')();
    await operator.commit();
    expect(flat(await session.run('apply --dry-run'))).toMatch(/permanently deletes .* on mini1/);
    expect(flat(await session.run('apply --yes'))).toMatch(/permanently deletes .* on mini1.*Deleted the .* on mini1/);
    expect(keysOn('mini1')).toBe('purged');
  });

  // If the leaving server runs k3s's etcd controller, another one annotates the Node only after it has got the Lease.
  test('the keys are deleted although k3s has not confirmed the removal on the Node yet', async () => {
    const owner = await ownerOf(false);
    const beforeStep = (state, { action, host }) =>
      action === 'settle' && host === 'mini3' ? withNode(state, host, { previouslyRemoved: false }) : state;
    await owner.merge(owner.swap('mini3', 'mini4'), { beforeStep });
    expect(owner.keysOn('mini3')).toBe('purged');
  });

  test.each(['set-datastore-aside', 'prepare-service', 'purge-keys'])(
    'after %s has failed, the agent does not start until the next run has saved a snapshot and deleted the keys',
    async (action) => {
      const owner = await ownerOf(false);
      const { apply } = await owner.merge(owner.swap('mini3', 'mini4'), failing(action, 'mini3'));
      expect(isGreen(apply)).toBe(false);
      expect(owner.session.state.machines.mini3.agent).not.toBe('runs');
      expect(isGreen(await owner.on.manual({ mode: 'apply' }, owner.record()))).toBe(true);
      expect(owner.steps.filter((step) => /snapshot|purge/.test(step))).toEqual(['snapshot mini1', 'purge-keys mini3']);
      expect(owner.keysOn('mini3')).toBe('purged');
    },
  );

  test('the plan that gives up a dead server announces the deletion at its return', async () => {
    const owner = await ownerOf(false);
    owner.operator.happen(powerOff, 'mini2');
    const { plan } = await owner.merge(() => owner.session.run('move mini2 mini4 --lost'));
    expect(textOf(plan)).toContain('The first apply that reaches mini2 again permanently deletes');
    owner.operator.happen(reconnect, 'mini2');
    await owner.merge(owner.unrelated);
    expect(owner.session.state.machines.mini2).toMatchObject({ agent: 'runs', demoted: 'purged' });
  });

  test('the revert of a failed move announces the deletion on the server that it demotes', async () => {
    const owner = await ownerOf(false);
    await owner.merge(owner.swap('mini3', 'mini4'), failing('start-service', 'mini3'));
    const { plan } = await owner.merge(owner.swap('mini4', 'mini3'));
    expect(textOf(plan)).toMatch(/permanently deletes .* on mini4/);
    expect(owner.keysOn('mini4')).toBe('purged');
  });

  test('the archive stays if another server dies during the demotion', async () => {
    const owner = await ownerOf(false);
    const beforeStep = (state, { action, host }) =>
      action === 'confirm-removed' && host === 'mini3' ? powerOff(state, 'mini2') : state;
    await owner.merge(owner.swap('mini3', 'mini4'), { beforeStep });
    await owner.on.manual({ mode: 'apply' });
    expect(owner.session.state.machines.mini3).toMatchObject({ agent: 'runs', demoted: true });
  });

  test('the archive stays on a machine that has no record of this cluster', async () => {
    const owner = await ownerOf(false);
    await owner.merge(owner.swap('mini3', 'mini4'), failing('set-datastore-aside', 'mini3'));
    owner.operator.happen(withMachine, 'mini3', { written: null });
    expect(textOf(await owner.on.manual({ mode: 'apply' }))).toContain('The CA keys stay on mini3');
    expect(owner.keysOn('mini3')).toBe(true);
  });
});

describe.each([true, false])('on Macs: %s', (macs) => {
  test('without an agent token, the archive stays, and the plan says only that', async () => {
    const owner = await ownerOf(macs, { hasAgentToken: false });
    const { plan, apply } = await owner.merge(owner.swap('mini3', 'mini4'));
    for (const job of [plan, apply]) expect(textOf(job)).toContain('The CA keys stay on mini3');
    expect(textOf(plan)).not.toMatch(/deletes|agent token/);
    expect(owner.keysOn('mini3')).toBe(true);
  });

  test('the removal of a server names what stays, and its advice works many commits later', async () => {
    const owner = await ownerOf(macs);
    const { operator, session } = owner;
    const { plan, apply } = await owner.merge(() => {
      operator.declare('deleted', 'mini3');
      operator.declare('server', 'mini4');
    });
    for (const job of [plan, apply])
      expect(textOf(job)).toMatch(/a copy of the cluster's Secrets stay on mini3 until .*purge-keys.*mini3/);
    session.shell('for n in $(seq 40); do git commit -q --allow-empty -m Unrelated; done');
    await owner.push(owner.unrelated);
    const form = { mode: 'purge-keys', host: 'mini3', confirm: operator.cluster };
    expect(textOf(await owner.on.manual(form))).toContain("Deleted the former server's CA keys");
    expect(owner.keysOn('mini3')).toBe('purged');
    expect(await session.run('purge-keys mini3')).toContain('Nothing to do');
  });
});

test('a Mac keeps the server token, and so its archive', async () => {
  const owner = await ownerOf(true);
  const { plan, apply } = await owner.merge(owner.swap('mini3', 'mini4'));
  for (const job of [plan, apply]) expect(textOf(job)).toContain('The CA keys stay on mini3');
  expect(textOf(plan)).not.toContain('delete');
  expect([isGreen(apply), owner.keysOn('mini3')]).toEqual([true, true]);
});

test('a plan that has no state record says that the apply may delete the keys', async () => {
  const { swap, session } = await ownerOf(false);
  swap('mini3', 'mini4')();
  expect(flat(await session.run('plan'))).toContain('If agents have their own token');
});

test.each([
  [
    'runs k3s again',
    (state) => start(withMachine(state, 'mini3', { roleFile: null }), 'mini3', 'server'),
    /k3s runs there/,
  ],
  ['belongs to another cluster', (state) => withMachine(state, 'mini3', { written: 7 }), /no record of having been/],
  ['is off', (state) => powerOff(state, 'mini3'), /cannot reach mini3/],
  ['may be needed, because a server is off', (state) => powerOff(state, 'mini2'), /not healthy/],
])('nothing is deleted on a removed server that %s', async (_, change, message) => {
  const { operator, session, keysOn } = await ownerOf(false);
  operator.declare('deleted', 'mini3');
  operator.declare('server', 'mini4');
  await operator.commit();
  const purge = async () => flat(await session.run('purge-keys mini3 --confirm k3s_cluster', { exitCode: 1 }));
  expect(await purge()).toContain('mini3 is still a server. To finish its removal first');
  await operator.apply();
  operator.happen(change);
  expect(await purge()).toMatch(message);
  expect(keysOn('mini3')).toBe(true);
});
