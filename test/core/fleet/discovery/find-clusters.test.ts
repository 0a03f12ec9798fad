import { describe, expect, test } from 'vitest';
import type { Cluster } from '#core/fleet/fleet.js';
import { type FindInputs, readFleet } from '#core/fleet/read-fleet.js';
import { commitOf, NO_INPUTS } from '../../../helpers/commit-files.js';

/** Expands one line to an INI inventory. In `[master] a b=1 [node] c`, `b` is a variable of host `a`. */
function ini(line: string): string {
  return line.replace(/(?<=\]) | (?![^ ]+=)/g, '\n');
}

/** `SERVERS | AGENTS`, or the first problem code. */
function summarize({ problems, hosts }: Cluster): string {
  const names = (role: string) => hosts.filter((host) => host.role === role).map(({ name }) => name);
  return problems.length > 0 ? (problems[0]?.code ?? '') : [...names('server'), '|', ...names('agent')].join(' ');
}

async function discover(files: Readonly<Record<string, string>>, inputs: Partial<FindInputs> = {}): Promise<string> {
  const { fleet } = await readFleet(commitOf(files), { ...NO_INPUTS, ...inputs }, null);
  return fleet.clusters.map(summarize).join(' / ');
}

describe('roles from group names', () => {
  const SHAPES: readonly (readonly [inventory: string, roles: string])[] = [
    ['[server] a b c [agent] d e', 'a b c | d e'],
    ['[k3s-master] a [k3s-worker] b', 'a | b'],
    ['[k3smasters] a [k3sworkers] b', 'a | b'],
    ['[k3sServers] a [k3sAgents] b', 'a | b'],
    ['[master1] a [master2] b [master3] c [worker1] d', 'a b c | d'],
    ['[kube_control_plane] a [kube_node] b', 'a | b'],
    ['[controllers] a b c [agents] d', 'a b c | d'],
    ['[ha_servers] a b c [extra_nodes] d', 'a b c | d'],
    // Unrelated servers are not part of the cluster.
    ['[k3s_server] a [dns_servers] x [nas] y [k3s_agent] b', 'a | b'],
    // Ansible's control node does not run k3s.
    ['[controller] me ansible_connection=local [nodes] a b', 'no-cluster'],
    ['[controller] me ansible_connection=local [master] a [nodes] a b', 'a | b'],
    // A group of all machines alongside more specific groups.
    ['[nodes] a b c [master] a', 'a | b c'],
    ['[servers] a b c d [masters] a [workers] b c', 'a | b c'],
    ['[servers:children] masters workers [masters] a [workers] b', 'a | b'],
    ['[servers] a b c d [k3s_master] a b c', 'a b c |'],
    ['[k3s_cluster:children] server [server] a b c [agent]', 'a b c |'],
    // The same hosts, or the first of them, under a second name.
    ['[master] a b c [kube_masters] a b c [node] d', 'a b c | d'],
    ['[first_master] a [master] a b c [node] d', 'a b c | d'],
    ['[control_plane] a b c [workers] a b c d', 'a b c | d'],
    // The bootstrap server has its own group.
    ['[k3s_primary] a [k3s_servers] b c [k3s_nodes:children] k3s_primary k3s_servers', 'a b c |'],
    ['[k3s_init] a [k3s_masters] b c [k3s_workers] d', 'a b c | d'],
    ['[control] a [workers] b', 'a | b'],
    // Hosts in the cluster group are nodes even if their own group has no role name.
    ['[k3s_cluster:children] master gpus [master] a b [gpus] c d', 'a b | c d'],
    ['[k3s_cluster] a b c [k3s_server] a', 'a | b c'],
    ['[k3s_cluster:children] masters workers loadbalancer [masters] a [workers] b [loadbalancer] x', 'a | b'],
    // A demoted host was left in its server group.
    ['[first_master] a [other_masters] b c [agents] b d', 'unclear-roles'],
    ['[k3s_cluster] a b [master] a [node] b [server] a [agent] b x', 'a | b'],
    // k3s-ansible has variables for the names of its groups.
    ['[server] w [agent] m [k3s_cluster:children] ctl wrk [ctl] a [wrk] b [all:vars] server_group=ctl', 'a | b'],
    ['[server] w [agent] m [k3s_cluster:children] ctl wrk [ctl] a [wrk] b', 'unclear-roles'],
    ['[server] 127.0.0.1 [agent] b', 'joins-itself'],
    ['[master] localhost', 'localhost |'],
    // Another system has servers and agents too.
    ['[rke2:children] servers agents [servers] x [agents] y [k3s_master] a [k3s_worker] b', 'a | b'],
    ['[k3s_control_nodes] a [k3s_nodes] a b', 'a | b'],
    // Two clusters, each below a group of its own.
    [
      '[prod:children] prod_k3s_master prod_k3s_node [prod_k3s_master] a [prod_k3s_node] b [lab:children] lab_k3s_master [lab_k3s_master] c',
      'a | b / c |',
    ],
  ];
  test.each(SHAPES)('%s', async (inventory, roles) => {
    expect(await discover({ 'hosts.ini': ini(inventory) })).toBe(roles);
  });

  const UNCLEAR: readonly (readonly [inventory: string, inputs: Partial<FindInputs>, roles: string])[] = [
    // All machines, or the servers of k3s?
    ['[servers] a b c', { serverGroups: ['servers'] }, 'a b c |'],
    ['[servers] a b c d [agents] c d', { serverGroups: ['servers'], agentGroups: ['agents'] }, 'a b | c d'],
    ['[k3s_servers] a b c d [master] a', { serverGroups: ['master'], agentGroups: ['k3s_servers'] }, 'a | b c d'],
    ['[servers] a b c [nodes] a b c', { serverGroups: ['servers'] }, 'a b c |'],
    ['[master] a b [node] b c', { serverGroups: ['master'] }, 'a b | c'],
    // Two clusters, or two kinds of machines?
    [
      '[k3s_prod_master] a [k3s_prod_node] b [k3s_lab_master] c [k3s_lab_node] d',
      { serverGroups: ['k3s_lab_master'] },
      'c | d',
    ],
    ['[k3s_arm_server] a [k3s_x86_server] b c', { serverGroups: ['k3s_arm_server', 'k3s_x86_server'] }, 'a b c |'],
  ];
  test.each(UNCLEAR)('%s is ambiguous without group inputs', async (inventory, inputs, roles) => {
    const files = { 'hosts.ini': ini(inventory) };
    expect(await discover(files)).toBe('unclear-roles');
    expect(await discover(files, inputs)).toBe(roles);
  });
});

