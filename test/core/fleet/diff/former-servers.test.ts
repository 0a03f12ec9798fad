import { expect, test } from 'vitest';
import { checkEdit } from '#core/fleet/diff/check-edit.js';
import { declareClusters } from '#core/fleet/topology/clusters.js';
import { CommitReader } from '#core/inventory/commit-reader.js';
import { Inventory } from '#core/inventory/inventory.js';
import { NO_INPUTS } from '../../../helpers/commit-files.js';
import type { Files } from '../../../helpers/edits.js';
import { encrypted } from '../../../helpers/playbooks.js';
import { collectionCompose } from '../../../test-fleet/tools/collection-compose.js';
import { collectionNative } from '../../../test-fleet/tools/collection-native.js';
import { example } from '../../../test-fleet/tools/example.js';
import { installScript } from '../../../test-fleet/tools/install-script.js';
import { k3sAnsible } from '../../../test-fleet/tools/k3s-ansible.js';
import { pyratLabs } from '../../../test-fleet/tools/pyratlabs.js';
import { technoTim } from '../../../test-fleet/tools/techno-tim.js';

function warningsOf(base: Files, head: Files) {
  const read = (files: Files) => {
    const reader = new CommitReader(
      new Map(Object.entries(files).map(([path, text]) => [path, Buffer.from(text)])),
      'pw',
    );
    const inventory = new Inventory(['hosts'], reader);
    return {
      inventory,
      paths: ['hosts'],
      fleet: { commit: '', inventory: 'hosts', ...declareClusters(inventory, NO_INPUTS) },
    };
  };
  const [cluster] = checkEdit(read(head), read(base), []).clusters;
  expect(cluster.problems).toEqual([]);
  return cluster.warnings.filter(({ code }) => code === 'former-server');
}

const BLUE = 'blue ansible_host=192.0.2.13 private_ip=10.1.0.3 ipv6=2001:db8::13';
const hosts = (server: string, agent: string): string =>
  `[server]\nred\ngreen\n${server}\n[agent]\n${agent}\n[proxy]\nlb\nlb2\n`;
const all = (text: string): Files => ({ 'group_vars/all.yml': `subnet: 192.0.2\n${text}\n` });
const demote = (before: Files, after = before, host = BLUE) =>
  warningsOf({ hosts: hosts(host, 'cyan'), ...before }, { hosts: hosts('cyan', host), ...after });
const remove = (files: Files) =>
  warningsOf({ hosts: hosts(BLUE, 'cyan'), ...files }, { hosts: hosts('cyan', ''), ...files });

test.each([
  'x: blue',
  'x: 192.0.2.13',
  'x: 10.1.0.3',
  'x: https://[2001:DB8::13]:6443',
  'x: https://BLUE.example.org:6443/api',
  'x: blue.lan',
  'x: "{{ hostvars.blue.ansible_default_ipv4.address }}"',
  'x: red,green,blue',
  'x: red green blue',
  'x: --join blue --debug',
  'x: {a: [{b: "192.0.2.13:6443"}]}',
  'x: {servers: [red, green, blue], agents: [cyan]}',
  'x: {backends: {red: 1, blue: 2}}',
  'x: {url: "https://{{ subnet }}.13"}',
  'x: "{{ hostvars[\'blue\'].ansible_default_ipv4.address }}"',
  'x: "{{ inventory_hostname == \'blue\' }}"',
  'x: --token hunter2 --server https://admin:hunter2@blue:6443',
  'x: {token: hunter2, first: blue}',
])('%s is reported without its value', (text) => {
  const [name] = text.split(':');
  const message = `${name} still names blue, which becomes an agent. If it must name a server, change it before your playbook runs, for example to red.`;
  expect(demote(all(text))).toMatchObject([{ message, file: 'group_vars/all.yml', line: 2 }]);
  expect(remove(all(text))).toMatchObject([{ message: expect.stringContaining('leaves the cluster') }]);
});

test.each([
  'x: [192.0.2.130, blue-2, navy.blue, blueprint]',
  'x: "{{ ansible_host }} {{ inventory_hostname }}"',
  'x: "{{ groups.server[2] }}"',
  'x: "{{ groups.agent }}"',
  'x: "{{ groups.all }}"',
  'x: [{name: red}, {name: green}, {name: blue}, {name: cyan}]',
  'disks: {blue: /dev/sda}',
  'db_password: blue\nx: "{{ db_password }}"\ny: --token blue\nz: {secret: blue}',
  'fleet_role_lost_hosts: [blue]',
  'ansible_ssh_common_args: -J blue',
  // The warning `endpoint` reports these two.
  'api_endpoint: 192.0.2.13',
  'api_endpoint: blue',
])('%s is not reported', (text) => expect(demote(all(text))).toEqual([]));

