import { describe, expect, test } from 'vitest';
import {
  known,
  type NodeObservation,
  type ReachedHost,
  type ServerObservation,
  unknown,
} from '../../src/plan/observation.js';
import { planSteps } from '../../src/plan/plan.js';
import { REFUSAL_CODES, type RefusalCode } from '../../src/plan/refusal.js';
import type { ClusterState, Intent } from '../../src/plan/state.js';
import { INTENT } from '../model/explore.js';
import { type Box, type State, withBox } from '../model/fleet.js';
import { type Change, clusterStateOf, desiredOf, fleetOf } from '../model/run.js';

// Each reason why fleet-role does not do something: a fleet in which it is given, and the hosts that it is about.

interface Case {
  readonly code: RefusalCode;
  readonly when: string;
  /** Each host before and after: S a server, A an agent, - not there. They are called n1, n2 … */
  readonly change: string;
  readonly hosts: string;
  readonly fleet?: (state: State) => State;
  readonly world?: (world: ClusterState) => ClusterState;
  readonly intent?: Partial<Intent>;
}

const box =
  (name: string, more: Partial<Box>) =>
  (state: State): State =>
    withBox(state, name, more);
const dead = (name: string) => box(name, { at: 'dead' });

const host =
  (name: string, more: Partial<ReachedHost>) =>
  (world: ClusterState): ClusterState => {
    const now = world.observed.hosts.get(name) as ReachedHost;
    const hosts = new Map(world.observed.hosts).set(name, { ...now, ...more });
    return { ...world, observed: { ...world.observed, hosts } };
  };

const node =
  (name: string, more: Partial<NodeObservation>) =>
  (world: ClusterState): ClusterState => {
    const servers = [...world.observed.servers].map(([server, said]) => {
      if (said.nodes.kind === 'unknown') return [server, said] as const;
      const nodes = new Map(said.nodes.value);
      nodes.set(name, { ...(nodes.get(name) as NodeObservation), ...more });
      return [server, { ...said, nodes: known(nodes) }] as const;
    });
    return { ...world, observed: { ...world.observed, servers: new Map(servers) } };
  };

const server =
  (name: string, more: Partial<ServerObservation>) =>
  (world: ClusterState): ClusterState => {
    const said = world.observed.servers.get(name) as ServerObservation;
    const servers = new Map(world.observed.servers).set(name, { ...said, ...more });
    return { ...world, observed: { ...world.observed, servers } };
  };
const notReady = (name: string) => server(name, { ready: known(false) });
const noKubectl = (name: string) => server(name, { identity: unknown('not found'), kubectlError: 'k3s: not found' });

const variables = (name: string, more: object) => (world: ClusterState) => {
  const entry = world.desired.hosts.find((each) => each.host.name === name);
  return declared(name, { host: { ...entry?.host, ...more } as never })(world);
};

const declared =
  (name: string, more: Partial<ClusterState['desired']['hosts'][number]>) =>
  (world: ClusterState): ClusterState => {
    const hosts = world.desired.hosts.map((entry) => (entry.host.name === name ? { ...entry, ...more } : entry));
    return { ...world, desired: { ...world.desired, hosts } };
  };

const datastore =
  (kind: 'sqlite' | 'etcd') =>
  (world: ClusterState): ClusterState => {
    return { ...world, desired: { ...world.desired, cluster: { ...world.desired.cluster, datastore: kind } } };
  };

const withStray = (state: State): State => {
  const clusters = [...state.clusters, [{ host: 'n3', id: 9, votes: true }]];
  return withBox({ ...state, clusters }, 'n3', { data: { cluster: 1, member: 9 } });
};

