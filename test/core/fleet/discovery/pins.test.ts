import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { proposePins } from '#core/fleet/discovery/propose-pins.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { commitOf, NO_INPUTS } from '../../../helpers/commit-files.js';
import { ini, planEdit } from '../plan-edit.js';

const LAB = { lab: { servers: ['big'], agents: ['small', 'gpu'] } };
const HOSTS = '[big] a b c [small] d [gpu] e';
const pinned = (hosts: string, value: unknown = LAB) => ({
  ...ini(hosts),
  'group_vars/all/pins.yml': stringify({ fleet_role_clusters: value }),
});

async function propose(files, inputs = {}) {
  const { inventory } = await readFleet(commitOf(files), { ...NO_INPUTS, ...inputs }, null);
  if (inventory === null) throw new Error('no inventory');
  return proposePins(inventory, { ...NO_INPUTS, ...inputs });
}

test.each([
  '[k3s_servers] x [k3s_workers] y',
  '[github_runner_cluster] e d c',
  '[k3s_cluster] a b c x k3s_control_node=true',
  '[agnet] x',
])('a pin decides against %s, and says nothing once that is merged', async (more) => {
  const edited = pinned(`${HOSTS} ${more}`);
  expect(await planEdit(pinned(HOSTS), edited)).toMatchObject({ result: 'a b c | d e', changes: [] });
  expect((await planEdit(edited)).warningCodes).toEqual([]);
});

test.each([
  ['[big] a b c [small] d [gpus] e', 'no-such-group'],
  ['[server] a b c [agent] d e', 'no-such-group'],
  ['[big] a b c [small] d c [gpu] e', 'unclear-roles'],
  ['[big] [small] a b c d [gpu] e', 'no-servers'],
  ['[big] a b c [small] pis [pis] d [gpu] e', 'group-as-host'],
  ['[big] a b e [small] d c [gpu]', 'a b e | d c'],
])('under a pin, %s gives %s', async (head, result) => {
  expect((await planEdit(pinned(HOSTS), pinned(head))).result).toBe(result);
});

test('a move to an unpinned group is a removal with a warning, until the pin names the group', async () => {
  const moved = '[big] a b c [small] d [gpu] [arm] e';
  expect(await planEdit(pinned(HOSTS), pinned(moved))).toMatchObject({
    changes: ['removed e'],
    warningCodes: ['removed-still-listed'],
  });
  const updated = pinned(moved, { lab: { servers: 'big', agents: ['small', 'arm'] } });
  expect(await planEdit(pinned(HOSTS), updated)).toMatchObject({ result: 'a b c | d e', changes: [] });
});

test('a pin in group_vars of a renamed group is not lost silently', async () => {
  const files = (name: string) => ({
    ...ini(`[server] a [agent] b [workers] x [${name}:children] server agent`),
    'group_vars/lab.yml': stringify({ fleet_role_clusters: { lab: { servers: ['server'], agents: ['agent'] } } }),
  });
  expect((await planEdit(files('lab'), files('home'))).warningCodes).toContain('unread-variables');
});

test.each([
  null,
  'big',
  {},
  { servers: ['big'] },
  { lab: { servers: [] } },
  { lab: { servers: ['big'], agent: ['small'] } },
  { lab: { roles: 'size' } },
  { lab: { servers: [{}] } },
  { '$(x)': LAB.lab },
])('the pin %j is an error, and discovery does not take over', async (value) => {
  const { error } = await planEdit(pinned('[server] a [agent] b', value));
  expect(error).toMatchObject({ code: 'bad-value', file: 'group_vars/all/pins.yml', line: 1 });
});

test('an INI inventory has the pin on one line', async () => {
  expect((await planEdit(`${HOSTS} [all:vars] fleet_role_clusters=${JSON.stringify(LAB)}`)).result).toBe('a b c | d e');
});

