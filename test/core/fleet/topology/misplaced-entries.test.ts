import { expect, test } from 'vitest';
import { planEdit } from '../plan-edit.js';

const yaml = (more = '', agent = '{hosts: {b: }}') => ({
  'hosts.yml': `server: {hosts: {a: }}\nagent: ${agent}\n${more}\n`,
});

test.each([
  ['[server] a [agent] pis [pis] b', 'agent'],
  ['[server] big [big] a [agent] b', 'server'],
  ['[server] a [agent] b [k3s_cluster] server agent', 'k3s_cluster'],
  ['[github_runner_cluster] macs [macs] a b', 'github_runner_cluster'],
])('%s lacks :children', async (hosts, group) => {
  const fixed = hosts.replace(`[${group}]`, `[${group}:children]`);
  expect((await planEdit(fixed, hosts)).error).toMatchObject({
    code: 'group-as-host',
    message: expect.stringContaining(`[${group}:children]`),
  });
  expect((await planEdit(fixed)).result).toBe('a | b');
});

test.each(['[agent] b [b] b', '[agent] b ansible_host=192.0.2.2 [b] x', '[agent] b [web] pis [pis] x'])(
  '%s is accepted',
  async (more) => {
    expect((await planEdit(`[server] a ${more}`)).result).toBe('a | b');
  },
);

test.each([
  'printers: {children: {hosts: {laser: {ansible_host: 192.0.2.9}}}}',
  'printers: {laser: {ansible_host: 192.0.2.9}}',
  'printers: {hosts: {laser: }, ansible_user: admin}',
  'printers: [laser]',
])('%s is only a warning', async (more) => {
  expect(await planEdit(yaml(), yaml(more))).toMatchObject({ result: 'a | b', warningCodes: ['bad-structure'] });
});

test.each([
  yaml('', '{hosts: [b, c]}'),
  yaml('', '{hosts: [{b: {ansible_host: x}}]}'),
  yaml('', '[b]'),
  yaml('', '{hosts: {b: }, c: }'),
  yaml('', '{hosts: {b: }, children: {pis: {c: }}}'),
  yaml('k3s_cluster: {children: [server, agent]}'),
  yaml('printers: {hosts: [laser]}'),
  yaml('c: {ansible_host: 192.0.2.3}'),
  yaml('vars: {api_port: 7443}'),
  yaml('pis: {b: }'),
  yaml('pis: {b: }', '{}'),
  yaml('pis: {c: {k3s_control_node: true}}'),
])('%j is an error', async (files) => {
  expect((await planEdit(yaml(), files)).result).toBe('bad-structure');
});