const CASES: readonly Case[] = [
  { code: 'kubectl-failed', when: 'kubectl is missing', change: 'SS AA', hosts: 'n1', world: noKubectl('n1') },
  {
    code: 'untrusted-members',
    when: "a server's hostname changed",
    change: 'SS SS SS',
    hosts: 'n1 n2 n3',
    world: variables('n3', { nodeName: 'rack-3' }),
  },
  {
    code: 'unknown-state',
    when: 'Nodes cannot be listed',
    change: 'SS A-',
    hosts: 'n1 n2',
    world: server('n1', { nodes: unknown('timeout') }),
  },
  {
    code: 'unknown-state',
    when: 'a data directory cannot be read',
    change: 'SS AS AS',
    hosts: 'n2',
    world: host('n2', { datastore: unknown('I/O error') }),
  },
  {
    code: 'unknown-node',
    when: 'a stopped server has a generated node name',
    change: 'SS SS SS',
    hosts: 'n3',
    fleet: box('n3', { server: 'off' }),
    world: (world) => variables('n3', { nodeName: null })(host('n3', { nodeName: null })(world)),
  },
  {
    code: 'unsupported-server',
    when: 'a server is agentless',
    change: 'SS SS SS',
    hosts: 'n2',
    world: host('n2', {
      services: known({
        server: { state: 'running', splitFlag: 'disable-agent' },
        agent: { state: 'absent' },
      }) as never,
    }),
  },
  {
    code: 'swapped',
    when: 'an eligible server runs as an agent',
    change: 'SS SS SS',
    hosts: 'n3',
    fleet: () => fleetOf(['SS', 'SS', 'AA']),
    world: variables('n3', { eligible: true }),
  },
  {
    code: 'hosts-headscale',
    when: 'the container of a leaving server runs Headscale',
    change: 'SA SS SS AS',
    hosts: 'n1',
    world: host('n1', { hostsHeadscale: true }),
  },
  {
    code: 'no-peer',
    when: 'the only server runs under Compose',
    change: 'SS AS',
    hosts: 'n2',
    world: (world) => variables('n1', { runtime: 'compose' })(host('n2', { needsServerPeer: true })(world)),
  },
  {
    code: 'two-identities',
    when: 'n3 has started a cluster of its own',
    change: 'SS SS SS AA',
    hosts: 'n3',
    fleet: withStray,
  },
  {
    code: 'no-majority',
    when: 'two of three servers are gone',
    change: 'SS SS SS',
    hosts: 'n1 n2 n3',
    fleet: (state) => dead('n3')(dead('n2')(state)),
  },
  {
    code: 'rollback',
    when: 'an older commit is applied again',
    change: 'SS AA',
    hosts: 'n1 n2',
    intent: { relation: 'behind' },
  },
  { code: 'unreachable', when: 'a host does not answer', change: 'SS AA', hosts: 'n2', fleet: dead('n2') },
  {
    code: 'obstacle',
    when: 'nobody can say what runs there',
    change: 'SS AA',
    hosts: 'n2',
    world: host('n2', { services: unknown('Docker does not answer') }),
  },
  {
    code: 'renamed',
    when: 'a machine goes from one cluster to another',
    change: 'SS AA',
    hosts: 'n2',
    world: declared('n2', { movedAcross: 'other' }),
  },
  {
    code: 'unknown-node',
    when: 'another machine answers than the inventory says',
    change: 'SS AA AA',
    hosts: 'n2',
    world: host('n2', { nodeName: 'n3' }),
  },
  {
    code: 'runs-on-node',
    when: 'this run sits on the host that is to change',
    change: 'SS SS SS AS SA',
    hosts: 'n4',
    intent: { runsOn: 'n4' },
  },
  {
    code: 'running-role',
    when: 'the controller goes, and a host runs in another role',
    change: 'SS AA',
    hosts: 'n2',
    world: (world) => {
      const cluster = { ...world.desired.cluster, controller: false };
      const hosts = world.desired.hosts.map((entry) => {
        return entry.host.name === 'n2' ? { ...entry, host: { ...entry.host, role: 'server' as const } } : entry;
      });
      return { ...world, desired: { ...world.desired, cluster, hosts } };
    },
  },
  {
    code: 'adoption',
    when: 'the first apply would move a server',
    change: 'SS AS AS',
    hosts: 'n2 n3',
    fleet: (state) => ({ ...state, record: false }),
  },
  {
    code: 'needs-rejoin',
    when: 'a server has lost its disk',
    change: 'SS SS SS',
    hosts: 'n2',
    fleet: box('n2', { data: null, server: 'off' }),
  },
  {
    code: 'sqlite-moves',
    when: 'the only copy of the cluster would be left behind',
    change: 'SA AS',
    hosts: 'n1 n2',
    world: (world) => datastore('sqlite')(host('n1', { datastore: known('sqlite') })(world)),
  },
  {
    code: 'no-token',
    when: 'k3s would start a cluster of its own',
    change: 'SS AS AS',
    hosts: 'n2',
    fleet: box('n2', { token: false }),
  },
  {
    code: 'old-k3s',
    when: 'k3s loses track of members that go and come',
    change: 'SS AS AS',
    hosts: 'n2',
    world: node('n2', { version: 'v1.29.4+k3s1' }),
  },
  {
    code: 'unhealthy-voter',
    when: 'another server does not answer',
    change: 'SS SS SS AS AS',
    hosts: 'n4',
    fleet: dead('n3'),
  },
  {
    code: 'no-quorum',
    when: 'two of three servers do not say that they are well',
    change: 'SA SS SS',
    hosts: 'n1',
    world: (world) => notReady('n2')(notReady('n3')(world)),
  },
  {
    code: 'pending-change',
    when: 'somebody else is just joining',
    change: 'SS SS SS AS',
    hosts: 'n4',
    fleet: ({ clusters: [members = [], ...others], ...state }) => {
      return { ...state, clusters: [[...members, { host: 'x', id: 9, votes: false }], ...others], nextId: 10 };
    },
  },
  {
    code: 'pending-change',
    when: 'the new server cannot come before the old one goes',
    change: 'SA SS SS AS',
    hosts: 'n1',
    fleet: dead('n4'),
  },
  {
    code: 'guards',
    when: 'the API would be away while a server restarts for its guards',
    change: 'SA SS',
    hosts: 'n1',
    fleet: box('n1', { guarded: false }),
    intent: { rollout: false },
  },
  {
    code: 'plan-differs',
    when: 'the reviewed plan showed only the promotion',
    change: 'SS SA SS AS',
    hosts: 'n2',
    intent: { review: { includes: (_cluster, name) => name === 'n4', reason: 'The plan did not show this.' } },
  },
  {
    code: 'joins-leaving',
    when: 'a host with a fixed server_url joins through who leaves',
    change: 'SA SS SS AS AA',
    hosts: 'n1',
    world: (world) => {
      const { host: own } = world.desired.hosts.find((entry) => entry.host.name === 'n5') as { host: object };
      const fixed = { host: { ...own, serverUrl: 'https://n1:6443', joinUrlFile: 'https://n1:6443' } };
      return declared('n5', fixed as never)(host('n5', { joinUrl: 'https://n1:6443' })(world));
    },
  },
];

