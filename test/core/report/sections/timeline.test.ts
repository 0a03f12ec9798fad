import { expect, test } from 'vitest';
import { planSteps } from '#core/plan/simulate-run.js';
import { drawTimeline } from '#core/report/sections/timeline.js';
import type { State } from '../../../model/fleet.js';
import { INTENT } from '../../../model/requests.js';
import { type Change, clusterStateOf, desiredOf, fleetOf } from '../../../model/run.js';

test('the timeline counts the members and does not depend on the order of the etcd member list', () => {
  const change: Change = ['SS', 'SA', 'SS', 'AS'];
  const steps = (state: State) => planSteps(clusterStateOf(state, desiredOf(change), INTENT, [])).steps;
  const state = fleetOf(change);
  const reversed = { ...state, clusters: state.clusters.map((members) => members.toReversed()) };
  const [done, toCome] = [steps(state), steps(reversed)];
  const picture = drawTimeline({ steps: [...done.slice(0, 3), ...toCome.slice(3)] } as never);
  expect(picture).toEqual([
    'etcd members  3 → 4 → 3',
    'n1            ●───●───●',
    'n2            ●───●      leaves etcd after n4 joins',
    'n3            ●───●───●',
    'n4                ●───●  joins etcd',
  ]);
});