describe('roles from host variables', () => {
  test.each([
    ['[k3s] a k3s_control_node=true b c', 'a | b c'],
    ['[control] a k3s_control_node=true [workers] b c', 'a | b c'],
    ['[homelab] a k3s_control_node=true b c', 'a | b c'],
    ['[k3s_cluster] a k3s_control_node=true [managed] a nas', 'a |'],
    ['[k3s] a b c [k3s:vars] k3s_control_node=true', 'a b c |'],
    // Without a cluster group, hosts in unrelated groups are excluded.
    ['[master] a k3s_control_node=true [worker] b k3s_control_node=no [storage] nas', 'a | b'],
    ['[master] a k3s_control_node=true [worker] b [storage] nas', 'a | b'],
    ['[first] a k3s_control_node=true [rest] b k3s_control_node=no c [storage] nas', 'a | b'],
    ['[control] a k3s_control_node=true [work] b c', 'a |'],
    ['[master] a k3s_control_node=true [worker] b [k3s_backup] a x', 'a | b'],
    ['[master] a k3s_control_node=true [worker] b [arm] a x', 'a | b'],
    ['[master] a k3s_control_node=true [worker] b [misc] x [all:vars] k3s_control_node=false', 'a | b'],
    ['[master] a k3s_control_node=true [worker] b [kubeadm_workers] x', 'a | b'],
    ['[k3s_cluster] a k3s_control_node=true b c [k3s_gpu] a b', 'a | b c'],
    // Flags must agree with the groups.
    ['[master] a [worker] b k3s_is_server=yes', 'unclear-roles'],
    ['[master] a b k3s_role=agent', 'unclear-roles'],
    ['[master] a k3s_master=true k3s_worker=true [worker] b k3s_master=false', 'a | b'],
    ['[k3s_home] a k3s_control_node=true b [k3s_lab] x k3s_control_node=true', 'a | b / x |'],
    // One cluster in two racks, or two?
    ['[prod] a k3s_control_node=true b [stage] x k3s_control_node=true y', 'unclear-roles'],
    ['[k3s:children] east west [east] a k3s_control_node=true b [west] x k3s_control_node=true y', 'a x | b y'],
    ['[master] a k3s_role=server b k3s_role=agent [worker] c', 'unclear-roles'],
    ['[master] a k3s_role=server [worker] b k3s_role=agent c', 'a | b c'],
    ['[k3s] a k3s_control_node={{lookup(1)}} b', 'unresolved-template'],
    ['[k3s] a k3s_role=server b k3s_role=agent [nas] x', 'a | b'],
    // External datastores.
    ['[master] a b extra_server_args="--datastore-endpoint=postgres://db/k3s" [node] c', 'external-database'],
    ['[master] a b k3s_datastore_endpoint=postgres://db/k3s [node] c', 'external-database'],
    // All machines are in `servers`, and a variable sets the k3s role.
    ['[servers] a k3s_node_type=master b k3s_node_type=worker', 'a | b'],
  ])('%s', async (inventory, roles) => {
    expect(await discover({ hosts: ini(inventory) })).toBe(roles);
  });
});

