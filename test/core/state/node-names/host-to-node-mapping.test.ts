import { describe, expect, test } from 'vitest';
import type { Intent } from '#core/state/cluster-state.js';
import { Facts } from '#core/state/facts.js';
import { PLAIN_NODE } from '#core/state/observed/cluster.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { known } from '#core/state/observed/known.js';
import { INTENT } from '../../../model/requests.js';
import { desiredOf, fleetOf, observeFleet } from '../../../model/run.js';

// The servers n1 to n3 and the agents n4 and n5 are listed at 10.0.0.1 to 10.0.0.5, and declare no node name.

interface Fleet {
  /** The node names of n1 to n5. */
  readonly nodes?: string;
  /** What hosts report instead of their node name. Null: the host is unreachable. */
  readonly reports?: Readonly<Record<string, string | null>>;
  /** On a mesh, the cluster knows none of the inventory's addresses. Behind NAT, all hosts and Nodes share one. */
  readonly network?: 'lan' | 'mesh' | 'nat';
  /** The host whose password, or whose address, a host has instead of its own. */
  readonly passwords?: Readonly<Record<string, string>>;
  readonly nodeAddresses?: Readonly<Record<string, string>>;
  readonly notReady?: string;
  /** The node name in the member of n3, if its Node has another. */
  readonly formerName?: string;
  readonly change?: string;
  readonly intent?: Partial<Intent>;
}

function factsOf({ nodes = 'n1 n2 n3 n4 n5', network = 'lan', change = 'SS SS SS AA AA', ...fleet }: Fleet): Facts {
  const hosts = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const nodeOf = (host: string) => nodes.split(' ')[hosts.indexOf(host)] ?? '';
  const listed = (host: string) => (network === 'nat' ? '192.0.2.1' : `10.0.0.${host[1]}`);
  const inner = (host: string) => (network === 'lan' ? listed(host) : `100.64.0.${host[1]}`);
  const plain = desiredOf(change.split(' '));
  const undeclared = (host) => host && { ...host, nodeName: null, address: listed(host.name) };
  const entries = plain.hosts.map((each) => ({
    ...each,
    host: undeclared(each.host),
    before: undeclared(each.before),
  }));
  const model = observeFleet(fleetOf(['SS', 'SS', 'SS', 'AA', 'AA']));
  const lists = {
    members: known(
      hosts.slice(0, 3).map((host) => ({
        name: host,
        nodeName: (host === 'n3' && fleet.formerName) || nodeOf(host),
        addresses: [inner(host)],
        learner: false,
      })),
    ),
    nodes: known(
      new Map(
        hosts.map((host) => [
          nodeOf(host),
          {
            ...PLAIN_NODE,
            member: host,
            ready: fleet.notReady !== host,
            addresses: [inner(fleet.nodeAddresses?.[host] ?? host), ...(network === 'nat' ? [listed(host)] : [])],
            acceptsPassword: (password: string) => password === host,
          },
        ]),
      ),
    ),
  };
  const observe = (host: string) => {
    const nodeName = fleet.reports?.[host] === undefined ? nodeOf(host) : fleet.reports[host];
    if (nodeName === null) return { kind: 'unreachable', message: '' } as const;
    return { ...(model.hosts.get(host) as ReachedHost), nodeName, nodePasswords: [fleet.passwords?.[host] ?? host] };
  };
  const servers = [...model.servers].filter(([host]) => fleet.reports?.[host] !== null);
  return new Facts({
    desired: { ...plain, hosts: entries },
    intent: { ...INTENT, ...fleet.intent },
    observed: {
      ...model,
      hosts: new Map(hosts.map((host) => [host, observe(host)])),
      servers: new Map(servers.map(([host, server]) => [host, { ...server, ...lists }])),
    },
  });
}

const conflictsOf = (fleet: Fleet) =>
  [...factsOf(fleet).nodeMapping.conflicts].map(([host, { kind, other }]) => `${host} ${kind} ${other ?? ''}`.trim());

const UNRELATED = 'a b c d e';
const MOVE = 'SS SS SA AS AA';

