import * as fc from 'fast-check';
import type { MaintenanceMode } from '#core/operations/restart-record.js';
import { assumeBase } from '#core/plan/inputs/offline-assumptions.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import { PLAIN_NODE } from '#core/state/observed/cluster.js';
import type { HostObservation } from '#core/state/observed/host.js';
import { known, valueOr } from '#core/state/observed/known.js';
import { NO_PENDING_WORK } from '#core/state/observed/last-applied-record.js';
import { toolEdit } from '../../helpers/tool-edit.js';
import { INTENT } from '../../model/requests.js';

// Fleets whose agents take turns, as states to plan from.

const [OLD, NEW] = ['v1.34.1+k3s1', 'v1.34.3+k3s1'];

const agentService = (host, change: object) => ({
  ...host,
  services: known({ ...host.services.value, agent: { ...host.services.value.agent, ...change } }),
});
const ASLEEP = { kind: 'unreachable', message: 'It sleeps.' } as const;
const TAKEN_OUT = { unschedulable: true, takenOut: { since: null, keepsCordon: false } };

/** What can be unusual about an agent: on its host, on its Node, in the cluster's record or in the run. */
const QUIRKS: Record<string, { host?: (host) => HostObservation; node?: object }> = {
  asleep: { host: () => ASLEEP, node: { ready: false } },
  notReady: { node: { ready: false } },
  stopped: { host: (host) => agentService(host, { state: 'stopped' }), node: { ready: false } },
  crashLooping: { host: (host) => agentService(host, { isCrashLooping: true }) },
  upToDate: { host: (host) => agentService(host, { guarded: true }), node: { version: NEW } },
  fenced: { host: (host) => ({ ...host, roleFile: 'nobody' }) },
  withoutRoleFile: { host: (host) => ({ ...host, roleFile: null }) },
  foreignCa: { host: (host) => ({ ...host, trustedCa: 'other' }) },
  obstacle: { host: (host) => ({ ...host, obstacle: 'Its disk is full.' }) },
  otherJoinUrl: { host: (host) => ({ ...host, joinUrl: 'https://n1.example.org:6443' }) },
  ownMachine: { host: (host) => ({ ...host, isOwnMachine: known(true) }) },
  surplusTaint: {
    host: (host) => agentService(host, { taints: [] }),
    node: { taints: ['node-role.kubernetes.io/etcd:NoSchedule'] },
  },
  cordonedByUs: { node: { unschedulable: true, cordonedBy: 'an earlier run' } },
  cordonedByOthers: { node: { unschedulable: true } },
  takenOut: { node: TAKEN_OUT },
  takenOutAndOff: { host: () => ASLEEP, node: { ...TAKEN_OUT, ready: false } },
  openTurn: { node: { beforeRestart: { version: OLD } } },
  openWait: { node: { hasBaseline: true } },
  oldK3s: { node: { version: 'v1.24.1+k3s1' } },
  withoutNode: {},
  unverified: {},
  runsThisJob: {},
};

const RUNS = ['adoption', 'move', 'restart', 'upgrade', 'resumed upgrade'] as const;

export interface Fleet {
  readonly run: (typeof RUNS)[number];
  readonly servers: number;
  readonly agents: number;
  readonly isLive?: boolean;
  readonly isCompose?: boolean;
  readonly usesCommand?: boolean;
  readonly drain?: 'wait' | 'evict' | 'none';
  /** Each names an agent by its index, modulo the number of agents. Only an observed fleet shows them. */
  readonly quirks?: readonly (readonly [number, keyof typeof QUIRKS])[];
}

export const anyFleet: fc.Arbitrary<Fleet> = fc.record({
  run: fc.constantFrom(...RUNS),
  servers: fc.constantFrom(1, 3),
  agents: fc.integer({ min: 4, max: 9 }),
  isLive: fc.constantFrom(true, true, true, false),
  isCompose: fc.constantFrom(true, true, false),
  usesCommand: fc.boolean(),
  drain: fc.constantFrom('wait', 'evict', 'none'),
  quirks: fc.array(fc.tuple(fc.nat(8), fc.constantFrom(...Object.keys(QUIRKS))), { maxLength: 3 }),
});

/** An adoption enables fleet-role, and a move gives the bootstrap server's place to the first agent. */
export function inputOf({ run, servers, agents, isCompose = true }: Fleet) {
  const from = 's'.repeat(servers) + 'a'.repeat(agents);
  const to = run === 'move' && servers > 1 ? `a${'s'.repeat(servers)}${'a'.repeat(agents - 1)}` : from;
  const common = { fleet_role_rollout: true, k3s_version: NEW, github_runner_cluster_k3s_version: NEW };
  const before = { all: { ...common, fleet_role_enabled: run !== 'adoption' } };
  return toolEdit(isCompose ? 'collection' : 'k3s-ansible', from, to, before, { all: common });
}

export function stateOf(fleet: Fleet, { desired } = inputOf(fleet)): ClusterState {
  const { run, servers, agents, isLive = true, usesCommand = false, drain = 'wait', quirks = [] } = fleet;
  const isApply = run === 'adoption' || run === 'move';
  const assumed = assumeBase(desired, isApply);
  if (isApply && !isLive) return { desired, intent: { ...INTENT, drain }, observed: assumed };

  const hosts = new Map<string, HostObservation>(
    [...assumed.hosts].map(([name, host]) => [name, { ...host, nodeName: name, serverCa: 'ca', trustedCa: 'ca' }]),
  );
  const [response] = assumed.servers.values();
  const nodes = new Map(
    [...valueOr(response.nodes, new Map())].map(([name, node]) => [name, { ...node, version: OLD }]),
  );
  const having = (quirk: string) =>
    quirks.flatMap(([at, each]) => (each === quirk ? `n${servers + 1 + (at % agents)}` : []));
  for (const [quirk, change] of Object.entries(QUIRKS)) {
    for (const name of having(quirk)) {
      if (hosts.get(name)?.kind === 'reached' && change.host) hosts.set(name, change.host(hosts.get(name)));
      nodes.set(name, { ...PLAIN_NODE, ...nodes.get(name), ...change.node });
    }
  }
  for (const name of having('withoutNode')) nodes.delete(name);

  const mode = isApply ? 'apply' : run === 'restart' ? 'restart' : 'upgrade';
  const invocation = { mode: mode as MaintenanceMode, host: null, usesCommand, clusters: [desired.cluster.name] };
  // The inventory has been reordered since the upgrade began, and has lost a host.
  const pending = ['gone', ...hosts.keys()].reverse();
  const applied = valueOr(response.record, null);
  const record = applied && {
    ...applied,
    pending: { ...NO_PENDING_WORK, unverified: having('unverified') },
    ...(run === 'resumed upgrade' && {
      maintenance: { ...invocation, target: NEW, snapshot: null, pending, finished: [], active: null },
    }),
  };
  const answer = { ...response, nodes: known(nodes), record: known(record) };
  const request = { ...invocation, allowsUnchanged: false, abandons: false, timeoutSeconds: 60, ansibleRun: null };
  return {
    desired,
    intent: { ...INTENT, mode, drain, runsOn: having('runsThisJob'), ...(!isApply && { maintenance: request }) },
    observed: {
      ...assumed,
      isLive: true,
      hosts,
      servers: new Map([...assumed.servers.keys()].map((name) => [name, answer])),
    },
  };
}