const planOf = ({
  change,
  fleet = (state) => state,
  world = (same) => same,
  intent,
}: Omit<Case, 'code' | 'when' | 'hosts'>) => {
  const moves: Change = change.split(' ');
  const start = clusterStateOf(fleet(fleetOf(moves)), desiredOf(moves), { ...INTENT, ...intent }, []);
  return planSteps(world(start));
};

test.each(CASES)('$code: $when', (each) => {
  const refused = planOf(each).refused.filter(({ code }) => code === each.code);
  expect(refused.flatMap(({ hosts }) => hosts).join(' ')).toBe(each.hosts);
  for (const { message } of refused) expect(message).toMatch(/^[A-Zn].*\.$/);
});

test('a server whose machine is gone leaves by force, also where only the machine could tell its node name', () => {
  const nameless = (world: ClusterState): ClusterState => {
    const { host: own } = world.desired.hosts.find((entry) => entry.host.name === 'n2') as { host: object };
    return declared('n2', { host: { ...own, nodeName: null } as never })(world);
  };
  const planned = (forceUnreachable: boolean) =>
    planOf({ change: 'SS S- SS AS', fleet: dead('n2'), world: nameless, intent: { forceUnreachable } });
  expect(planned(true).refused).toEqual([]);
  expect(planned(true).steps.flatMap((step) => (step.action === 'remove-member' ? step.host : []))).toEqual(['n2']);
  for (const { message } of planned(false).refused) expect(message).toContain('force-unreachable: true');
});

