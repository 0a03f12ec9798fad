import { mkdirSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import { USER_PATH } from '../../helpers/command.js';
import { GitRepository } from '../../helpers/git-server.js';
import type { ClusterJson } from '../../helpers/plan-schema.js';
import { encrypted } from '../../helpers/playbooks.js';
import { runHere } from '../../helpers/run-here.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { blocks, read } from '../markdown.js';
import type { Session } from '../session.js';
import { minis, testTask } from './operator.js';
import { adopted, expectSamples, INVENTORY, MACS, unadopted } from './samples.js';

type Files = Readonly<Record<string, string>>;

/** A host in an example, and the role that its comment claims. */
const COMMENTED_HOST = /^ *(\w+).* # (server|agent)$/gm;
const page = read('docs/reference/inventory.md');
const examplesIn = (language: string) => blocks(language, page).filter((text) => text.match(COMMENTED_HOST));
const exampleWith = (part: string): string => examplesIn('yaml').find((text) => text.includes(part)) ?? '';

async function plan(before: Files, after: Files = before) {
  const folder = await temporaryFolder('inventory-page');
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  const repository = await GitRepository.create(folder);
  const base = await repository.commit(before);
  const ref = after === before ? base : await repository.commit({ ...before, ...after });
  const { json, verdict } = await runHere({ mode: 'plan', repository: folder, ref, 'base-ref': base });
  const messages = json.clusters.flatMap(({ problems, refusals, warnings }) => [...problems, ...refusals, ...warnings]);
  return { clusters: json.clusters, exitCode: verdict.exitCode, codes: messages.map(({ code }) => code) };
}

function expectCommentedRoles(clusters: readonly ClusterJson[], example: string): void {
  const claimed = [...example.matchAll(COMMENTED_HOST)].map(([, name, role]) => `${name} ${role}`);
  expect(claimed.length).toBeGreaterThan(1);
  expect(clusters.flatMap(({ hosts }) => hosts.map(({ name, role }) => `${name} ${role}`))).toEqual(claimed);
}

test.each(['yaml', 'ini'].flatMap((language) => examplesIn(language).map((text) => ({ language, text }))))(
  'example %# has the roles in its comments',
  async ({ language, text }) => {
    const { clusters, exitCode } = await plan({ [`inventory.${language}`]: text });
    expect(exitCode).toBe(0);
    expectCommentedRoles(clusters, text);
  },
);

test.each([
  ['`k3s_control_node`', 'k3s_control_node'],
  ['`k3s_role`', 'k3s_role'],
  ['host order', 'github_runner_cluster:'],
])('the fleet_role_clusters entry for roles from %s fits its example', async (layout, part) => {
  const entry = new RegExp(`^\\| Roles from ${layout}.*(\\{.*\\})`, 'm').exec(page)?.[1];
  const { clusters } = await plan({
    'inventory.yml': exampleWith(part),
    'group_vars/all.yml': `fleet_role_clusters: { named: ${entry} }\n`,
  });
  expect(clusters).toMatchObject([{ name: 'named', valid: true }]);
  expectCommentedRoles(clusters, exampleWith(part));
});

test("the fleet_role_clusters entry for roles from groups fits the tutorial's inventory", async () => {
  const entry = /^\| Roles from groups.*(\{.*\})/m.exec(page)?.[1];
  const variables = `fleet_role_clusters: { named: ${entry} }\n`;
  const { clusters } = await plan({ 'inventory.yml': INVENTORY, 'group_vars/all.yml': variables });
  expect(clusters).toMatchObject([{ name: 'named', servers: ['node1', 'node2', 'node3'] }]);
});

test.each([
  { host: 'node6', exitCode: 0, code: 'pin-differs' },
  { host: 'node5', exitCode: 1, code: 'other-groups' },
])('$host in a group that fleet_role_clusters omits causes $code', async ({ host, exitCode, code }) => {
  const [variables = ''] = blocks('yaml', read('docs/reference/variables.md'));
  const group = `    k3s_gpu_workers:\n      hosts:\n        ${host}:\n`;
  const edited = INVENTORY.replace(`        ${host}:\n`, '').replace('  vars:', `${group}$&`);
  const result = await plan(
    { 'inventory.yml': INVENTORY, 'group_vars/all.yml': variables },
    { 'inventory.yml': edited },
  );
  expect(result).toMatchObject({ exitCode, codes: expect.arrayContaining([code]) });
});

test('swapped addresses need one of the two settings that the refusal names', async () => {
  const withAddresses = (fourth: string, fifth: string): Files => ({
    'inventory.yml': INVENTORY.replace('node4:', `$& { ansible_host: ${fourth} }`).replace(
      'node5:',
      `$& { ansible_host: ${fifth} }`,
    ),
  });
  const enabled = { 'group_vars/k3s_cluster.yml': 'fleet_role_enabled: true\n' };
  const before = { ...withAddresses('192.0.2.14', '192.0.2.15'), ...enabled };
  const after = withAddresses('192.0.2.15', '192.0.2.14');
  const all = 'fleet_role_previous_name: "{{ inventory_hostname }}"';
  const node4 = 'fleet_role_previous_name: node5';
  const node5 = 'fleet_role_previous_name: node4';
  expect(await plan(before, after)).toMatchObject({ exitCode: 1, codes: ['address-reused'] });
  expect(await plan(before, { ...after, 'group_vars/all.yml': all })).toMatchObject({ exitCode: 0 });
  const renamed = { ...after, 'host_vars/node4.yml': node4, 'host_vars/node5.yml': node5 };
  expect(await plan(before, renamed)).toMatchObject({ exitCode: 0 });
});

/** Returns an environment in which a stand-in for ansible-inventory lists these hosts. */
function listing(session: Session, servers: readonly string[], agents: readonly string[]): Record<string, string> {
  const groups = { all: { children: ['server', 'agent'] }, server: { hosts: servers }, agent: { hosts: agents } };
  const folder = session.pathOf('../bin');
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/ansible-inventory`, `#!/bin/sh\necho '${JSON.stringify(groups)}'\n`, { mode: 0o755 });
  return { PATH: `${folder}:${USER_PATH}` };
}

async function exportHosts(): Promise<string> {
  const session = await unadopted({ inventory: 'plugin: community.proxmox.proxmox\n' });
  session.shell('mkdir inventory && git mv inventory.yml inventory/lab.proxmox.yml');
  session.commit();
  const env = listing(session, ['node1', 'node2', 'node3'], ['node4', 'node5']);
  const exported = await session.run('export -i inventory/lab.proxmox.yml', { env });
  session.commit();
  expect(await session.run('init --no-workflow --no-observe')).toContain('node1, node2, node3');
  session.commit();
  await session.run('export', { env: listing(session, ['node1', 'node2', 'node4'], ['node3', 'node5']) });
  expect(await session.run('plan')).toContain('Promote node4 to server and demote node3 to agent.');
  return exported;
}

test('docs/reference/inventory.md has the current output', { timeout: 180_000 }, async () => {
  const session = await unadopted({ ...MACS, inventory: exampleWith('github_runner_cluster_node_role') });
  expect(await session.run('explain mini4')).toContain('mini4 is a server because of the order of hosts');
  await expectSamples('docs/reference/inventory.md', { export: await exportHosts() });
});

test('a Vault file without its password causes a warning, which does not stop an apply', async () => {
  const session = await adopted();
  writeFileSync(session.pathOf('group_vars/k3s_cluster.yml'), encrypted('ansible_port: 2222\n'));
  session.commit();
  expect(await session.run('plan -J', { answer: () => 'pw' })).not.toContain('[encrypted-file]');
  expect(await session.run('apply', { exitCode: 0 })).toContain('[encrypted-file]');
});

testTask(
  'every host moves to another DNS domain, as the refusal advises',
  async (operator) => {
    await operator.adopt();
    operator.replace('inventory.yml', /(mini\d):\n/g, '$1.example.net:\n');
    const refusal = (await operator.run('plan', { fails: true })).replace(/\s+/g, ' ');
    expect(refusal).toContain('set fleet_role_previous_name: mini1 for it');

    operator.replace('inventory.yml', /(mini\d)\.example\.net:/g, '$& { fleet_role_previous_name: $1 }');
    const routes = Object.fromEntries(minis(1, 2, 3, 4, 5).map((name) => [`${name}.example.net`, name]));
    operator.happen((state) => ({ ...state, routes }));
    await operator.commitAndApply();
    await operator.expectRoles([1, 2, 3], [4, 5]);
  },
  ['under systemd'],
);
