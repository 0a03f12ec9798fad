import { describe, expect, test } from 'vitest';
import type { Hosts } from '#adapters/hosts/hosts.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { assumeBase } from '#core/plan/inputs/offline-assumptions.js';
import { type PlanInput, planInputs } from '#core/plan/inputs/plan-inputs.js';
import { makePlan } from '#core/plan/make-plan.js';
import { SAFETY_RULES } from '#core/plan/rules/etcd-membership.js';
import { Facts } from '#core/state/facts.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { known, unknown } from '#core/state/observed/known.js';
import { observeEndpoints } from '#engine/reconcile/join-urls/endpoints.js';
import { commitOf, NO_INPUTS } from '../../../helpers/commit-files.js';
import { INTENT } from '../../../model/requests.js';
import { runOnModel, withHost } from '../../../model/support.js';

const at = (last: number, port = 6443): string => `https://192.0.2.${last}:${port}`;
const [VIRTUAL, NAME] = [at(100), 'https://api.example.org:6443'];
const MOVED = [2, 3, 4];

interface Situation {
  /** The URL of every host but the first. */
  readonly url: string;
  readonly answers?: boolean | null;
  readonly addresses?: readonly string[];
  readonly apiPort?: number;
  readonly variables?: string;
  /** The servers after the edit, by number. */
  readonly servers?: readonly number[];
  readonly unhealthy?: string;
}

/** Observes the servers n1 to n3 and the agents n4 and n5. */
async function situation({
  url,
  answers = true,
  addresses = [],
  apiPort,
  variables = '',
  servers,
  unhealthy,
}: Situation) {
  const fleetWith = async (numbers: readonly number[] = [1, 2, 3]) => {
    const group = (isServer: boolean) =>
      [1, 2, 3, 4, 5]
        .flatMap((n) => (numbers.includes(n) === isServer ? `n${n} ansible_host=192.0.2.${n}\n` : []))
        .join('');
    const hosts = `[server]\n${group(true)}[agent]\n${group(false)}[all:vars]\nfleet_role_enabled=true\n${variables}\n`;
    return (await readFleet(commitOf({ hosts }), NO_INPUTS, null)).fleet;
  };
  const input = planInputs(await fleetWith(servers), {
    commit: 'b',
    fleet: await fleetWith(),
    unreadable: null,
  })[0] as PlanInput;
  const base = assumeBase(input.desired);
  const found = {
    ...base,
    isLive: true,
    hosts: new Map(
      [...base.hosts].map(([name, host]) => [
        name,
        { ...(host as ReachedHost), nodeName: name, apiPort, joinUrl: name === 'n1' ? '' : url },
      ]),
    ),
    servers: new Map(
      [...base.servers]
        .filter(([name]) => name !== unhealthy)
        .map(([name, server]) => [name, { ...server, record: known({ commit: 'b', repository: INTENT.repository }) }]),
    ),
  };
  const hosts = {
    reach: async () => ({ answers: answers === null ? unknown('no client') : known(answers), addresses }),
  } as unknown as Hosts;
  const observed = { ...found, endpoints: await observeEndpoints(input.desired, found, hosts, async () => {}) };
  const plan = makePlan(input, INTENT, observed);
  const finalUrl = (name: string): string =>
    plan.steps
      .filter(({ host }) => host === name)
      .flatMap((step) =>
        step.action === 'write-join-url' ? step.url : step.action === 'prepare-service' ? step.joinUrl : [],
      )
      .at(-1) ?? url;
  return { plan, finalUrl, hosts, state: { desired: input.desired, observed, intent: INTENT } };
}

test.each<Situation & { name: string; expected: string }>([
  { name: 'keeps a virtual address', url: VIRTUAL, expected: VIRTUAL },
  { name: 'keeps it through a move', url: VIRTUAL, servers: MOVED, expected: VIRTUAL },
  { name: 'keeps it if it cannot be tested', url: VIRTUAL, answers: null, expected: VIRTUAL },
  { name: 'keeps it while it is down with a server', url: VIRTUAL, answers: false, unhealthy: 'n3', expected: VIRTUAL },
  { name: 'leaves a dead address', url: VIRTUAL, answers: false, expected: at(1) },
  { name: 'follows a declared endpoint', url: VIRTUAL, variables: 'api_endpoint=192.0.2.101', expected: at(101) },
  { name: 'follows a declared server', url: VIRTUAL, variables: 'api_endpoint=192.0.2.1', expected: at(1) },
  {
    name: "keeps a load balancer's port",
    url: at(100, 8443),
    variables: 'api_endpoint=192.0.2.100',
    expected: at(100, 8443),
  },
  { name: 'follows the inventory from another server', url: at(3), expected: at(1) },
  { name: 'is not pointed at an unhealthy server', url: at(3), unhealthy: 'n1', expected: at(3) },
  { name: "keeps the servers' port", url: at(1, 7443), apiPort: 7443, expected: at(1, 7443) },
  {
    name: 'takes that port to the next server',
    url: at(1, 7443),
    apiPort: 7443,
    servers: MOVED,
    expected: at(2, 7443),
  },
  { name: 'does so if only the URLs show the port', url: at(1, 7443), servers: MOVED, expected: at(2, 7443) },
  { name: 'leaves a port on which nothing listens', url: at(1), answers: false, apiPort: 7443, expected: at(1, 7443) },
  {
    name: 'keeps a published port',
    url: at(1, 7443),
    apiPort: 6443,
    variables: 'api_port=7443',
    servers: MOVED,
    expected: at(2, 7443),
  },
  { name: "keeps a server's DNS alias", url: NAME, addresses: ['192.0.2.3'], servers: MOVED, expected: NAME },
  { name: "leaves a demoted server's alias", url: NAME, addresses: ['192.0.2.1'], servers: MOVED, expected: at(2) },
  {
    name: 'keeps a round-robin name',
    url: NAME,
    addresses: ['192.0.2.1', '192.0.2.2'],
    servers: MOVED,
    expected: NAME,
  },
])('an agent $name', async (row) => {
  expect((await situation(row)).finalUrl('n5')).toBe(row.expected);
});

