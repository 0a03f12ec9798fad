import { readFile, stat, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { parse } from 'yaml';
import { WORKFLOW_PATH } from '#workstation/init/workflow/render-workflow.js';
import { command, tryCommand } from '../helpers/command.js';
import { createAgeKey } from '../helpers/sops.js';
import { ROOT, unwrapped, Workstation } from '../helpers/workstation.js';
import { COLLECTION, INI } from '../workstation/init/layouts.js';

// The init command without a cluster. init.e2e.ts adopts one.

let user: Workstation;
beforeEach(async () => {
  user = await Workstation.create();
  await user.write('../.ssh/config', `IdentityFile ${user.home}/no-key\n`);
  await user.commit({ 'hosts.ini': INI, 'group_vars/all.yml': 'token: hunter2' });
});
afterEach(() => user.close());

const ACTION = ['--action', 'octo/fleet-role@v1'];
const LABELS = ['-config-file', join(ROOT, '.github/actionlint.yaml')];
const changes = () => user.git('status', '--porcelain');
const read = (path: string) => readFile(join(user.repository, path), 'utf8');

async function init(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await user.run(['init', '--yes', ...args]);
  expect(code, stdout + stderr).toBe(0);
  return unwrapped(stdout);
}

test.each([
  [0, ['--dry-run', '--yes']],
  [1, []],
])('shows its findings and changes, but writes nothing and exits %i with %j', async (code, args) => {
  const result = await user.run(['init', ...args]);
  expect(result.code, result.stderr).toBe(code);
  expect(unwrapped(result.stdout)).toMatch(
    /hosts.ini Ignored hosts: nas .*Servers: n1 Agents: n2, n3 Join address: https:..n1:6443 \(assumed\) Datastore: sqlite \(assumed.*\+fleet_role_enabled: true/,
  );
  expect(result.stdout).not.toContain('hunter2');
  expect(await changes()).toBe('');
});

test('each route passes actionlint, and a repeated run remembers the choices', async () => {
  await user.git('branch', '--move', 'c++');
  for (const network of ['terminal', 'public', 'self-hosted', 'headscale', 'tailscale']) {
    expect(await init('--network', network, '--comment', ...ACTION)).toContain(`Wrote ${WORKFLOW_PATH}`);
    expect(await tryCommand('actionlint', LABELS, { cwd: user.repository })).toMatchObject({ code: 0, stdout: '' });
  }
  await user.commit({});
  expect(await init()).toContain('and TS_OAUTH_SECRET');
  expect(await changes()).toBe('');
  expect((await stat(join(user.repository, 'group_vars/all.yml'))).mode & 0o777).toBe(0o600);
});

test("keeps the user's workflow unless asked, and a disabled cluster disabled", async () => {
  await user.commit({ [WORKFLOW_PATH]: '# Mine\n', 'group_vars/all.yml': 'fleet_role_enabled: false\n' });
  expect(await init()).toContain('set fleet_role_enabled (group_vars/all.yml:1) to true');
  expect(await read(WORKFLOW_PATH)).toBe('# Mine\n');
  await init('--overwrite');
  expect(await read(WORKFLOW_PATH)).toContain('jobs:');
  expect(await read('group_vars/all.yml')).toMatch(/^fleet_role_enabled: false\nfleet_role_clusters:/);
});

test.each<[string, () => Promise<unknown>]>([
  ['ignored', () => Promise.all([user.write('.gitignore', 'all\n'), user.write('group_vars/all', 'a: 1\n')])],
  [
    'a link',
    () => user.git('mv', 'group_vars', 'shared').then(() => symlink('shared', join(user.repository, 'group_vars'))),
  ],
])('edits the inventory if the variables are %s', async (_, prepare) => {
  await prepare();
  expect(await init()).toContain('.yml and hosts.ini.');
});

test('pins the groups in its options, so that a plan needs none and a renamed group is an error', async () => {
  await user.commit({ 'hosts.ini': '[big]\nn1\n[small]\nn2\n' });
  await init('--server-groups', 'big', '--agent-groups', 'small');
  await user.commit({});
  expect(await user.run(['plan'])).toMatchObject({ code: 0 });
  await user.write('hosts.ini', '[big]\nn1\n[tiny]\nn2\n');
  expect(await user.run(['plan'])).toMatchObject({ code: 1, stdout: expect.stringContaining('small') });
});

test('carries over the SSH user and jump hosts, and names the settings that a workflow lacks', async () => {
  await user.write('../.ssh/config', 'Host n2\n  HostName 127.0.0.2\n');
  await user.commit({
    'ansible.cfg': '[defaults]\nremote_user = ops\n',
    'host_vars/n3.yml': 'ansible_ssh_common_args: -J gate@bastion:2222\n',
  });
  const output = await init('--dry-run');
  expect(output).toContain('ssh-user: ops');
  expect(output).toContain('reach n2. Set ansible_host');
  expect(output).toContain('authorized_keys of gate and ops on 4 hosts');
});

test.each([
  ['unknown-role', '[server]\nn1 github_runner_cluster_node_role=boss\n[agent]\nn2\n', []],
  ['unreachable', '[server]\nn1 ansible_host=127.0.9.1 ansible_port=1\n[agent]\n', ['--observe']],
  ['--network is', INI, ['--network', 'vpn']],
  ['--action is', INI, ['--action', 'main']],
])('writes nothing after the error %s', async (cause, inventory, args) => {
  await user.commit({ 'hosts.ini': inventory });
  const { code, stdout, stderr } = await user.run(['init', '--yes', ...args]);
  expect({ code, changes: await changes() }).toEqual({ code: 1, changes: '' });
  expect(stdout + stderr).toContain(cause);
});

test.each([
  ['y', 0],
  ['n', 1],
  ['\x03', 1],
])('on a terminal, asks before it logs in and before it writes: %j', async (answer, expected) => {
  const { code, output } = await user.terminal(
    ['init', ...ACTION],
    [
      ['Log in', 'n'],
      ['Which runner', '\x1b[A\r'],
      ['Write these', answer],
    ],
  );
  expect({ code, isWritten: (await changes()) !== '' }, output).toEqual({ code: expected, isWritten: expected === 0 });
  expect(output).toMatch(/no remote origin on GitHub.*Inventory/s);
  if (expected === 0) expect(await read(WORKFLOW_PATH)).toContain('secrets.FLEET_SSH_KEY');
});

test('a further inventory shares no workflow, key, secret or concurrency group with the first', async () => {
  await user.commit({ 'lab/hosts.ini': '[master]\nm1\n[node]\nw1\n' });
  const commands = [await init('-i', 'hosts.ini', ...ACTION), await init('-i', 'lab/hosts.ini', ...ACTION)];
  const workflows = [await read(WORKFLOW_PATH), await read('.github/workflows/fleet-role-lab-hosts.yml')];
  const [first, second] = commands.map(
    (text, index) => new Set(`${text}\n${workflows[index]}`.match(/FLEET_\w+|concurrency: \S+/g)),
  );
  expect([...(second ?? [])].filter((name) => first?.has(name))).toEqual([]);
  expect(workflows[1]).toMatch(/secrets.FLEET_SSH_KEY_LAB_HOSTS .*inventory: lab\/hosts.ini/s);
  expect(commands[1]).toMatch(/needs FLEET_SSH_KEY_LAB_HOSTS .*fleet-role init -i lab\/hosts.ini/);
  expect(await tryCommand('actionlint', LABELS, { cwd: user.repository })).toMatchObject({ code: 0, stdout: '' });
  await user.commit({});
  await init('-i', 'lab/hosts.ini', '--overwrite');
  expect(await changes()).toBe('');
});

test('reads the ansible.cfg of an inventory that it finds in a subdirectory', async () => {
  await user.git('rm', '--quiet', 'hosts.ini');
  await user.commit({
    'ops/ansible.cfg': '[defaults]\ninventory = hosts\nremote_user = ops\nremote_port = 2200\n',
    'ops/hosts': INI,
  });
  expect(await init()).toContain('Set ansible_port');
  expect(await read(WORKFLOW_PATH)).toContain('ssh-user: ops');
});

test('names uncommitted variables files, but prints no command that would publish them', async () => {
  await user.write('host_vars/n2.yml', 'ansible_host: 192.0.2.2\n');
  const output = await init('--network', 'terminal');
  expect(output).toContain('Check host_vars/n2.yml for');
  expect(output).toContain(`git add -- ${WORKFLOW_PATH} group_vars/all.yml git commit`);
});

test('warns about playbook variables next to the inventory until their directory is named', async () => {
  await user.commit({ 'playbooks/group_vars/all.yml': 'api_endpoint: 192.0.2.99\n' });
  expect(await init('--dry-run')).toMatch(/unread-variables.*--playbook-dir /);
  const output = await init('--playbook-dir', 'playbooks');
  expect(output).toContain('Join address: https://192.0.2.99:6443');
  expect(output).not.toContain('unread-variables');
  expect(await read(WORKFLOW_PATH)).toContain('playbook-dir: playbooks');
});

test('a list of Compose files gets a line to paste, after which the playbook keeps the guards', async () => {
  const own = 'host_vars/n2.yml';
  await user.commit({ 'hosts.ini': COLLECTION, [own]: 'github_runner_cluster_compose_files: [gpu.yml]\n' });
  const { stdout } = await user.run(['init', '--yes', '--network', 'terminal', ...ACTION]);
  expect(unwrapped(stdout)).toContain(`edit github_runner_cluster_compose_files (${own}:1). Change the setting to:`);
  expect(unwrapped(stdout)).toMatch(/git add -- [^&]*host_vars\/n2.yml.* recreates .* interrupts the API/);
  const warnings = async () => JSON.parse((await user.run(['plan', '--json'])).stdout).clusters[0].warnings;
  expect(await warnings()).toContainEqual(expect.objectContaining({ code: 'playbook-drops-guards', hosts: ['n2'] }));
  await user.write(own, /^ +(github_runner_cluster_compose_files: .*gpu.*)$/m.exec(stdout)?.[1] ?? '');
  expect(await warnings()).toEqual([]);
});

test('without a workflow, the printed commands commit the variables, and the cluster is adopted from the terminal', async () => {
  const own = 'host_vars/n2.yml';
  await user.commit({ 'hosts.ini': COLLECTION, [own]: 'github_runner_cluster_compose_files: [gpu.yml]\n' });
  const { code, stdout, stderr } = await user.run(['init', '--yes', '--no-workflow', '-u', 'ops']);
  expect(code, stdout + stderr).toBe(0);
  expect(await changes()).toBe('M group_vars/all.yml');
  expect(unwrapped(stdout)).toMatch(
    /Next steps So that the playbook keeps the guards.* recreates .* fleet-role apply --inventory hosts.ini --ssh-user ops\s*$/,
  );
  expect(stdout).not.toMatch(/workflow|\bgh |ssh-keygen/);
  const commands = stdout.match(/^ +git .*$/gm)?.join('\n') ?? '';
  const identity = 'git() { command git -c user.name=test -c user.email=test@example.org "$@"; }';
  expect(await tryCommand('sh', ['-ec', `${identity}\n${commands}`], { cwd: user.repository })).toMatchObject({
    code: 0,
  });
  expect(await changes()).toBe('');
  expect(await init(...ACTION)).toContain(`Wrote ${WORKFLOW_PATH} and .github/workflows/fleet-role.nightly.yml.`);
});

test('an option of the workflow is an error without one', async () => {
  const { code, stderr } = await user.run(['init', '--yes', '--no-workflow', '--network', 'public']);
  expect([code, await changes()]).toEqual([1, '']);
  expect(stderr).toContain('--network');
});

test('init gives no line for a list that it cannot read', async () => {
  const list = 'github_runner_cluster_compose_files: [gpu.yml, "{{ ansible_architecture }}.yml"]\n';
  await user.commit({ 'hosts.ini': COLLECTION, 'group_vars/all.yml': list });
  expect(await init(...ACTION)).not.toContain('So that the playbook keeps the guards');
});

test('if applies do not roll out, init advises a rollout that covers the agents', async () => {
  await user.commit({ 'hosts.ini': COLLECTION, 'group_vars/all.yml': 'fleet_role_rollout: false\n' });
  expect(await init(...ACTION)).toContain('git pull && fleet-role apply --inventory hosts.ini --rollout all');
});

const onMesh = (variables: string) => ({
  'hosts.ini': '[server]\nn1 ansible_host=100.64.0.1\n[agent]\nn2 ansible_host=100.64.0.2 ansible_port=2200\n',
  'group_vars/all.yml': variables,
});

test('a Headscale fleet gets a workflow that joins its server, and keeps it', async () => {
  await user.commit(
    onMesh(
      'github_runner_cluster_mesh: headscale_hosted\ngithub_runner_cluster_headscale_url: https://hs.example.net\n',
    ),
  );
  expect(await init(...ACTION)).toContain('and HEADSCALE_AUTHKEY');
  expect(await read(WORKFLOW_PATH)).toMatch(
    /with:\s+authkey: .*\s+args: --login-server=https:\/\/hs.example.net\s+- uses/,
  );
  expect(await init()).toContain('No file needs to be written.');
});

test("Ansible renders the printed Headscale policy with the collection's own entries", async () => {
  await user.commit(onMesh('github_runner_cluster_mesh: headscale_hosted\n'));
  const { stdout } = await user.run(['init', '--yes', ...ACTION]);
  const [printed] = /^( +)github_runner_cluster_headscale_policy:.*\n(?:\1 .*\n)+/m.exec(stdout);
  await user.commit({ 'host_vars/n1.yml': printed });
  const [tag, pods] = ['tag:node', '10.42.0.0/16'];
  const defaults = `github_runner_cluster_mesh_tag=${tag} github_runner_cluster_pod_cidr=${pods} github_runner_cluster_headscale_tag_owner=`;
  const args = [
    'n1',
    '-i',
    'hosts.ini',
    '-e',
    defaults,
    '-m',
    'debug',
    '-a',
    'var=github_runner_cluster_headscale_policy',
  ];
  const output = await command('ansible', args, { cwd: user.repository, env: { HOME: user.home, LC_ALL: 'C.UTF-8' } });
  expect(JSON.parse(output.slice(output.indexOf('{'))).github_runner_cluster_headscale_policy).toEqual({
    tagOwners: { 'tag:ci': [], [tag]: [] },
    autoApprovers: { routes: { [pods]: [tag] } },
    grants: [
      { src: ['tag:ci'], dst: ['100.64.0.1', '100.64.0.2'], ip: ['tcp:22', 'tcp:2200'] },
      { src: [tag, pods], dst: [tag, pods], ip: ['*'] },
    ],
  });
  expect(await init()).not.toMatch(/policy|Warning/);
});

test('a workflow with sops passes actionlint, and a workstation without the key keeps it', async () => {
  const { encrypt } = await createAgeKey(user);
  await user.commit({ 'host_vars/n1.sops.yml': await encrypt('ansible_host: 192.0.2.1\n') });
  expect(await init(...ACTION)).toContain('and FLEET_SOPS_AGE_KEY');
  expect(await tryCommand('actionlint', LABELS, { cwd: user.repository })).toMatchObject({ code: 0, stdout: '' });
  expect(parse(await read(WORKFLOW_PATH)).jobs.plan.steps).toMatchObject([
    { name: 'Install sops' },
    { env: { SOPS_AGE_KEY: expect.any(String) } },
  ]);
  await createAgeKey(user);
  expect(await init()).toContain('No file needs to be written.');
});

test('a Tailscale fleet gets the grant for its hosts and ports', async () => {
  await user.commit(onMesh(''));
  const entries = (await user.run(['init', '--yes'])).stdout.match(/^ +"(?:tagOwners|grants)".*/gm) ?? [];
  expect(JSON.parse(`{${entries.join('').slice(0, -1)}}`)).toEqual({
    tagOwners: { 'tag:ci': ['autogroup:admin'] },
    grants: [{ src: ['tag:ci'], dst: ['100.64.0.1', '100.64.0.2'], ip: ['tcp:22', 'tcp:2200'] }],
  });
});

test('an ignored ansible.cfg leads to the ignored inventory, not to the sample', async () => {
  await user.git('mv', 'hosts.ini', 'sample.ini');
  await user.commit({
    '.gitignore': 'ansible.cfg\nlive/\n',
    'ansible.cfg': '[defaults]\ninventory = live/hosts.ini\n',
    'live/hosts.ini': '[master]\nm1\n[node]\nw1\n',
    'live/group_vars/all.yml': 'k3s_token: "plain"\n',
  });
  const { code, stderr } = await user.run(['init', '--yes']);
  expect({ code, changes: await changes() }).toEqual({ code: 1, changes: '' });
  expect(stderr).toMatch(/Do not commit k3s_token in live\/group_vars\/all.yml.*add --force -- live\/hosts.ini\n$/s);
  await tryCommand('sh', ['-c', /git -C .*/.exec(stderr)?.[0] ?? 'false']);
  expect(await init('--dry-run')).toMatch(/git ignores live\/group_vars\/all.yml.*Servers: m1/);
  await user.git('add', '--force', 'live');
  expect(await init()).toMatch(/Do not commit k3s_token .*fleet-role init/);
  expect(await read(WORKFLOW_PATH)).toContain('inventory: live/hosts.ini');
});

const DOUBTFUL = '[master]\nn1\n[worker]\nn2\n[misc]\nx\n[k3s:children]\nmaster\nworker\nmisc\n';
const agents = async () =>
  JSON.parse((await user.run(['plan', '--json'])).stdout)
    .clusters[0].hosts.slice(1)
    .map(({ name }) => name);

test('a doubted host is left out without a terminal, unless that would remove it from a managed cluster', async () => {
  await user.commit({
    'hosts.ini': DOUBTFUL,
    'host_vars/n1.yml': '',
    'group_vars/all.yml': 'fleet_role_enabled: true\n',
  });
  expect(await user.run(['init', '--yes'])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('whether x should stay'),
  });
  await user.commit({ 'group_vars/all.yml': '' });
  expect(await init()).toContain('fleet_role_clusters leaves out x');
  expect(await agents()).toEqual(['n2']);
});

test('on a terminal, init asks about a doubted host', async () => {
  await user.commit({ 'hosts.ini': DOUBTFUL });
  const args = ['init', '--no-observe', '--network', 'public', ...ACTION];
  await user.terminal(args, [
    ['Does x run k3s?', 'y'],
    ['Write these', 'y'],
  ]);
  expect({ agents: await agents(), changes: await changes() }).toEqual({
    agents: ['n2', 'x'],
    changes: expect.stringContaining('all.yml'),
  });
});

test('a remote_user that is no user name stops init only if a host needs it', async () => {
  await user.commit({ 'ansible.cfg': '[defaults]\nremote_user=$USER\n' });
  expect(await user.run(['init', '--yes'])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('plain user name'),
  });
  await user.commit({ 'group_vars/all.yml': 'ansible_user: deploy\n' });
  expect(await init('--dry-run')).toContain('authorized_keys of deploy');
});

