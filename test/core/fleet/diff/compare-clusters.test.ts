import { expect, test } from 'vitest';
import { type Comparison, compareClusters } from '#core/fleet/diff/compare-clusters.js';
import type { Cluster } from '#core/fleet/fleet.js';
import { sketchFleet, type Variables } from '../../../helpers/inventory.js';

/** Host names (on lines 10, 20, …), host variables and group variables. */
type Side = readonly [hosts: string, own?: Readonly<Record<string, Variables>>, groupVars?: Variables];

function clusterOf([names, own = {}, groupVars = {}]: Side): Cluster {
  const hosts = Object.fromEntries(names.split(' ').map((name) => [name, own[name] ?? {}]));
  const [cluster] = sketchFleet('c', { groupVars: { role_controller: true, ...groupVars }, hosts }).clusters;
  expect(cluster?.problems).toEqual([]);
  return cluster as Cluster;
}

const compare = (base: Side, head: Side): Comparison => compareClusters(clusterOf(base), clusterOf(head));
/** Formats changes as `KIND HOST:LINE`. A `-` marks a line in the base commit. */
const summarize = ({ changes }: Comparison): readonly string[] =>
  changes.map(({ kind, host, cause }) => `${kind} ${host}:${cause.commit === 'base' ? '-' : ''}${cause.line}`);

const agent = { node_role: 'agent' };
const server = { node_role: 'server' };
const OFF = { role_controller: false };
const SIX = 'n1 n2 n3 n4 n5 n6';
const AT_MOST_3 = { max_servers: 3 };

type Row = readonly [edit: string, base: Side, head: Side, expected: readonly string[]];

const EDITS: readonly Row[] = [
  ['no edit', [SIX], [SIX], []],
  ['explicit roles', [SIX], [SIX, { n4: agent, n5: agent }], ['demotion n4:41', 'demotion n5:51']],
  ['a removed variable', ['n1 n2 n3', { n1: server }], ['n1 n2 n3'], []],
  ['a new server limit', [SIX, {}, AT_MOST_3], [SIX], ['promotion n4:-3', 'promotion n5:-3']],
  ['an inserted host', ['n1 n2 n3', {}, AT_MOST_3], ['n1 x n2 n3', {}, AT_MOST_3], ['added x:20', 'demotion n3:20']],
  ['an appended host', ['n1 n2 n3', {}, AT_MOST_3], ['n1 n2 n3 x', {}, AT_MOST_3], ['added x:40']],
  ['a removed host', [SIX, {}, AT_MOST_3], ['n1 n3 n4 n5 n6', {}, AT_MOST_3], ['promotion n4:-20', 'removed n2:-20']],
  ['reordered hosts', ['n1 n2 n3'], ['n2 n1 n3'], ['join-url n2:10', 'join-url n1:10', 'join-url n3:10']],
  ['the port', ['n1 n2 n3'], ['n1 n2 n3', {}, { api_port: 7443 }], ['join-url n2:3', 'join-url n3:3']],
  ['an address', ['n1 n2'], ['n1 n2', { n1: { node_address: '10.0.0.1' } }], ['join-url n2:11']],
  ['an explicit join URL', ['n1 n2'], ['n1 n2', { n2: { server_url: 'https://x:6443' } }], ['join-url n2:21']],
  ['the same URL in capitals', ['n1 n2'], ['n1 n2', { n2: { server_url: 'https://N1:6443/' } }], []],
  ['controller off', ['n1 n2'], ['n1 n2', {}, OFF], ['controller-off n1:2', 'controller-off n2:2']],
  ['controller on', ['n1 n2', {}, OFF], ['n1 n2'], ['controller-on n1:2', 'controller-on n2:2']],
  ['eligible', ['n1 n2', {}, OFF], ['n1 n2', { n2: { voter_eligible: true } }, OFF], []],
  ['not eligible', ['n1 n2', { n2: { voter_eligible: true } }, OFF], ['n1 n2', {}, OFF], []],
  [
    'a renamed host with the same node name',
    ['n1 n2'],
    ['n1 x', { x: { node_name: 'n2' } }],
    ['renamed x:21', 'connection x:20'],
  ],
  ['a renamed host with the same address', ['n1 n2'], ['n1 x', { x: { ansible_host: 'n2' } }], ['renamed x:20']],
  ['another node name', ['n1'], ['n1', { n1: { node_name: 'k3s-0' } }], ['renamed n1:11']],
  ['a new SSH port', ['n1 n2'], ['n1 n2', { n2: { ansible_port: 2222 } }], ['connection n2:21']],
];