test('a demoted first server joins through the virtual address of the others', async () => {
  const { plan, finalUrl } = await situation({ url: VIRTUAL, servers: MOVED });
  expect(plan.refusals).toEqual([]);
  expect(plan.steps).toContainEqual(expect.objectContaining({ host: 'n1', role: 'agent', joinUrl: VIRTUAL }));
  expect(finalUrl('n4')).toBe(VIRTUAL);
});

test('a failover during the run does not cost the virtual address', async () => {
  const { state, hosts } = await situation({ url: VIRTUAL });
  hosts.reach = async () => ({ answers: known(false), addresses: [] });
  const later = { ...state.observed, done: [{ action: 'drain', host: 'n1' } as const] };
  const observed = { ...later, endpoints: await observeEndpoints(state.desired, later, hosts, async () => {}) };
  const facts = new Facts({ ...state, observed }, SAFETY_RULES);
  expect(facts.hosts.slice(1).map((host) => facts.joinUrls.desiredFor(host))).toEqual(Array(4).fill(VIRTUAL));
});

test.each([
  { answers: true, says: `stays ${VIRTUAL}, which the inventory does not declare. Set api_endpoint` },
  { answers: false, says: `changes from ${VIRTUAL}, which does not answer, to ${at(1)}` },
])('the plan says that the URL $says', async ({ answers, says }) => {
  const { plan } = await situation({ url: VIRTUAL, answers });
  expect(plan.notes).toContainEqual({
    code: 'join-url',
    hosts: ['n2', 'n3', 'n4', 'n5'],
    message: expect.stringContaining(says),
  });
});

describe('a new URL is not written', () => {
  const apply = (answers: () => unknown) =>
    runOnModel(['SS', 'SS', 'SS', 'AA'], {
      distort: (observed, steps) =>
        steps > 0 ? observed : withHost(observed, 'n4', () => ({ joinUrl: 'https://n3:6443' })),
      hosts: { reach: async () => ({ answers: answers(), addresses: [] }) },
    });

  test.each([known(false), unknown('no client')])('if its preflight check gives %j', async (answers) => {
    const { result, log, story } = await apply(() => answers);
    expect(result, story).toBe('refused');
    expect(log.join()).not.toContain('write-join-url');
  });

  test('if it stops answering after that check', async () => {
    let probes = 0;
    const { failures, log, story } = await apply(() => known(probes++ === 0));
    expect(failures, story).toMatchObject([{ reason: expect.stringContaining('https://n1:6443, does not answer') }]);
    expect(log.join()).not.toContain('write-join-url');
  });
});

test('an agent leaves an unhealthy server even if no current voter stays', async () => {
  const { plan } = await situation({ url: at(1), unhealthy: 'n1', servers: [4] });
  expect(plan.steps.find(({ host }) => host === 'n5')).toMatchObject({ url: at(2) });
});

test('an agent that becomes the only server joins through its virtual address', async () => {
  const { plan } = await situation({ url: VIRTUAL, servers: [4] });
  expect(plan.steps).toContainEqual(expect.objectContaining({ host: 'n4', role: 'server', joinUrl: VIRTUAL }));
});

test('a virtual address that is down for a moment is kept', async () => {
  const { state, hosts } = await situation({ url: VIRTUAL, answers: false });
  const endpoints = await observeEndpoints(state.desired, state.observed, hosts, async () => {
    hosts.reach = async () => ({ answers: known(true), addresses: [] });
  });
  expect(endpoints?.get(VIRTUAL)?.answers).toEqual(known(true));
});

test("an agent leaves an alias of the address that a demoted server's Node reports", async () => {
  const { state } = await situation({ url: NAME, addresses: ['198.51.100.1'], servers: MOVED });
  const nodes = state.observed.servers.get('n2').nodes.value;
  nodes.set('n1', { ...nodes.get('n1'), addresses: ['198.51.100.1'] });
  const facts = new Facts({ ...state });
  expect(facts.joinUrls.desiredFor(facts.host('n5'))).toBe(at(2));
});

test('only an agent that is out of service leaves a declared endpoint that went down with a server', async () => {
  const variables = 'api_endpoint=api.example.org';
  const { state } = await situation({ url: NAME, answers: false, unhealthy: 'n1', variables });
  const urlOfN4 = (patch: Partial<ReachedHost>): string => {
    const facts = new Facts({ ...state, observed: withHost(state.observed, 'n4', () => patch) });
    return facts.joinUrls.desiredFor(facts.host('n4'));
  };
  const { value: services } = state.observed.hosts.get('n4').services;
  expect(urlOfN4({})).toBe(NAME);
  expect(urlOfN4({ services: known({ ...services, agent: { ...services.agent, state: 'starting' } }) })).toBe(at(2));
  expect(urlOfN4({ joinUrl: at(2) })).toBe(at(2));
});
