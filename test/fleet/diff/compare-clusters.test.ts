import { expect, test } from 'vitest';
import { type Comparison, compareClusters } from '../../../src/fleet/diff/compare-clusters.js';
import type { Cluster } from '../../../src/fleet/fleet.js';
import { fleetOf, type Variables } from '../../helpers/inventory.js';

/** Hosts in order (the first on line 10, the next on line 20 …), the variables of some of them, and the group's. */
type Side = readonly [hosts: string, own?: Readonly<Record<string, Variables>>, groupVars?: Variables];

function clusterOf([names, own = {}, groupVars = {}]: Side): Cluster {
  const hosts = Object.fromEntries(names.split(' ').map((name) => [name, own[name] ?? {}]));
  const [cluster] = fleetOf('c', { groupVars: { role_controller: true, ...groupVars }, hosts }).clusters;
  expect(cluster?.problems).toEqual([]);
  return cluster as Cluster;
}

const compare = (base: Side, head: Side): Comparison => compareClusters(clusterOf(base), clusterOf(head));
/** `KIND HOST:LINE`, the line of the cause with a `-` in front where it is one of the base. */
const briefly = ({ changes }: Comparison): readonly string[] =>
  changes.map(({ kind, host, cause }) => `${kind} ${host}:${cause.commit === 'base' ? '-' : ''}${cause.line}`);

const agent = { node_role: 'agent' };
const server = { node_role: 'server' };
const OFF = { role_controller: false };
const SIX = 'n1 n2 n3 n4 n5 n6';
const AT_MOST_3 = { max_servers: 3 };

/** An edit, the fleet before and after it, and what is said of it. */
type Row = readonly [edit: string, base: Side, head: Side, expected: readonly string[]];

const EDITS: readonly Row[] = [
  ['nothing', [SIX], [SIX], []],
  ['its own line', [SIX], [SIX, { n4: agent, n5: agent }], ['demotion n4:41', 'demotion n5:51']],
  ['a line that is gone', ['n1 n2 n3', { n1: server }], ['n1 n2 n3'], []],
  ['how many servers', [SIX, {}, AT_MOST_3], [SIX], ['promotion n4:-3', 'promotion n5:-3']],
  ['a host in front', ['n1 n2 n3', {}, AT_MOST_3], ['n1 x n2 n3', {}, AT_MOST_3], ['added x:20', 'demotion n3:20']],
  ['a host behind', ['n1 n2 n3', {}, AT_MOST_3], ['n1 n2 n3 x', {}, AT_MOST_3], ['added x:40']],
  ['a host less', [SIX, {}, AT_MOST_3], ['n1 n3 n4 n5 n6', {}, AT_MOST_3], ['promotion n4:-20', 'removed n2:-20']],
  ['another order', ['n1 n2 n3'], ['n2 n1 n3'], ['join-url n2:10', 'join-url n1:10', 'join-url n3:10']],
  ['the port', ['n1 n2 n3'], ['n1 n2 n3', {}, { api_port: 7443 }], ['join-url n2:3', 'join-url n3:3']],
  ['an address', ['n1 n2'], ['n1 n2', { n1: { node_address: '10.0.0.1' } }], ['join-url n2:11']],
  ['its own URL', ['n1 n2'], ['n1 n2', { n2: { server_url: 'https://x:6443' } }], ['join-url n2:21']],
  ['the same URL in capitals', ['n1 n2'], ['n1 n2', { n2: { server_url: 'https://N1:6443/' } }], []],
  ['controller off', ['n1 n2'], ['n1 n2', {}, OFF], ['controller-off n1:2', 'controller-off n2:2']],
  ['controller on', ['n1 n2', {}, OFF], ['n1 n2'], ['controller-on n1:2', 'controller-on n2:2']],
  ['eligible', ['n1 n2', {}, OFF], ['n1 n2', { n2: { voter_eligible: true } }, OFF], []],
  ['not eligible', ['n1 n2', { n2: { voter_eligible: true } }, OFF], ['n1 n2', {}, OFF], []],
  ['one node under another name', ['n1 n2'], ['n1 x', { x: { node_name: 'n2' } }], ['renamed x:21', 'connection x:20']],
  ['one machine under another name', ['n1 n2'], ['n1 x', { x: { ansible_host: 'n2' } }], ['renamed x:20']],
  ['another node name', ['n1'], ['n1', { n1: { node_name: 'k3s-0' } }], ['renamed n1:11']],
  ['the way to it', ['n1 n2'], ['n1 n2', { n2: { ansible_port: 2222 } }], ['connection n2:21']],
];

