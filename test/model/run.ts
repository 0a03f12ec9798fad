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
  boxOf,
  isWell,
  type ServiceIs,
  type State,
  servedBy,
  settle,
  start,
  votersOf,
  withBox,
  withNode,
} from './fleet.js';

// How fleet-role sees the model's fleet, and what its steps do to it.

/** What each host is before and after the change: S a server, A an agent, - not there. In inventory order. */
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
    obstacle: null,
    directory: '',
    composeProject: '',
    composeFiles: [],
    containers: { k3s: '', 'k3s-agent': '' },
    dockerContext: null,
    dataDir: '',
    connection: { type: 'ssh', host: name, port: 22, user: null, become: false, keyFile: null, options: [] },
    joinUrlFile: joinUrl,
    place: { file: null, line: null },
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
    how: '',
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

/** The fleet as its base declares it, well and applied. */
export function fleetOf(change: Change, { guarded = true } = {}): State {
  const servers = change.flatMap((move, index) => (move[0] === 'S' ? [nameOf(index)] : []));
  const boxes = change.map((move, index) => {
    const [name, role] = [nameOf(index), roleOf(move[0])];
    const data = role === 'server' ? { cluster: 0, member: servers.indexOf(name) } : null;
    const join = servers.find((server) => server !== name) ?? '';
    const is = (wanted: Role): ServiceIs => (role === wanted ? 'runs' : role === null ? 'off' : 'absent');
    const box = {
      at: 'up',
      server: is('server'),
      agent: is('agent'),
      guarded,
      roleFile: guarded ? role : null,
      join,
      written: guarded && role === 'server' ? 0 : null,
      data,
      tombstone: false,
      token: true,
    };
    return [name, box] as const;
  });
  const nodes = change.flatMap((move, index) =>
    move[0] === '-'
      ? []
      : [
          [
            nameOf(index),
            { cordoned: false, removalRequested: false, previouslyRemoved: false, traces: move[0] === 'S' },
          ] as const,
        ],
  );
  return {
    boxes: Object.fromEntries(boxes),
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
  for (const [name, box] of Object.entries(state.boxes)) {
    if (box.at !== 'up') {
      hosts.set(name, { kind: 'unreachable', message: `${name} does not answer.` });
      continue;
    }
    const service = (role: Role): ServiceObservation => {
      const is: Readonly<Record<ServiceIs, ServiceState>> = {
        runs: 'running',
        held: 'held',
        off: 'stopped',
        absent: 'absent',
      };
      const state_ = is[box[role]];
      return { state: state_, name: role, guarded: role === 'agent' || box.guarded, restarts: 0, instance: '' };
    };
    hosts.set(name, {
      kind: 'reached',
      services: known({ server: service('server'), agent: service('agent') }),
      hasGuards: true,
      roleFile: box.roleFile,
      managedFiles: box.roleFile === null ? 'none' : 'own',
      joinUrl: box.join === '' ? '' : `https://${box.join}:6443`,
      nodeName: name,
      dataDir: '',
      obstacle: null,
      cluster: box.written === null ? null : `cluster ${box.written}`,
      tombstone: known(box.tombstone),
      datastore: known(box.data === null ? 'none' : 'etcd'),
      token: known(box.token),
    });
    const cluster = servedBy(state, name);
    if (box.server === 'runs') servers.set(name, cluster === null ? SILENT : serverOf(state, cluster));
  }
  return { desired, intent, observed: { observed: true, hosts, servers, done } };
}

const SILENT: ServerObservation = {
  identity: unknown('its API does not answer'),
  members: unknown('silent'),
  ready: known(false),
  nodes: unknown('silent'),
  record: unknown('silent'),
};

function serverOf(state: State, cluster: number): ServerObservation {
  const members = (state.clusters[cluster] ?? []).map(({ host, id, votes }) => ({
    name: `${host}-${id}`,
    nodeName: host,
    addresses: [host],
    learner: !votes,
  }));
  const nodes = Object.entries(state.nodes).map(([name, node]) => {
    const { server, agent, at } = boxOf(state, name);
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
        hasServerMetadata: node.traces,
        version: null,
      },
    ] as const;
  });
  const record = { commit: 'base', repository: 'fleet' };
  return {
    identity: known(`cluster ${cluster}`),
    members: known(members),
    ready: known(true),
    nodes: known(new Map(cluster === 0 ? nodes : [])),
    record: known(state.record && cluster === 0 ? record : null),
  };
}

/** What a step comes to: another state; `waits`: not yet, the fleet has to do something first; else why it failed. */
export type Outcome = State | 'waits' | { readonly failed: string };

export function act(state: State, step: Step): Outcome {
  const name = step.host;
  const box = boxOf(state, name);
  const node = state.nodes[name];
  const api = Object.keys(state.boxes).some((each) => servedBy(state, each) === 0);
  const listed = (state.clusters[0] ?? []).find(({ host }) => host === name);
  const onHost = (change: () => State): Outcome => (box.at === 'up' ? change() : { failed: `${name} is not reached` });
  const byApi = (change: () => Outcome): Outcome => (api ? change() : { failed: 'no API answers' });
  switch (step.action) {
    case 'install-guards':
    case 'remove-guards':
      return state;
    case 'write-role':
      return onHost(() => withBox(state, name, { roleFile: step.role }));
    case 'write-join-url':
      return onHost(() => withBox(state, name, { join: parseJoinUrl(step.url)?.host ?? '' }));
    case 'write-identity':
      return onHost(() => withBox(state, name, { written: Number(step.identity.replace('cluster ', '')) }));
    case 'prepare-service':
      return onHost(() => {
        const prepared = { [step.role]: box[step.role] === 'absent' ? 'off' : box[step.role], guarded: true };
        return withBox(state, name, { ...prepared, join: parseJoinUrl(step.joinUrl)?.host ?? '' });
      });
    case 'stop-service':
      return onHost(() => withBox(state, name, { [step.role]: box[step.role] === 'absent' ? 'absent' : 'off' }));
    case 'start-service':
      return onHost(() => start(state, name, step.role));
    case 'restart-service':
      return onHost(() => start(withBox(state, name, { [step.role]: 'off', guarded: true }), name, step.role));
    case 'set-datastore-aside':
      if (box.server === 'runs') return { failed: 'k3s runs' };
      return onHost(() => withBox(state, name, { data: null, tombstone: false }));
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
          ...(step.of === 'server' && { traces: false }),
        }),
      );
    case 'delete-node':
      return byApi(() => (listed === undefined ? withNode(state, name, null) : { failed: 'it is a member' }));
    case 'confirm-removed':
      return byApi(() => (listed === undefined ? state : 'waits'));
    case 'await-voter':
      return byApi(() => (listed?.votes === true && isWell(state, 0, listed) ? state : 'waits'));
    case 'await-ready':
      return byApi(() => (box.at === 'up' && box[step.role] === 'runs' ? withNode(state, name, {}) : 'waits'));
    case 'settle':
      return byApi(() => (votersOf(state, 0).every((voter) => isWell(state, 0, voter)) ? state : 'waits'));
    default:
      return settle(state);
  }
}
