import { afterEach, expect, test, vi } from 'vitest';
import * as assessModule from '#engine/reconcile/assess/assess.js';
import * as checksModule from '#engine/reconcile/preflight/run-checks.js';
import { powerOff, reconnect } from '../../../model/events.js';
import { machineOf, quiesce } from '../../../model/fleet.js';
import { MaintainedFleet } from '../../../model/maintenance.js';

afterEach(() => void vi.restoreAllMocks());

const withAgents = (count: number) => new MaintainedFleet(['SS', 'SS', 'SS', ...Array(count).fill('AA')]);

test('more agents do not make an upgrade plan more often', async () => {
  const plan = vi.spyOn(assessModule, 'planAssessed');
  const counts = [];
  for (const agents of [3, 9]) {
    plan.mockClear();
    expect((await withAgents(agents).run('upgrade')).result).toBe('applied');
    counts.push(plan.mock.calls.length);
  }
  expect(counts[1]).toBe(counts[0]);
});

test('an agent that wakes up during the restarts of the others is checked, and then upgraded', async () => {
  const fleet = withAgents(4);
  fleet.state = quiesce(powerOff(fleet.state, 'n7'));
  const preflight = vi.spyOn(checksModule, 'runPreflight');
  let wasChecked = false;
  await fleet.run('upgrade', {
    beforeStep(state, { action, host }) {
      if (action === 'drain' && host === 'n7')
        wasChecked = preflight.mock.lastCall[0].changing.some(({ name }) => name === host);
      return action === 'drain' && host === 'n5' ? quiesce(reconnect(state, 'n7')) : state;
    },
  });
  expect({ wasChecked, upgraded: fleet.summary.upgraded.length }).toEqual({ wasChecked: true, upgraded: 7 });
});

test('a run that is cancelled among its agents reports the plan of its latest observation', async () => {
  const fleet = withAgents(4);
  const { steps } = await fleet.run('upgrade', {
    beforeStep: (state, { action, host }) =>
      action === 'drain' && host === 'n4' ? quiesce(powerOff(state, 'n7')) : state,
    killedAt: (state) => machineOf(state, 'n5').k3s.starts > 0,
  });
  const toCome = steps.filter(({ state, action }) => state === 'to-come' && action === 'restart-service');
  expect(toCome.map(({ host }) => host)).toEqual(['n6']);
});
