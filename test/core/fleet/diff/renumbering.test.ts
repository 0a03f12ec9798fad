import { expect, test } from 'vitest';
import { planEdit } from '../plan-edit.js';

/** `red=11` is the host red at 192.0.2.11, and `red=21<cyan` also sets its previous name. */
function inventory(servers: string, agents: string): string {
  const hosts = (text: string) =>
    text.replace(/=(\d+)/g, ' ansible_host=192.0.2.$1').replace(/</g, ' fleet_role_previous_name=');
  return `[server] ${hosts(servers)} [agent] ${hosts(agents)} [k3s_cluster:children] server agent`;
}

const BASE = inventory('red=11 green=12 blue=13', 'cyan=21 pink=22');
const changesOf = async (head: string, base = BASE) => {
  const { error, changes } = await planEdit(base, head);
  return error?.code ?? changes.filter((each) => !each.startsWith('join-url')).join(', ');
};

test.each([
  ['all addresses shift by ten', inventory('red=21 green=22 blue=23', 'cyan=31 pink=32')],
  ['two agents shift by one', inventory('red=11 green=12 blue=13', 'cyan=22 pink=23')],
  ['a server and an agent exchange addresses', inventory('red=11 green=12 blue=21', 'cyan=13 pink=22')],
  ["a new host takes a renumbered one's address", inventory('red=11 green=12 blue=13', 'cyan=31 pink=22 gold=21')],
])('an edit is refused if %s', async (_, head) => {
  expect(await changesOf(head)).toBe('address-reused');
});

test('the refusal gives both readings at the line of the host, and each can be followed', async () => {
  const { error } = await planEdit(BASE, inventory('red=11 green=12 blue=21', 'cyan=13 pink=22'));
  expect(error).toMatchObject({ file: 'hosts.ini', line: 4, hosts: ['blue', 'cyan'] });
  expect(error?.message).toBe(
    'blue has the former address of cyan (192.0.2.21), and cyan that of blue (192.0.2.13). If the machines only have new connection settings, set fleet_role_previous_name: "{{ inventory_hostname }}" for all hosts. If they kept their addresses and get new names and roles, set that variable to each old name: cyan for blue, blue for cyan.',
  );
  expect(await changesOf(inventory('red=11 green=12 blue=21<blue', 'cyan=13<cyan pink=22'))).toBe(
    'connection blue, connection cyan',
  );
  expect(await changesOf(inventory('red=11 green=12 blue=21<cyan', 'cyan=13<blue pink=22'))).toBe(
    'renamed blue, promotion blue, renamed cyan, demotion cyan',
  );
});

test('a shift by ten that is declared as advised changes only connections', async () => {
  const head = inventory('red=21 green=22 blue=23', 'cyan=31<cyan pink=32<pink');
  expect(await changesOf(head)).toBe(
    ['red', 'green', 'blue', 'cyan', 'pink'].map((name) => `connection ${name}`).join(', '),
  );
});

test('one templated line declares a renumbering for all hosts', async () => {
  const head = `${inventory('red=21 green=22 blue=23', 'cyan=31 pink=32')} [all:vars]\nfleet_role_previous_name="{{inventory_hostname}}"`;
  expect(await changesOf(head)).not.toMatch(/address-reused|renamed|promotion|removed/);
});

test('the names from an earlier exchange do not decide the next one', async () => {
  const exchanged = inventory('red=11 green=12 blue=21<cyan', 'cyan=13<blue pink=22');
  expect(await changesOf(exchanged, exchanged)).toBe('');
  expect(await changesOf(inventory('red=11 green=12 blue=13<cyan', 'cyan=21<blue pink=22'), exchanged)).toBe(
    'address-reused',
  );
});

test.each([
  [
    'a renumbering without overlap',
    inventory('red=11 green=12 blue=13', 'cyan=31 pink=32'),
    'connection cyan, connection pink',
  ],
  ['a rename', inventory('red=11 green=12 blue=13', 'gold=21 pink=22'), 'renamed gold'],
])('%s needs no declaration', async (_, head, changes) => {
  expect(await changesOf(head)).toBe(changes);
});

test('the refusal quotes a previous name that no host had', async () => {
  const { error } = await planEdit(BASE, inventory('red=11 green=12 blue=13', 'cyan=22<pnik pink=21'));
  expect(error?.message).toContain('fleet_role_previous_name is pnik for cyan, but the base commit has no such host.');
});

test('the refusal says that a name from an earlier edit does not count', async () => {
  const base = inventory('red=11 green=12 blue=13', 'cyan=22<pink pink=21<cyan');
  const { error } = await planEdit(base, inventory('red=11 green=12 blue=13', 'cyan=21<pink pink=22<cyan'));
  expect(error?.message).toContain('fleet_role_previous_name of cyan, pink is left from an earlier edit');
});

