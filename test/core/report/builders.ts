import type { Change } from '#core/fleet/diff/change.js';
import type { Cluster, ClusterSettings, Host, Role } from '#core/fleet/fleet.js';
import { declaredGoals } from '#core/plan/outline/goals.js';
import { NO_IMPACT } from '#core/plan/outline/impact.js';
import type { ClusterPlan, Plan } from '#core/plan/plan.js';
import type { PlannedStep } from '#core/plan/planned-step.js';
import type { RunReport } from '#core/report/run-report.js';

export const HEAD = 'c0ffee00c0ffee00c0ffee00c0ffee00c0ffee00';
export const BASE = 'ba5eba11ba5eba11ba5eba11ba5eba11ba5eba11';

const SETTINGS: ClusterSettings = {
  isEnabled: true,
  rollsOut: false,
  upgradesOnApply: false,
  maxServers: 5,
  apiPort: 6443,
  datastore: 'etcd',
};

export function hostOf(name: string, role: Role = 'agent', overrides: Partial<Host> = {}): Host {
  const joinUrl = role === 'server' && name === 'node1' ? null : 'https://node1.example.ts.net:6443';
  return {
    name,
    nodeName: name,
    address: `${name}.example.ts.net`,
    role,
    bootstrap: name === 'node1',
    nodeRole: null,
    declaredBootstrap: null,
    joinUrl,
    joinAddressVariable: null,
    joinPortVariable: null,
    k3sVersion: null,
    serverUrl: null,
    serverAddresses: ['node1.example.ts.net'],
    tlsSans: ['node1.example.ts.net'],
    eligible: null,
    pinned: false,
    collectionController: false,
    hostsHeadscale: false,
    headscale: null,
    etcdLan: null,
    runtime: 'compose',
    tool: 'unknown',
    token: { kind: 'set' },
    connection: { type: 'ssh', host: name, port: 22, user: null, become: false, keyFile: '/keys/one', options: [] },
    directory: '~/.github-runner',
    composeProject: 'github-runner',
    composeFiles: [],
    declaresOverride: false,
    containers: { k3s: 'github-runner-k3s', 'k3s-agent': 'github-runner-k3s-agent' },
    dockerContext: null,
    dataDir: '/var/lib/rancher/k3s',
    joinUrlFile: joinUrl,
    provisioning: {
      settingsAs: () => ({ flags: [], inherited: [] }),
      declaresEtcd: false,
      declaresToken: false,
      choosesPrimary: false,
    },
    location: { file: 'inventory.yml', line: 9 },
    connectionProblem: null,
    sources: new Map(),
    ...overrides,
  };
}

export function clusterOf(overrides: Partial<Cluster> = {}): Cluster {
  return {
    name: 'github_runner_cluster',
    readable: true,
    valid: true,
    discoverySummary: 'The hosts of the group github_runner_cluster, in order.',
    settings: SETTINGS,
    isEnabled: true,
    datastore: 'etcd',
    bootstrap: 'node1',
    servers: ['node1', 'node2', 'node4'],
    problems: [],
    warnings: [],
    hosts: [hostOf('node1', 'server'), hostOf('node2', 'server'), hostOf('node3'), hostOf('node4', 'server')],
    ...overrides,
  };
}

export function changeOf(host: string, overrides: Partial<Change> = {}): Change {
  return {
    host,
    kind: 'promotion',
    cause: { commit: 'head', file: 'inventory.yml', line: 12, reason: 'node_role is server now', subject: null },
    role: { from: 'agent', to: 'server' },
    joinUrl: { from: 'https://node1.example.ts.net:6443', to: 'https://node2.example.ts.net:6443' },
    ...overrides,
  };
}

export function stepOf(number: number, host: string, overrides: Partial<PlannedStep> = {}): PlannedStep {
  return {
    number,
    host,
    why: 'The join URL must lead to a current server.',
    action: 'write-join-url',
    url: 'https://node2.example.ts.net:6443',
    voters: { before: ['node1', 'node2', 'node4'], after: ['node1', 'node2', 'node4'], healthy: 3 },
    state: 'to-come',
    ...overrides,
  } as PlannedStep;
}

export function clusterPlanOf(overrides: Partial<ClusterPlan> = {}): ClusterPlan {
  return {
    cluster: clusterOf(),
    preview: false,
    base: BASE,
    purpose: declaredGoals(overrides.changes ?? []),
    impact: NO_IMPACT,
    changes: [],
    steps: [],
    refusals: [],
    notes: [],
    preflight: { ran: false, results: [] },
    ...overrides,
  };
}

export function planOf(overrides: Partial<Plan> = {}): Plan {
  return {
    mode: 'plan',
    base: BASE,
    head: HEAD,
    inventory: 'inventory.yml',
    observed: false,
    clusters: [clusterPlanOf()],
    ...overrides,
  };
}

export function reportOf(plan: Plan, overrides: Partial<RunReport> = {}): RunReport {
  return {
    plan,
    dryRun: false,
    isFinished: true,
    waitsFor: null,
    failures: [],
    cancelled: false,
    isWorkTree: false,
    sameInventory: false,
    outside: [],
    movedBase: null,
    explanation: null,
    fitness: new Map(),
    ...overrides,
  };
}

/** A cluster with an unreadable inventory. Its partly parsed data must not appear in the JSON. */
export function unreadableOf(overrides: Partial<Cluster> = {}): Cluster {
  return clusterOf({
    readable: false,
    valid: false,
    problems: [
      { code: 'bad-syntax', message: 'inventory.yml line 3 is no YAML', file: 'inventory.yml', line: 3, hosts: [] },
    ],
    ...overrides,
  });
}
