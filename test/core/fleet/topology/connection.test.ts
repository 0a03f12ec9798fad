import { expect, test } from 'vitest';
import type { Host } from '#core/fleet/fleet.js';
import { sketchFleet, type Variables } from '../../../helpers/inventory.js';
import { planEdit } from '../plan-edit.js';

function hostWith(variables: Variables): Host {
  const [cluster] = sketchFleet('c', { hosts: { n1: variables } }).clusters;
  // Connection problems do not prevent role assignment.
  expect(cluster).toMatchObject({ valid: true, servers: ['n1'] });
  return cluster?.hosts[0] as Host;
}

/** Inventory SSH arguments and the options that are passed through. */
const ARGUMENTS: readonly (readonly [string, Readonly<Record<string, string>>])[] = [
  ['-o ProxyJump=bastion', { ProxyJump: 'bastion' }],
  ['-J ops@bastion:2222 -C', { ProxyJump: 'ops@bastion:2222', Compression: 'yes' }],
  ['-o ProxyCommand="ssh -W %h:%p -q ops@bastion"', { ProxyJump: 'ops@bastion' }],
  ["-o ProxyCommand='ssh -p 2222 -W %h:%p bastion'", { ProxyJump: 'bastion:2222' }],
  ['-o ConnectTimeout=5 -o "ServerAliveInterval 7"', { ConnectTimeout: '5', ServerAliveInterval: '7' }],
  ['-o ControlMaster=auto -o StrictHostKeyChecking=no -o IdentitiesOnly=yes', {}],
  ['-o PasswordAuthentication=no -o PreferredAuthentications=publickey -q -tt', {}],
  ['-o ProxyCommand=none', {}],
];

test.each(ARGUMENTS)('passes through the supported options of %s', (args, options) => {
  const { connection, connectionProblem } = hostWith({ ansible_ssh_common_args: args });
  expect(connectionProblem).toBeNull();
  expect(Object.fromEntries(connection.options.map(({ keyword, value }) => [keyword, value]))).toEqual(options);
});

/** Settings that prevent a connection but do not block an offline plan. */
const INVALID_SETTINGS: readonly Variables[] = [
  { ansible_ssh_common_args: '-o ProxyCommand="nc %h %p"' },
  { ansible_ssh_common_args: '-o ProxyCommand="ssh -W %h:%p bastion; id"' },
  { ansible_ssh_common_args: '-o ProxyCommand="ssh -oProxyCommand=id -W %h:%p bastion"' },
  { ansible_ssh_common_args: '-o LocalCommand=id' },
  { ansible_ssh_common_args: '-o "ProxyJump=-oProxyCommand=id"' },
  { ansible_ssh_common_args: '-o ConnectTimeout=0' },
  { ansible_ssh_common_args: "-o 'unclosed" },
  { ansible_host: '-oProxyCommand=id' },
  { ansible_host: 'host name' },
  { ansible_host: '%h' },
  { ansible_host: '{{ lookup("env", "ADDRESS") }}' },
  { ansible_user: 'a b' },
  { ansible_port: 70_000 },
  { dir: 'relative/path' },
];

test.each(INVALID_SETTINGS)('reports a connection problem for %j', (variables) => {
  const [name = ''] = Object.keys(variables);
  expect(hostWith(variables).connectionProblem).toMatchObject({ line: 11, message: expect.stringContaining(name) });
});

/** In Ansible, `ansible_ssh_*` overrides `ansible_*`, and a variable overrides an SSH argument. */
const CONNECTIONS: readonly (readonly [Variables, Partial<Host['connection']>])[] = [
  [{ ansible_host: '[fd7a::1]' }, { host: 'fd7a::1' }],
  [{ ansible_ssh_common_args: '-p 2200 -l ops' }, { port: 2200, user: 'ops' }],
  [
    { ansible_ssh_common_args: '-p 2200 -l ops', ansible_port: 22, ansible_user: 'me' },
    { port: 22, user: 'me' },
  ],
  [{ ansible_host: 'new', ansible_ssh_host: 'old' }, { host: 'old' }],
  [{ ansible_private_key_file: 'k', ansible_ssh_private_key_file: 's' }, { keyFile: 's' }],
  [{ ansible_user: 'machine$' }, { user: 'machine$' }],
  [
    { ansible_connection: 'local', ansible_become: 'yes' },
    { type: 'local', become: true },
  ],
];

test.each(CONNECTIONS)('connects with %j as %j', (variables, connection) => {
  expect(hostWith(variables)).toMatchObject({ connection, connectionProblem: null });
});

test('hosts whose addresses come from a file that is not committed share one warning', async () => {
  const hosts = ['a', 'b', 'c'].map((name) => `${name} ansible_host="{{ ip_${name} }}"\n`).join('');
  const { cluster } = await planEdit({ 'hosts.ini': `[server]\n${hosts}[agent]\nd\n` });
  expect(cluster.warnings).toMatchObject([
    { code: 'cannot-connect', hosts: ['a', 'b', 'c'], message: expect.stringContaining('ansible_host of b, c too') },
  ]);
});
