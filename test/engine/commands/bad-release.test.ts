import { expect, test } from 'vitest';
import { BreakingPods } from '../../model/breaking-pods.js';
import { isGreen, OLD, PATCH, upgradingOwner } from './upgrading-owner.js';

// The commonest case of bad-release.long.test.ts.

test('a release that breaks a DaemonSet after 45 seconds reaches one server, and one run takes it back', async () => {
  const [owner, pods] = [await upgradingOwner(), new BreakingPods({ release: PATCH, delay: 45 })];
  pods.daemonSet('network', 'apps');
  const { apply } = await owner.merge(owner.declare(PATCH), pods.options);
  const status = await owner.on.manual({ mode: 'status' }, pods.options);
  expect([isGreen(apply), isGreen(status), owner.running()]).toEqual([false, false, [OLD, PATCH, OLD, OLD, OLD]]);

  await owner.push(owner.declare(OLD), pods.options);
  const back = await owner.on.manual({ mode: 'upgrade', 'ignore-preflight': 'upgrade-path' }, pods.options);
  expect([isGreen(back), owner.running(), pods.unready]).toEqual([true, Array(5).fill(OLD), []]);
});
