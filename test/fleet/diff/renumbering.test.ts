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
  expect(error?.message).toMatch(/new addresses.* fleet_role_previous_name to cyan for cyan, blue for blue\./);
  expect(error?.message).toMatch(/new names and roles, set it to cyan for blue, blue for cyan\./);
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