test.each(EDITS)('reports each change and the line that caused it: %s', (_what, base, head, changes) => {
  expect(summarize(compare(base, head))).toEqual(changes);
});

/** Fixes that a warning may suggest. */
const FIXES = {
  append: 'list new hosts last',
  bootstrap: 'set github_runner_cluster_bootstrap: true',
  server: 'set github_runner_cluster_node_role: server',
  agent: 'set github_runner_cluster_node_role: agent',
};

const WARNINGS: readonly Row[] = [
  ['a prepended host', ['n1 n2'], ['x n1 n2'], ['bootstrap-moved x n1: append, bootstrap', 'role-moved n2: agent']],
  ['an appended host', ['n1 n2 n3 n4', {}, AT_MOST_3], ['n1 n2 n3 n4 x', {}, AT_MOST_3], []],
  ['an inserted host', ['n1 n2 n3', {}, AT_MOST_3], ['n1 x n2 n3', {}, AT_MOST_3], ['role-moved n3: append, server']],
  ['an appended host that raises the server count', ['n1 n2 n3 n4'], ['n1 n2 n3 n4 x'], ['role-moved n4: agent']],
  ['reordered hosts', ['n1 n2 n3'], ['n2 n1 n3'], ['bootstrap-moved n2 n1: bootstrap']],
  ['a demoted bootstrap host', ['n1 n2 n3'], ['n1 n2 n3 n4', { n1: agent }], ['bootstrap-moved n2 n1: bootstrap']],
  [
    'a demoted bootstrap host with an explicit replacement',
    ['n1 n2', { n2: agent }],
    ['n1 n2', { n1: agent, n2: { bootstrap: true } }],
    ['bootstrap-moved n2 n1: '],
  ],
  ['fewer servers', ['n1 n2 n3'], ['n1 n2 n3', { n2: agent, n3: agent }], ['tolerance-lowered n1: ']],
];

test.each(WARNINGS)('warns and suggests the applicable fixes: %s', (_what, base, head, warnings) => {
  const found = compare(base, head).warnings.map(({ code, hosts, message }) => {
    const fixes = Object.entries(FIXES).filter(([, words]) => message.includes(words));
    return `${code} ${hosts.join(' ')}: ${fixes.map(([name]) => name).join(', ')}`;
  });
  expect(found).toEqual(warnings);
});

test('explains why a new host is a server', () => {
  const reasons = compare(['n1 n2 n3'], ['n1 n2 n3 n4 n5 n6', { n6: server, n4: agent }]).changes.map(
    ({ cause }) => cause.reason,
  );
  expect(reasons).toEqual([
    'n4 was added to github_runner_cluster',
    'n5 was added to github_runner_cluster as a server because of the order of hosts',
    'n6 was added to github_runner_cluster as a server because of its github_runner_cluster_node_role',
  ]);
});

test('adds every host when there is no base', () => {
  const { changes, leaving } = compareClusters(null, clusterOf(['n1 n2']));
  expect(changes.map(({ kind, host, cause }) => [kind, host, cause.reason])).toEqual([
    ['added', 'n1', 'there is no base to compare with'],
    ['added', 'n2', 'there is no base to compare with'],
  ]);
  expect(leaving).toEqual([]);
});

test.each<[string, Side, Side, RegExp]>([
  ['would leave one server', ['n1 n2 n3 n4'], ['n2 n3 n4'], /list another host that can be a server before it/],
  [
    'promotes the next host',
    [SIX, {}, AT_MOST_3],
    ['n2 n3 n4 n5 n6', {}, AT_MOST_3],
    /node_role: agent for it, which makes n5 a server/,
  ],
])('the edit that keeps an agent is planned before it is suggested: it %s', (_, base, head, advice) => {
  expect(compare(base, head).warnings.find(({ code }) => code === 'role-moved')?.message).toMatch(advice);
});
