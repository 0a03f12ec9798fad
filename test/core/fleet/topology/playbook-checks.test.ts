import { describe, expect, test } from 'vitest';
import { lineText } from '#core/report/block.js';
import { listSummaryLines } from '#core/report/summary/summary.js';
import { inventoryText, type Variables } from '../../../helpers/inventory.js';
import { clusterPlanOf, planOf, reportOf } from '../../report/builders.js';
import { ini, planEdit } from '../plan-edit.js';

type Hosts = Readonly<Record<string, Variables>>;
interface Fleet {
  readonly groupVars?: Variables;
  readonly hosts: Hosts;
}

const OVERRIDE = { 'group_vars/all/files.yml': 'github_runner_cluster_compose_files: [docker-compose.fleet-role.yml]' };
// Group variables start on line 2. The hosts are on lines 10, 20 and so on, and their variables follow them.
const filesOf = (fleet: Fleet) => ({ 'inventory.yml': inventoryText(fleet), ...OVERRIDE });

async function check(base: Fleet, head: Fleet) {
  const plan = await planEdit(filesOf(base), filesOf(head));
  expect(plan.error).toBeUndefined();
  return { ...plan, rejections: plan.cluster.warnings.filter(({ code }) => code === 'collection-rejects') };
}

/** Makes the edit that a message dictates. */
function follow({ groupVars = {}, hosts }: Fleet, message: string): Fleet {
  const [, added] = /\. Add (.+) to github_runner_cluster_tls_sans\.$/.exec(message) ?? [];
  if (added) return { hosts, groupVars: { ...groupVars, tls_sans: [...groupVars.tls_sans, ...added.split(', ')] } };
  const [, text, target] = /\. Set (\w+: .+) for (.+)\.$/.exec(message) ?? [];
  const values = Object.fromEntries(
    text.split(' and ').map((each) => {
      const [name, value] = each.split(': ');
      return [name.replace('github_runner_cluster_', ''), JSON.parse(value)];
    }),
  );
  if (target === 'the whole cluster') return { hosts, groupVars: { ...groupVars, ...values } };
  const edited = target.split(', ').map((name) => [name, { ...hosts[name], ...values }]);
  return { groupVars, hosts: { ...hosts, ...Object.fromEntries(edited) } };
}

const AGENT = { node_role: 'agent' };
const SERVER = { node_role: 'server' };
const NATIVE = { node_mode: 'native', tailnet_domain: 'example.ts.net' };
const ELIGIBLE = { voter_eligible: true };
const REGRADE = { regrade: true };
const CONTROLLER = { role_controller: true };
const TIMING = { etcd_heartbeat_interval: 500, etcd_election_timeout: 5000 };
const LAN = { etcd_peers_over_lan: true, network_mode: 'host', lan_cidr: '192.0.2.0/24' };
const lan = (host: number) => ({ etcd_lan_address: `192.0.2.${host}` });

const FOUR = { a: {}, b: {}, c: {}, d: {} };
const FIVE = { a: SERVER, b: SERVER, c: SERVER, d: AGENT, e: AGENT };
const ON_LAN = { a: lan(1), b: lan(2), c: lan(3), d: { ...lan(4), ...ELIGIBLE } };

interface Case {
  readonly edit: string;
  readonly groupVars?: Variables;
  readonly hosts?: Hosts;
  /** Variables that the edit adds to hosts, which may be new, and to the group. */
  readonly change?: Hosts;
  readonly groupChange?: Variables;
}

function fleetsOf({ groupVars = {}, hosts = FOUR, change = {}, groupChange = {} }: Case) {
  const changed = Object.entries(change).map(([name, own]) => [name, { ...hosts[name], ...own }]);
  const head = { groupVars: { ...groupVars, ...groupChange }, hosts: { ...hosts, ...Object.fromEntries(changed) } };
  return { base: { groupVars, hosts }, head };
}

