import { Vault } from 'ansible-vault';
import { describe, expect, test } from 'vitest';
import { planEdit } from '../plan-edit.js';

const PASSWORD = { 'vault-password': 'an example' };
const encrypt = (text: string) => new Vault({ password: PASSWORD['vault-password'] }).encryptSync(text, '');
const sops = (name: string) => `${name}: ENC[AES256_GCM,data:AA==,type:str]\nsops: { version: 3.13.1 }\n`;

const ROLE = 'github_runner_cluster_node_role';
const [AGENT, ENABLED] = [`${ROLE}: agent\n`, 'fleet_role_enabled: true\n'];
const hostsOf = (...names: string[]) => `[github_runner_cluster]\n${names.join('\n')}\n`;
const MACS = {
  'inventory/hosts': hostsOf('m1', 'm2', 'm3', 'm4', 'm5'),
  'inventory/group_vars/all/main.yml':
    'github_runner_cluster_max_servers: 3\ngithub_runner_cluster_tailnet_domain: a.ts.net\n',
  'inventory/host_vars/m3.yml': AGENT,
};
const WITHOUT_ROLE = { 'inventory/host_vars/m3.yml': null };
const WITHOUT_HOST = { 'inventory/hosts': hostsOf('m1', 'm2', 'm3', 'm4') };
const [KEPT, PROMOTED, REMOVED] = ['m1 m2 m4 | m3 m5', 'm1 m2 m3 | m4 m5', 'm1 m2 m4 | m3'];

const plan = (edit: object, inputs = {}, standing = {}) =>
  planEdit({ ...MACS, ...standing }, { ...MACS, ...standing, ...edit }, inputs);

describe('a role that has moved', () => {
  test.each([
    ['inventory/host_vars/m3/vault.yml', encrypt(AGENT), 'Set the vault-password input', PASSWORD],
    ['inventory/host_vars/m3.yml', encrypt(AGENT), 'Set the vault-password input', PASSWORD],
    ['playbooks/k3s/host_vars/m3.yml', AGENT, '"playbook-dir: playbooks/k3s"', { 'playbook-dir': 'playbooks/k3s' }],
    ['k3s/host_vars/m3/vault.yml', encrypt(AGENT), '"playbook-dir: k3s"', { 'playbook-dir': 'k3s', ...PASSWORD }],
  ])('to %s is refused, and is read after the advice', async (file, text, advice, inputs) => {
    const standing = { 'playbooks/k3s/site.yml': '', 'k3s/site.yml': '', 'k3s/update-hosts.yml': '' };
    const edit = { ...WITHOUT_ROLE, [file]: text };
    const { error, errorCodes } = await plan(edit, {}, standing);
    expect(errorCodes).toHaveLength(1);
    for (const part of [`${ROLE} is no longer set for m3`, file, advice]) expect(error.message).toContain(part);
    expect(await plan(edit, inputs, standing)).toMatchObject({ result: KEPT, changes: [] });
  });

  test.each([
    ['inventory/host_vars', { link: '../shared' }, { 'shared/m3.yml': AGENT }],
    ['playbooks/host_vars', { link: '../../outside' }, { 'inventory/group_vars/all/on.yml': ENABLED }],
    ['inventory/host_vars/m3.sops.yml', sops(ROLE), {}],
    ['k3s/host_vars/m3.sops.yml', sops(ROLE), {}],
    ['vars/roles.yml', AGENT, {}],
    ['vars/secrets.yml', encrypt(AGENT), {}],
  ])('to %s is refused', async (file, content, more) => {
    expect((await plan({ ...WITHOUT_ROLE, [file]: content, ...more })).error).toMatchObject({ file });
  });

  test.each([
    ['a link that was there before', { 'playbooks/host_vars': { link: '../shared' } }, { 'shared/m3.yml': AGENT }],
    ['a file that an earlier commit has copied it to', { 'k3s/host_vars/m3.yml': AGENT }, {}],
    [
      'a Vault file that was there before',
      { 'inventory/group_vars/all/vault.yml': encrypt('a: b') },
      { 'inventory/group_vars/all/vault.yml': encrypt(AGENT) },
    ],
  ])('to %s is refused', async (_, standing, edit) => {
    expect((await plan({ ...WITHOUT_ROLE, ...edit }, {}, standing)).error.message).toContain('may just have moved');
  });

  test.each([
    ['a default takes its place', { 'inventory/hosts': hostsOf('m1', 'm2', `m3 ${ROLE}=server`, 'm4', 'm5') }],
    [
      'its template has a default',
      { 'inventory/host_vars/m3/main.yml': `${ROLE}: "{{ role | default('server') }}"\n` },
    ],
  ])('to a Vault file is refused although %s', async (_, more) => {
    const edit = { ...WITHOUT_ROLE, 'inventory/host_vars/m3/vault.yml': encrypt(`${AGENT}role: agent\n`), ...more };
    expect((await plan(edit)).result).toBe('vault-locked');
  });
});

