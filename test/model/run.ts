import type { Cluster, Host, Role } from '../../src/fleet/fleet.js';
import { parseJoinUrl } from '../../src/fleet/join-url.js';
import { asEnabled } from '../../src/fleet/topology/assign-roles.js';
import {
  known,
  type Observation,
  type ServerObservation,
  type ServiceObservation,
  type ServiceState,
  unknown,
} from '../../src/plan/observation.js';
import type { ClusterState, Desired, DesiredHost, Intent } from '../../src/plan/state.js';
import type { Step } from '../../src/plan/step.js';
import {
  isHealthy,
  type ModelService,
  machineOf,
  reset,
  type State,
  servedBy,
  settle,
  start,
  undoReset,
  votersOf,
  withMachine,
  withNode,
} from './fleet.js';

// Translates the model's state into observations, and applies steps to it.

/** Each host's role before and after the edit, in inventory order: S for server, A for agent, - for absent. */
export type Change = readonly string[];

const roleOf = (letter: string | undefined): Role | null =>
  letter === 'S' ? 'server' : letter === 'A' ? 'agent' : null;
export const nameOf = (index: number): string => `n${index + 1}`;

function hostOf(name: string, role: Role, servers: readonly string[]): Host {
  const [first] = servers;
  const joinUrl = name === first ? null : `https://${first}:6443`;
  return {
    name,
    nodeName: name,
    address: name,
    role,
    nodeRole: role,
    joinUrl,
    serverUrl: null,
    bootstrap: name === first,
    declaredBootstrap: null,
    tlsSans: servers,
    eligible: null,
    pinned: false,
    collectionController: false,
    hostsHeadscale: false,
    runtime: 'native',
    connectionProblem: null,
    directory: '',
    composeProject: '',
    composeFiles: [],
    containers: { k3s: '', 'k3s-agent': '' },
    dockerContext: null,
    dataDir: '',
    connection: { type: 'ssh', host: name, port: 22, user: null, become: false, keyFile: null, options: [] },
    joinUrlFile: joinUrl,
    location: { file: null, line: null },
    sources: new Map(),
  };
}

function clusterOf(change: Change, at: 0 | 1): Cluster {
  const roles = change.map((move, index) => [nameOf(index), roleOf(move[at])] as const);
  const servers = roles.filter(([, role]) => role === 'server').map(([name]) => name);
  const hosts = roles.flatMap(([name, role]) => (role === null ? [] : [hostOf(name, role, servers)]));
  const settings = { controller: true, maxServers: 9, apiPort: 6443, datastore: 'etcd' } as const;
  return asEnabled({
    name: 'fleet',
    readable: true,
    valid: true,
    discoverySummary: '',
    settings,
    controller: true,
    datastore: 'etcd',
    bootstrap: servers[0] ?? null,
    servers,
    problems: [],
    warnings: [],
    hosts,
  });
}

export function desiredOf(change: Change): Desired {
  const [base, head] = [clusterOf(change, 0), clusterOf(change, 1)];
  const before = (name: string): Host | null => base.hosts.find((host) => host.name === name) ?? null;
  const stays = head.hosts.map(
    (host): DesiredHost => ({ host, leaving: false, before: before(host.name), movedAcross: null }),
  );
  const gone = base.hosts.filter((host) => !head.hosts.some(({ name }) => name === host.name));
  return {
    cluster: head,
    base,
    hosts: [...stays, ...gone.map((host) => ({ host, leaving: true, before: host, movedAcross: null }))],
  };
}

/** A healthy fleet to which the base commit has been applied. */
export function fleetOf(change: Change, { guarded = true } = {}): State {
  const servers = change.flatMap((move, index) => (move[0] === 'S' ? [nameOf(index)] : []));
  const machines = change.map((move, index) => {
    const [name, role] = [nameOf(index), roleOf(move[0])];
    const data = role === 'server' ? { cluster: 0, member: servers.indexOf(name) } : null;
    const join = servers.find((server) => server !== name) ?? '';
    const serviceState = (wanted: Role): ModelService => (role === wanted ? 'runs' : role === null ? 'off' : 'absent');
    const machine = {
      at: 'up' as const,
      server: serviceState('server'),
      agent: serviceState('agent'),
      guarded,
      roleFile: guarded ? role : null,
      join,
      written: guarded && role === 'server' ? 0 : null,
      data,
      tombstone: false,
      token: true,
    };
    return [name, machine] as const;
  });
  const nodes = change.flatMap((move, index) =>
    move[0] === '-'
      ? []
      : [
          [
            nameOf(index),
            { cordoned: false, removalRequested: false, previouslyRemoved: false, hasServerMetadata: move[0] === 'S' },
          ] as const,
        ],
  );
  return {
    machines: Object.fromEntries(machines),
    clusters: [servers.map((host, id) => ({ host, id, votes: true }))],
    nodes: Object.fromEntries(nodes),
    record: true,
    nextId: servers.length,
  };
}