test('group inputs select clusters, including those with role variables', async () => {
  const files = { hosts: ini('[lab] a k3s_control_node=true b [home] c k3s_control_node=true') };
  expect(await discover(files, { clusterGroups: ['lab'] })).toBe('a | b');
  expect(
    await discover({ hosts: ini('[pis] a k3s_control_node=true b [clouds] c') }, { agentGroups: ['pis', 'clouds'] }),
  ).toBe('a | b c');
  // Separate parent groups are separate clusters if they contain agents or are listed in cluster-groups.
  const two =
    '[x:children] x_server x_agent [y:children] y_server y_agent [x_server] a [x_agent] b [y_server] c [y_agent] d';
  const serverGroups = ['x_server', 'y_server'];
  expect(await discover({ hosts: ini(two) }, { serverGroups, agentGroups: ['x_agent', 'y_agent'] })).toBe(
    'a | b / c | d',
  );
  expect(await discover({ hosts: ini(two) }, { serverGroups, clusterGroups: ['x', 'y'] })).toBe('a | b / c | d');
  // Host order assigns roles only in the collection's inventories.
  expect(await discover({ hosts: ini('[lab] a b c d') }, { clusterGroups: ['lab'] })).toBe('unclear-roles');
});

describe('inventory search', () => {
  const ONE = ini('[master] a [node] b');
  const OTHER = ini('[master] x [node] y');
  const PLAYBOOK = '- hosts: master\n  roles: [k3s]\n';
  const LIST = {
    _meta: { hostvars: { a: { ansible_host: '10.0.0.1' } } },
    all: { children: ['ungrouped', 'master', 'node'] },
    master: { hosts: ['a'] },
    node: { hosts: ['b'] },
  };
  const MANIFEST = 'apiVersion: v1\nkind: Ingress\nspec:\n  tls: [{ hosts: [server.example] }]\n';

  const PLACES: readonly (readonly [string, Readonly<Record<string, string>>, roles: string])[] = [
    ['a file without an extension', { hosts: ONE }, 'a | b'],
    [
      'an arbitrary file name among manifests',
      { 'infra/k3s.ini': ONE, 'apps/a.yaml': MANIFEST, 'site.yml': PLAYBOOK },
      'a | b',
    ],
    [
      'a path in ansible.cfg',
      { 'ansible.cfg': '[defaults] # the lab\nInventory = lab/hosts ; mine', 'lab/hosts': ONE, hosts: OTHER },
      'a | b',
    ],
    [
      'an indented path in ansible.cfg',
      { 'ansible.cfg': '[defaults]\n  inventory = lab/hosts\n  forks = 5', 'lab/hosts': ONE, hosts: OTHER },
      'a | b',
    ],
    [
      'a path relative to a nested ansible.cfg',
      { 'ansible/ansible.cfg': '[defaults]\ninventory=../lab', 'lab/hosts': ONE, hosts: OTHER },
      'a | b',
    ],
    [
      'a folder of several files',
      { 'ansible.cfg': '[defaults]\ninventory=./inv/', 'inv/1': ini('[master] a'), 'inv/2': ini('[node] b') },
      'a | b',
    ],
    [
      'comma-separated files',
      { 'ansible.cfg': '[defaults]\ninventory=one,two', one: ini('[master] a'), two: ini('[node] b') },
      'a | b',
    ],
    [
      'comma-separated files on continuation lines',
      {
        'ansible.cfg': '[defaults]\ninventory = one, ; mine\n  two\nforks=5',
        one: ini('[master] a'),
        two: ini('[node] b'),
      },
      'a | b',
    ],
    [
      'ignores a path outside the repository',
      { 'ansible.cfg': '[defaults]\ninventory=/etc/ansible/hosts', hosts: ONE },
      'a | b',
    ],
    [
      'prefers a real inventory to an example',
      { 'inventory/sample/hosts.ini': OTHER, 'inventory/home/hosts.ini': ONE },
      'a | b',
    ],
    [
      'an example and a real inventory without a cluster',
      { hosts: ini('[web] w'), 'inventory/sample/hosts.ini': ONE },
      'no-cluster',
    ],
    [
      'an example and a missing configured inventory',
      { 'ansible.cfg': '[defaults]\ninventory=inventory/home.ini', 'inventory/sample.ini': ONE },
      'no-inventory',
    ],
    ['ignores a backup copy', { 'hosts.ini': ONE, 'hosts-old.ini': OTHER }, 'a | b'],
    ['an example and an invalid real inventory', { 'sample/hosts': ONE, 'hosts.ini': '[master]\na b\n' }, 'bad-syntax'],
    [
      'a configured example',
      { 'ansible.cfg': '[defaults]\ninventory=sample/hosts', 'sample/hosts': OTHER, hosts: ONE },
      'a | b',
    ],
    [
      'CRLF in ansible.cfg',
      { 'ansible.cfg': '[defaults]\r\ninventory=x,\r\n y', x: ini('[master] a'), y: ini('[node] b') },
      'a | b',
    ],
    ['INI in a .yml file', { 'hosts.yml': ONE }, 'a | b'],
    ['YAML in a .YML file', { 'hosts.YML': 'master:\n  hosts:\n    a:\n' }, 'bad-syntax'],
    ['an example alone', { 'inventory/sample/hosts.ini': ONE }, 'a | b'],
    ['ignores an unrelated inventory', { 'inventory/web.ini': ini('[web] w'), 'inventory/k3s.ini': ONE }, 'a | b'],
    ['two equally good candidates', { 'inventory/prod.ini': ONE, 'inventory/lab.ini': OTHER }, 'several-inventories'],
    [
      'an inventory split across files',
      { 'inventory/1-servers': ini('[master] a'), 'inventory/2-agents': ini('[node] b'), hosts: ini('[web] w') },
      'a | b',
    ],
    [
      'a split inventory with fleet-role enabled',
      {
        'inventory/s.yml': 'master: { hosts: { a: } }',
        'inventory/w.yml': 'node: { hosts: { b: } }',
        'inventory/group_vars/all.yml': 'github_runner_cluster_role_controller: true',
      },
      'a | b',
    ],
    [
      'two inventories without agents',
      { 'inventory/prod': ini('[master] a'), 'inventory/lab': ini('[master] x') },
      'several-inventories',
    ],
    ['the output of ansible-inventory --list', { 'inventory.json': JSON.stringify(LIST) }, 'a | b'],
    [
      'a script',
      { 'ansible.cfg': '[defaults]\ninventory=hosts.py', 'hosts.py': '#!/usr/bin/env python3\n' },
      'not-read',
    ],
    ['a plugin', { 'inventory.yml': 'plugin: community.general.proxmox\nurl: https://pve\n' }, 'not-read'],
    ['an inventory without a cluster', { 'hosts.ini': ini('[web] w [db] d') }, 'no-cluster'],
    ['no inventory', { 'README.md': '# home\n', 'site.yml': PLAYBOOK }, 'no-inventory'],
  ];
  test.each(PLACES)('%s', async (_what, files, roles) => {
    expect(await discover(files)).toBe(roles);
  });

  test('warns about an example unless the input selects it', async () => {
    const files = commitOf({ 'inventory/sample/hosts.ini': ONE });
    const warnings = async (inventory: string | null) =>
      (await readFleet(files, { ...NO_INPUTS, inventory }, null)).fleet.clusters[0]?.warnings.map(({ code }) => code);
    expect(await warnings(null)).toEqual(['example-inventory']);
    expect(await warnings('inventory/sample/hosts.ini')).toEqual([]);
  });

  test('prefers the path used in another commit', async () => {
    const files = commitOf({ 'inventory/prod.ini': ONE, 'inventory/lab.ini': OTHER });
    const { fleet } = await readFleet(files, NO_INPUTS, 'inventory/lab.ini');
    expect(fleet.inventory).toBe('inventory/lab.ini');
  });

  test('prefers the inventory that contains the groups from the inputs', async () => {
    const files = { 'inventory/db.ini': ini('[galera] a'), 'inventory/k3s.ini': ini('[k3s_cluster] x y z') };
    expect(await discover(files)).toBe('no-cluster');
    expect(await discover(files, { serverGroups: ['k3s_cluster'] })).toBe('x y z |');
  });

  test('always uses the inventory input when it is set', async () => {
    const files = { 'inventory/prod.ini': ONE, 'inventory/lab.ini': OTHER };
    expect(await discover(files, { inventory: './inventory/lab.ini' })).toBe('x | y');
    expect(await discover(files, { inventory: 'nowhere' })).toBe('no-inventory');
    expect(await discover(files, { inventory: '../hosts' })).toBe('no-inventory');
  });
});
