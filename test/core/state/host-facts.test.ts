import { expect, test } from 'vitest';
import { roleFileDiffers } from '#core/diagnosis/host/unfinished-work.js';
import { Facts } from '#core/state/facts.js';
import { unknown } from '#core/state/observed/known.js';
import { stateOf } from '../plan/fleets.js';

test.each([
  ['nobody', true],
  [null, false],
  ['unknown', false],
])('while Docker is down, the role file %s counts as a file and a fence: %s', (roleFile, counts) => {
  const state = stateOf({ run: 'restart', servers: 3, agents: 1 });
  const stopped = { ...state.observed.hosts.get('n2'), services: unknown('Docker is stopped'), roleFile };
  const facts = new Facts({
    ...state,
    observed: { ...state.observed, hosts: new Map(state.observed.hosts).set('n2', stopped) },
  });
  const host = facts.hosts[1];
  expect([host.hasRoleFile, host.isFenceEnforced, roleFileDiffers(facts, host) !== null]).toEqual([
    counts,
    counts,
    counts,
  ]);
});