export function clusterStateOf(
  state: State,
  desired: Desired,
  intent: Intent,
  done: Observation['done'],
): ClusterState {
  const servers = new Map<string, ServerObservation>();
  const hosts = new Map<string, Observation['hosts'] extends ReadonlyMap<string, infer H> ? H : never>();
  for (const [name, machine] of Object.entries(state.machines)) {
    if (machine.at !== 'up') {
      hosts.set(name, { kind: 'unreachable', message: `${name} is unreachable.` });
      continue;
    }
    const service = (role: Role): ServiceObservation => {
      const serviceState: Readonly<Record<ModelService, ServiceState>> = {
        runs: 'running',
        held: 'held',
        off: 'stopped',
        absent: 'absent',
      };
      const current = serviceState[machine[role]];
      return { state: current, name: role, guarded: role === 'agent' || machine.guarded, restarts: 0, instance: '' };
    };
    hosts.set(name, {
      kind: 'reached',
      services: known({ server: service('server'), agent: service('agent') }),
      hasGuards: true,
      roleFile: machine.roleFile,
      managedFiles: machine.roleFile === null ? 'none' : 'own',
      joinUrl: machine.join === '' ? '' : `https://${machine.join}:6443`,
      nodeName: name,
      dataDir: '',
      obstacle: null,
      cluster: machine.written === null ? null : `cluster ${machine.written}`,
      recovery:
        (machine.marker ?? machine.record ?? undefined) &&
        known({ marker: machine.marker ?? null, record: machine.record ?? null }),
      tombstone: known(machine.tombstone),
      datastore: known(machine.data === null ? 'none' : 'etcd'),
      token: known(machine.token),
    });
    const cluster = servedBy(state, name);
    if (machine.server === 'runs') servers.set(name, cluster === null ? UNRESPONSIVE : serverOf(state, cluster));
  }
  return { desired, intent, observed: { observed: true, hosts, servers, done } };
}

export const UNRESPONSIVE: ServerObservation = {
  identity: unknown('the API did not respond'),
  members: unknown('no response'),
  ready: known(false),
  nodes: unknown('no response'),
  record: unknown('no response'),
};

function serverOf(state: State, cluster: number): ServerObservation {
  const members = (state.clusters[cluster] ?? []).map(({ host, id, votes }) => ({
    name: `${host}-${id}`,
    nodeName: host,
    addresses: [host],
    learner: !votes,
  }));
  const nodes = Object.entries(state.nodes).map(([name, node]) => {
    const { server, agent, at } = machineOf(state, name);
    const ready = at === 'up' && (agent === 'runs' || server === 'runs');
    return [
      name,
      {
        ready,
        unschedulable: node.cordoned,
        cordonedBy: node.cordoned ? 'a run' : null,
        isVoter: null,
        removalRequested: node.removalRequested,
        previouslyRemoved: node.previouslyRemoved,
        hasServerMetadata: node.hasServerMetadata,
        version: null,
      },
    ] as const;
  });
  const isManaged = cluster === 0 || state.former?.includes(cluster);
  const record = { commit: 'base', repository: 'fleet' };
  return {
    identity: known(`cluster ${isManaged ? 0 : cluster}`),
    members: known(members),
    ready: known(true),
    nodes: known(new Map(isManaged ? nodes : [])),
    record: known(state.record && isManaged ? record : null),
  };
}

/** The result of a step: a new state, `waits` if a k3s transition must happen first, or a failure. */
export type Outcome = State | 'waits' | { readonly failed: string };

