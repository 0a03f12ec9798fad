import { expect, test } from 'vitest';
import { assessStability } from '../../../src/hosts/probes/crash-loop.js';
import { assumeBase } from '../../../src/plan/inputs/offline-assumptions.js';
import { observeUntilStable } from '../../../src/reconcile/observe/crash-loops.js';
import { observe, readLastApplied } from '../../../src/reconcile/observe/observe-cluster.js';
import { Facts } from '../../../src/state/facts.js';
import { PLAIN_NODE } from '../../../src/state/observed/cluster.js';
import { known } from '../../../src/state/observed/known.js';
import { stopEngine } from '../../model/events.js';
import { INTENT } from '../../model/explore.js';
import { desiredOf, fleetOf, observeHost } from '../../model/run.js';

test('only a host that left the inventory earlier counts as unreachable when Docker is down', async () => {
  const desired = desiredOf(['SS', 'AA']);
  const hosts = desired.hosts.with(1, { ...desired.hosts[1], leaving: true, listedAt: 'earlier' });
  const clients = {
    clock: Date.now,
    hosts: {
      observe: async ({ name }) => observeHost(stopEngine(fleetOf(['SS', 'AA']), name), name),
    },
  };
  const observed = await observe({ ...desired, hosts }, clients);
  const { state } = new Facts({ desired: { ...desired, hosts }, observed, intent: INTENT });
  expect(Object.fromEntries(state.observed.hosts)).toMatchObject({
    n1: { kind: 'reached' },
    n2: { kind: 'unreachable', answersSsh: true },
  });
});

test('the last-applied record is not read through an engine that is down', async () => {
  const clients = {
    hosts: {
      observe: async ({ name }) => ({ kind: 'reached', engine: name === 'n1' ? { state: 'hung' } : undefined }),
    },
    cluster: { observe: async ({ name }) => ({ record: known({ commit: `read on ${name}` }) }) },
  };
  expect(await readLastApplied(desiredOf(['SS', 'SS', 'SS']), clients)).toEqual({ commit: 'read on n2' });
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

test.each([
  { name: 'exits again', lifetime: 30, isCrashLooping: true, seconds: 15 },
  { name: 'keeps running', lifetime: Infinity, isCrashLooping: false, seconds: 45 },
  { name: 'outlasts a cancelled run', lifetime: 30, cancelsAt: 15_000, isCrashLooping: false, seconds: 15 },
])(
  'a service that has crashed lately is watched: it $name',
  async ({ lifetime, cancelsAt, isCrashLooping, seconds }) => {
    let now = 0;
    const cancel = new AbortController();
    const agent = () => {
      const elapsed = 15 + now / 1000;
      const history = {
        state: 'running',
        restarts: 2 + Math.floor(elapsed / lifetime),
        ageSeconds: elapsed % lifetime,
      };
      return { ...history, ...assessStability({ ...history, awaitsRestart: false }) };
    };
    const clients = {
      signal: cancel.signal,
      sleep: async (milliseconds) => {
        now += milliseconds;
        if (now === cancelsAt) cancel.abort();
      },
      hosts: {
        observe: async () => ({ kind: 'reached', services: known({ server: { state: 'absent' }, agent: agent() }) }),
      },
    };
    const observed = await observeUntilStable(desiredOf(['AA']).hosts[0].host, clients);
    expect({ ...observed.services.value.agent, seconds: now / 1000 }).toMatchObject({ isCrashLooping, seconds });
  },
);
