import { expect, inject, test } from 'vitest';
import type { Roles } from '../test-fleet/fleet.js';
import { ManagedFleet } from './managed-fleet.js';
import { addRule, DRY_RUN, expectBlocked, expectPassed } from './preflight-faults.js';
import { expectResult } from './scenario.js';

const tool = inject('tool');

test('growing from one server passes, unless a firewall closes an etcd port', async () => {
  const managed = await ManagedFleet.create({ tool, servers: 1, agents: 2 });
  const grown: Roles = { 'mini-2': 'server', 'mini-3': 'server' };
  expectResult(await managed.dispatch({}, { rollout: 'true' }), 'applied');
  expectPassed(await managed.dispatch(grown, DRY_RUN));
  await addRule(managed.fleet, 'mini-1', `INPUT -p tcp --dport 2380 -j DROP`);
  await addRule(managed.fleet, 'mini-3', 'INPUT -p tcp --dport 2380 -j REJECT');
  const evidence = expectBlocked(await managed.dispatch(grown, DRY_RUN), ['ports']);
  expect(evidence).toMatch(/filtered.*:2380/);
  expect(evidence).toMatch(/rejected.*:2380/);
});