test('two hosts cannot have the same previous name', async () => {
  const { error } = await planEdit(BASE, inventory('red=21<red green=12 blue=13', 'cyan=11<red pink=22'));
  expect(error).toMatchObject({ code: 'address-reused', hosts: ['red', 'cyan'], line: 6 });
  expect(error?.message).toMatch(/^fleet_role_previous_name is red for more than one host \(red, cyan\)/);
});

test.each([
  ['a new address', 'cyan=31<cyan pink=22<cyan gold=23<gone', 'connection cyan'],
  ['a rename', 'cyan=21<cyan pink=22<cyan grey=23<gone', 'renamed grey'],
  ['a rename and a new address', 'cyan=31<cyan rose=22<cyan gold=23<gone', 'connection cyan, renamed rose'],
])('stale previous names do not affect %s', async (_, agents, changes) => {
  const base = inventory('red=11 green=12 blue=13', 'cyan=21<cyan pink=22<cyan gold=23<gone');
  expect(await changesOf(inventory('red=11 green=12 blue=13', agents), base)).toBe(changes);
});

/** The collection's layout, in which the host order assigns the roles. `red=11!cyan` also sets the node name. */
function collection(hosts: string): string {
  const lines = hosts
    .replace(/=(\d+)/g, ' ansible_host=192.0.2.$1')
    .replace(/</g, ' fleet_role_previous_name=')
    .replace(/!/g, ' github_runner_cluster_node_name=');
  return `[github_runner_cluster] ${lines}`;
}

const MINIS = collection('mini1=10 mini2=20 mini3=30 mini4=40');

test.each([
  ['a renamed server', 'mini9=10 mini2=20 mini3=30 mini4=40', 'mini1 for mini9'],
  ['a renamed agent', 'mini1=10 mini2=20 mini3=30 mini9=40', 'mini4 for mini9'],
  ['exchanged names', 'mini1=40<mini4 mini2=20 mini3=30 mini4=10<mini1', 'mini4 for mini1'],
  ['shifted names', 'mini1=20<mini2 mini2=30<mini3 mini3=40<mini4', 'mini2 for mini1'],
])('where node names follow the inventory, an offline plan refuses only the rename for %s', async (_, head, fix) => {
  const { error, errorCodes } = await planEdit(MINIS, collection(head));
  expect([...new Set(errorCodes)]).toEqual(['renamed']);
  expect(error?.message).toContain(`set github_runner_cluster_node_name to ${fix}.`);
});

test.each(['mini9=10!mini1 mini2=20 mini3=30 mini4=40', 'mini1=40<mini4!mini4 mini2=20 mini3=30 mini4=10<mini1!mini1'])(
  'a rename that keeps the node names is planned: %s',
  async (head) => {
    expect((await planEdit(MINIS, collection(head))).errorCodes).toEqual([]);
  },
);

test('shifted names are compared by machine, not by name', async () => {
  const base = inventory('node1=10 node2=20 node3=30', 'node4=40');
  const head = inventory('node1=20<node2 node2=30<node3 node3=40<node4', '').replace('  ', ' ');
  const { warningCodes, warning } = await planEdit(base, head);
  expect.soft(warningCodes).not.toContain('ssh-address');
  expect(warning('bootstrap-moved')?.message).toContain(
    'through node1 (formerly node2) instead of node1 at 192.0.2.10, because node1 at 192.0.2.10 was removed.',
  );
});

test('a role that moves with an exchange of names is put down to the rename', async () => {
  const head = collection('mini1=40<mini4!mini4 mini2=20 mini3=30 mini4=10<mini1!mini1');
  const { warning } = await planEdit(MINIS, head);
  expect
    .soft(warning('role-moved')?.message)
    .toContain(
      'mini1 (formerly mini4) becomes a server as a side effect: mini4 is renamed to mini1, which has another position in the host list.',
    );
  expect(warning('bootstrap-moved')?.message).toContain(
    'through mini1 (formerly mini4) instead of mini4 (formerly mini1),',
  );
});

test('a listed host that takes the address of a deleted one stays the same host, unless it declares the rename', async () => {
  const edit = (pink: string) => inventory('red=11 green=12 cyan=21', pink);
  const { changes, error, warning } = await planEdit(BASE, edit('pink=13'));
  expect(changes).toEqual(expect.arrayContaining(['connection pink', 'removed blue']));
  expect(error?.message).toMatch(/^blue cannot be contacted. pink has its address now.*move blue cyan --lost/);
  expect(warning('possible-rename')?.message).toContain('set fleet_role_previous_name: blue');
  expect(await changesOf(edit('pink=13<blue'))).toContain('renamed pink, demotion pink');
});
