import { describe, expect, test } from 'vitest';
import { parseProbe } from '#adapters/hosts/compose/probe.js';
import { buildObservation } from '#adapters/hosts/systemd/observation.js';
import type { Role } from '#core/fleet/fleet.js';
import { issue } from '../../../helpers/certificates.js';
import { factsFor } from '../../../helpers/node-facts.js';
import { shells } from '../../../node/shells.js';
import { DATA, machineOf, UNITS } from '../systemd/machine.js';

const ca = await issue({ until: '2021-01-01' });
const [expired, first, second] = await Promise.all(
  ['2022-01-01', '2031-03-04', '2032-01-01'].map((until) => issue({ until, issuer: ca })),
);
const FIRST = Date.parse('2031-03-04');

/** As in k3s, each leaf is followed by its CA. */
const FILES = {
  'server/tls/client-admin.crt': second.cert + ca.cert,
  'server/tls/etcd/peer-server-client.crt': first.cert + ca.cert,
  'agent/client-kubelet.crt': second.cert + ca.cert,
  'agent/serving-kubelet.crt': first.cert + ca.cert,
  'agent/server-ca.crt': ca.cert,
  'server/tls/server-ca.crt': ca.cert,
};

interface Node {
  readonly role: Role;
  readonly facts: string;
  readonly ageSeconds?: number;
  readonly isRunning?: boolean;
}

async function underSystemd({ role, facts, ageSeconds = 500, isRunning = true }: Node, state = 'active') {
  const name = UNITS[role].replace(/.*\//, '');
  const files = {
    [`unit ${name}`]: `FragmentPath=${UNITS[role]}\nActiveState=${state}\nExecMainStartTimestampMonotonic=100000000`,
    [`runs ${name}`]: isRunning ? `k3s ${role}` : '',
    facts: `${facts}uptime ${100 + ageSeconds}.00 1.00\n`,
  };
  return buildObservation(await machineOf(1, role, { files }));
}

async function underCompose({ role, facts, ageSeconds = 500, isRunning = true }: Node) {
  const lines = `runs ${isRunning ? 'k3s' : 'sleep'}\n${facts}uptime ${100 + ageSeconds}.00 1.00\nstarted 10000\nend`;
  return parseProbe(role, lines.replace(/^|\n/g, `$&${role} `));
}

describe.each([
  ['systemd', underSystemd],
  ['Compose', underCompose],
])('under %s', (_, observe) => {
  const firstExpiry = async (role: Role, files: Readonly<Record<string, string>>, node: Partial<Node> = {}) =>
    (await observe({ role, facts: await factsFor(files), ...node })).firstExpiry;

  test.each([
    ['server', 'server/tls/etcd/peer-server-client.crt'],
    ['agent', 'agent/serving-kubelet.crt'],
  ] as const)('the first expiry on the %s is that of %s', async (role, path) => {
    expect(await firstExpiry(role, FILES)).toEqual({ path: `${DATA}/${path}`, expiresAt: FIRST });
  });

  test.each([
    ['agent', 'is left from its time as a server', 'server/tls/client-admin.crt'],
    ['server', 'is left from an earlier release', 'server/tls/client-kube-proxy.crt'],
    ['server', 'the operator has supplied', 'server/tls/company.crt'],
    ['server', 'is a CA', 'server/tls/client-ca.crt'],
    ['server', 'it has yet to fetch again', 'agent/client-kubelet.crt'],
  ] as const)('the %s ignores a certificate that %s', async (role, _, path) => {
    expect((await firstExpiry(role, { ...FILES, [path]: expired.cert }))?.expiresAt).toBe(FIRST);
  });

  test.each([
    ['is stopped', { isRunning: false }],
    ['has just started', { ageSeconds: 5 }],
  ])('k3s that %s has no expiry, because its start renews the certificates', async (_, node) => {
    expect(await firstExpiry('server', FILES, node)).toBeUndefined();
  });

  test.each([
    ['empty', ''],
    ['truncated', first.cert.slice(0, 200)],
    ['damaged', first.cert.replace(/\n.{64}\n/, '\n')],
  ])('a file that is %s has no expiry, and hides no other', async (_, text) => {
    const file = { 'server/tls/client-admin.crt': text };
    expect(await firstExpiry('server', file)).toBeUndefined();
    expect((await firstExpiry('server', { ...FILES, ...file }))?.expiresAt).toBe(FIRST);
  });

  test('the CA bundles are read whole', async () => {
    const signer = await issue({ from: '2020-06-01', issuer: ca });
    const facts = await factsFor({ ...FILES, 'server/tls/server-ca.crt': signer.cert + ca.cert });
    const { trustedBundle, serverBundle } = await observe({ role: 'server', facts });
    expect(trustedBundle).toEqual({ keys: [expect.any(String)], issuedAt: Date.parse('2020-01-01') });
    expect(serverBundle).toEqual({
      keys: [expect.any(String), trustedBundle?.keys[0]],
      issuedAt: Date.parse('2020-06-01'),
    });
  });
});

test('a unit that is still waiting for a server has no expiry', async () => {
  const { firstExpiry } = await underSystemd({ role: 'agent', facts: await factsFor(FILES) }, 'activating');
  expect(firstExpiry).toBeUndefined();
});

describe.each(shells())('in $name', ({ command }) => {
  test.each([
    ['before the certificate', first.key + first.cert],
    ['after the certificate', first.cert + first.key],
    ['after a truncated certificate', `${second.cert.slice(0, 200)}\n${first.key}${first.cert}`],
    ['on the line of a truncated certificate', second.cert.slice(0, 200) + first.key + first.cert],
    ['with CRLF and no final line break', (first.key + first.cert).replaceAll('\n', '\r\n').trimEnd()],
  ])('a private key %s stays on the host', async (_, text) => {
    const facts = await factsFor({ 'agent/client-kubelet.crt': text, 'agent/server-ca.crt': text }, command);
    expect(facts).not.toContain(first.key.split('\n')[1]);
    expect((await underCompose({ role: 'agent', facts })).firstExpiry?.expiresAt).toBe(FIRST);
  });
});
