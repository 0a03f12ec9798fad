import { expect, test } from 'vitest';
import { unknown } from '#core/state/observed/known.js';
import { measureFitness } from '#engine/reconcile/fitness.js';
import { stop } from '../../model/events.js';
import { desiredOf, fleetOf, observeFleet } from '../../model/run.js';
import { withHost } from '../../model/support.js';

test('a host whose Docker engine is hung is not asked for measurements', async () => {
  const change = ['SS', 'SS', 'SS'];
  const engine = { state: 'hung', product: null, command: null } as const;
  const observed = withHost(observeFleet(fleetOf(change)), 'n1', () => ({ engine, services: unknown('no reply') }));
  const asked: string[] = [];
  const clients = {
    cluster: {
      async publishedFitness(servers) {
        asked.push(...servers.map(({ name }) => name));
        return null;
      },
    },
    hosts: {
      async metrics({ name }) {
        asked.push(name);
        return unknown('no metrics');
      },
    },
  };
  const [first] = await measureFitness({ input: { desired: desiredOf(change) }, observed }, clients, false);
  expect(new Set(asked)).toEqual(new Set(['n2', 'n3']));
  expect(JSON.stringify(first)).toContain('its Docker engine is hung');
});

test('a declared server whose k3s is stopped is not rated as an agent', async () => {
  const change = ['SS', 'SS', 'SS', 'AA'];
  const observed = observeFleet(stop(fleetOf(change), 'n1'));
  const clients = { cluster: { publishedFitness: async () => null }, hosts: { metrics: async () => unknown('none') } };
  const ratings = await measureFitness({ input: { desired: desiredOf(change) }, observed }, clients, false);
  expect(ratings.map(({ isServer }) => isServer)).toEqual([true, true, true, false]);
});
