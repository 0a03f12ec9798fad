import { expect, test } from 'vitest';
import { phaseEndedBy } from '#core/report/progress-phases.js';
import { stop } from '../../model/events.js';
import { fleetOf } from '../../model/run.js';
import { runOnModel } from '../../model/support.js';

const FLEET = ['SS', 'SS', 'SS'];

test.each([
  [['n3'], 'n3 votes in etcd: 3 members'],
  [['n2', 'n3'], 'Started the k3s server on n3'],
])('an apply that starts the stopped voters %j shows "%s"', async (names, phase) => {
  const start = names.reduce((state, name) => stop(state, name), fleetOf(FLEET));
  const { plan } = await runOnModel(FLEET, { start });
  expect(plan.steps.map(phaseEndedBy)).toContain(phase);
});
