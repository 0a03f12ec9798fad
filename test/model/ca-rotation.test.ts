import { afterEach, describe, expect, test, vi } from 'vitest';
import { bundlesIn } from '#adapters/hosts/probes/certificates.js';
import { parseNodeFacts } from '#adapters/hosts/probes/node-facts.js';
import { issue, type KeyPair } from '../helpers/certificates.js';
import { factsFor } from '../helpers/node-facts.js';
import { Simulation } from './clients.js';
import { machineOf } from './fleet.js';
import { MaintainedFleet } from './maintenance.js';

afterEach(() => vi.restoreAllMocks());

const FLEET = ['SS', 'SS', 'SS', 'AA', 'AA'] as const;
const bundleOf = (...pairs: readonly KeyPair[]): string => pairs.map(({ cert }) => cert).join('');

/** What k3s's rotate-default-ca-certs.sh writes: a new signing CA, a new root, its cross-signed copy and the old root. */
async function crossSigned(oldRoot: KeyPair, from: string): Promise<{ root: KeyPair; bundle: string }> {
  const root = await issue({ from });
  const copy = await issue({ from, key: root.key, issuer: oldRoot });
  return { root, bundle: bundleOf(await issue({ from, issuer: root }), root, copy, oldRoot) };
}

const selfSigned = await issue();
const rotated = await crossSigned(selfSigned, '2025-01-01');
const rotatedTwice = await crossSigned(rotated.root, '2026-01-01');
const customRoot = await issue();
const custom = async (from: string) => bundleOf(await issue({ from, issuer: customRoot }), customRoot);
const [earlierCustom, laterCustom] = [await custom('2021-01-01'), await custom('2025-01-01')];

/** Gives each host the CA files that `bundleAt` returns for the number of its restarts. */
function useBundles(bundleAt: (name: string, starts: number) => string): void {
  const read = new Map<string, Promise<string>>();
  const original = Simulation.prototype.clients;
  vi.spyOn(Simulation.prototype, 'clients').mockImplementation(function (this: Simulation, ...args) {
    const clients = original.apply(this, args);
    const observe: typeof clients.hosts.observe = async (host) => {
      const seen = await clients.hosts.observe(host);
      if (seen.kind !== 'reached') return seen;
      const bundle = bundleAt(host.name, machineOf(this.state, host.name).k3s.starts);
      const files = { 'agent/server-ca.crt': bundle, ...(seen.serverCa && { 'server/tls/server-ca.crt': bundle }) };
      const key = JSON.stringify(files);
      const facts = read.get(key) ?? factsFor(files);
      read.set(key, facts);
      const { trustedCa, serverCa } = parseNodeFacts(await facts);
      return { ...seen, trustedCa, serverCa, ...bundlesIn(await facts) };
    };
    return { ...clients, hosts: { ...clients.hosts, observe } };
  });
}

const foreignHosts = async (fleet: MaintainedFleet): Promise<readonly string[]> =>
  (await fleet.status()).problems.flatMap(({ code, hosts }) => (code === 'two-identities' ? hosts : []));

describe.each([
  { name: 'the default CA', before: selfSigned.cert, after: rotated.bundle },
  { name: 'a CA that was rotated before', before: rotated.bundle, after: rotatedTwice.bundle },
  { name: 'a custom CA', before: earlierCustom, after: laterCustom },
])('after a rotation of $name', ({ before, after }) => {
  test('a restart reaches every agent', async () => {
    useBundles((_, starts) => (starts > 0 ? after : before));
    const fleet = new MaintainedFleet(FLEET);
    const { refusals, result } = await fleet.run('restart');
    expect({ refusals, result, restarted: fleet.summary.restarted }).toEqual({
      refusals: [],
      result: 'applied',
      restarted: ['n1', 'n2', 'n3', 'n4', 'n5'],
    });
  });

  test('agents that have not been restarted still belong to the cluster', async () => {
    useBundles((name) => (['n4', 'n5'].includes(name) ? before : after));
    const fleet = new MaintainedFleet(FLEET);
    expect(await foreignHosts(fleet)).toEqual([]);
    expect(await fleet.run('apply')).toMatchObject({ result: 'unchanged' });
  });
});

test.each([
  { name: 'a later CA of its own', own: selfSigned.cert, other: (await issue({ from: '2025-01-01' })).cert },
  { name: 'a CA from before the rotation', own: rotated.bundle, other: (await issue()).cert },
  { name: 'the same custom root', own: earlierCustom, other: laterCustom },
  { name: 'a CA file that cannot be parsed', own: rotated.bundle, other: 'another' },
])('an agent that followed a second cluster with $name is found', async ({ own, other }) => {
  useBundles((name) => (name === 'n5' ? other : own));
  expect(await foreignHosts(new MaintainedFleet(FLEET))).toEqual(['n5']);
});
