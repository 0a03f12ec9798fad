import { expect, test } from 'vitest';
import { assumeBase } from '../../src/plan/offline.js';
import { observe } from '../../src/reconcile/observe.js';
import { Facts } from '../../src/state/facts.js';
import { PLAIN_NODE, unknown } from '../../src/state/observation.js';
import { INTENT } from '../model/explore.js';
import { desiredOf } from '../model/run.js';

test('only a host that left the inventory earlier counts as unreachable when Docker is down', async () => {
  const desired = desiredOf(['SS', 'AA']);
  const hosts = desired.hosts.with(1, { ...desired.hosts[1], leaving: true, listedAt: 'earlier' });
  const clients = {
    clock: Date.now,
    hosts: { observe: async () => ({ kind: 'reached', services: unknown('no engine') }) },
  };
  const observed = await observe({ ...desired, hosts }, clients);
  expect(Object.fromEntries(observed.hosts)).toMatchObject({ n1: { kind: 'reached' }, n2: { kind: 'unreachable' } });
});

test('an unreachable agent is matched with the Node that has its address', () => {
  const desired = desiredOf(['SS', 'AA']);
  const observed = { ...assumeBase(desired), isLive: true };
  const host = { ...desired.hosts[1].host, name: '192.0.2.5', address: '192.0.2.5', nodeName: null };
  observed.hosts.set(host.name, { kind: 'unreachable', message: '' });
  observed.servers.get('n1').nodes.value.set('laptop', { ...PLAIN_NODE, addresses: [host.address] });
  const hosts = [...desired.hosts, { host, leaving: false, before: null, movedAcross: null }];
  expect(new Facts({ desired: { ...desired, hosts }, observed, intent: INTENT }).host(host.name).host.nodeName).toBe(
    'laptop',
  );
});
