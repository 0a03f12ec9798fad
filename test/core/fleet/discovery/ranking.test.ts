import { expect, test } from 'vitest';
import { ini, planEdit } from '../plan-edit.js';

const K3S = '[k3s_servers] a b c [k3s_workers] d';
const NESTED = '[k3s_cluster:children] server agent [server] a b c [agent] d';
const JENKINS = '[jenkins:children] controller agents [controller] x [agents] y';

test.each([
  [K3S, '[masters] x y'],
  [K3S, '[workers] x'],
  [K3S, JENKINS],
  [K3S, '[salt:children] master minions [master] x [minions] a b c d y'],
  [K3S, '[k3s_old_workers] x'],
  [K3S, '[k3s_staging_workers] x'],
  [`${K3S} [home:children] k3s_servers k3s_workers`, `${JENKINS} [home:children] jenkins`],
  [NESTED, JENKINS],
  ['[kube_masters] a b c [workers] d', JENKINS],
])('next to %s, %s is left out with a warning', async (base, more) => {
  expect(await planEdit(base, `${base} ${more}`)).toMatchObject({
    result: 'a b c | d',
    changes: [],
    warningCodes: ['ignored-group'],
  });
});

test.each([
  [`${K3S} [k3s_gpu_workers] e`, 'a b c | d e'],
  ['[k3s_servers] a [k3s_workers] [k3s_agents_arm] b [k3s_storage_workers] c', 'a | b c'],
  ['[k3s_prod_master] a [k3s_prod_node] b [k3s_prod_gpu_node] c [k3s_lab_node] x', 'a | b c'],
  ['[masters] a [workers] b [k3s_gpu_workers] c', 'a | b c'],
  ['[k3s_master] a [k3s_workers:children] k3s_gpu_workers pis [k3s_gpu_workers] b [pis] c', 'a | b c'],
  ['[k3s_first_master] a [masters] b c [workers] d', 'a b c | d'],
  [
    `${K3S} [prod:children] k3s_servers k3s_workers [lab:children] master node [master] x [node] y [lab:vars] k3s_token=t`,
    'a b c | d, x | y',
  ],
])('%s has the roles %s', async (hosts, result) => {
  expect((await planEdit(hosts)).result).toBe(result);
});

test.each(['', ' k3s_control_node=true'])(
  'a host that is only under the parent group is an agent, with a warning%s',
  async (flag) => {
    const hosts = `[kubernetes:children] master worker pis [master] a${flag} [worker] b [pis] x`;
    const plan = await planEdit(hosts);
    expect(plan.result).toBe('a | b x');
    expect(plan.warning('assumed-agent')).toMatchObject({
      hosts: ['x'],
      line: 10,
      message: expect.stringContaining('pis'),
    });
    expect((await planEdit(`${hosts} [worker] x`)).warningCodes).toEqual([]);
  },
);

test.each([
  ['cloud.yml', 'cloud.yml', 'plugin: community.general.proxmox\n'],
  ['cloud.py', 'cloud.py', '#!/usr/bin/python3\n'],
  ['cloud.yml,hosts.ini', 'cloud.yml', 'plugin: constructed\n'],
])('the dynamic inventory %s leads to the static one', async (configured, path, text) => {
  const files = { ...ini(K3S), [path]: text, 'ansible.cfg': `[defaults]\ninventory=${configured}\n` };
  expect((await planEdit(files)).error).toMatchObject({
    code: 'not-read',
    message: expect.stringContaining('"inventory: hosts.ini"'),
  });
  expect((await planEdit(files, files, { inventory: 'hosts.ini' })).result).toBe('a b c | d');
});

test("the collection's sites are found with the suggested input", async () => {
  const mesh = 'github_runner_cluster_mesh=tailscale';
  const hosts = `[north] a b c [south] d [macs] a d [north:vars] ${mesh} [south:vars] ${mesh}`;
  const [, suggested = ''] = /"cluster-groups: (.*?)"/.exec((await planEdit(hosts)).error?.message ?? '') ?? [];
  expect((await planEdit(hosts, hosts, { 'cluster-groups': suggested })).result).toBe('a b c |, d |');
});

test('a plain server group that loses to masters is named, with the options that select it', async () => {
  const hosts = '[server] a b c [agent] d [masters] x';
  const plan = await planEdit(hosts);
  expect(plan.result).toBe('x | d');
  expect(plan.warning('ignored-group')?.message).toMatch(/hosts in server are not counted.*server-groups/);
  const chosen = await planEdit(hosts, hosts, { 'server-groups': 'server', 'agent-groups': 'agent' });
  expect(chosen).toMatchObject({ result: 'a b c | d', warningCodes: [] });
});

test.each([
  `${K3S} [servers] x y`,
  '[masters] a b c [workers] d [servers] a b c d x',
  '[masters] a b c [workers] d [control] x',
])('%s needs no warning', async (hosts) => {
  expect(await planEdit(hosts)).toMatchObject({ result: 'a b c | d', warningCodes: [] });
});
