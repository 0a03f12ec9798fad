import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { ini, planEdit } from '../plan-edit.js';

const PLUGIN = { 'inventory/lab.proxmox.yml': 'plugin: community.proxmox.proxmox\n' };
const OLD = { k3s_version: 'v1.33.4+k3s1' };
const NEW = { 'inventory/group_vars/all.yml': 'k3s_version: v1.33.5+k3s1\n' };
const json = (a: object, more = {}) =>
  JSON.stringify({ _meta: { hostvars: { a } }, server: { hosts: ['a'] }, agent: { hosts: ['b'] }, ...more });
const [agent, server] = [{ hosts: { b: {} } }, { hosts: { a: OLD } }];
const yaml = (children: object) => stringify({ all: { children } });

test.each([
  ['hide k3s_version: v1.33.5', { 'inventory/hosts.json': json(OLD) }],
  ['hide k3s_version: v1.33.5', { 'inventory/hosts.yml': yaml({ agent, server, ungrouped: {} }) }],
  ['export -i inventory/lab.proxmox.yml', { ...PLUGIN, 'inventory/hosts.yml': yaml({ agent, server }) }],
  ['will override later edits of group_vars', { 'inventory/hosts.json': json({ k3s_version: 'v1.33.5+k3s1' }) }],
  ['does not follow the group_vars', { ...PLUGIN, 'inventory.json': json(OLD) }],
  ['holds token in plain text', { 'inventory/hosts.json': json({ token: 'hunter2' }) }],
  [
    'Move fleet_role_clusters',
    {
      'inventory/hosts.json': json(
        {},
        { all: { vars: { fleet_role_clusters: { lab: { servers: ['server'], agents: ['agent'] } } } } },
      ),
    },
  ],
])('the warning about dump %# says: %s', async (phrase, files) => {
  const { message } = (await planEdit({ ...NEW, ...files })).warning('unread-variables');
  expect(message).toContain(phrase);
  expect(message).not.toContain('hunter2');
});

test.each([yaml({ server, agent }), `# Mine\n${yaml({ agent, server })}`])(
  'written inventory %# may override group_vars',
  async (text) => {
    expect((await planEdit({ ...NEW, ...PLUGIN, 'inventory/hosts.yml': text })).warningCodes).toEqual([]);
  },
);

test('an export counts only while its source is dynamic', async () => {
  const resultOf = async (hosts: string) => (await planEdit({ hosts, '.hosts.export.json': json({}) })).result;
  expect(await resultOf('#!/bin/sh\n')).toBe('a | b');
  expect(await resultOf(ini('[server] x [agent] y')['hosts.ini'])).toBe('x | y');
});
