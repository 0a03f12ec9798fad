import { describe, expect, test } from 'vitest';
import { ini, planEdit } from '../plan-edit.js';

const HOSTS = '[server] a b c [agent] d [k3s_cluster:children] server agent';
const TEXT = ini(HOSTS)['hosts.ini'];
const ON = 'fleet_role_enabled: true\n';
const joinUrlOf = async (files, inputs = {}) => (await planEdit(files, files, inputs)).cluster.hosts.at(-1).joinUrl;

describe('variables that may be skipped', () => {
  const nested = (text: string) => ({ ...ini(HOSTS), 'playbooks/k3s/group_vars/k3s_cluster.yml': text });

  test('next to a nested playbook get a warning, until playbook-dir names it', async () => {
    const files = nested('api_endpoint: kube.example.net\n');
    expect((await planEdit(files)).warning('unread-variables')?.message).toContain('"playbook-dir: playbooks/k3s"');
    const inputs = { 'playbook-dir': 'playbooks/k3s' };
    expect((await planEdit(files, files, inputs)).warningCodes).toEqual([]);
    expect(await joinUrlOf(files, inputs)).toBe('https://kube.example.net:6443');
  });

  test.each([
    ['matter to no plan', nested('timezone: UTC\n')],
    ['are for other hosts', { ...ini(HOSTS), 'web/group_vars/web.yml': 'ansible_user: www\n' }],
    [
      'belong to another inventory',
      { ...ini(HOSTS), 'web/hosts': '[web]\nw\n', 'web/group_vars/all.yml': 'ansible_user: www\n' },
    ],
  ])('get no warning if they %s', async (_title, files) => {
    expect((await planEdit(files)).warningCodes).toEqual([]);
  });
});

describe('an inventory directory', () => {
  const files = { 'inventory/hosts': TEXT, 'inventory/group_vars/all.yml': ON };
  const plan = (more: object) => planEdit({ ...files, ...more }, undefined, { inventory: 'inventory' });

  test('is refused if a host depends on an .ini file, and is read after the advised rename', async () => {
    const { error } = await plan({ 'inventory/edge.ini': '[agent]\nx\n' });
    expect(error).toMatchObject({ code: 'unread-inventory', message: expect.stringMatching(/2\.19.* about x\./) });
    const [, renamed = ''] = /Rename it to (\S+),/.exec(error.message) ?? [];
    expect(await plan({ [renamed]: '[agent]\nx\n' })).toMatchObject({ result: 'a b c | x d', warningCodes: [] });
  });

  test('does not pass for disabled if only an .ini file enables fleet-role', async () => {
    const off = { 'inventory/group_vars/all.yml': null, 'group_vars/all/enabled.yml': null };
    const { cluster } = await plan({ ...off, 'inventory/vars.ini': '[all:vars]\nfleet_role_enabled=true\n' });
    expect(cluster).toMatchObject({ valid: false, isEnabled: null });
  });

  test('is read with the .ini files on which no role depends', async () => {
    const { cluster, warningCodes } = await plan({ 'inventory/logins.ini': '[all:vars]\nansible_user=fleet\n' });
    expect([cluster.hosts[0].connection.user, warningCodes]).toEqual(['fleet', []]);
  });

  test('is read if only its .ini files have a cluster', async () => {
    const split = { 'inventory/hosts': null, 'inventory/a.ini': TEXT, 'inventory/b.ini': '[agent]\nx\n' };
    expect((await plan(split)).result).toBe('a b c | d x');
  });

  test.each([
    ['inventory/ec2.ini', '[ec2]\nregions = all\n', ['unread-inventory']],
    ['inventory/edge', { link: '../edge' }, ['not-followed']],
    ['inventory/.old/edge', '[agent]\nx\n', []],
  ])('is read without %s', async (path, content, warningCodes) => {
    expect(await plan({ [path]: content })).toMatchObject({ result: 'a b c | d', warningCodes });
  });

  test('that has only a link says so', async () => {
    expect((await plan({ 'inventory/hosts': { link: '../hosts' } })).error.message).toContain('links are not followed');
  });

  test('has no variables in its subdirectories', async () => {
    const nested = { 'inventory/hosts': null, 'inventory/k3s/hosts': TEXT };
    const { cluster, warning } = await plan({ ...nested, 'inventory/k3s/group_vars/all.yml': 'api_port: 7443\n' });
    expect(cluster.settings.apiPort).toBe(6443);
    expect(warning('unread-variables').message).toContain('playbook-dir: inventory/k3s');
  });
});

