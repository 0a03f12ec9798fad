import { expect, test } from 'vitest';
import { unknown } from '#core/state/observed/known.js';
import { crashLoop } from '../../model/events.js';
import { withMachine } from '../../model/fleet.js';
import { runOnModel, withHost } from '../../model/support.js';

const GROW = ['SS', 'AS', 'AS'];

/** The reason of the first failure, if `fault` strikes n2 while the run waits for it to become a voter. */
async function timeoutAfter(fault, seen = (observed) => observed) {
  let hasStruck = false;
  const { failures } = await runOnModel(GROW, {
    beforeStep(state, { action, host }) {
      if (action !== 'await-voter' || host !== 'n2') return state;
      hasStruck = true;
      return fault(state);
    },
    distort: (observed) => (hasStruck ? seen(observed) : observed),
  });
  return failures[0]?.reason;
}

const cut = (state) => withMachine(state, 'n2', { at: 'cut' });
const crash = (state) => crashLoop(state, 'n2', 'server');

test('a wait for a host that has gone away names SSH, and not a log that cannot be read', async () => {
  const reason = await timeoutAfter(cut);
  expect(reason).toMatch(/timed out .* Wake or reconnect n2\. If the host came back with another address/);
  expect(reason).not.toMatch(/\blog\b|force-unreachable/);
});

test('a wait names a stopped Docker engine', async () => {
  const engine = { state: 'stopped', product: 'Colima', command: 'colima start' } as const;
  const seen = (observed) => withHost(observed, 'n2', () => ({ engine, services: unknown('Docker is stopped') }));
  expect(await timeoutAfter(crash, seen)).toMatch(
    /n2 \(Colima\) is stopped\. Start Docker there: "colima start" on n2/,
  );
});

test('a wait names a crash loop, and does not advise a rejoin of the half-joined server', async () => {
  const reason = await timeoutAfter(crash);
  expect(reason).toMatch(/k3s keeps exiting on n2\. Fix the error in its log: "docker logs/);
  expect(reason).not.toContain('rejoin');
});

test('a wait names the new address of a Node whose host no longer answers at the old one', async () => {
  let address = '192.0.2.2';
  const { failures } = await runOnModel(GROW, {
    beforeStep(state, { action, host }) {
      if (action !== 'await-voter' || host !== 'n2') return state;
      address = '192.0.2.99';
      return cut(state);
    },
    distort(observed) {
      for (const { nodes } of observed.servers.values())
        nodes.value?.set('n2', { ...nodes.value.get('n2'), addresses: [address] });
      return observed;
    },
  });
  expect(failures[0]?.reason).toContain('Its address has changed: its Node now reports 192.0.2.99.');
});
