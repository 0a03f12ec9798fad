import { assertNever } from '../errors.js';
import { urlForContainer } from '../fleet/collection-settings.js';
import type { Role } from '../fleet/fleet.js';
import type { MaintenanceRecord } from '../operations/maintenance-record.js';
import type { Step } from '../operations/step.js';
import { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { maintenanceOf, stateBeforeRestart } from '../state/maintenance.js';
import {
  type DatastoreObservation,
  known,
  type Member,
  type NodeObservation,
  type Observation,
  PLAIN_NODE,
  type ReachedHost,
  type ServerObservation,
  type ServiceObservation,
  valueOr,
} from '../state/observation.js';
import type { ClusterState } from '../state/state.js';
import { includesTaint, splitTaints } from '../state/taint.js';
import { withStaleUrl } from './container-settings.js';

/** The state that will be observed after a step succeeds. */
export function predict(step: Step, state: ClusterState): ClusterState {
  const facts = new Facts(state);
  const { observed } = facts.state;
  const host = facts.host(step.host);
  const done = [...observed.done, { action: step.action, host: step.host }];
  if (host === undefined) return { ...state, observed: { ...observed, done } };
  const { onHost, ...changed } = effectOf(step, host, facts);
  const hosts = new Map(observed.hosts);
  if (host.current !== null) hosts.set(step.host, { ...host.current, ...onHost });
  return { ...state, observed: { ...observed, ...changed, hosts, done, ties: facts.ties } };
}

/** The changes that a step makes to the host's and the API servers' observations. */
interface Effect {
  readonly onHost?: Partial<ReachedHost>;
  readonly servers?: Observation['servers'];
  readonly time?: number;
}

function effectOf(step: Step, host: HostFacts, facts: Facts): Effect {
  const { members, state } = facts;
  const { current } = host;
  const nodeName = host.host.nodeName ?? host.name;
  const own = members.memberOf(host.host);
  // A SQLite server migrates to etcd if it starts after `prepare-service`.
  const isPrepared = host.isOnSqlite && host.did('prepare-service', 'start-service');

  const service = (role: Role, patch: Partial<ServiceObservation>): Partial<ReachedHost> => {
    const services = current === null ? null : valueOr(current.services, null);
    return services === null ? {} : { services: known({ ...services, [role]: { ...services[role], ...patch } }) };
  };
  const updateServers = (patch: Partial<ServerObservation>): Observation['servers'] => {
    const apiServers = new Set(members.apiServers.map(({ name }) => name));
    const entries = [...state.observed.servers];
    return new Map(entries.map(([name, server]) => [name, apiServers.has(name) ? { ...server, ...patch } : server]));
  };
  const node = (change: Partial<NodeObservation>): Pick<ServerObservation, 'nodes'> => {
    return { nodes: known(new Map(members.nodes).set(nodeName, { ...(host.node ?? PLAIN_NODE), ...change })) };
  };
  // Keep the only server's observation, because that server restarts with the same cluster state.
  const servesSqlite = members.isSqlite && members.apiServers.some(({ name }) => name === host.name);
  const withoutHost = (from: Observation['servers']): Observation['servers'] =>
    (from.size === 1 || servesSqlite) && members.identity !== null
      ? from
      : new Map([...from].filter(([name]) => name !== host.name));
  /** The observations once this host serves the API with the given members. */
  const serving = (all: readonly Member[]): Observation['servers'] => {
    const response = { members: known(all), ...node({ ready: true, isVoter: true, hasServerMetadata: true }) };
    const peer = state.observed.servers.get(members.apiServers[0]?.name ?? '');
    const same = { identity: known(members.identity ?? ''), ready: known(true), record: peer?.record ?? known(null) };
    return new Map(updateServers(response)).set(host.name, { ...same, ...response });
  };
  /** A new container has the declared settings, and the join URL that .env has at that moment. */
  const recreated = (
    role: Role,
    joinUrl: string,
    inEnv = urlForContainer(host.host, role, joinUrl),
  ): Partial<ReachedHost> => {
    const containerJoinUrl = current?.containerJoinUrl === undefined ? undefined : inEnv;
    return {
      hasStaleJoinUrl: false,
      staleSettings: [],
      ...withStaleUrl(host.host, role, { joinUrl, containerJoinUrl }),
    };
  };
  const joined = (learner: boolean): Member => ({ name: `${nodeName}-new`, nodeName, addresses: [], learner });
  const recorded = (maintenance: MaintenanceRecord | undefined): Pick<ServerObservation, 'record'> => ({
    record: known(members.record && { ...members.record, maintenance }),
  });

  switch (step.action) {
    case 'install-guards': {
      const services = current === null ? null : valueOr(current.services, null);
      if (services === null) return { onHost: { hasGuards: true } };
      // Guards are active at once under systemd. A running container must be recreated first.
      // Groups imply systemd in the inventory, so only an offline plan goes by the declared runtime.
      const isActive = (role: Role): boolean => !host.isUp(role) || host.runsUnderSystemd;
      const guarded = (role: Role): ServiceObservation => ({
        ...services[role],
        guarded: services[role].guarded || isActive(role),
      });
      const installed = { hasGuards: true, hasEarlierGuards: false, guardDifferences: [] };
      return { onHost: { ...installed, services: known({ server: guarded('server'), agent: guarded('agent') }) } };
    }
    case 'remove-guards':
      return { onHost: { hasGuards: false, roleFile: null, managedFiles: 'none' } };
    case 'mark-recovery':
      return { onHost: { recovery: known({ ...host.recovery, marker: step.marker }) } };
    case 'unmark-recovery':
      return { onHost: { recovery: known({ ...host.recovery, marker: null }) } };
    case 'record-recovery':
      return { onHost: { recovery: known({ ...host.recovery, record: step.record }) } };
    case 'reset-cluster':
      return { onHost: { datastore: known('etcd') } };
    case 'write-role':
      return { onHost: { roleFile: step.role, containerAllowsServer: false, appliedRole: step.role ?? undefined } };
    case 'write-join-url':
      return {
        onHost: {
          ...withStaleUrl(host.host, host.runningRole, { ...current, joinUrl: step.url }),
          tlsSans: undefined,
          ...(step.position && { serverForm: undefined }),
        },
      };
    case 'write-tls-sans':
      return { onHost: { tlsSans: undefined } };
    case 'clean-agent':
      return { onHost: { serverLeftovers: [] } };
    case 'sync-labels':
    case 'purge-keys':
      return {};
    case 'protect-secrets':
      return { onHost: { readableSecrets: [] } };
    case 'write-identity':
      return { onHost: { clusterId: step.identity, hasAgentBackup: false } };
    case 'prepare-service': {
      if (step.toEtcd) return { onHost: { staleSettings: [] } };
      const peer = facts.hosts.find(({ name }) => name === step.like);
      const taints = host.service(step.role)?.taints ?? peer?.service(step.role)?.taints ?? [];
      return {
        onHost: {
          ...service(step.role, { state: 'stopped', guarded: true, taints }),
          agentCommands: host.current?.agentCommands ?? peer?.current?.agentCommands,
          ...recreated(step.role, step.joinUrl, step.joinUrl),
          tlsSans: undefined,
          serverLeftovers: [],
          serverForm: undefined,
        },
      };
    }
    case 'sync-taints': {
      const all = [...(host.node?.taints ?? []), ...(host.node?.otherTaints ?? [])];
      const kept = all.filter((taint) => !includesTaint([...step.add, ...step.remove], taint));
      return { servers: updateServers(node(splitTaints([...kept, ...step.add]))) };
    }
    case 'reset-node-password':
      return { servers: updateServers(node({ acceptsPassword: undefined })) };
    case 'run-command':
    case 'restart-service': {
      const instance = `${host.name} after step ${host.doneSteps.length}`;
      const onHost = {
        ...service(step.role, { state: host.hasFenceFile ? 'held' : 'running', guarded: true, instance }),
        ...recreated(step.role, current?.joinUrl ?? ''),
        trustedCa: undefined,
      };
      const maintenance = state.intent.maintenance && maintenanceOf(facts);
      // Under systemd, a server's guards become active without a restart.
      const interrupts = step.role === 'server' && 'isRollout' in step && !host.runsUnderSystemd && host.isHealthyVoter;
      // Only one server is asked for the Nodes, and it may be the one that restarts.
      const nodes = members.nodes === null ? {} : { nodes: known(members.nodes) };
      if (!maintenance) return { onHost, ...(interrupts && { servers: withoutHost(updateServers(nodes)) }) };
      const servers = updateServers({
        ...nodes,
        ...recorded({ ...maintenance, active: stateBeforeRestart(facts, host) }),
        ...(step.version !== undefined && node({ version: step.version })),
      });
      return { onHost, servers: step.role === 'server' ? withoutHost(servers) : servers };
    }
    case 'record-maintenance':
      return { servers: updateServers(recorded(step.record)) };
    case 'end-maintenance':
      return { servers: updateServers(recorded(undefined)) };
    case 'await-deadline':
      return { time: step.deadline };
    case 'carry-volumes':
      return { onHost: { storage: { holder: step.role, isSeparate: true, phase: null } } };
    case 'set-datastore-aside':
      return { onHost: { datastore: known('none'), tombstone: known(false) } };
    case 'stop-service': {
      if (step.isIdle) return { onHost: service(step.role, { state: 'stopped' }) };
      const servers = updateServers(host.node === null ? {} : node({ ready: false }));
      return {
        onHost: { ...service(step.role, { state: 'stopped' }), ...(step.stopsPods && { hasPods: false }) },
        servers: step.role === 'server' ? withoutHost(servers) : servers,
      };
    }
    case 'start-service': {
      const started = {
        ...service(step.role, { state: 'running', guarded: true }),
        trustedCa: undefined,
        serverCa: undefined,
      };
      if (step.role === 'agent')
        return {
          onHost: { ...started, ...recreated('agent', current?.joinUrl ?? '') },
          servers: updateServers(node({ ready: true })),
        };
      if (isOnlyRecoveredServer(facts, host))
        return { onHost: started, servers: new Map([[host.name, afterReset(facts, joined(false))]]) };
      const datastore = known<DatastoreObservation>(host.isOnSqlite && !isPrepared ? 'sqlite' : 'etcd');
      const joins = { members: known([...members.all, joined(true)]), ...node({ hasServerMetadata: true }) };
      return {
        onHost: { ...started, datastore, tombstone: known(false) },
        servers:
          own !== null
            ? serving(members.all)
            : host.isOnSqlite
              ? serving(isPrepared ? [joined(false)] : [])
              : updateServers(joins),
      };
    }
    case 'await-voter': {
      const all = members.all.map((member) => (member === own ? { ...member, learner: false } : member));
      return { onHost: { datastore: known('etcd') }, servers: serving(own === null ? [...all, joined(false)] : all) };
    }
    case 'await-ready':
      return {
        onHost: service(step.role, { state: 'running', isCrashLooping: false }),
        servers: step.role === 'server' ? serving(members.all) : updateServers(node({ ready: true })),
      };
    case 'remove-member':
      return { servers: updateServers(node({ removalRequested: true, previouslyRemoved: false })) };
    case 'cancel-removal':
      return { servers: updateServers(node({ removalRequested: false })) };
    case 'confirm-removed': {
      const remaining = known(members.all.filter((member) => member !== own));
      return {
        // A removed server writes a tombstone and exits. The guards then prevent a restart.
        onHost:
          current?.roleFile === 'server' ? {} : { ...service('server', { state: 'held' }), tombstone: known(true) },
        servers: withoutHost(
          updateServers({
            members: remaining,
            ...node({ ready: false, removalRequested: false, previouslyRemoved: true }),
          }),
        ),
      };
    }
    case 'drain':
      return {
        servers: updateServers(
          node(
            host.node?.unschedulable && !step.takesCordon
              ? {}
              : { unschedulable: true, cordonedBy: 'this run', takenOut: undefined },
          ),
        ),
      };
    case 'record-node':
      return { servers: updateServers(node({ beforeRestart: step.before })) };
    case 'take-out': {
      const takenOut = { since: null, keepsCordon: host.node?.unschedulable === true && !host.isCordonedByUs };
      return host.isTakenOut
        ? {}
        : { servers: updateServers(node({ unschedulable: true, cordonedBy: null, takenOut })) };
    }
    case 'take-back': {
      const cordonedBy = host.node?.takenOut?.keepsCordon ? null : 'this run';
      return { servers: updateServers(node({ cordonedBy, takenOut: undefined })) };
    }
    case 'uncordon':
      return { servers: updateServers(node({ unschedulable: false, cordonedBy: null })) };
    case 'await-workloads':
      return host.node === null || step.takenOut === 'this'
        ? {}
        : { servers: updateServers(node({ hasBaseline: false, beforeRestart: undefined })) };
    case 'clean-node': {
      const metadata = step.of === 'server' && { hasServerMetadata: false, isVoter: null };
      return { servers: updateServers(node({ removalRequested: false, previouslyRemoved: false, ...metadata })) };
    }
    case 'delete-node':
      return {
        servers: updateServers({
          nodes: known(new Map([...(members.nodes ?? [])].filter(([name]) => name !== nodeName))),
        }),
      };
    case 'back-up-datastore':
    case 'undo-reset':
    case 'snapshot':
    case 'settle':
      return {};
    default:
      return assertNever(step);
  }
}

function isOnlyRecoveredServer({ state: { intent }, members, hosts }: Facts, host: HostFacts): boolean {
  if (intent.recovery?.abandons !== false || intent.host !== host.name || members.identity !== null) return false;
  return !hosts.some((other) => other !== host && other.hasEtcdDatastore && members.recoveries.isCurrent(other.name));
}

/** The Nodes in a datastore cannot be read beforehand, so every host is assumed to have one. */
function afterReset({ hosts, members }: Facts, member: Member): ServerObservation {
  return {
    identity: known(members.recoveries.lastReset?.identity ?? ''),
    members: known([member]),
    ready: known(true),
    nodes: known(new Map(hosts.map(({ host }) => [host.nodeName ?? host.name, PLAIN_NODE]))),
    record: known(null),
  };
}