test('a directory of variables that discovery no longer chooses is not taken for deleted', async () => {
  const base = { ...MACS, ...WITHOUT_ROLE, 'site.yml': '', 'host_vars/m3.yml': encrypt(AGENT) };
  const head = { ...base, 'playbooks/site.yml': '', 'playbooks/group_vars/all.yml': ENABLED };
  expect((await planEdit(base, head, PASSWORD)).error).toMatchObject({ file: 'host_vars/m3.yml' });
});

test.each([
  ['exists', { 'k3s/README.md': '' }],
  ['is new', {}],
])("the playbook's variables are followed to a playbook-dir that %s", async (_, standing) => {
  const base = { ...MACS, ...WITHOUT_ROLE, ...standing, 'site.yml': '', 'host_vars/m3.yml': AGENT };
  const moved = { 'group_vars/all/enabled.yml': null, 'k3s/group_vars/all.yml': ENABLED };
  const head = { ...base, ...moved, 'host_vars/m3.yml': null, 'k3s/host_vars/m3.yml': AGENT };
  expect(await planEdit(base, head, { 'playbook-dir': 'k3s' })).toMatchObject({ result: KEPT, changes: [] });
});

test('a new directory for a Vault file is named as what hides the role', async () => {
  const { result, warning } = await plan({ 'inventory/host_vars/m3/vault.yml': encrypt('password: x') });
  expect([result, warning('unread-variables').message]).toEqual(['vault-locked', expect.stringContaining('hides it')]);
});

test('fleet-role is not turned off by a switch that has moved to a Vault file', async () => {
  const { cluster } = await plan({ 'group_vars/all/enabled.yml': null, 'group_vars/all/vault.yml': encrypt(ENABLED) });
  expect(cluster).toMatchObject({ valid: false, isEnabled: null, problems: [{ code: 'vault-locked' }] });
  expect(cluster.problems[0].message).toMatch(/keep the variable unencrypted.*set it to false/);
});

test('the cause is named if every server has vanished', async () => {
  const base = { hosts: '[k3s_cluster]\na\nb\n', 'host_vars/a.yml': 'k3s_control_node: true\n' };
  const { error } = await planEdit(base, { ...base, 'host_vars/a.yml': null, host_vars: { link: '../shared' } });
  expect(error).toMatchObject({ code: 'unread-variables', file: 'host_vars' });
});

describe('a host that has moved', () => {
  const MORE = { ...WITHOUT_HOST, 'inventory/more': hostsOf('m[5:5]') };

  test('to a second file is refused, and is read after the advice', async () => {
    expect((await plan(MORE)).error.message).toMatch(/^m5 is gone from .* inventory\/more, .* in ansible\.cfg\./);
    const configured = { ...MORE, 'ansible.cfg': '[defaults]\ninventory = inventory\n' };
    expect(await plan(configured)).toMatchObject({ result: KEPT, changes: [] });
    expect((await plan(configured, { inventory: 'inventory/hosts' })).error.message).toContain(
      'inventory input to a directory',
    );
    expect(await plan(configured, { inventory: 'inventory' })).toMatchObject({ result: KEPT, changes: [] });
  });

  test('out of the group that gives it its role is refused', async () => {
    const standing = { ...WITHOUT_ROLE, 'inventory/weak': '[weak]\nm3\n', 'inventory/group_vars/weak.yml': AGENT };
    const edit = { 'inventory/weak': { link: '../../weak' } };
    const { error } = await plan(edit, { inventory: 'inventory' }, standing);
    expect(error.message).toMatch(/^m3 is gone from the group weak/);
  });

  test('to a source that the commit lacks is refused', async () => {
    const { error } = await plan({
      ...WITHOUT_HOST,
      'ansible.cfg': '[defaults]\ninventory = inventory/hosts,../more\n',
    });
    expect(error.message).toContain('../more, which ansible.cfg names');
  });

  test.each([
    ['a file that an earlier commit has copied it to', { 'inventory/more': hostsOf('m5') }, {}],
    ['a link that was there before', { 'inventory/more': { link: '../x' } }, { 'x/a': encrypt(hostsOf('m5')) }],
  ])('to %s is refused', async (_, standing, edit) => {
    const { error } = await plan({ ...WITHOUT_HOST, ...edit }, { inventory: 'inventory/hosts' }, standing);
    expect(error).toMatchObject({ file: 'inventory/more' });
  });

  test.each([
    ['more.toml', '[github_runner_cluster.hosts.m5]\n', 'inventory'],
    ['inventory/more.ini', hostsOf('m5'), 'inventory'],
    ['inventory/more.txt', hostsOf('m5'), 'inventory'],
    ['inventory/more', { link: '../../more' }, 'inventory'],
    ['inventory/more', encrypt(hostsOf('m5')), 'inventory/hosts'],
    ['inventory/more.yml', 'plugin: community.proxmox.proxmox\n', 'inventory/hosts'],
  ])('to %s is refused', async (file, content, inventory) => {
    const { error } = await plan({ ...WITHOUT_HOST, [file]: content }, { inventory });
    expect(error).toMatchObject({ code: 'unread-inventory', file });
  });
});