test('an agent that left and runs on is not taken for gone', () => {
  const plan = { change: 'SS SS SS A-', fleet: dead('n4') };
  const removed = (ready: boolean) =>
    planOf({ ...plan, world: node('n4', { ready }) }).steps.flatMap((step) =>
      step.action === 'delete-node' ? step.host : [],
    );
  expect([removed(true), removed(false)]).toEqual([[], ['n4']]);
});

describe('a server alone, on SQLite, that is to get others', () => {
  const alone = (world: ClusterState): ClusterState =>
    datastore('sqlite')(host('n1', { datastore: known('sqlite') })(world));

  test('is started again where a run died after it had stopped it', () => {
    const { steps } = planOf({ change: 'SS AS AS', fleet: box('n1', { server: 'off' }), world: alone });
    expect(steps.map(({ action, host: name }) => `${action} ${name}`)).toContain('start-service n1');
  });

  test('is not restarted again and again where it stays on SQLite', () => {
    const done = ['prepare-service', 'start-service'].map((action) => ({ action, host: 'n1' }) as const);
    const again = (world: ClusterState): ClusterState => ({
      ...world,
      observed: { ...world.observed, done: done as never },
    });
    const { steps, refused } = planOf({ change: 'SS AS AS', world: (world) => again(alone(world)) });
    expect(steps.filter(({ action }) => action === 'stop-service')).toEqual([]);
    expect(refused.map(({ message }) => message).join()).toContain('still on SQLite');
  });
});

test('while the only server stays, nobody is sent to look for the cluster elsewhere', () => {
  const onSqlite = (world: ClusterState): ClusterState =>
    datastore('sqlite')(host('n1', { datastore: known('sqlite') })(world));
  expect(planOf({ change: 'SA AS AA', world: onSqlite }).steps).toEqual([]);
});

test('hosts that their tool has join each other by name go on doing so', () => {
  const byName = (world: ClusterState): ClusterState =>
    [...world.observed.hosts].reduce((all, [name, now]) => {
      const url = now.kind === 'reached' ? now.joinUrl.replace(/(n\d)/, '$1.lan') : '';
      return host(name, { joinUrl: url })(all);
    }, world);
  const urls = (change: string) =>
    planOf({ change, world: byName }).steps.flatMap((step) =>
      step.action === 'write-join-url' ? [`${step.host} ${step.url}`] : [],
    );
  expect(urls('SS SS SS AA')).toEqual([]);
  expect(urls('SA SS SS AS')).toEqual(['n2 https://n3.lan:6443', 'n3 https://n2.lan:6443', 'n4 https://n2.lan:6443']);
});

test('while all servers are exchanged at once, everybody has somebody to join', () => {
  const { steps, refused } = planOf({ change: 'SA SA SA AS AS AS' });
  expect(refused).toEqual([]);
  expect(steps.filter((step) => step.action === 'write-join-url' && step.url === '')).toEqual([]);
});

test('a server takes the place of the first one after its example, and the only agent leaves its own', () => {
  const likes = planOf({ change: 'SA SS SS AS' }).steps.flatMap((step) =>
    'like' in step && step.like !== null ? [`${step.host} ${step.action} ${step.like}`] : [],
  );
  expect(likes).toEqual(['n2 write-join-url n1', 'n4 prepare-service n3', 'n1 prepare-service n4']);
});

test.each([
  [
    'kubectl fails on every server',
    (world) => noKubectl('n1')(noKubectl('n2')(noKubectl('n3')(world))),
    'kubectl-failed',
  ],
  ['kubectl fails on most servers', (world) => noKubectl('n2')(noKubectl('n3')(world)), 'kubectl-failed'],
  [
    'Docker cannot be queried on any server',
    (world) =>
      ['n1', 'n2', 'n3'].reduce((all, name) => host(name, { services: unknown('permission denied') })(all), {
        ...world,
        observed: { ...world.observed, servers: new Map() },
      }),
    'obstacle',
  ],
])('quorum is not reported as lost when %s', (_, world, code) => {
  const { steps, refused } = planOf({ change: 'SA SS SS AS', world });
  expect([...new Set(refused.map((each) => each.code))]).toEqual([code]);
  expect(steps).toEqual([]);
});

test('every reason has a case', () => {
  expect(REFUSAL_CODES.filter((code) => !CASES.some((each) => each.code === code))).toEqual([]);
});
