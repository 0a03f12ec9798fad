import { expect, test } from 'vitest';
import { putBack } from '../../model/events.js';
import { isGreen, PATCH, textOf, upgradingOwner } from './upgrading-owner.js';

/**
 * Merges a move of the first server together with the edit, and counts the restarts of the nodes that keep their role.
 * That move changes the join URL of every container, so each of them needs a rollout.
 */
async function moveFirstServer(owner, edit = () => {}) {
  const restarts = { mini2: 0, mini3: 0, mini5: 0 };
  const beforeStep = (state, { action, host }) => {
    if (action === 'restart-service' && host in restarts) restarts[host]++;
    return state;
  };
  const move = async () => {
    await owner.session.run('move mini1 mini4');
    edit();
  };
  return { ...(await owner.merge(move, { beforeStep })), restarts: Object.values(restarts) };
}

test('a merge leaves the rollout to its upgrade, in the pull request too', { timeout: 60_000 }, async () => {
  const owner = await upgradingOwner();
  const { plan, apply, restarts } = await moveFirstServer(owner, owner.declare(PATCH));
  expect([isGreen(apply), restarts]).toEqual([true, [1, 1, 1]]);
  for (const { check } of [plan, apply])
    expect(JSON.stringify(check)).not.toMatch(/restart-pending|A restart activates/);
  expect(textOf(await owner.on.manual({ mode: 'status' }))).not.toContain('restart-pending');
});

test('a rollout does not wait for an upgrade that is halted', { timeout: 60_000 }, async () => {
  const owner = await upgradingOwner();
  owner.breakRelease(PATCH);
  await owner.merge(owner.declare(PATCH));
  expect((await moveFirstServer(owner)).restarts).toEqual([1, 1, 1]);
});

test('an agent that its host agent has upgraded ahead of the servers stops nothing', { timeout: 60_000 }, async () => {
  const owner = await upgradingOwner({ macs: false });
  owner.operator.happen(putBack, 'mini5', PATCH, 'agent');
  const { apply } = await owner.merge(owner.declare(PATCH));
  expect([isGreen(apply), apply.restarted], textOf(apply)).toEqual([true, ['mini1', 'mini2', 'mini3', 'mini4']]);
});
