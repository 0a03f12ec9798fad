import { expect, test } from 'vitest';
import { withContinuityProblems } from '#core/fleet/diff/continuity.js';
import type { ProblemCode } from '#core/messages/problem.js';
import { sketchFleet, type Variables } from '../../../helpers/inventory.js';

type Hosts = Readonly<Record<string, Variables>>;

/** A collection variable marks a group with a custom name as a collection cluster. */
const COLLECTION_VARS = { groupVars: { api_port: 6443 } };
const THREE: Hosts = { n1: {}, n2: {}, n3: {} };
const problemsOf = (groupVars: Variables, hosts: Hosts) =>
  sketchFleet('c', { groupVars, hosts: { ...THREE, ...hosts } }).clusters[0]?.problems ?? [];

/** Each case has a problem code, group variables, host variables, and the expected line and hosts. */
const CASES: readonly (readonly [ProblemCode, Variables, Hosts, line: number, hosts: string])[] = [
  ['unknown-role', {}, { n2: { node_role: 'controller' } }, 21, 'n2'],
  ['many-bootstraps', {}, { n1: { bootstrap: true }, n2: { bootstrap: 'yes' } }, 21, 'n1 n2'],
  ['agent-bootstraps', {}, { n3: { node_role: 'agent', bootstrap: true } }, 32, 'n3'],
  ['bootstrap-joins-elsewhere', {}, { n1: { bootstrap: true, server_url: 'https://x:6443' } }, 12, 'n1'],
  ['no-servers', { node_role: 'agent' }, {}, 1, ''],
  ['no-servers', { node_mode: 'native' }, {}, 1, ''],
  ['nothing-to-join', { bootstrap: false }, {}, 10, 'n1 n2 n3'],
  [
    'sqlite-servers',
    { datastore: 'sqlite' },
    { n1: { node_role: 'server' }, n2: { node_role: 'server' } },
    21,
    'n1 n2',
  ],
  ['pinned-agent', {}, { n3: { voter_pinned: true, node_role: 'agent' } }, 31, 'n3'],
  ['setting-differs', {}, { n2: { api_port: 7443 } }, 21, 'n2'],
  ['duplicate-node-name', {}, { n3: { node_name: 'n1' } }, 31, 'n1 n3'],
  ['bad-node-name', {}, { Box_1: {} }, 40, 'Box_1'],
  ['joins-itself', {}, { n2: { server_url: 'https://N2:6443/' } }, 21, 'n2'],
  ['bad-join-url', {}, { n2: { server_url: 'http://n9:6443' } }, 21, 'n2'],
  ['bad-value', {}, { n2: { voter_pinned: 'maybe' } }, 21, 'n2'],
  ['bad-value', { max_servers: 0 }, {}, 2, 'n1 n2 n3'],
  ['unresolved-template', {}, { n2: { node_role: '{{ lookup("env", "X") }}' } }, 21, 'n2'],
  ['misspelt-variable', { role_controler: true }, {}, 2, 'n1 n2 n3'],
  ['misspelt-variable', {}, { n2: { node_rol: 'agent' } }, 21, 'n2'],
  ['same-machine', {}, { n1: { ansible_host: '10.0.0.1' }, n2: { ansible_host: '10.0.0.1' } }, 21, 'n1 n2'],
];

test.each(CASES)('%s: %j %j', (code, groupVars, hosts, line, names) => {
  const [problem, ...others] = problemsOf(groupVars, hosts).filter((one) => one.code === code);
  expect(problem).toMatchObject({ file: 'inventory.yml', line, hosts: names === '' ? [] : names.split(' ') });
  expect(problem?.message).toMatch(/\.$/);
  expect(others).toEqual([]);
});

test('reports all problems of a cluster', () => {
  const codes = problemsOf({}, { n1: { node_role: 'boss' }, n2: { server_url: 'n1' }, Box_1: {} }).map(
    (one) => one.code,
  );
  expect(codes).toEqual(['unknown-role', 'bad-join-url', 'bad-node-name']);
});

test.each<[string, Variables, boolean]>([
  ['identical settings', {}, false],
  ['an ssh option of its own', { ansible_ssh_extra_args: '-o ConnectTimeout=5' }, false],
  ['only a directory of its own', { dir: '/srv/b' }, false],
  [
    'a directory, project and containers of its own',
    { dir: '/srv/b', compose_project: 'b', container_name: 'b-k3s', agent_container_name: 'b-agent' },
    true,
  ],
  ['another port', { ansible_port: 2222 }, true],
  ['another jump host', { ansible_ssh_common_args: '-J bastion' }, true],
])('a second host at one address with %s', (_what, own, isDistinct) => {
  const hosts = { n1: { ansible_host: '10.0.0.1' }, n2: { ansible_host: '10.0.0.1', ...own } };
  expect(problemsOf({}, hosts).map(({ code }) => code)).toEqual(isDistinct ? [] : ['same-machine']);
});

test('a host in two clusters invalidates only those two', () => {
  const { clusters } = sketchFleet(
    'c',
    { group: 'a', ...COLLECTION_VARS, hosts: { n1: {} } },
    { group: 'b', ...COLLECTION_VARS, hosts: { n1: {} } },
    { group: 'c', ...COLLECTION_VARS, hosts: { n3: {} } },
  );
  const codes = clusters.map(({ name, problems }) => [name, ...problems.map(({ code }) => code)]);
  expect(codes).toEqual([['a', 'host-in-two-clusters'], ['b', 'host-in-two-clusters'], ['c']]);
});

test('reports an empty group as a problem at its line', () => {
  const [cluster] = sketchFleet('c', { hosts: {} }).clusters;
  expect(cluster).toMatchObject({ readable: false, valid: false, problems: [{ code: 'no-hosts', line: 1 }] });
});

test('reports a missing managed cluster instead of removing its hosts', () => {
  const base = sketchFleet('b', { groupVars: { role_controller: true }, hosts: THREE });
  const other = sketchFleet('h', { group: 'other', ...COLLECTION_VARS, hosts: { x: {} } });
  expect(withContinuityProblems(other, base, () => true).clusters).toMatchObject([
    { name: 'other', valid: true },
    { name: 'github_runner_cluster', valid: false, problems: [{ code: 'no-such-group' }] },
  ]);
  const renamed = sketchFleet('h', { group: 'other', ...COLLECTION_VARS, hosts: { n2: {} } });
  const off = sketchFleet('b', { hosts: THREE });
  expect({
    renamed: withContinuityProblems(renamed, base, () => false),
    other: withContinuityProblems(other, off, () => true),
  }).toEqual({ renamed, other });
});