test('following the advice ends the warning', () => {
  expect(demote(all('x: blue\nworkers: [cyan]'), all('x: red\nworkers: [blue]'))).toEqual([]);
});

test("a host's own variables may name it, but those of its group and of other hosts may not", () => {
  expect(demote({ 'host_vars/blue.yml': 'x: blue', 'group_vars/agent.yml': 'y: "{{ ansible_host }}"' })).toEqual([]);
  for (const file of ['group_vars/agent.yml', 'host_vars/green.yml', 'group_vars/proxy.yml'])
    expect(demote({ [file]: 'a: 1\nx: blue', 'host_vars/lb.yml': 'x: red' })).toMatchObject([{ file }]);
});

test('an encrypted value counts only where a host is expected', () => {
  const inline = `url: !vault |\n${encrypted('https://blue:6443').replace(/^/gm, '  ')}`;
  const warnings = demote({ ...all(inline), 'group_vars/server.yml': encrypted('psk: blue\ninit_host: blue') });
  expect(warnings.map(({ message }) => message.split(' ')[0])).toEqual(['init_host', 'url']);
});

test.each(['k3s_leader', 'k3s_primary', 'k3s_bootstrap', 'server_name'])('an encrypted %s expects a host', (name) => {
  expect(demote({ 'group_vars/server.yml': encrypted(`${name}: blue`) })).toHaveLength(1);
});

test('copies of a variable share one warning', () => {
  expect(demote({ 'host_vars/red.yml': 'x: blue', 'host_vars/green.yml': 'x: blue' })).toMatchObject([
    { message: expect.stringContaining('also set in host_vars/green.yml:1') },
  ]);
});

test('a name that is a common word counts only where a host is expected', () => {
  const files = all('ref: master\ntaint: node-role.kubernetes.io/master=true\nk3s_init_host: master');
  expect(demote(files, files, 'master')).toMatchObject([{ line: 4 }]);
});

const RED = 'red k3s_init=true zigbee=yes ansible_become=true';
const firstServer = (first: string, green = 'green') => ({
  hosts: `[server]\n${first}\n${green}\nblue\n[agent]\ncyan\n`,
});
const withoutRed = (green: string, agent = RED) => ({ hosts: `[server]\n${green}\nblue\ncyan\n[agent]\n${agent}\n` });
const flagsIn = (base, head) =>
  warningsOf(base, head).flatMap(({ message }) => /had (.*), and no/.exec(message)[1].split(', '));

test.each([RED, 'pink'])('a flag that only the first server had is named if the agent is %s', (agent) => {
  expect(flagsIn(firstServer(RED, 'green k3s_init=false'), withoutRed('green', agent))).toEqual(['k3s_init', 'zigbee']);
});

test('a flag is not named once a server has it, or if another node had it too', () => {
  expect(flagsIn(firstServer(RED), withoutRed('green k3s_init=True zigbee=True'))).toEqual([]);
  const agents = { 'host_vars/cyan.yml': 'zigbee: true' };
  expect(flagsIn({ ...firstServer(RED), ...agents }, withoutRed('green'))).toEqual(['k3s_init']);
});

test('cluster-init in the k3s settings of the first server alone is named too', () => {
  const files = { 'host_vars/red.yml': 'k3s_server: {cluster-init: true}\nargs: --cluster-init=false' };
  expect(flagsIn({ ...firstServer('red'), ...files }, { ...withoutRed('green', 'red'), ...files })).toEqual([
    'cluster-init in k3s_server',
  ]);
});

test('of the flags of another server, only one that means the first server is named', () => {
  const blue = 'blue cluster_init=true zigbee=true';
  expect(demote({}, {}, blue).map(({ message }) => message)).toEqual([
    'Only blue had cluster_init, and no server has it now. If it marks the first server, move it to red before your playbook runs.',
  ]);
});

test('lists that include each other are read in linear time', () => {
  const lists = Array.from({ length: 40 }, (_, at) => `v${at + 1}: ["{{ v${at} }}", "{{ v${at} }}"]`);
  expect(demote(all(['v0: red', ...lists].join('\n')))).toEqual([]);
});

test.each(
  Object.entries({ collectionCompose, collectionNative, example, installScript, k3sAnsible, pyratLabs, technoTim }),
)('the inventory of %s gets no warning', (_, tool) => {
  const files = (roles: string): Files => {
    const nodes = [...roles].flatMap((letter, at) =>
      letter === '-'
        ? []
        : { name: `mini-${at + 1}`, address: `192.0.2.${at + 1}`, role: letter === 's' ? 'server' : 'agent' },
    );
    return { hosts: tool.inventory({ nodes, token: 'token', virtual: '192.0.2.99', hasEtcdLan: true }) };
  };
  for (const roles of ['asssa', 'ssasa', '-sssa', 'saaaa'])
    expect(warningsOf(files('sssaa'), files(roles))).toEqual([]);
});
