import { expect, test } from 'vitest';
import { readFleet } from '#core/fleet/read-fleet.js';
import { assumeBase } from '#core/plan/inputs/offline-assumptions.js';
import { type PlanInput, planInputs } from '#core/plan/inputs/plan-inputs.js';
import { SAFETY_RULES } from '#core/plan/rules/etcd-membership.js';
import { Facts } from '#core/state/facts.js';
import { PLAIN_NODE } from '#core/state/observed/cluster.js';
import { known } from '#core/state/observed/known.js';
import { commitOf, NO_INPUTS } from '../../helpers/commit-files.js';
import { INTENT } from '../../model/requests.js';

const [OLD, NEW] = ['192.0.2.1', '192.0.2.2'];

async function fleetAt(address: string) {
  const hosts = `[server]\na ansible_host=${address}\n[agent]\nb\n[all:vars]\nfleet_role_enabled=true\n`;
  return (await readFleet(commitOf({ hosts }), NO_INPUTS, null)).fleet;
}

async function desiredAfter(from: string, to: string) {
  const [input] = planInputs(await fleetAt(to), { commit: 'b', fleet: await fleetAt(from), unreadable: null });
  return (input as PlanInput).desired;
}

test.each([
  ['keeps the URL if only the SSH address changed', OLD, NEW, OLD, OLD],
  ['still keeps it in later runs', NEW, NEW, OLD, OLD],
  ['follows a renumbered machine', OLD, NEW, NEW, NEW],
  ['follows an explicit node address', OLD, `${NEW} github_runner_cluster_node_address=${NEW}`, OLD, NEW],
])('an agent %s', async (_, from, to, reported, expected) => {
  const start = assumeBase(await desiredAfter(OLD, OLD));
  const nodes = known(new Map([['a', { ...PLAIN_NODE, addresses: [reported] }]]));
  const servers = new Map([...start.servers].map(([name, server]) => [name, { ...server, nodes }]));
  const state = { desired: await desiredAfter(from, to), observed: { ...start, servers }, intent: INTENT };
  const { hosts, joinUrls } = new Facts(state, SAFETY_RULES);
  expect(hosts.map((host) => joinUrls.desiredFor(host))).toEqual(['', `https://${expected}:6443`]);
});

test('no join URL is derived from an address that cannot be read', async () => {
  const others = '\nc\nd';
  const start = assumeBase(await desiredAfter(OLD + others, OLD + others));
  const observed = { ...start, hosts: new Map([...start.hosts].filter(([name]) => name !== 'a')) };
  const desired = await desiredAfter(`{{secret}}${others}`, `{{secret}}${others}`);
  const { hosts, joinUrls } = new Facts({ desired, observed, intent: INTENT }, SAFETY_RULES);
  expect(hosts.slice(1).map((host) => joinUrls.desiredFor(host))).toEqual(Array(3).fill(`https://${OLD}:6443`));
});