describe.each(['lan', 'mesh', 'nat'] as const)('on a %s', (network) => {
  test.each<[string, Fleet]>([
    ['hosts are called like their nodes', { change: MOVE }],
    ['the hostnames have a domain', { nodes: 'n1.example n2.example n3.example n4.example n5.example', change: MOVE }],
    ['the hostnames are unrelated', { nodes: UNRELATED, change: MOVE }],
    ['the hostnames are unrelated, and an agent sleeps', { nodes: UNRELATED, change: MOVE, reports: { n5: null } }],
    ['the hostnames are numbered from zero', { nodes: 'n0 n1 n2 n3 n4' }],
    ['an agent is reinstalled', { nodes: UNRELATED, passwords: { n4: 'new' }, notReady: 'n4' }],
    ['a reinstalled agent is still Ready', { nodes: UNRELATED, passwords: { n4: 'new' }, change: MOVE }],
  ])('every reachable host keeps its name if %s', (_, fleet) => {
    const { hosts, nodeMapping } = factsOf({ ...fleet, network });
    const reached = hosts.filter(({ current }) => current !== null);
    expect(nodeMapping.conflicts).toEqual(new Map());
    expect(reached.map(({ host }) => host.nodeName)).toEqual(reached.map(({ current }) => current?.nodeName));
  });

  test.each<[string, Fleet, ...string[]]>([
    ["an agent has a server's hostname", { reports: { n4: 'n3' } }, 'n4 duplicate n3'],
    ['the same with unrelated names', { nodes: UNRELATED, reports: { n4: 'c' } }, 'n4 duplicate n3'],
    ['that server is unreachable', { reports: { n3: null, n4: 'n3' } }, 'n4 taken n3'],
    ["a leaving agent has another's hostname", { reports: { n4: 'n5' }, change: 'SS SS SS A- AA' }, 'n4 duplicate n5'],
    [
      "a clone with the password has taken over a sleeping agent's Node",
      { reports: { n4: 'n5', n5: null }, passwords: { n4: 'n5' }, nodeAddresses: { n5: 'n4' } },
      'n4 taken n5',
    ],
    ['an agent is renamed while it runs', { reports: { n4: 'other' } }, 'n4 renamed'],
  ])('there is a conflict if %s', (_, fleet, ...conflicts) => {
    expect(conflictsOf({ ...fleet, network })).toEqual(conflicts);
    expect(factsOf({ ...fleet, network }).host('n4')?.host.nodeName).toBeNull();
  });

  test("a server and an agent that report each other's names are both in conflict", () => {
    expect(conflictsOf({ network, reports: { n3: 'n4', n4: 'n3' } })).toEqual(['n3 taken n4', 'n4 taken n3']);
  });

  test('a server that has registered a Node under a new name is still tied to its member', () => {
    const { conflicts } = factsOf({ network, nodes: UNRELATED, formerName: 'old' }).nodeMapping;
    expect([...conflicts]).toMatchObject([['n3', { kind: 'renamed', reported: 'c', expected: 'old' }]]);
  });

  test("a clone with a sleeping server's password does not get its member", () => {
    const facts = factsOf({ network, nodes: UNRELATED, reports: { n3: null, n4: 'c' }, passwords: { n4: 'n3' } });
    expect([facts.nodeMapping.conflicts.has('n4'), facts.host('n4')?.isMember]).toEqual([true, false]);
  });
});

test('hostnames that are numbered from zero need their addresses, or a declaration, for a role change', () => {
  const fleet = { nodes: 'n0 n1 n2 n3 n4', change: MOVE };
  expect(conflictsOf(fleet)).toEqual([]);
  expect(conflictsOf({ ...fleet, network: 'mesh' })).toEqual(['n3 taken n2', 'n4 taken n3']);
});

test('a name without any second source is a conflict only once a step may use it', () => {
  const fleet = { nodes: UNRELATED, network: 'mesh', reports: { n5: null }, passwords: { n4: 'other' } } as const;
  expect(conflictsOf(fleet)).toEqual([]);
  expect(conflictsOf({ ...fleet, change: 'SS SS SS A- AA' })).toEqual(['n4 unconfirmed']);
  expect(conflictsOf({ ...fleet, intent: { rollout: 'servers' } })).toEqual(['n4 unconfirmed']);
});

test('an unreachable host is tied by its address before its name', () => {
  const { hosts } = factsOf({ nodes: 'n0 n1 n2 n3 n4', reports: { n4: null } });
  expect(hosts.map(({ host }) => host.nodeName)).toEqual(['n0', 'n1', 'n2', 'n3', 'n4']);
});