test('cluster-groups selects among pins, and server-groups overrides them', async () => {
  const files = pinned(`${HOSTS} [site] x y`, { ...LAB, far: { roles: 'order', hosts: ['site'] } });
  expect((await planEdit(files)).result).toBe('a b c | d e, x | y');
  expect((await planEdit(files, files, { 'cluster-groups': 'far' })).result).toBe('x | y');
  expect((await planEdit(files, files, { 'server-groups': 'gpu', 'agent-groups': 'small' })).result).toBe('e | d');
  expect((await planEdit(files, pinned(`${HOSTS} [site] x y`))).result).toBe('no-such-group');
});

test('a configured inventory that only shares the variables does not hide the pinned one', async () => {
  const files = { ...pinned(HOSTS), 'web.ini': '[web]\nw\n', 'ansible.cfg': '[defaults]\ninventory=web.ini\n' };
  expect((await planEdit(files)).result).toBe('a b c | d e');
});

test.each([
  ['[server] a [agent]', { k3s_cluster: { servers: ['server'], agents: ['agent'] } }],
  ['[master] a [nodes] a b', { k3s_cluster: { servers: ['master'], agents: ['nodes'] } }],
  [
    '[k3s:children] master gpus lb [master] a [gpus] b [lb] x',
    { k3s: { servers: ['master'], agents: ['k3s'], exclude: ['lb'] } },
  ],
  ['[github_runner_cluster] a b c d', { github_runner_cluster: { roles: 'order', hosts: ['github_runner_cluster'] } }],
  [
    '[k3s_a] a k3s_control_node=true b [k3s_b] c k3s_control_node=true',
    { k3s_a: { roles: 'k3s_control_node', hosts: ['k3s_a'] }, k3s_b: { roles: 'k3s_control_node', hosts: ['k3s_b'] } },
  ],
  [
    '[master] a k3s_control_node=true [worker] b [nas] x',
    { k3s_cluster: { roles: 'k3s_control_node', agents: ['worker'] } },
  ],
  ['[k3s] a k3s_role=server b k3s_role=agent x', { k3s: { roles: 'k3s_role', hosts: ['k3s'] } }],
])('pinning %s changes nothing', async (hosts, value) => {
  expect(await propose(ini(hosts))).toEqual({ kind: 'proposed', value });
  const { result } = await planEdit(hosts);
  expect(await planEdit(hosts, pinned(hosts, value))).toMatchObject({ result, changes: [] });
  expect(await propose(pinned(hosts, value))).toEqual({ kind: 'pinned' });
});

test('no pin is proposed that would change a role', async () => {
  const inputs = { serverGroups: ['servers'], agentGroups: ['agents'] };
  expect(await propose(ini('[servers] a b c [agents] b c'), inputs)).toMatchObject({ kind: 'impossible' });
});

test.each(['fleets', 'inventory'])('every case in %s.jsonl can be pinned', async (name) => {
  for (const line of readFileSync(new URL(`../cases/${name}.jsonl`, import.meta.url), 'utf8')
    .trim()
    .split('\n')) {
    const { files, inventory = null, group } = JSON.parse(line);
    expect(await propose(files, { inventory, clusterGroups: group ? [group] : [] }), line).toMatchObject({
      kind: 'proposed',
    });
  }
});

test('pinning groups that discovery cannot find is an adoption, not a new cluster', async () => {
  const hosts = '[site_a]\na1\na2\na3\n[site_b]\nb1\n[all:vars]\ngithub_runner_cluster_mesh=tailscale\n';
  const base = { 'hosts.ini': hosts, 'group_vars/all/enabled.yml': '' };
  expect((await planEdit(base)).result).toBe('no-cluster');
  const pins =
    'fleet_role_clusters: { site_a: { roles: order, hosts: site_a }, site_b: { roles: order, hosts: site_b } }';
  const plan = await planEdit(base, { 'hosts.ini': hosts, 'group_vars/all/pins.yml': pins });
  expect(plan.changes).toEqual(['a1', 'a2', 'a3', 'b1'].map((host) => `controller-on ${host}`));
});
