import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { REFUSAL_CODES, type RefusalCode } from '#core/operations/refusal.js';
import { planSteps } from '#core/plan/simulate-run.js';
import type { ClusterState, Intent } from '#core/state/cluster-state.js';
import type { NodeObservation, ServerObservation } from '#core/state/observed/cluster.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { known, unknown } from '#core/state/observed/known.js';
import { type Machine, type State, withMachine } from '../../../model/fleet.js';
import { INTENT } from '../../../model/requests.js';
import { type Change, clusterStateOf, desiredOf, fleetOf } from '../../../model/run.js';
import { leaveForeignFiles } from '../../../model/wrong-hosts.js';

// Every refusal code has a scenario that triggers it, with the hosts that it must name.

interface Case {
  readonly code: RefusalCode;
  readonly when: string;
  /** The roles of n1, n2, … before and after the edit: S for server, A for agent, - for absent. */
  readonly change: string;
  readonly hosts: string;
  readonly fleet?: (state: State) => State;
  readonly clusterState?: (clusterState: ClusterState) => ClusterState;
  readonly intent?: Partial<Intent>;
}

const machine =
  (name: string, patch: Partial<Machine>) =>
  (state: State): State =>
    withMachine(state, name, patch);
const dead = (name: string) => machine(name, { at: 'dead' });

const host =
  (name: string, patch: Partial<ReachedHost>) =>
  (clusterState: ClusterState): ClusterState => {
    const current = clusterState.observed.hosts.get(name) as ReachedHost;
    const hosts = new Map(clusterState.observed.hosts).set(name, { ...current, ...patch });
    return { ...clusterState, observed: { ...clusterState.observed, hosts } };
  };

const node =
  (name: string, patch: Partial<NodeObservation>) =>
  (clusterState: ClusterState): ClusterState => {
    const servers = [...clusterState.observed.servers].map(([server, response]) => {
      if (response.nodes.kind === 'unknown') return [server, response] as const;
      const nodes = new Map(response.nodes.value);
      nodes.set(name, { ...(nodes.get(name) as NodeObservation), ...patch });
      return [server, { ...response, nodes: known(nodes) }] as const;
    });
    return { ...clusterState, observed: { ...clusterState.observed, servers: new Map(servers) } };
  };

const server =
  (name: string, patch: Partial<ServerObservation>) =>
  (clusterState: ClusterState): ClusterState => {
    const response = clusterState.observed.servers.get(name) as ServerObservation;
    const servers = new Map(clusterState.observed.servers).set(name, { ...response, ...patch });
    return { ...clusterState, observed: { ...clusterState.observed, servers } };
  };
const notReady = (name: string) => server(name, { ready: known(false) });
const noKubectl = (name: string) => server(name, { identity: unknown('not found'), kubectlError: 'k3s: not found' });

const variables = (name: string, patch: object) => (clusterState: ClusterState) => {
  const entry = clusterState.desired.hosts.find((each) => each.host.name === name);
  return declared(name, { host: { ...entry?.host, ...patch } as never })(clusterState);
};

const declared =
  (name: string, patch: Partial<ClusterState['desired']['hosts'][number]>) =>
  (clusterState: ClusterState): ClusterState => {
    const hosts = clusterState.desired.hosts.map((entry) =>
      entry.host.name === name ? { ...entry, ...patch } : entry,
    );
    return { ...clusterState, desired: { ...clusterState.desired, hosts } };
  };

const datastore =
  (kind: 'sqlite' | 'etcd') =>
  (clusterState: ClusterState): ClusterState => {
    return {
      ...clusterState,
      desired: { ...clusterState.desired, cluster: { ...clusterState.desired.cluster, datastore: kind } },
    };
  };

const withForeignCluster = (state: State): State => {
  const clusters = [...state.clusters, [{ host: 'n3', id: 9, votes: true }]];
  return withMachine({ ...state, clusters }, 'n3', { data: { cluster: 1, member: 9 } });
};