/** `lines` are those of the warnings. `fix` is the user's edit, if the advice cannot give a value. */
const REJECTED: readonly (Case & { readonly lines: readonly number[]; readonly fix?: Hosts })[] = [
  { edit: 'demote a regraded host', hosts: { ...FOUR, c: REGRADE }, change: { c: AGENT }, lines: [31] },
  {
    edit: 'add agents to a regraded group',
    groupVars: REGRADE,
    hosts: { a: {}, b: {}, c: {} },
    change: { d: AGENT, e: AGENT },
    lines: [40],
  },
  {
    edit: 'demote a regraded native host that is eligible',
    hosts: { ...FOUR, c: { ...REGRADE, ...NATIVE, ...ELIGIBLE, ...SERVER } },
    change: { c: AGENT },
    lines: [31],
  },
  { edit: 'leave one regraded server', hosts: { ...FIVE, a: REGRADE }, change: { b: AGENT, c: AGENT }, lines: [11] },
  {
    edit: 'regrade the Headscale server',
    groupVars: { mesh: 'headscale_in_cluster' },
    change: { a: REGRADE, b: REGRADE },
    lines: [11],
  },
  { edit: 'demote a host with a LAN address', groupVars: LAN, hosts: ON_LAN, change: { c: AGENT }, lines: [31] },
  {
    edit: 'demote a host with a LAN address that etcd does not use yet',
    groupVars: { ...LAN, etcd_peers_over_lan: false },
    hosts: ON_LAN,
    change: { c: AGENT },
    lines: [31],
  },
  {
    edit: 'add a standby without a LAN address',
    groupVars: LAN,
    hosts: ON_LAN,
    change: { e: { ...AGENT, ...ELIGIBLE } },
    lines: [50],
    fix: { e: lan(5) },
  },
  ...['192.0.2.4', '192.0.3.0', '192.0.2.05', 'e.local'].map((address) => ({
    edit: `add a standby with the LAN address ${address}`,
    groupVars: LAN,
    hosts: ON_LAN,
    change: { e: { etcd_lan_address: address, ...AGENT, ...ELIGIBLE } },
    lines: [51],
    fix: { e: lan(5) },
  })),
  {
    edit: 'add a standby on the bridge network',
    groupVars: LAN,
    hosts: ON_LAN,
    change: { e: { network_mode: 'bridge', ...lan(5), ...AGENT, ...ELIGIBLE } },
    lines: [51],
  },
  {
    edit: 'add a host that is off the LAN',
    groupVars: LAN,
    hosts: ON_LAN,
    change: { e: { etcd_peers_over_lan: false, ...AGENT } },
    lines: [51],
  },
  {
    edit: 'add a native standby on the LAN',
    groupVars: LAN,
    hosts: ON_LAN,
    change: { e: { ...ELIGIBLE, ...NATIVE } },
    lines: [51, 50],
  },
  {
    edit: 'promote a host that the SAN list omits',
    groupVars: { tls_sans: ['a', 'b', 'c'] },
    change: { c: AGENT },
    lines: [2],
  },
  {
    edit: 'list the node names without their domain',
    groupVars: { tailnet_domain: 'example.ts.net' },
    groupChange: { tls_sans: ['a.example.ts.net', 'b', 'c'] },
    lines: [3],
  },
  {
    edit: 'promote a host with an IP address',
    hosts: { ...FOUR, d: { node_address: '192.0.2.4' } },
    change: { c: AGENT },
    lines: [40],
  },
  {
    edit: "promote a host without the servers' timing",
    hosts: { a: TIMING, b: TIMING, c: TIMING, d: {} },
    change: { c: AGENT },
    lines: [40, 40],
  },
  { edit: 'promote a host with its own timing', hosts: { ...FOUR, d: TIMING }, change: { c: AGENT }, lines: [41, 42] },
  {
    edit: 'grow from one server with a timing',
    hosts: { a: TIMING, b: AGENT, c: AGENT },
    change: { b: SERVER, c: SERVER },
    lines: [20, 20],
  },
  { edit: 'grow to five servers', groupVars: CONTROLLER, hosts: FIVE, change: { d: SERVER, e: SERVER }, lines: [2, 2] },
  {
    edit: 'grow to five servers, of which three are eligible',
    groupVars: { ...CONTROLLER, voters: 3, max_servers: 4 },
    hosts: { a: ELIGIBLE, b: ELIGIBLE, c: ELIGIBLE, d: {}, e: {} },
    change: { d: SERVER, e: SERVER, a: SERVER, b: SERVER, c: SERVER },
    lines: [3, 4, 40],
  },
  {
    edit: 'shrink to three servers',
    groupVars: { ...CONTROLLER, voters: 5, max_servers: 6 },
    hosts: { ...FOUR, e: {} },
    change: { d: AGENT, e: AGENT },
    lines: [3],
  },
  { edit: 'shrink to one server', groupVars: CONTROLLER, hosts: FIVE, change: { b: AGENT, c: AGENT }, lines: [2] },
  {
    edit: 'turn the controller on with SQLite',
    groupVars: { datastore: 'sqlite' },
    groupChange: CONTROLLER,
    lines: [3],
  },
  {
    edit: 'turn the controller on with one eligible host',
    hosts: { ...FOUR, d: ELIGIBLE },
    groupChange: CONTROLLER,
    lines: [10],
  },
  ...['three', 3.5, -3, '03', 0, 1, 4, true].map((voters) => ({
    edit: `turn the controller on with ${JSON.stringify(voters)} voters`,
    groupVars: { voters },
    groupChange: CONTROLLER,
    lines: [2],
  })),
];

