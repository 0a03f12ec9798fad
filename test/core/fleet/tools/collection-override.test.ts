import { expect, test } from 'vitest';
import type { Files } from '../../../helpers/edits.js';
import { planEdit } from '../plan-edit.js';

const CODE = 'playbook-drops-guards';
const SWITCH = 'group_vars/all/enabled.yml';
const HOSTS = '[github_runner_cluster]\na\nb\nc\nd\n';
const SETTING = 'github_runner_cluster_compose_files';

/** Does what the warning says: replaces the line that it points to, or adds one below it. */
function follow(files: Files, { file, line, message }): Files {
  const [, fix, text] = /(Change|add this).*?: (github_runner_cluster_compose_files.*)$/.exec(message) ?? [];
  const lines = files[file].split('\n');
  return {
    ...files,
    [file]: lines.toSpliced(fix === 'Change' ? line - 1 : line, fix === 'Change' ? 1 : 0, text).join('\n'),
  };
}

const off = (files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [path, text.replace(/(: |=)true/, '$1false')]));

test.each<[string, Files, readonly string[]]>([
  ['no list', { 'hosts.ini': HOSTS, [SWITCH]: 'fleet_role_enabled: true\n' }, []],
  ['a switch in INI', { 'hosts.ini': `${HOSTS}[all:vars]\nfleet_role_enabled=true\n`, [SWITCH]: '' }, []],
  [
    'a list of its own',
    { 'hosts.ini': HOSTS, [SWITCH]: `fleet_role_enabled: true\n${SETTING}: [gpu.yml, "/srv/it's.yml"]\n` },
    ['gpu.yml', "/srv/it's.yml"],
  ],
])('with %s, the advised line keeps the override exactly while fleet-role is enabled', async (_, files, own) => {
  const warning = (await planEdit(files)).warning(CODE);
  expect(warning?.hosts).toEqual(['a', 'b', 'c', 'd']);
  const fixed = follow(files, warning);
  const plan = await planEdit(files, fixed);
  expect(plan.warningCodes).not.toContain(CODE);
  expect(plan.changes).toEqual([]);
  expect(plan.cluster.hosts[0]).toMatchObject({ composeFiles: own, declaresOverride: true, connectionProblem: null });
  expect(plan.warning('playbook-recreates')?.message).toContain('"fleet-role apply --rollout all"');

  const disabled = await planEdit(fixed, off(fixed));
  expect(disabled.cluster.hosts[0]).toMatchObject({ composeFiles: own, declaresOverride: false });
  expect(disabled.changes).toEqual(['a', 'b', 'c', 'd'].map((host) => `controller-off ${host}`));
  expect(disabled.warning('playbook-recreates')).toMatchObject({
    hosts: ['a', 'b', 'c', 'd'],
    message: expect.stringContaining('--limit'),
  });
});

test.each([
  ['github_runner_cluster_voter_eligible=true', ['a', 'b', 'c']],
  ['github_runner_cluster_node_mode=native', ['a', 'b', 'c']],
  [`${SETTING}=docker-compose.fleet-role.yml`, ['a', 'b', 'c']],
  ['\n[all:vars]\ngithub_runner_cluster_role_controller=true', undefined],
])('with %j after the last host, the playbook would drop the guards of %j', async (variable, hosts) => {
  const plan = await planEdit({ 'hosts.ini': `${HOSTS.trim()} ${variable}\n` });
  expect(plan.cluster.valid).toBe(true);
  expect(plan.warning(CODE)?.hosts).toEqual(hosts);
});

test("a cluster that is disabled, or not the collection's, gets no warning", async () => {
  expect((await planEdit({ 'hosts.ini': HOSTS, [SWITCH]: '' })).warningCodes).toEqual([]);
  const compose = 'github_runner_cluster_node_mode=compose';
  expect((await planEdit(`[server] a ${compose} [agent] b ${compose}`)).warningCodes).toEqual([]);
});

test('making a Docker host eligible warns that the playbook recreates it, which no rollout prevents', async () => {
  const edited = HOSTS.replace('b\n', 'b github_runner_cluster_voter_eligible=true\n');
  expect((await planEdit({ 'hosts.ini': HOSTS }, { 'hosts.ini': edited })).warning('playbook-recreates')).toMatchObject(
    {
      hosts: ['b'],
      message: expect.stringMatching(/Node labels.*--limit/),
    },
  );
});

test.each(['voter_eligible=true', 'tls_sans="[\'b\']"'])(
  'after %s, the recipe is advised only if the playbook keeps the guards',
  async (setting) => {
    const files = { 'hosts.ini': HOSTS, [SWITCH]: 'fleet_role_enabled: true\n' };
    const fixed = follow(files, (await planEdit(files)).warning(CODE));
    const edited = { 'hosts.ini': HOSTS.replace('b\n', `b github_runner_cluster_${setting}\n`) };
    const advice = async (base) => (await planEdit(base, { ...base, ...edited })).warning('playbook-recreates').message;
    expect(await advice(fixed)).toContain('docs/guide/run-your-playbook.md#one-node-at-a-time');
    expect(await advice(files)).not.toContain('one-node-at-a-time');
  },
);

test('a list with templates keeps them, under another name', async () => {
  const list = `${SETTING}:\n  - gpu.yml\n  - "{{ inventory_hostname }}.yml"\n`;
  const files = { 'hosts.ini': HOSTS, 'group_vars/all/files.yml': list };
  const warnings = (await planEdit(files)).cluster.warnings;
  expect(warnings).toMatchObject([{ code: CODE, file: 'group_vars/all/files.yml', line: 1 }]);
  const [, name, line] = /Rename the setting to (\w+), and add: (.*)$/.exec(warnings[0].message) ?? [];
  const { cluster } = await planEdit({
    ...files,
    'group_vars/all/files.yml': `${list.replace(SETTING, name)}${line}\n`,
  });
  expect(cluster.warnings).toEqual([]);
  expect(cluster.hosts[1]).toMatchObject({ composeFiles: ['gpu.yml', 'b.yml'], declaresOverride: true });
});

test("a switch that Ansible's bool filter takes for false is named, instead of the line that is there", async () => {
  const files = { 'hosts.ini': HOSTS, [SWITCH]: 'fleet_role_enabled: y\n' };
  const warning = (await planEdit(follow(files, (await planEdit(files)).warning(CODE)))).warning(CODE);
  expect(warning).toMatchObject({ line: 1, message: expect.stringMatching(/Set fleet_role_enabled to true\.$/) });
});

test('an edit that activates the guards and moves a server advises one rollout', async () => {
  const files = { 'hosts.ini': HOSTS, [SWITCH]: 'fleet_role_enabled: true\n' };
  const fixed = follow(files, (await planEdit(files)).warning(CODE));
  const { warningCodes } = await planEdit(files, { ...fixed, 'hosts.ini': HOSTS.replace('c\nd', 'd\nc') });
  expect(warningCodes.filter((code) => code === 'playbook-recreates')).toHaveLength(1);
});
