import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { ini, planEdit } from '../plan-edit.js';

const withVariables = (variables: object, group = 'server') =>
  planEdit({
    ...ini('[server] a ansible_host=192.0.2.1 [agent] b [both] a b'),
    [`group_vars/${group}.yml`]: stringify(variables),
  });

test.each([
  [{ server_config_yaml: '# datastore-endpoint: postgres://db\ndisable: traefik' }, 'sqlite'],
  [{ server_config_yaml: 'cluster-init: false\ndatastore-endpoint: ""' }, 'sqlite'],
  [{ server_config_yaml: 'node-ip: {{ ansible_eth0.ipv4.address }}\ncluster-init: yes # HA' }, 'etcd'],
  [{ server_config_yaml: '{% if x %}\na: 1\n{% else %}\na: 2\n{% endif %}\ncluster-init: true' }, 'etcd'],
  [{ server_config_yaml: 'datastore-endpoint: {{ lookup("env", "DB") }}' }, 'external-database'],
  [{ extra_server_args: '--node-label note=no-datastore-endpoint --cluster-init=false' }, 'sqlite'],
  [{ extra_server_args: '{# --cluster-init #} --disable traefik' }, 'sqlite'],
  [{ extra_server_args: '{{ common }} --node-ip {{ fact }}', common: '--cluster-init' }, 'etcd'],
  [{ extra_server_args: ['--datastore-endpoint', 'mysql://db'] }, 'external-database'],
  [{ extra_server_args: "{{ '--datastore-endpoint=' ~ db if db else '' }}" }, 'external-database'],
  [{ k3s_server: { 'datastore-endpoint': null, 'node-label': ['cluster-init=true'] } }, 'sqlite'],
  [{ k3s_server: { 'cluster-init': '{{ ha }}' }, ha: false }, 'sqlite'],
  [{ k3s_datastore_endpoint: false }, 'sqlite'],
])('%j means %s', async (variables, expected) => {
  const { error, cluster } = await withVariables(variables);
  expect(error?.code ?? cluster?.datastore).toBe(expected);
});

test.each([
  { k3s_server: { 'https-listen-port': 7443 } },
  { k3s_server: { 'https-listen-port': '{{ port }}' }, port: 7443 },
  { server_config_yaml: '# https-listen-port: 1\nhttps-listen-port: "7443"' },
  { extra_server_args: '--node-ip {{ fact }} --https-listen-port 7443' },
  { extra_server_args: '--https-listen-port=7443', server_config_yaml: 'https-listen-port: 8443' },
])('%j sets the join port', async (variables) => {
  expect((await withVariables(variables)).cluster?.hosts[1]).toMatchObject({
    joinUrl: 'https://192.0.2.1:7443',
    joinPortVariable: Object.keys(variables)[0],
    joinAddressVariable: null,
  });
});

test.each([
  { k3s_server: { 'https-listen-port': '{{ fact }}' } },
  { k3s_server: { 'https-listen-port': 7443 }, api_port: 6443 },
])('the port in %j causes a warning', async (variables) => {
  expect(await withVariables(variables, 'both')).toMatchObject({
    warningCodes: ['api-port'],
    cluster: { settings: { apiPort: 6443 } },
  });
});

test('servers on different ports are an error', async () => {
  const { error } = await planEdit('[master] a b extra_server_args=--https-listen-port=7443 c');
  expect(error).toMatchObject({ code: 'setting-differs', hosts: ['a', 'c'] });
});

test.each(['k3s_api_vip', 'kube_vip_address', 'control_plane_endpoint', 'keepalived_virtual_ip', 'vip'])(
  '%s is reported until api_endpoint refers to it',
  async (name) => {
    const variables = { [name]: '192.0.2.100' };
    const message = (await withVariables(variables, 'both')).warning('undeclared-endpoint')?.message ?? '';
    const fixed = await withVariables(
      { ...variables, api_endpoint: /api_endpoint: "(.*)"/.exec(message)?.[1] },
      'both',
    );
    expect(fixed.warningCodes).toEqual([]);
    expect(fixed.cluster?.hosts[1]).toMatchObject({
      joinUrl: 'https://192.0.2.100:6443',
      joinAddressVariable: 'api_endpoint',
      joinPortVariable: null,
    });
  },
);

test("other addresses, and a server's own, are not reported", async () => {
  const variables = {
    k3s_ingress_vip: '192.0.2.9',
    kube_vip_version: 'v0.8.2',
    k3s_server_url: 'https://192.0.2.1:6443',
  };
  expect((await withVariables(variables)).warningCodes).toEqual([]);
});

test.each([
  ['uninstalled', ['b']],
  ['stopped', ['b']],
  ['installed', undefined],
])('k3s_state: %s warns about %j', async (state, hosts) => {
  expect((await withVariables({ k3s_state: state }, 'agent')).warning('inactive-host')?.hosts).toEqual(hosts);
});

test.each(['k3s_version=v1.33.4+k3s1 # pinned', 'extra_server_args=--debug\u00a0--cluster-init'])(
  '%s causes a warning',
  async (line) => {
    const plan = await planEdit({ 'hosts.ini': `[master]\na\n[all:vars]\n${line}\n` });
    expect(plan.warning('bad-value')).toMatchObject({ line: 4, hosts: ['a'] });
  },
);