test.each(REJECTED)('the advice works if you $edit', async (each) => {
  const { base, head } = fleetsOf(each);
  expect((await check(base, base)).rejections).toEqual([]);
  const plan = await check(base, head);
  expect(plan.rejections.map(({ line }) => line)).toEqual(each.lines);

  const fixed = each.fix
    ? fleetsOf({ edit: '', ...head, change: each.fix }).head
    : plan.rejections.reduce((fleet, { message }) => follow(fleet, message), head);
  const next = await check(base, fixed);
  expect(next.rejections).toEqual([]);
  expect(next.result).toBe(plan.result);
  // A move changes the servers' SAN lists, also when it is the user who adds the name.
  expect([...plan.warningCodes, 'playbook-recreates']).toEqual(expect.arrayContaining(next.warningCodes));
});

test.each<Case>([
  {
    edit: 'demote a regraded Docker host that is eligible',
    hosts: { ...FOUR, c: { ...REGRADE, ...ELIGIBLE } },
    change: { c: AGENT },
  },
  {
    edit: 'demote an eligible host with a LAN address',
    groupVars: LAN,
    hosts: ON_LAN,
    change: { c: { ...AGENT, ...ELIGIBLE } },
  },
  {
    edit: 'promote a native host that the SAN list omits',
    groupVars: { tls_sans: ['a', 'b', 'c'] },
    hosts: { ...FOUR, d: { ...NATIVE, ...ELIGIBLE } },
    change: { c: AGENT, d: SERVER },
  },
  {
    edit: 'cover the addresses with a wildcard',
    groupVars: { tailnet_domain: 'example.ts.net', tls_sans: ['a', 'b', 'c', '*.example.ts.net'] },
  },
  { edit: 'promote a host with an empty SAN list', groupVars: { tls_sans: [] }, change: { c: AGENT } },
  { edit: 'use IP addresses on every host', hosts: { a: { node_address: '192.0.2.1' } } },
  {
    edit: 'grow to five servers with the controller off',
    groupVars: { voters: 'three' },
    hosts: FIVE,
    change: { d: SERVER, e: SERVER },
  },
  {
    edit: 'turn the controller on with one host that a string makes eligible',
    hosts: { ...FOUR, d: { voter_eligible: 'true' } },
    groupChange: CONTROLLER,
  },
  {
    edit: 'use values that cannot be resolved',
    groupVars: { ...CONTROLLER, voters: '{{ lookup("env", "N") }}', regrade: '{{ small }}' },
  },
  {
    edit: 'use a LAN address that cannot be resolved',
    groupVars: LAN,
    hosts: ON_LAN,
    change: { a: { etcd_lan_address: '{{ ansible_en0.ipv4.address }}' } },
  },
])('nothing is rejected if you $edit', async (each) => {
  const { base, head } = fleetsOf(each);
  expect((await check(base, head)).rejections).toEqual([]);
});

