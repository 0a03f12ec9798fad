import { expect, test } from 'vitest';
import { assessHealth } from '#core/plan/notes/after-failure.js';
import { Facts } from '#core/state/facts.js';
import { powerOff, stop } from '../../../model/events.js';
import { quiesce, type State } from '../../../model/fleet.js';
import { INTENT } from '../../../model/requests.js';
import { clusterStateOf, desiredOf, fleetOf } from '../../../model/run.js';

const ROLES = ['SS', 'SS', 'SS', 'AA'];

test.each<[string, (state: State) => State, object]>([
  ['all servers run', (state) => state, { isApiUp: true, servers: 3, healthy: 3, unknown: [] }],
  ['one is stopped', (state) => stop(state, 'n3'), { isApiUp: true, servers: 3, healthy: 2, unknown: [] }],
  ['one is off, as its Node shows', (state) => quiesce(powerOff(state, 'n3')), { healthy: 2, unknown: [] }],
  ['two are stopped', (state) => stop(stop(state, 'n2'), 'n3'), { isApiUp: false, unknown: [] }],
  ['two do not answer', (state) => powerOff(powerOff(state, 'n2'), 'n3'), { isApiUp: false, unknown: ['n2', 'n3'] }],
])('the health of a cluster in which %s', (_, event, health) => {
  const facts = new Facts(clusterStateOf(event(fleetOf(ROLES)), desiredOf(ROLES), INTENT, []));
  expect(assessHealth(facts)).toMatchObject(health);
});