test('an exported inventory has its unsafe values unwrapped', async () => {
  const hostvars = { a: { ansible_host: { __ansible_unsafe: '192.0.2.1' } } };
  const text = JSON.stringify({ _meta: { hostvars }, server: { hosts: ['a'] }, agent: { hosts: ['b'] } });
  expect(await joinUrlOf({ 'inventory.json': text })).toBe('https://192.0.2.1:6443');
});

test('a shared address with a camel-case name gets the warning', async () => {
  const plan = await planEdit(`${HOSTS} [all:vars] x=1\nk3sApiEndpoint=192.0.2.50`);
  expect(plan.warning('undeclared-endpoint')?.message).toContain('{{ k3sApiEndpoint }}');
});

test.each([
  ['agent_config_yaml: |\n  server: https://{{ vip }}:6443\n', 'https://192.0.2.50:6443'],
  ['agent_config_yaml: { server: "https://192.0.2.50:6443" }\n', 'https://192.0.2.50:6443'],
  ['agent_config_yaml: |\n  server: https://c:6443\n', 'https://a:6443'],
])('with %j, the agents join %s', async (text, url) => {
  expect(await joinUrlOf({ ...ini(HOSTS), 'group_vars/agent.yml': `vip: 192.0.2.50\n${text}` })).toBe(url);
});

describe('a repeated key', () => {
  test.each([
    ['timezone: UTC\ntimezone: CET\n', 'a b c | d'],
    ['motd: { text: a, text: b }\n', 'a b c | d'],
    ['api_endpoint: one\napi_endpoint: two\n', 'duplicate-key'],
    ['vip: one\nvip: two\napi_endpoint: "{{ vip }}"\n', 'duplicate-key'],
  ])('in the variables %j gives %s', async (text, result) => {
    expect((await planEdit({ ...ini(HOSTS), 'group_vars/k3s_cluster.yml': text })).result).toBe(result);
  });

  test.each([
    ['printers', 'a | b'],
    ['k3s_workers', 'duplicate-key'],
  ])('among the hosts of %s gives %s', async (group, result) => {
    const text = `k3s_servers: { hosts: { a: } }\nk3s_agents: { hosts: { b: } }\n${group}: { hosts: { x: , x: } }\n`;
    expect((await planEdit({ 'hosts.yml': text })).result).toBe(result);
  });
});

test('variables that a play loads from another directory are read after the advice', async () => {
  const files = {
    'kustomization.yaml': 'resources: []\n',
    'ansible/inventory/hosts': TEXT,
    'ansible/group_vars/all.yml': 'api_endpoint: kube.example.net\n',
    'ansible/playbooks/site.yml': '- hosts: all\n  vars_files: [../group_vars/all.yml]\n',
  };
  const warning = (await planEdit(files)).warning('unread-variables');
  const [, folder] = /"playbook-dir: (\S+)"/.exec(warning?.message ?? '') ?? [];
  expect(await joinUrlOf(files, { 'playbook-dir': folder })).toBe('https://kube.example.net:6443');
});

test("variables that no playbook uses get no warning once the playbook's directory is named", async () => {
  const files = {
    'site.yml': '- hosts: all\n',
    'inventory/prod/hosts': TEXT,
    'inventory/group_vars/all.yml': 'ansible_user: "{{ missing }}"\n',
  };
  expect((await planEdit(files)).warning('unread-variables')?.message).toContain('Otherwise set it to the directory');
  expect((await planEdit(files, files, { 'playbook-dir': '.' })).warningCodes).toEqual([]);
});
