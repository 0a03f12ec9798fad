import { describe, expect, test } from 'vitest';
import { hostKeyFailure } from '#adapters/hosts/ssh/failures.js';
import { finding, findingToNotice } from '#core/diagnosis/finding.js';
import { describeWait } from '#core/diagnosis/views/waits.js';
import { wrap } from '#core/report/formats/paragraph.js';
import { Facts } from '#core/state/facts.js';
import { known, valueOr } from '#core/state/observed/known.js';
import type { Observation } from '#core/state/observed/observation.js';
import { readClusterValues } from '#core/status/readings.js';
import { sentence } from '#core/text/sentences.js';
import { adopted, flat } from '../../engine/commands/five-hosts.js';
import { applyToModel } from '../../model/apply.js';
import { Simulation } from '../../model/clients.js';
import { withNode } from '../../model/fleet.js';
import { MaintainedFleet } from '../../model/maintenance.js';
import { outage } from '../../model/recover.js';
import { fleetOf } from '../../model/run.js';
import { statusOnModel, withHost } from '../../model/support.js';

const FLEET = ['SS', 'SS', 'SS', 'AA'];

/** For each host from n1 on, the seconds by which its clock is ahead, or their range. */
const clocks =
  (...offsets: (number | number[])[]) =>
  (observed: Observation) =>
    offsets.reduce((each, offset, index) => {
      const [min, max = min + 1] = [offset].flat();
      return withHost(each, `n${index + 1}`, () => ({ clockOffset: { min: min * 1000, max: max * 1000 } }));
    }, observed);

async function factsOf(distort): Promise<Facts> {
  const { input, intent, observed } = (await applyToModel(FLEET, { distort })).first;
  return new Facts({ desired: input.desired, intent, observed });
}

test.each([
  ['one host', [0, 0, -1080, 0], [/^The clock of n3 is about 18 minutes behind the others/]],
  ['the operator', [-300, -300, -300, -300], [/^The clock of the machine that runs .* 5 minutes ahead/]],
  ['both', [0, 300, 300, 300], [/^The clock of n1 .* behind/, /^The clock of the machine .* behind/]],
  ['either of two', [300], [/n1 .* whichever is wrong/]],
  ['no host with a slow connection', [0, 0, [-1, 200], 20], []],
])('a wrong clock is attributed to %s', async (_, offsets, messages) => {
  const { problems } = await statusOnModel(FLEET, fleetOf(FLEET), { distort: clocks(...offsets) });
  expect(problems.filter(({ code }) => code === 'wrong-clock').map(({ message }) => message)).toEqual(
    messages.map((each) => expect.stringMatching(each)),
  );
});

test.each([
  [60_000, 'held'],
  [-60_000, 'expired'],
])("with the operator's clock ahead, a lock that ends in %d ms is %s", async (expiresAt, state) => {
  const evidence = { datastores: new Map(), lock: known({ holder: 'a run', expiresAt }), now: 300_000 };
  expect(readClusterValues(await factsOf(clocks(-300, -300, -300, -300)), evidence, true).lock.state).toBe(state);
});

test.each(['status', 'drift'])('%s names pressure and a wrong clock, and still passes', async (command) => {
  const pressed = (server) => {
    const nodes = new Map(valueOr(server.nodes, []));
    return {
      ...server,
      nodes: known(nodes.set('n4', { ...nodes.get('n4'), pressures: ['DiskPressure', 'PIDPressure'] })),
    };
  };
  const distort = (observed) => ({
    ...clocks(0, 0, -1080)(observed),
    servers: new Map([...observed.servers].map(([name, server]) => [name, pressed(server)])),
  });
  const screen = flat(await (await adopted()).run(command, { distort }));
  expect(screen).toMatch(/n4 is short of disk space \(DiskPressure\) and process IDs.*The clock of n3/);
});

describe('a changed host key', () => {
  const failure = () => hostKeyFailure('REMOTE HOST IDENTIFICATION HAS CHANGED', 'host ssh-ed25519 AAAA', false);
  const on = (name: string) => (observed) => ({ ...observed, hosts: new Map(observed.hosts).set(name, failure()) });

  test('is in the waiting line', async () => {
    const refusal = { code: 'unreachable', hosts: ['n4'], message: '', retryable: true } as const;
    expect(describeWait(await factsOf(on('n4')), [refusal])).toMatch(/^The host key has changed.*ssh-ed25519 AAAA/);
  });

  test('has a known_hosts line that can be copied whole', () => {
    const line = `host ssh-ed25519 ${'A'.repeat(68)}`;
    const lines = wrap(sentence(hostKeyFailure('', line, false).message), 80, '');
    expect(lines).toContain(`"${line}"`);
  });

  test('is not taken for sleep in an outage', async () => {
    const { problems } = await statusOnModel(FLEET, outage(), { distort: on('n4') });
    expect(problems[0].message).toContain('Wake or reconnect n1, n3 and fix the error reported for n4.');
  });

  test('is not taken for sleep by a restart', async () => {
    const { refusals } = await new MaintainedFleet().run('restart', { distort: on('n1') });
    expect(refusals[0].message).toMatch(/^The restart is pending on n1\. The host key has changed/);
  });
});

test('a run that never got the lock says nothing about the nodes of its holder', async () => {
  const start = withNode(fleetOf(FLEET), 'n2', { cordoned: true });
  const cluster = {
    ...new Simulation(start, {}).clients().cluster,
    acquire: async () => ({ kind: 'busy', message: 'Busy.' }),
  };
  const { failures, plan } = await applyToModel(FLEET, { start, options: { cluster } });
  expect(failures).toMatchObject([{ kind: 'lock-unavailable' }]);
  expect(plan.notes.filter(({ code }) => code === 'node-state')).toEqual([]);
});

test('a wait names its cause, and not only the host that waits', async () => {
  const cause = 'n4 cannot be changed while server n2 is unhealthy.';
  const refusal = {
    ...findingToNotice('unhealthy-voter', { ...finding(cause, 'Repair it.'), hosts: ['n4'] }),
    retryable: true,
  } as const;
  expect(describeWait(await factsOf((each) => each), [refusal])).toBe(`Checking again until this clears: ${cause}`);
});