export function applyStep(state: State, step: Step): Outcome {
  const name = step.host;
  const machine = machineOf(state, name);
  const node = state.nodes[name];
  const api = Object.keys(state.machines).some((each) => servedBy(state, each) === 0);
  const listed = (state.clusters[0] ?? []).find(({ host }) => host === name);
  const onHost = (change: () => State): Outcome =>
    machine.at === 'up' ? change() : { failed: `${name} is unreachable` };
  const byApi = (change: () => Outcome): Outcome => (api ? change() : { failed: 'no API server responds' });
  switch (step.action) {
    case 'install-guards':
    case 'remove-guards':
      return state;
    case 'write-role':
      return onHost(() => withMachine(state, name, { roleFile: step.role }));
    case 'write-join-url':
      return onHost(() => withMachine(state, name, { join: parseJoinUrl(step.url)?.host ?? '' }));
    case 'write-identity':
      return onHost(() => withMachine(state, name, { written: Number(step.identity.replace('cluster ', '')) }));
    case 'prepare-service':
      return onHost(() => {
        const prepared = { [step.role]: machine[step.role] === 'absent' ? 'off' : machine[step.role], guarded: true };
        return withMachine(state, name, { ...prepared, join: parseJoinUrl(step.joinUrl)?.host ?? '' });
      });
    case 'stop-service':
      return onHost(() =>
        withMachine(state, name, { [step.role]: machine[step.role] === 'absent' ? 'absent' : 'off' }),
      );
    case 'start-service':
      return onHost(() => start(state, name, step.role));
    case 'restart-service':
      return onHost(() => start(withMachine(state, name, { [step.role]: 'off', guarded: true }), name, step.role));
    case 'set-datastore-aside':
      if (machine.server === 'runs') return { failed: 'k3s is still running' };
      return onHost(() => withMachine(state, name, { data: null, tombstone: false }));
    case 'mark-recovery':
      return onHost(() => withMachine(state, name, { marker: step.marker }));
    case 'unmark-recovery':
      return onHost(() => withMachine(state, name, { marker: null }));
    case 'record-recovery':
      return onHost(() => withMachine(state, name, { record: step.record }));
    case 'back-up-datastore':
    case 'reset-cluster':
    case 'undo-reset': {
      if (machine.server === 'runs') return { failed: 'k3s is still running' };
      const backup = machine.backup?.id === step.id ? machine.backup : null;
      if (step.action === 'undo-reset') return onHost(() => (backup ? undoReset(state, name) : state));
      if (step.action === 'back-up-datastore')
        return onHost(() =>
          withMachine(state, name, { backup: backup ?? { id: step.id, data: machine.data, isReset: false } }),
        );
      if (backup === null || (machine.data === null && step.snapshot === null)) return { failed: 'nothing to reset' };
      return onHost(() =>
        backup.isReset ? state : withMachine(reset(state, name), name, { backup: { ...backup, isReset: true } }),
      );
    }
    case 'drain':
      return byApi(() => (node === undefined ? state : withNode(state, name, { cordoned: true })));
    case 'uncordon':
      return byApi(() => withNode(state, name, { cordoned: false }));
    case 'remove-member':
      return byApi(() => withNode(state, name, { removalRequested: true, previouslyRemoved: false }));
    case 'cancel-removal':
      return byApi(() => withNode(state, name, { removalRequested: false }));
    case 'clean-node':
      return byApi(() =>
        withNode(state, name, {
          removalRequested: false,
          previouslyRemoved: false,
          ...(step.of === 'server' && { hasServerMetadata: false }),
        }),
      );
    case 'delete-node':
      return byApi(() =>
        listed === undefined ? withNode(state, name, null) : { failed: 'the host is still an etcd member' },
      );
    case 'confirm-removed':
      return byApi(() => (listed === undefined ? state : 'waits'));
    case 'await-voter':
      return byApi(() => (listed?.votes === true && isHealthy(state, 0, listed) ? state : 'waits'));
    case 'await-ready':
      return byApi(() => (machine.at === 'up' && machine[step.role] === 'runs' ? withNode(state, name, {}) : 'waits'));
    case 'settle':
      return byApi(() => (votersOf(state, 0).every((voter) => isHealthy(state, 0, voter)) ? state : 'waits'));
    default:
      return settle(state);
  }
}