test('init names an old version and a shared connection problem once, and leaves commented-out lines in place', async () => {
  const text = 'k3s_version: v1.30.2+k3s1\nansible_user: "{{ lookup(1) }}"\nusers: []\n# - guest\n';
  await user.commit({ 'group_vars/all.yml': text });
  const output = await init();
  expect(output).toMatch(/k3s version: v1.30.2\+k3s1.*require k3s v?1.30.3/);
  expect(output.match(/Then run init again/g)).toHaveLength(1);
  expect((await read('group_vars/all.yml')).slice(0, text.length)).toBe(text);
});

test('init says so if the fleet branch tracks another remote than origin', async () => {
  await user.git('remote', 'add', 'origin', 'https://github.com/template/fleet.git');
  await user.git('config', 'branch.main.remote', 'mine');
  expect(await init()).toContain('init uses the remote origin (template/fleet), but main tracks mine.');
});

test('the advised export of a script lets init finish, and later exports start the workflow', async () => {
  await user.git('rm', '--quiet', 'hosts.ini');
  const listing = { server: ['n1'], agent: ['n2'], _meta: { hostvars: {} } };
  await user.write('hosts.sh', `#!/bin/sh\necho '${JSON.stringify(listing)}'\n`, 0o700);
  await user.commit({ 'ansible.cfg': '[defaults]\ninventory = hosts.sh\n' });
  const refused = await user.run(['init', '--yes']);
  expect(unwrapped(refused.stdout + refused.stderr)).toContain('fleet-role export');
  expect(await user.run(['export'])).toMatchObject({ code: 0 });
  expect(await init()).toContain('Servers: n1 Agents: n2');
  expect(parse(await read(WORKFLOW_PATH)).on.push.paths).toContain('.hosts.sh.export.json');
});
