import { expect, test } from 'vitest';
import { makePlan } from '#core/plan/make-plan.js';
import { limitToConfirmed } from '#engine/commands/confirmation/confirm-plans.js';
import { applyToModel } from '../../../model/apply.js';
import { advance } from '../../../model/clients.js';
import { onSqlite, repair } from '../../../model/events.js';
import { UNMANAGED, withMachine } from '../../../model/fleet.js';
import { withMachines } from '../../../model/recover.js';
import { fleetOf } from '../../../model/run.js';
import { runOnModel, withHost } from '../../../model/support.js';

const intent = { rollout: 'servers' };

test.each([
  { name: 'one etcd server', change: ['SS', 'AA'], setUp: (state) => state },
  { name: 'one SQLite server', change: ['SS', 'AA'], setUp: (state) => onSqlite(state, 'n1') },
  { name: 'three servers', change: ['SS', 'SS', 'SS'], setUp: (state) => state },
])('a rollout activates the guards of $name', async ({ change, setUp }) => {
  const run = await runOnModel(change, { start: setUp(fleetOf(change, { guarded: false })), intent });
  expect(run, run.story).toMatchObject({
    result: 'applied',
    state: { machines: { n1: { guarded: true } }, nodes: { n1: { cordoned: false } } },
  });
  expect(run.log.at(-1)).toBe('record');
});

test('a rollout of agents stops at the first that does not become Ready', async () => {
  const stale = new Set(['n2', 'n3', 'n4']);
  const run = await runOnModel(['SS', 'AA', 'AA', 'AA'], {
    intent,
    failing: 'await-ready',
    distort: (observed) =>
      [...stale].reduce((all, name) => withHost(all, name, () => ({ hasStaleJoinUrl: true })), observed),
    beforeStep(state, { action, host }) {
      if (action === 'restart-service') stale.delete(host);
      return state;
    },
  });
  expect({ result: run.result, untouched: [...stale] }, run.story).toEqual({
    result: 'failed',
    untouched: ['n3', 'n4'],
  });
});

test.each(['wait', 'none'] as const)(
  'with drain: %s, a repeated rollout waits until the broken agent is repaired',
  async (drain) => {
    const change = ['SS', 'SS', 'SS', 'AA', 'AA'];
    const start = withMachines(fleetOf(change, { systemd: true }), {
      n4: { dialled: { host: 'n2', answered: true }, crashes: 'agent' },
      n5: { dialled: { host: 'n2', answered: true } },
    });
    const rollOut = (state) => runOnModel(change, { start: state, intent: { ...intent, drain } });
    const first = await rollOut(start);
    const second = await rollOut(first.state);
    for (const run of [first, second]) {
      expect(run.result, run.story).toBe('failed');
      expect(
        run.log.filter((line) => line.endsWith('n5')),
        run.story,
      ).toEqual([]);
    }
    const third = await rollOut(repair(second.state, 'n4'));
    expect(third, third.story).toMatchObject({
      result: 'applied',
      log: expect.arrayContaining(['restart-service n5']),
    });
  },
);

test('the plan of an adoption with a rollout shows the restarts of containers that the inventory does not declare', async () => {
  const change = ['SS', 'SS', 'SS', 'AA'];
  const fleet = { ...fleetOf(change, { guarded: false }), record: false };
  const start = Object.keys(fleet.machines).reduce(
    (state, name) => withMachine(state, name, { ...UNMANAGED, lacksGuards: true }),
    fleet,
  );
  const scenario = { start, intent, onWait: advance };
  const restarts = ({ steps }) => steps.flatMap(({ action, host }) => (action === 'restart-service' ? host : []));
  const { first, plan } = await applyToModel(change, scenario);
  const shown = makePlan(first.input, first.intent, first.observed);
  expect({ shown: restarts(shown), done: restarts(plan) }).toEqual({
    shown: ['n1', 'n2', 'n3'],
    done: ['n1', 'n2', 'n3'],
  });
  const confirmed = await applyToModel(change, { ...scenario, options: { checkSteps: limitToConfirmed(shown.steps) } });
  expect(confirmed.failures).toEqual([]);
});