const CASES: readonly Case[] = [
  { code: 'kubectl-failed', when: 'kubectl is missing', change: 'SS AA', hosts: 'n1', clusterState: noKubectl('n1') },
  {
    code: 'untrusted-members',
    when: "a server's hostname changed",
    change: 'SS SS SS',
    hosts: 'n1 n2 n3',
    fleet: machine('n3', { hostname: 'rack-3' }),
    clusterState: variables('n3', { nodeName: null }),
  },
  {
    code: 'unknown-state',
    when: 'Nodes cannot be listed',
    change: 'SS A-',
    hosts: 'n1 n2',
    clusterState: server('n1', { nodes: unknown('timeout') }),
  },
  {
    code: 'unknown-state',
    when: 'a data directory cannot be read',
    change: 'SS AS AS',
    hosts: 'n2',
    clusterState: host('n2', { datastore: unknown('I/O error') }),
  },
  {
    code: 'unknown-node',
    when: 'a stopped server has a generated node name',
    change: 'SS SS SS',
    hosts: 'n3',
    fleet: machine('n3', { server: 'off' }),
    clusterState: (clusterState) => variables('n3', { nodeName: null })(host('n3', { nodeName: null })(clusterState)),
  },
  {
    code: 'unsupported-server',
    when: 'a server is agentless',
    change: 'SS SS SS',
    hosts: 'n2',
    clusterState: host('n2', {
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
    clusterState: variables('n3', { eligible: true }),
  },
  {
    code: 'hosts-headscale',
    when: 'the container of a leaving server runs Headscale',
    change: 'SA SS SS AS',
    hosts: 'n1',
    clusterState: host('n1', { hostsHeadscale: true }),
  },
  {
    code: 'no-peer',
    when: 'the only server runs under Compose',
    change: 'SS AS',
    hosts: 'n2',
    // The inventory declares no runtime, so only the observation shows that the hosts differ.
    fleet: () => withMachine(fleetOf(['SS', 'AS']), 'n2', { systemd: true }),
    clusterState: host('n2', { needsServerPeer: true }),
  },
  {
    code: 'two-identities',
    when: 'n3 has bootstrapped a second cluster',
    change: 'SS SS SS AA',
    hosts: 'n3',
    fleet: withForeignCluster,
  },
  {
    code: 'no-majority',
    when: 'two of three servers are down',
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
  { code: 'unreachable', when: 'a host that must change is down', change: 'SS AS AS', hosts: 'n2', fleet: dead('n2') },
  {
    code: 'obstacle',
    when: 'the services cannot be inspected',
    change: 'SS AA',
    hosts: 'n2',
    clusterState: host('n2', { services: unknown('Docker does not respond') }),
  },
  {
    code: 'renamed',
    when: 'a machine moves from one cluster to another',
    change: 'SS AA',
    hosts: 'n2',
    clusterState: declared('n2', { movedAcross: 'other' }),
  },
  {
    code: 'unknown-node',
    when: 'the address leads to a different node',
    change: 'SS AA AA',
    hosts: 'n2 n3',
    clusterState: host('n2', { nodeName: 'n3' }),
  },
  {
    code: 'stray-recovery',
    when: 'only an agent has the record of a recovery',
    change: 'SS SS SS AA',
    hosts: 'n4',
    fleet: (state) => leaveForeignFiles(state, 'n4', false),
  },
  {
    code: 'unknown-state',
    when: "the search for the runner's pod has failed",
    change: 'SS SS SS AS SA',
    hosts: 'n4',
    intent: { runnerUnknown: 'timeout' },
  },
  {
    code: 'runs-on-node',
    when: 'the runner is on the host to be changed',
    change: 'SS SS SS AS SA',
    hosts: 'n4',
    intent: { runsOn: ['elsewhere', 'n4'] },
  },
  {
    code: 'runs-on-node',
    when: 'the runner is on a server that would leave without a drain',
    change: 'SS SS SS AS SA',
    hosts: 'n5',
    intent: { runsOn: ['n5'], drain: 'none' },
  },
  {
    code: 'running-role',
    when: 'fleet-role is disabled while a host runs an undeclared role',
    change: 'SS AA',
    hosts: 'n2',
    clusterState: (clusterState) => {
      const cluster = { ...clusterState.desired.cluster, isEnabled: false };
      const hosts = clusterState.desired.hosts.map((entry) => {
        return entry.host.name === 'n2' ? { ...entry, host: { ...entry.host, role: 'server' as const } } : entry;
      });
      return { ...clusterState, desired: { ...clusterState.desired, cluster, hosts } };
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
    fleet: machine('n2', { data: null, server: 'off' }),
  },
  {
    code: 'sqlite-moves',
    when: 'the only SQLite server is demoted',
    change: 'SA AS',
    hosts: 'n1 n2',
    clusterState: (clusterState) => datastore('sqlite')(host('n1', { datastore: known('sqlite') })(clusterState)),
  },
  {
    code: 'no-token',
    when: 'a new server has no join token',
    change: 'SS AS AS',
    hosts: 'n2',
    fleet: machine('n2', { token: false }),
  },
  {
    code: 'old-k3s',
    when: 'k3s is older than 1.30.3',
    change: 'SS AS AS',
    hosts: 'n2',
    clusterState: node('n2', { version: 'v1.30.2+k3s2' }),
  },
  {
    code: 'unhealthy-voter',
    when: 'another server is down',
    change: 'SS SS SS AS AS',
    hosts: 'n4',
    fleet: dead('n3'),
  },
  {
    code: 'no-quorum',
    when: 'two of three servers are not ready',
    change: 'SA SS SS',
    hosts: 'n1',
    clusterState: (clusterState) => notReady('n2')(notReady('n3')(clusterState)),
  },
  {
    code: 'pending-change',
    when: 'another member is joining',
    change: 'SS SS SS AS',
    hosts: 'n4',
    fleet: ({ clusters: [members = [], ...others], ...state }) => {
      return { ...state, clusters: [[...members, { host: 'x', id: 9, votes: false }], ...others], nextId: 10 };
    },
  },
  {
    code: 'pending-change',
    when: 'the replacement server cannot join',
    change: 'SA SS SS AS',
    hosts: 'n1',
    fleet: dead('n4'),
  },
  {
    code: 'guards',
    when: 'activating the guards would cause an API outage',
    change: 'SA SS',
    hosts: 'n1',
    fleet: machine('n1', { guarded: false }),
    intent: { rollout: 'declared' },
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
    when: 'a fixed server_url points to the leaving server',
    change: 'SA SS SS AS AA',
    hosts: 'n1',
    clusterState: (clusterState) => {
      const { host: own } = clusterState.desired.hosts.find((entry) => entry.host.name === 'n5') as { host: object };
      const fixed = { host: { ...own, serverUrl: 'https://n1:6443', joinUrlFile: 'https://n1:6443' } };
      return declared('n5', fixed as never)(host('n5', { joinUrl: 'https://n1:6443' })(clusterState));
    },
  },
];

const planOf = ({
  change,
  fleet = (state) => state,
  clusterState = (same) => same,
  intent,
}: Omit<Case, 'code' | 'when' | 'hosts'>) => {
  const moves: Change = change.split(' ');
  const start = clusterStateOf(fleet(fleetOf(moves)), desiredOf(moves), { ...INTENT, ...intent }, []);
  return planSteps(clusterState(start));
};

test.each(CASES)('$code: $when', (each) => {
  const refused = planOf(each).refused.filter(({ code }) => code === each.code);
  expect(refused.flatMap(({ hosts }) => hosts).join(' ')).toBe(each.hosts);
  for (const { message } of refused) expect(message).toMatch(/^[A-Zn].*\.$/);
});

test('force-unreachable removes a dead server whose node name is not in the inventory', () => {
  const nameless = (clusterState: ClusterState): ClusterState => {
    const { host: own } = clusterState.desired.hosts.find((entry) => entry.host.name === 'n2') as { host: object };
    return declared('n2', { host: { ...own, nodeName: null } as never })(clusterState);
  };
  const planned = (forceUnreachable: boolean) =>
    planOf({ change: 'SS S- SS AS', fleet: dead('n2'), clusterState: nameless, intent: { forceUnreachable } });
  expect(planned(true).refused).toEqual([]);
  expect(planned(true).steps.flatMap((step) => (step.action === 'remove-member' ? step.host : []))).toEqual(['n2']);
  for (const { message } of planned(false).refused) expect(message).toContain('move n2 n4 --lost');
});

test('the Node of an unreachable removed agent is deleted only if it is not Ready', () => {
  const plan = { change: 'SS SS SS A-', fleet: dead('n4') };
  const removed = (ready: boolean) =>
    planOf({ ...plan, clusterState: node('n4', { ready }) }).steps.flatMap((step) =>
      step.action === 'delete-node' ? step.host : [],
    );
  expect({ whenReady: removed(true), whenNotReady: removed(false) }).toEqual({ whenReady: [], whenNotReady: ['n4'] });
});

describe('a SQLite server that migrates to etcd', () => {
  const alone = (clusterState: ClusterState): ClusterState =>
    datastore('sqlite')(host('n1', { datastore: known('sqlite') })(clusterState));

  test('is started if an interrupted run left it stopped', () => {
    const { steps } = planOf({
      change: 'SS AS AS',
      fleet: machine('n1', { server: 'off', written: null }),
      clusterState: alone,
    });
    expect(steps.map(({ action, host: name }) => `${action} ${name}`)).toContain('start-service n1');
  });

  test('is not restarted repeatedly if the migration has no effect', () => {
    const done = ['prepare-service', 'start-service'].map((action) => ({ action, host: 'n1' }) as const);
    const again = (clusterState: ClusterState): ClusterState => ({
      ...clusterState,
      observed: { ...clusterState.observed, done: done as never },
    });
    const { steps, refused } = planOf({
      change: 'SS AS AS',
      clusterState: (clusterState) => again(alone(clusterState)),
    });
    expect(steps.filter(({ action }) => action === 'stop-service')).toEqual([]);
    expect(refused.map(({ message }) => message).join()).toContain('still on SQLite');
  });
});

test('join URLs do not change while the SQLite server cannot move', () => {
  const onSqlite = (clusterState: ClusterState): ClusterState =>
    datastore('sqlite')(host('n1', { datastore: known('sqlite') })(clusterState));
  expect(planOf({ change: 'SA AS AA', clusterState: onSqlite }).steps).toEqual([]);
});

test('join URLs keep using node names if the provisioning tool used them', () => {
  const byName = (clusterState: ClusterState): ClusterState =>
    [...clusterState.observed.hosts].reduce((all, [name, current]) => {
      const url = current.kind === 'reached' ? current.joinUrl.replace(/(n\d)/, '$1.lan') : '';
      return host(name, { joinUrl: url })(all);
    }, clusterState);
  const urls = (change: string) =>
    planOf({ change, clusterState: byName }).steps.flatMap((step) =>
      step.action === 'write-join-url' ? [`${step.host} ${step.url}`] : [],
    );
  expect(urls('SS SS SS AA')).toEqual([]);
  expect(urls('SA SS SS AS')).toEqual(['n2 https://n3.lan:6443', 'n3 https://n2.lan:6443', 'n4 https://n2.lan:6443']);
});

test('no join URL is cleared while all servers are replaced', () => {
  const { steps, refused } = planOf({ change: 'SA SA SA AS AS AS' });
  expect(refused).toEqual([]);
  expect(steps.filter((step) => step.action === 'write-join-url' && step.url === '')).toEqual([]);
});

test('each host derives its configuration from a peer that has or had its new role', () => {
  const peers = planOf({ change: 'SA SS SS AS' }).steps.flatMap((step) =>
    'like' in step && step.like !== null ? [`${step.host} ${step.action} ${step.like}`] : [],
  );
  expect(peers).toEqual(['n2 write-join-url n1', 'n4 prepare-service n3', 'n1 prepare-service n4']);
});

test.each([
  [
    'kubectl fails on every server',
    (clusterState) => noKubectl('n1')(noKubectl('n2')(noKubectl('n3')(clusterState))),
    'kubectl-failed',
  ],
  ['kubectl fails on most servers', (clusterState) => noKubectl('n2')(noKubectl('n3')(clusterState)), 'kubectl-failed'],
  [
    'Docker cannot be queried on any server',
    (clusterState) =>
      ['n1', 'n2', 'n3'].reduce((all, name) => host(name, { services: unknown('permission denied') })(all), {
        ...clusterState,
        observed: { ...clusterState.observed, servers: new Map() },
      }),
    'obstacle',
  ],
])('quorum is not reported as lost when %s', (_, clusterState, code) => {
  const { steps, refused } = planOf({ change: 'SA SS SS AS', clusterState });
  expect([...new Set(refused.map((each) => each.code))]).toEqual([code]);
  expect(steps).toEqual([]);
});

test.each([
  ['this cluster', 0, []],
  ['another cluster', 7, ['unknown-node']],
])(
  'a running server without a member or a Node is demoted only if it was removed from this cluster: %s',
  (_, written, codes) => {
    const fleet = machine('n4', { server: 'runs', roleFile: 'server', written, data: { cluster: 0, member: 9 } });
    const { steps, refused } = planOf({ change: 'SS SS SS -A', fleet });
    expect(refused.map(({ code }) => code)).toEqual(codes);
    expect(steps.some(({ action }) => action === 'set-datastore-aside')).toBe(codes.length === 0);
  },
);

test('every refusal code has a case here, or in the tests of preflight, the end state, recovery and maintenance', () => {
  const others = [
    '../../../engine/reconcile/preflight/run-checks.long.test.ts',
    '../../../engine/reconcile/executor/end-state.test.ts',
    '../../../engine/commands/apply.long.test.ts',
    '../../../engine/commands/drain-and-uncordon.long.test.ts',
    '../../../engine/reconcile/purge-keys.test.ts',
    '../../../engine/commands/restore.long.test.ts',
    '../../../engine/commands/settings.long.test.ts',
    '../recovery.test.ts',
    '../../diagnosis/everyday-faults.test.ts',
    '../../../model/maintenance.test.ts',
    '../../../model/sqlite.test.ts',
    '../../../e2e/recover.e2e.ts',
  ]
    .map((path) => readFileSync(new URL(path, import.meta.url), 'utf8'))
    .join();
  const isTested = (code: string) =>
    CASES.some((each) => each.code === code) || [`'${code}'`, `[${code}]`].some((each) => others.includes(each));
  expect(REFUSAL_CODES.filter((code) => !isTested(code))).toEqual([]);
});