test('an empty SAN list is derived, as the collection does', async () => {
  const fleet = { groupVars: { tls_sans: [] }, hosts: FOUR };
  expect((await check(fleet, fleet)).cluster.hosts[0].tlsSans).toEqual(['a', 'b', 'c']);
});

test("turning the collection's controller off keeps fleet-role enabled", async () => {
  const files = (fleet: Fleet) => ({ ...filesOf(fleet), 'group_vars/all/enabled.yml': '' });
  const fleet = { groupVars: CONTROLLER, hosts: { a: {} } };
  const { message } = (await planEdit(files(fleet))).warning('collection-rejects');
  const next = await planEdit(files(fleet), files(follow(fleet, message)));
  expect(next.cluster.isEnabled).toBe(true);
  expect(next.warningCodes).not.toContain('collection-rejects');
});

describe('added and removed hosts', () => {
  test("the first native host needs the tailnet's domain", async () => {
    const add = (e: Variables) => check({ hosts: FOUR }, { hosts: { ...FOUR, e } });
    const { rejections } = await add({ node_mode: 'native' });
    expect(rejections).toMatchObject([{ line: 50, message: expect.stringContaining('tailnet_domain for e') }]);
    expect((await add(NATIVE)).warningCodes).toEqual([]);
  });

  test('the Headscale standby must not be removed', async () => {
    const base = { groupVars: { mesh: 'headscale_hosted', headscale_standby_host: 'd' }, hosts: FOUR };
    const head = { ...base, hosts: { a: {}, b: {}, c: {} } };
    const { rejections } = await check(base, head);
    expect(rejections).toMatchObject([{ line: 3, hosts: ['d'] }]);
    expect((await check(base, follow(head, rejections[0].message))).warningCodes).toEqual([]);
  });

  test('the Headscale host must stay in the inventory', async () => {
    const fleet = (hosts: string) =>
      `[github_runner_cluster] ${hosts} [all:vars] github_runner_cluster_mesh=headscale_hosted\ngithub_runner_cluster_headscale_host=d`;
    const removal = (head: string) =>
      planEdit({ ...ini(fleet('a b c d')), ...OVERRIDE }, { ...ini(fleet(head)), ...OVERRIDE });
    expect((await removal('a b c')).warning('collection-rejects')).toMatchObject({ line: 7, hosts: ['d'] });
    expect((await removal('a b c [mesh] d')).warningCodes).toEqual(['removed-still-listed']);
  });
});

describe('the line to change', () => {
  const HOSTS = '[github_runner_cluster] a b c d';

  test.each([
    // The collection accepts only a boolean, which `false` is not on a host line.
    {
      files: { 'hosts.ini': `${HOSTS.replaceAll(' ', '\n')} github_runner_cluster_regrade=True\n` },
      file: 'hosts.ini',
      line: 5,
      text: 'regrade=False',
    },
    {
      files: { 'host_vars/d': '---\ngithub_runner_cluster_regrade: yes\n' },
      file: 'host_vars/d',
      line: 2,
      text: 'regrade: false',
    },
    {
      files: { 'group_vars/all/regrade.yml': 'github_runner_cluster_regrade: yes\n' },
      file: 'hosts.ini',
      line: 5,
      text: 'regrade=False',
    },
  ])('is $file:$line, with $text', async ({ files, file, line, text }) => {
    const plan = await planEdit({ 'hosts.ini': HOSTS.replaceAll(' ', '\n'), ...files });
    expect(plan.warning('collection-rejects')).toMatchObject({
      file,
      line,
      message: expect.stringContaining(`Set github_runner_cluster_${text} for d.`),
    });
  });

  test.each(['plan', 'apply'])('is in the summary of %s, before other warnings', async (mode) => {
    const fleet = { hosts: { ...FOUR, d: { ...REGRADE, ansible_port: 'none' } } };
    const { cluster, warningCodes } = await check(fleet, fleet);
    expect(warningCodes).toEqual(['cannot-connect', 'collection-rejects']);
    const plan = clusterPlanOf({ cluster });
    const report = reportOf(planOf({ mode, clusters: [plan] }));
    expect(listSummaryLines(report, plan).map(lineText)).toContainEqual(
      expect.stringContaining('Warning: inventory.yml:41: The exadev.github_runner playbook would fail'),
    );
  });
});
