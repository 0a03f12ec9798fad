import { assessStability } from '#adapters/hosts/probes/crash-loop.js';
import { parseNodeArgs } from '#adapters/kubernetes/nodes/node-table.js';
import type { Cluster, Host, Role } from '#core/fleet/fleet.js';
import { parseJoinUrl } from '#core/fleet/join-urls.js';
import { assertNever } from '#core/messages/errors.js';
import type { Step } from '#core/operations/step.js';
import type { ClusterState, Intent } from '#core/state/cluster-state.js';
import type { Desired, DesiredHost } from '#core/state/desired.js';
import { type NodeObservation, PLAIN_NODE, type ServerObservation } from '#core/state/observed/cluster.js';
import type {
  EngineFault,
  HostObservation,
  ReachedHost,
  ServiceObservation,
  ServiceState,
} from '#core/state/observed/host.js';
import { known, unknown } from '#core/state/observed/known.js';
import type { Observation } from '#core/state/observed/observation.js';
import { sketchFleet } from '../helpers/inventory.js';
import { wipe } from './events.js';
import {
  type Death,
  hasKubelet,
  hostnameOf,
  identityOf,
  isActive,
  isHealthy,
  isOperable,
  isTiedByPasswordOnly,
  k3sOf,
  type Machine,
  type ModelService,
  machineOf,
  nodeAddressOf,
  nodeNameOf,
  originalNameOf,
  ownerOf,
  reset,
  type State,
  servedBy,
  settle,
  start,
  UNMANAGED,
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

const clusters = new Map<string, Cluster>();

/**
 * The product reads the hosts from an inventory, so they have every field that it knows. The model belongs to no
 * provisioning tool, and also plans edits that the validation of an inventory would reject.
 */
function clusterOf(change: Change, at: 0 | 1): Cluster {
  const key = change.map((move) => move[at]).join('');
  const earlier = clusters.get(key);
  if (earlier !== undefined) return earlier;
  const hosts = [...key].flatMap((letter, index) => {
    const role = roleOf(letter);
    return role === null ? [] : [[nameOf(index), { node_role: role }]];
  });
  const groupVars = { fleet_role_enabled: true, node_mode: 'native', datastore: 'etcd', max_servers: 9 };
  const [declared] = sketchFleet('', { group: 'fleet', groupVars, hosts: Object.fromEntries(hosts) }).clusters;
  const withoutTool = declared.hosts.map((host): Host => ({ ...host, tool: 'unknown' }));
  const cluster = { ...declared, valid: true, problems: [], warnings: [], hosts: withoutTool };
  clusters.set(key, cluster);
  return cluster;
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
export function fleetOf(change: Change, { guarded = true, systemd = false } = {}): State {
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
    const units = {
      systemd,
      lacksGuards: !guarded,
      joinFile: guarded && role === 'server' && join !== '' ? { host: join, token: false } : null,
      dialled: { host: join, answered: role === 'agent' },
    };
    return [name, systemd ? { ...machine, ...units } : machine] as const;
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
  return { desired, intent, observed: { ...observeFleet(state), done } };
}

export function observeFleet(state: State): Observation {
  const names = Object.keys(state.machines);
  const hosts = new Map(names.map((name) => [name, observeHost(state, name)]));
  const serving = names.filter(
    (name) => machineOf(state, name).at === 'up' && machineOf(state, name).server === 'runs',
  );
  const servers = new Map(serving.map((name) => [name, observeServer(state, name)]));
  return { isLive: true, hosts, servers, done: [] };
}

const SERVICE_STATES: Readonly<Record<ModelService, ServiceState>> = {
  runs: 'running',
  held: 'held',
  off: 'stopped',
  absent: 'absent',
  loops: 'starting',
  waits: 'starting',
};

export const authorityOf = (identity = 0): string => (identity === 0 ? 'ca' : `ca ${identity}`);

const hasLeftoverUnit = ({ systemd, server, agent }: Machine): boolean =>
  systemd === true && agent !== 'absent' && (server === 'held' || server === 'loops');

/** `declared` is the host's role in the inventory. */
export function observeHost(state: State, name: string, declared: Role = 'agent'): HostObservation {
  const { at, engine, isTakenDown, roleFile, death } = machineOf(state, name);
  if (death !== undefined) return observeDead(state, name, death);
  if (engine !== undefined) return withoutEngine(observeNode(state, name), engine);
  if (at !== 'up') return { kind: 'unreachable', message: `${name} is unreachable.` };
  const node = observeNode(state, name);
  return isTakenDown ? withoutContainers(node, roleFile === null || roleFile === 'nobody' ? declared : roleFile) : node;
}

function observeDead(state: State, name: string, death: Death): HostObservation {
  const failing = withMachine(state, name, isActive(machineOf(state, name).server) ? { server: 'loops' } : {});
  switch (death) {
    case 'read-only disk':
      return { ...observeNode(failing, name), obstacle: '/etc has turned read-only.' };
    case 'full disk':
      return observeNode(failing, name);
    case 'broken engine':
      return withoutEngine(observeNode(state, name), 'stopped');
    case 'other host key':
      return { kind: 'unreachable', answersSsh: true, message: `${name}: The host key has changed.` };
    case 'stranger':
      return { ...observeNode(wipe(state, name), name), nodeName: 'nas', nodePasswords: [] };
    default:
      return observeHost(state, death.takenBy);
  }
}

/** What a Compose host shows only through its containers. */
const UNINSPECTED = {
  nodeName: null,
  token: unknown('the host has no k3s container to inspect'),
  trustedCa: undefined,
  serverCa: undefined,
} as const;

function withoutEngine(host: ReachedHost, state: EngineFault['state']): ReachedHost {
  const unread = unknown(`Docker is ${state}`);
  const engine = { state, product: 'Colima', command: state === 'hung' ? 'colima restart' : 'colima start' } as const;
  const volume = { datastore: unread, tombstone: unread, hasUnmigratedSqlite: false };
  const files = host.roleVolume && {
    roleFile: 'unknown' as const,
    clusterId: null,
    wasOnSqlite: false,
    recovery: undefined,
    joinUrl: '',
  };
  return { ...host, ...UNINSPECTED, engine, services: unread, ...volume, ...files };
}

function withoutContainers(host: ReachedHost, role: Role): ReachedHost {
  const service = { state: 'stopped', name: '', guarded: false, restarts: 0, instance: '' } as const;
  return {
    ...host,
    ...UNINSPECTED,
    services: known({ server: service, agent: service }),
    takenDown: { role, start: 'docker compose up --detach k3s', create: 'docker compose up --no-start k3s' },
    obstacle: 'The host has no k3s container.',
  };
}

/** A service that has exited, and awaits another restart. */
function afterRestarts(restarts: number): Partial<ServiceObservation> {
  return { restarts, ...assessStability({ state: 'starting', awaitsRestart: true, restarts, ageSeconds: 0 }) };
}

const configuredFlagsOf = (role: Role, words: readonly string[] = []) =>
  parseNodeArgs(JSON.stringify([role, ...words])).map((flag) => ({ ...flag, place: 'command' }));

function observeNode(state: State, name: string): ReachedHost {
  const machine = machineOf(state, name);
  // Such an agent has no CA yet, and its container counts as running.
  const { host = '', answered = false } = machine.dialled ?? {};
  const isUnanswered =
    machine.agent === 'waits' &&
    !answered &&
    !(name in state.nodes) &&
    ownerOf(host) in state.machines &&
    servedBy(state, ownerOf(host)) === null;
  const service = (role: Role): ServiceObservation => {
    const common = {
      state: role === 'agent' && isUnanswered && !machine.systemd ? 'running' : SERVICE_STATES[machine[role]],
      restarts: 0,
      instance: machine.k3s && isActive(machine[role]) ? `${name} ${machine.k3s.starts}` : '',
      ...(machine[role] === 'loops' && afterRestarts(machine.singleExit === 'happened' ? 0 : 40)),
    };
    if (!machine.systemd)
      return { ...common, name: role, guarded: machine.guarded || (role === 'agent' && !isActive(machine.agent)) };
    if (machine[role] === 'absent') return { ...common, name: '', guarded: machine.guarded };
    // A server's unit signals readiness only once it has joined.
    const isJoining = role === 'server' && machine.server === 'runs' && machine.data === null;
    return {
      ...common,
      state: isJoining ? 'starting' : common.state,
      name: role === 'server' ? 'k3s.service' : 'k3s-agent.service',
      program: 'k3s',
      ...(machine.settings && { listFlags: () => configuredFlagsOf(role, machine.settings[role]) }),
      guarded: machine.guarded,
    };
  };
  return {
    kind: 'reached',
    services: known({ server: service('server'), agent: service('agent') }),
    ...(machine.lacksServices && { missingServices: { names: ['runner'], command: 'docker compose up -d runner' } }),
    hasGuards: !machine.lacksGuards,
    roleFile: machine.roleFile,
    roleVolume: machine.hasRoleVolume ? { name: 'roles', image: 'node', hasStrandedFiles: false } : undefined,
    managedFiles: machine.roleFile !== null || (machine.systemd && !machine.lacksGuards) ? 'own' : 'none',
    joinUrl: machine.join === '' ? '' : `https://${machine.join}:6443`,
    nodeName: hostnameOf(state, name),
    nodePasswords: [name],
    ...(machine.systemd && { isNamedByHostname: true }),
    dataDir: '',
    obstacle: machine.lacksProject ? 'The host has no Compose project.' : null,
    clusterId: machine.written === null ? null : `cluster ${machine.written}`,
    ...(machine.wasOnSqlite && { wasOnSqlite: true }),
    ...(machine.unmigrated && machine.data && { hasUnmigratedSqlite: true }),
    ...(machine.unmigrated &&
      !machine.systemd &&
      !machine.lacksProject && { recreateCommands: { server: 'docker compose up' } }),
    recovery:
      (machine.marker ?? machine.record ?? undefined) &&
      known({ marker: machine.marker ?? null, record: machine.record ?? null }),
    tombstone: known(machine.tombstone),
    datastore: known(machine.data === null ? 'none' : machine.data.sqlite ? 'sqlite' : 'etcd'),
    token: known(machine.token),
    hasAgentToken: machine.data === null ? undefined : state.hasAgentToken === true,
    trustedCa: machine.agent === 'absent' || isUnanswered ? undefined : authorityOf(machine.trusts),
    serverCa: machine.data === null ? undefined : authorityOf(identityOf(state, machine.data.cluster)),
    hasStaleJoinUrl: machine.systemd === true && isActive(machine.agent) && machine.dialled?.host !== machine.join,
    readableSecrets: machine.readableSecret === undefined ? [] : [machine.readableSecret],
    serverLeftovers: [
      ...(machine.serverConfig ? ['tls-san in /etc/rancher/k3s/config.yaml'] : []),
      ...(hasLeftoverUnit(machine) ? ['the enabled unit k3s.service'] : []),
    ],
  };
}

export function observeServer(state: State, name: string): ServerObservation {
  const cluster = servedBy(state, name);
  if (cluster === null) return UNRESPONSIVE;
  const server = serverOf(state, cluster);
  return machineOf(state, name).data?.sqlite ? { ...server, members: unknown('the server has no etcd') } : server;
}

export const UNRESPONSIVE: ServerObservation = {
  identity: unknown('the API did not respond'),
  members: unknown('no response'),
  ready: known(false),
  nodes: unknown('no response'),
  record: unknown('no response'),
};

/** A password would confirm any name, so it is shown only where nothing else can, or another machine wants the Node. */
function showsPassword(state: State, name: string, isReady: boolean): boolean {
  if (isTiedByPasswordOnly(state)) return true;
  if (isReady && nodeNameOf(state, name) === originalNameOf(state, name)) return false;
  return Object.keys(state.machines).some(
    (other) => other !== name && hostnameOf(state, other) === nodeNameOf(state, name),
  );
}

function serverOf(state: State, cluster: number): ServerObservation {
  const members = (state.clusters[cluster] ?? []).map(({ host, id, votes }) => ({
    name: `${nodeNameOf(state, host)}-${id}`,
    nodeName: nodeNameOf(state, host),
    addresses: [nodeAddressOf(state, host)],
    learner: !votes,
    id,
  }));
  const nodes = Object.entries(state.nodes).map(([name, node]) => {
    const { server, at, data, systemd, k3s } = machineOf(state, name);
    // Ready outlasts the kubelet for a while. Server containers show that stale value.
    const isServing = at === 'up' && server === 'runs' && (!systemd || data?.cluster === cluster);
    const ready = isServing || hasKubelet(state, name);
    return [
      nodeNameOf(state, name),
      {
        ready,
        addresses: [nodeAddressOf(state, name)],
        unschedulable: node.cordoned,
        cordonedBy: node.cordoned && !node.takenOut && !node.isCordonForeign ? 'a run' : null,
        takenOut: node.takenOut,
        isVoter: null,
        removalRequested: node.removalRequested,
        previouslyRemoved: node.previouslyRemoved,
        hasServerMetadata: node.hasServerMetadata,
        version: k3s?.running ?? null,
        hasBaseline: node.hasBaseline,
        ...(node.args && { flags: parseNodeArgs(JSON.stringify(node.args)) }),
        beforeRestart: node.beforeRestart,
        address: node.address ?? (state.isOnMesh ? nodeAddressOf(state, name) : undefined),
        ...(showsPassword(state, name, ready) && { acceptsPassword: (password) => password === name }),
      },
    ] as const;
  });
  const isManaged = identityOf(state, cluster) === 0;
  const record = { commit: 'base', repository: 'fleet' };
  return {
    identity: known(`cluster ${isManaged ? 0 : cluster}`),
    members: known(members),
    ready: known(true),
    nodes: known(new Map(isManaged ? nodes : foreignNodes(state, cluster))),
    record: known(state.record && isManaged ? record : null),
  };
}

/** Another cluster has a Node for each of its members, and for each agent that has followed them. */
function foreignNodes(state: State, cluster: number): readonly (readonly [string, NodeObservation])[] {
  return Object.entries(state.machines).flatMap(([name, { at, agent, trusts }]) => {
    const isServer = state.clusters[cluster]?.some(({ host }) => host === name) === true;
    const ready = isServer ? servedBy(state, name) === cluster : at === 'up' && agent === 'runs';
    return isServer || trusts === cluster
      ? [[originalNameOf(state, name), { ...PLAIN_NODE, ready, hasServerMetadata: isServer }]]
      : [];
  });
}

/** The result of a step: a new state, `waits` if a k3s transition must happen first, or a failure. */
export type Outcome = State | 'waits' | { readonly failed: string };

export function applyStep(state: State, step: Step): Outcome {
  const name = step.host;
  const machine = machineOf(state, name);
  const node = state.nodes[name];
  const api = Object.keys(state.machines).some((each) => servedBy(state, each) === 0);
  const listed = (state.clusters[0] ?? []).find(({ host }) => host === name);
  const onHost = (change: () => Outcome): Outcome =>
    isOperable(state, name)
      ? change()
      : { failed: machine.death === 'full disk' ? 'No space left on device.' : `${name} is unreachable` };
  const byApi = (change: () => Outcome): Outcome => (api ? change() : { failed: 'no API server responds' });
  switch (step.action) {
    case 'install-guards':
      // A drop-in is active at once, whereas a container must be recreated.
      return onHost(() => withMachine(state, name, { lacksGuards: false, ...(machine.systemd && { guarded: true }) }));
    case 'remove-guards':
      return onHost(() => withMachine(state, name, UNMANAGED));
    case 'write-role': {
      // A role file in fleet-role.d needs no Docker.
      const written = withMachine(state, name, { roleFile: step.role });
      if (machine.engine === undefined && machine.death !== 'broken engine') return onHost(() => written);
      return machine.hasRoleVolume ? { failed: 'Docker is down' } : written;
    }
    case 'write-join-url': {
      const join = parseJoinUrl(step.url)?.host ?? '';
      const joinFile = join === '' ? null : { host: join, token: machine.joinFile?.token ?? false };
      const hasServerUnit = machine.systemd && machine.server !== 'absent';
      return onHost(() => withMachine(state, name, { join, ...(hasServerUnit && { joinFile }) }));
    }
    case 'write-tls-sans':
      // The model has no file of TLS SANs.
      return onHost(() => state);
    case 'write-identity': {
      const written = Number(step.identity.replace('cluster ', ''));
      const joinFile = machine.joinFile && { ...machine.joinFile, token: false };
      return onHost(() => withMachine(state, name, { written, joinFile, wasOnSqlite: step.onSqlite }));
    }
    case 'prepare-service':
      return onHost(() => {
        if (machine.server === 'absent' && machine.agent === 'absent') return { failed: 'k3s is not installed' };
        if (step.toEtcd) return withMachine(state, name, { initsEtcd: true, guarded: true, join: '' });
        const join = parseJoinUrl(step.joinUrl)?.host ?? '';
        const other = step.role === 'server' ? 'agent' : 'server';
        const units = machine.systemd && {
          [other]: isActive(machine[other]) ? machine[other] : 'absent',
          joinFile: step.role === 'server' && join !== '' ? { host: join, token: true } : null,
        };
        const service = machine[step.role] === 'absent' ? 'off' : machine[step.role];
        return withMachine(state, name, {
          ...units,
          [step.role]: service,
          guarded: true,
          join,
          serverConfig: undefined,
        });
      });
    case 'clean-agent':
      return onHost(() =>
        withMachine(state, name, { serverConfig: false, ...(hasLeftoverUnit(machine) && { server: 'absent' }) }),
      );
    case 'purge-keys':
      return onHost(() => withMachine(state, name, { data: null, demoted: 'purged' }));
    case 'protect-secrets':
      return onHost(() => withMachine(state, name, { readableSecret: undefined }));
    case 'stop-service':
      return onHost(() =>
        withMachine(state, name, { [step.role]: machine[step.role] === 'absent' ? 'absent' : 'off' }),
      );
    case 'start-service':
      return onHost(() => {
        if (machine[step.role] === 'absent') return { failed: `no service starts k3s ${step.role}` };
        if (machine.systemd && machine[step.role === 'server' ? 'agent' : 'server'] === 'runs')
          return { failed: 'k3s is still running in the other role' };
        return start(state, name, step.role);
      });
    case 'restart-service':
      if (step.version !== undefined && k3sOf(machine).installed !== step.version) {
        if (k3sOf(machine).staged !== step.version) return { failed: 'the release has not been staged' };
        const k3s = { ...k3sOf(machine), installed: step.version, staged: undefined };
        return onHost(() => applyStep(withMachine(state, name, { k3s }), step));
      }
      if (machine.systemd && !machine.guarded && step.role === 'server')
        return applyStep(state, { ...step, action: 'install-guards' });
      return onHost(() => start(withMachine(state, name, { [step.role]: 'off', guarded: true }), name, step.role));
    case 'carry-volumes':
      return machine.server === 'runs' || machine.agent === 'runs'
        ? { failed: 'k3s is still running' }
        : onHost(() => state);
    case 'set-datastore-aside':
      if (machine.server === 'runs' || (machine.systemd && machine.agent === 'runs'))
        return { failed: 'k3s is still running' };
      return onHost(() =>
        withMachine(state, name, { data: null, unmigrated: undefined, tombstone: false, demoted: true }),
      );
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
      if (machine.server === 'absent' && machine.agent === 'absent') return { failed: 'k3s is not installed' };
      if (backup === null || (machine.data === null && step.snapshot === null)) return { failed: 'nothing to reset' };
      return onHost(() =>
        backup.isReset ? state : withMachine(reset(state, name), name, { backup: { ...backup, isReset: true } }),
      );
    }
    case 'drain':
      return byApi(() => {
        const evicted = node?.workloads === 'ready' && ({ workloads: 'starting', hasBaseline: true } as const);
        return node === undefined ? state : withNode(state, name, { cordoned: true, ...evicted });
      });
    case 'record-node':
      return byApi(() => withNode(state, name, { beforeRestart: step.before }));
    case 'take-out': {
      const takenOut = node?.takenOut ?? {
        since: '2026-03-01T09:00:00.000Z',
        keepsCordon: node?.isCordonForeign === true,
      };
      return byApi(() => withNode(state, name, { cordoned: true, takenOut }));
    }
    case 'take-back':
      return byApi(() => withNode(state, name, { takenOut: undefined }));
    case 'uncordon':
      if (node?.takenOut || node?.isCordonForeign) return byApi(() => state);
      return byApi(() =>
        withNode(state, name, {
          cordoned: false,
          ...(node?.hasBaseline && { hasBaseline: step.precedesWait === true }),
          ...(node?.beforeRestart && !step.precedesWait && { beforeRestart: undefined }),
        }),
      );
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
      return byApi(() =>
        hasKubelet(state, name) && machine[step.role] === 'runs' ? withNode(state, name, {}) : 'waits',
      );
    case 'settle':
      return byApi(() => (votersOf(state, 0).every((voter) => isHealthy(state, 0, voter)) ? state : 'waits'));
    case 'await-workloads':
      if (step.nodeOutcome === 'taken-out' || step.nodeOutcome === 'removed') return byApi(() => state);
      if (node?.takenOut) return applyStep(withNode(state, name, { takenOut: undefined }), step);
      if (!node?.hasBaseline)
        return byApi(() => (node?.beforeRestart ? withNode(state, name, { beforeRestart: undefined }) : state));
      if (node.workloads === 'broken' && step.ifUnready === 'fails') return { failed: 'the workloads are not ready' };
      return byApi(() =>
        withNode(state, name, {
          hasBaseline: false,
          beforeRestart: undefined,
          ...(node.workloads === 'starting' && { workloads: 'ready' }),
        }),
      );
    case 'snapshot':
    case 'sync-labels':
    case 'sync-taints':
      return settle(state);
    case 'reset-node-password':
      // The model keeps Nodes by machine, so the one that loses its name loses its Node.
      return settle(hasKubelet(state, name) ? state : withNode(state, name, null));
    case 'run-command':
    case 'await-deadline':
    case 'record-maintenance':
    case 'end-maintenance':
      throw new Error(`The executor carries out ${step.action} itself.`);
    default:
      return assertNever(step);
  }
}