describe('an edit passes', () => {
  const STAGING = { 'staging/hosts': hostsOf('s1'), 'staging/group_vars/all.yml': encrypt('a: b') };
  const VAULT = { 'inventory/group_vars/all/vault.yml': encrypt('token: x') };

  test.each([
    ['deletes a role beside an unchanged Vault file', VAULT, WITHOUT_ROLE, PROMOTED],
    [
      'deletes a role and changes a SOPS file',
      {},
      { ...WITHOUT_ROLE, 'inventory/group_vars/all.sops.yml': sops('token') },
      PROMOTED,
    ],
    [
      "deletes a role and changes another host's Vault file",
      {},
      { ...WITHOUT_ROLE, 'inventory/host_vars/m1.yml': encrypt('a: b') },
      PROMOTED,
    ],
    [
      'deletes a role and changes another cluster',
      STAGING,
      { ...WITHOUT_ROLE, 'staging/group_vars/all.yml': encrypt('a: c') },
      PROMOTED,
    ],
    ['deletes a role that a document mentions', {}, { ...WITHOUT_ROLE, 'README.md': AGENT }, PROMOTED],
    ['changes a role and a Vault file', {}, { ...VAULT, 'inventory/host_vars/m3.yml': `${ROLE}: server\n` }, PROMOTED],
    ['removes a host and changes a Vault file', {}, { ...VAULT, ...WITHOUT_HOST }, REMOVED],
    [
      'removes a host and keeps a backup',
      {},
      { ...WITHOUT_HOST, 'inventory/hosts.orig': MACS['inventory/hosts'] },
      REMOVED,
    ],
    [
      'removes a host that a complete inventory lists',
      { 'inventory/setup': MACS['inventory/hosts'] },
      WITHOUT_HOST,
      REMOVED,
    ],
    [
      'deletes a role that an unchanged play sets',
      { 'inventory/reset.yml': `- vars: { ${AGENT} }` },
      WITHOUT_ROLE,
      PROMOTED,
    ],
    ['removes a host and its password', {}, { ...WITHOUT_HOST, 'vault.yml': encrypt('a: b') }, REMOVED],
    [
      'removes a host and links a document',
      {},
      { ...WITHOUT_HOST, 'docs/README.md': { link: '../README.md' } },
      REMOVED,
    ],
    ['removes a host and changes a link', { apps: { link: 'a' } }, { ...WITHOUT_HOST, apps: { link: 'b' } }, REMOVED],
    ['moves a host to a file of spare machines', {}, { ...WITHOUT_HOST, 'inventory/spare': '[spare]\nm5\n' }, REMOVED],
    ['moves a host to another cluster', STAGING, { ...WITHOUT_HOST, 'staging/hosts': hostsOf('s1', 'm5') }, REMOVED],
  ])('that %s', async (_, standing, edit, result) => {
    expect((await plan(edit, { inventory: 'inventory/hosts' }, standing)).result).toBe(result);
  });

  test.each(['token: x\n', 'ansible_user: fleet\n', 'extra_server_args: --vpn-auth=x\n'])(
    'that moves %j to a Vault file',
    async (text) => {
      const base = { hosts: '[server]\na\n[agent]\nb\n', 'group_vars/all/secret.yml': text };
      const { result, warningCodes } = await planEdit(base, { ...base, 'group_vars/all/secret.yml': encrypt(text) });
      expect([result, warningCodes]).toEqual(['a | b', expect.arrayContaining(['encrypted-edit'])]);
    },
  );

  test('that moves the token to a Vault file, and a server away from the variables of its group', async () => {
    const common = { 'group_vars/server.yml': 'extra_server_args: --disable traefik\n' };
    const base = { ...common, hosts: '[server]\na\nb\nc\n[agent]\nd\n', 'group_vars/all/token.yml': 'token: x\n' };
    const head = {
      ...common,
      hosts: '[server]\na\nb\nd\n[agent]\nc\n',
      'group_vars/all/token.yml': encrypt('token: x'),
    };
    expect((await planEdit(base, head)).result).toBe('a b d | c');
  });
});