test.each(EDITS)('finds what an edit changes, and the line that did it: %s', (_what, base, head, changes) => {
  expect(briefly(compare(base, head))).toEqual(changes);
});

/** Ways out that a warning may name. */
const WAYS = {
  append: 'list new hosts behind the others',
  bootstrap: 'set github_runner_cluster_bootstrap: true',
  server: 'set github_runner_cluster_node_role: server',
  agent: 'set github_runner_cluster_node_role: agent',
};

const WARNINGS: readonly Row[] = [
  ['a new host in front', ['n1 n2'], ['x n1 n2'], ['bootstrap-moved x n1: append, bootstrap', 'role-moved n2: agent']],
  ['a new host behind', ['n1 n2 n3 n4', {}, AT_MOST_3], ['n1 n2 n3 n4 x', {}, AT_MOST_3], []],
  ['one between', ['n1 n2 n3', {}, AT_MOST_3], ['n1 x n2 n3', {}, AT_MOST_3], ['role-moved n3: append, server']],
  ['one behind that makes room', ['n1 n2 n3 n4'], ['n1 n2 n3 n4 x'], ['role-moved n4: agent']],
  ['another order', ['n1 n2 n3'], ['n2 n1 n3'], ['bootstrap-moved n2 n1: bootstrap']],
  ['the first is an agent', ['n1 n2 n3'], ['n1 n2 n3 n4', { n1: agent }], ['bootstrap-moved n2 n1: bootstrap']],
  [
    'the first is an agent, and another is chosen',
    ['n1 n2', { n2: agent }],
    ['n1 n2', { n1: agent, n2: { bootstrap: true } }],
    ['bootstrap-moved n2 n1: '],
  ],
  ['fewer servers', ['n1 n2 n3'], ['n1 n2 n3', { n2: agent, n3: agent }], ['tolerance-lowered n1: ']],
];

test.each(WARNINGS)('warns, and names the ways out that help: %s', (_what, base, head, warnings) => {
  const found = compare(base, head).warnings.map(({ code, hosts, message }) => {
    const ways = Object.entries(WAYS).filter(([, words]) => message.includes(words));
    return `${code} ${hosts.join(' ')}: ${ways.map(([name]) => name).join(', ')}`;
  });
  expect(found).toEqual(warnings);
});

test('says why a new host is a server', () => {
  const reasons = compare(['n1 n2 n3'], ['n1 n2 n3 n4 n5 n6', { n6: server, n4: agent }]).changes.map(
    ({ cause }) => cause.reason,
  );
  expect(reasons).toEqual([
    'n4 is new in github_runner_cluster',
    'n5 is new in github_runner_cluster, and a server by the order of hosts',
    'n6 is new in github_runner_cluster, and a server by its github_runner_cluster_node_role',
  ]);
});

test('adds every host where there is no base', () => {
  const { changes, leaving } = compareClusters(null, clusterOf(['n1 n2']));
  expect(changes.map(({ kind, host, cause }) => [kind, host, cause.reason])).toEqual([
    ['added', 'n1', 'there is no base to compare with'],
    ['added', 'n2', 'there is no base to compare with'],
  ]);
  expect(leaving).toEqual([]);
});
