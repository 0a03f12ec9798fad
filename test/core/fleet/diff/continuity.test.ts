import { expect, test } from 'vitest';
import { withContinuityProblems, withOrphanedVarsWarnings } from '#core/fleet/diff/continuity.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { unreadableCluster } from '#core/fleet/topology/clusters.js';
import { planInputs } from '#core/plan/inputs/plan-inputs.js';
import { commitOf, NO_INPUTS } from '../../../helpers/commit-files.js';
import { ini, planEdit } from '../plan-edit.js';

// Edits that could make discovery select different hosts: [title, inventory, edit, expected problems or changes].

const ON = '[all:vars]\ngithub_runner_cluster_role_controller=true\n';
const K3S = '[server]\nm1\nm2\nm3\n[agent]\nn1\n';

const CASES: readonly (readonly [string, string, (text: string) => string, string])[] = [
  ['an unrelated server group', K3S, (text) => `${text}[k3s_nfs_server]\nn1\n`, 'other-groups'],
  ['the group of another tool', K3S, (text) => `${text}[github_runner_cluster]\nn1\nm1\nm2\n`, 'other-groups'],
  [
    'an unrelated group that overlaps the cluster',
    '[homelab]\np1 k3s_control_node=true\np2\np3\n',
    (text) => `${text}[with_ssd]\np1\np2\n`,
    'other-groups',
  ],
  ['a typo in a group name', K3S, (text) => text.replace('[agent]', '[agnet]'), 'other-groups'],
  ['all hosts renamed', '[master]\nm1\nm2\nm3\n', (text) => text.replace(/m(\d)/g, 'm$1.lan'), 'no-such-group'],
  ['a new child group of agents', K3S, (text) => `${text}[agent:children]\nextra\n[extra]\nn3\n`, 'added n3'],
  [
    'the first agent',
    '[k3s_master]\nm1\nm2\nm3\n[k3s_node]\n',
    (text) => text.replace('m3\n[k3s_node]\n', '[k3s_node]\nm3\n'),
    'even-servers',
  ],
  [
    'a new host on which the collection would bootstrap a cluster',
    '[github_runner_cluster]\nm1\nm2\nm3\nn1\n',
    (text) => text.replace('m1\n', 'n2\nm1\n'),
    'new-first-server',
  ],
  [
    'k3s on the host instead of in Docker',
    '[github_runner_cluster]\nm1\nm2\nm3\nn1\n',
    (text) => text.replace('m2', 'm2 github_runner_cluster_node_mode=native github_runner_cluster_node_role=server'),
    'other-runtime',
  ],
  [
    'a variable in the plural',
    K3S,
    (text) => text.replace('m1', 'm1 github_runner_cluster_node_roles=agent'),
    'misspelt-variable',
  ],
  [
    'etcd back to SQLite',
    K3S,
    (text) => `${text}[all:vars]\ngithub_runner_cluster_datastore=sqlite\n`,
    'sqlite-servers',
  ],
  ['a renamed server group', K3S, (text) => text.replace('[server]', '[k3s_master]'), ''],
  [
    'a server and an agent swap roles',
    K3S,
    (text) => text.replace('m3', 'x').replace('n1', 'm3').replace('x', 'n1'),
    'promotion n1 demotion m3',
  ],
];

test.each(CASES)('%s', async (_, before, edit, expected) => {
  const read = (text: string) => readFleet(commitOf({ 'hosts.ini': text + ON }), NO_INPUTS, null);
  const [base, head] = [await read(before), await read(edit(before))];
  const fleet = withContinuityProblems(
    head.fleet,
    base.fleet,
    (host) => head.inventory?.groups.hosts.has(host) === true,
  );
  const [input, ...others] = planInputs(fleet, { commit: 'b'.repeat(40), fleet: base.fleet, unreadable: null });
  expect(others).toEqual([]);
  const problems = input?.desired.cluster.problems.map(({ code }) => code) ?? [];
  const changes =
    input?.changes.filter(({ kind }) => kind !== 'join-url').map(({ kind, host }) => `${kind} ${host}`) ?? [];
  expect((problems.length > 0 ? problems : changes).join(' ')).toBe(expected);
});

test('warns about the leftover group_vars of a renamed group', () => {
  const fleet = { commit: '', inventory: 'hosts', clusters: [unreadableCluster('homelab', [])] };
  const paths = ['hosts', 'group_vars/homelab.yml', 'group_vars/pis/main.yml', 'group_vars/old.yml', 'group_vars/all'];
  const had = (name: string) => ['homelab', 'pis', 'all'].includes(name);
  const has = (name: string) => ['home_lab', 'pis', 'all'].includes(name);
  const [cluster] = withOrphanedVarsWarnings(fleet, paths, had, has).clusters;
  expect(cluster?.warnings.map(({ code, file }) => `${code} ${file}`)).toEqual([
    'unread-variables group_vars/homelab.yml',
  ]);
});

test('with two clusters, matches a renamed cluster by its hosts and reports a missing one', async () => {
  const read = (text: string) => readFleet(commitOf({ 'hosts.yml': text }), NO_INPUTS, null);
  const cluster = (name: string, server: string, agent: string): string =>
    `    ${name}:\n      children:\n        ${name}_server: { hosts: { ${server}: } }\n        ${name}_agent: { hosts: { ${agent}: } }\n`;
  const all = (...clusters: readonly string[]): string =>
    `all:\n  vars: { github_runner_cluster_role_controller: true }\n  children:\n${clusters.join('')}`;
  const base = (await read(all(cluster('lab_k3s', 'l1', 'l2'), cluster('prod_k3s', 'p1', 'p2')))).fleet;
  const of = async (text: string) => {
    const { fleet, inventory } = await read(text);
    const head = withContinuityProblems(fleet, base, (host) => inventory?.groups.hosts.has(host) === true);
    return planInputs(head, { commit: 'b'.repeat(40), fleet: base, unreadable: null });
  };
  const [renamed] = await of(all(cluster('test_k3s', 'l1', 'l2'), cluster('prod_k3s', 'p1', 'p2')));
  expect({ valid: renamed?.desired.cluster.valid, changes: renamed?.changes }).toEqual({ valid: true, changes: [] });
  const [swapped] = await of(all(cluster('test_k3s', 'l2', 'l1'), cluster('prod_k3s', 'p1', 'p2')));
  expect(swapped?.desired.cluster.problems).toMatchObject([{ code: 'other-groups', hosts: ['l1', 'l2'] }]);
  const dissolved = await of(all(cluster('prod_k3s', 'p1', 'p2, l1')));
  expect(dissolved.flatMap(({ desired }) => desired.cluster.problems.map(({ code }) => code))).toEqual([
    'no-such-group',
  ]);
});

test('a new variables directory that hides a file is named, once', async () => {
  const base = { ...ini('[server] a [agent] b'), 'group_vars/server.yml': 'x: 1\n' };
  const head = { ...base, 'group_vars/server/vault.yml': 'y: 1\n' };
  expect((await planEdit(base, head)).warning('unread-variables')).toMatchObject({
    file: 'group_vars/server.yml',
    message: expect.stringContaining('group_vars/server/ hides it. Move the file into that directory.'),
  });
  expect((await planEdit(head)).warningCodes).toEqual([]);
});

test('a directory of variables that is not read is named in full', async () => {
  const files = { ...ini('[server] a [agent] b'), 'ansible/group_vars/all.yml': 'api_endpoint: 10.0.0.9\n' };
  expect((await planEdit(files)).warning('unread-variables')?.message).toMatch(
    /^The variables in ansible\/group_vars are not read\..*playbook-dir.{1,2}ansible"/,
  );
});
