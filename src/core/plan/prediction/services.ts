import type { Role } from '#core/fleet/fleet.js';
import { urlForContainer } from '#core/fleet/tools/collection-settings.js';
import type { Action, Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { ServerObservation } from '#core/state/observed/cluster.js';
import type { DatastoreObservation, ReachedHost, ServiceObservation } from '#core/state/observed/host.js';
import { known, valueOr } from '#core/state/observed/known.js';
import { ownMaintenance, stateBeforeRestart } from '#core/state/restart/maintenance-progress.js';
import { withStaleUrl } from '../apply/container-settings.js';
import {
  type ApiResponses,
  changeApiResponses,
  changeNode,
  newMember,
  nodesWith,
  recordWith,
  responseAfterReset,
  withoutServer,
  withServer,
} from './api.js';

// The predicted effects of the steps that configure, start or stop k3s. `predict-step.ts` has the simpler ones.
//
// For example, a new server passes through three states. `afterPrepareService` leaves it configured and stopped,
// `afterServerStart` makes it a learner, and `afterAwaitVoter` makes it a voter that answers API requests.

/** What a step changes in the observation. A field that is absent stays as it is. */
export interface Effect {
  /** The changed facts of the step's own host. */
  readonly onHost?: Partial<ReachedHost>;
  readonly servers?: ApiResponses;
  /** The time of the next observation, after a step that waits for a deadline. */
  readonly time?: number;
}

type StepOf<A extends Action> = Extract<Step, { readonly action: A }>;

export function afterInstallGuards(host: HostFacts): Effect {
  const services = observedServices(host);
  if (services === null) return { onHost: { hasGuards: true } };
  // Guards are active at once under systemd. A running container must be recreated first.
  const withGuards = (role: Role): ServiceObservation => ({
    ...services[role],
    guarded: services[role].guarded || !host.isUp(role) || host.runsUnderSystemd,
  });
  const guarded = known({ server: withGuards('server'), agent: withGuards('agent') });
  return { onHost: { hasGuards: true, hasEarlierGuards: false, guardDifferences: [], services: guarded } };
}

export function afterWriteJoinUrl(host: HostFacts, step: StepOf<'write-join-url'>): Effect {
  const settings = withStaleUrl(host.host, host.runningRole, { ...host.current, joinUrl: step.url });
  const onHost = { ...settings, tlsSans: undefined };
  // Files that have been rewritten for the server's position need no further comparison with it.
  return { onHost: step.position ? { ...onHost, serverForm: undefined } : onHost };
}

export function afterPrepareService(facts: Facts, host: HostFacts, step: StepOf<'prepare-service'>): Effect {
  if (step.toEtcd) return { onHost: { staleSettings: [] } };
  const peer = facts.hosts.find(({ name }) => name === step.like);
  const taints = host.service(step.role)?.taints ?? peer?.service(step.role)?.taints ?? [];
  return {
    onHost: {
      ...changeService(host, step.role, { state: 'stopped', guarded: true, taints }),
      agentCommands: host.current?.agentCommands ?? peer?.current?.agentCommands,
      hasAgentToken: peer?.current?.hasAgentToken ?? host.current?.hasAgentToken,
      ...newContainerSettings(host, step.role, step.joinUrl),
      tlsSans: undefined,
      serverLeftovers: [],
      serverForm: undefined,
    },
  };
}

export function afterStop(facts: Facts, host: HostFacts, step: StepOf<'stop-service'>): Effect {
  const stopped = changeService(host, step.role, { state: 'stopped' });
  if (step.isIdle) return { onHost: stopped };
  const servers = host.node === null ? facts.state.observed.servers : changeNode(facts, host, { ready: false });
  return {
    onHost: step.stopsPods ? { ...stopped, hasPods: false } : stopped,
    servers: step.role === 'server' ? withoutServer(facts, host, servers) : servers,
  };
}

export function afterAgentStart(facts: Facts, host: HostFacts): Effect {
  return {
    onHost: { ...startedService(host, 'agent'), ...newContainerSettings(host, 'agent') },
    servers: changeNode(facts, host, { ready: true }),
  };
}

export function afterServerStart(facts: Facts, host: HostFacts): Effect {
  const { members } = facts;
  const started = startedService(host, 'server');
  if (isOnlyRecoveredServer(facts, host)) {
    return { onHost: started, servers: new Map([[host.name, responseAfterReset(facts, host)]]) };
  }
  // A SQLite server migrates to etcd if it starts after `prepare-service`.
  const staysOnSqlite = host.isOnSqlite && !host.did('prepare-service', 'start-service');
  const datastore = known<DatastoreObservation>(staysOnSqlite ? 'sqlite' : 'etcd');
  const onHost = { ...started, datastore, tombstone: known(false) };
  if (members.memberOf(host.host) !== null) return { onHost, servers: withServer(facts, host, members.all) };
  if (staysOnSqlite) return { onHost, servers: withServer(facts, host, []) };
  if (host.isOnSqlite) return { onHost, servers: withServer(facts, host, [newMember(host, 'voter')]) };
  // Any other server joins as a learner, and does not answer API requests yet.
  const servers = changeApiResponses(facts, {
    members: known([...members.all, newMember(host, 'learner')]),
    nodes: nodesWith(facts, host, { hasServerMetadata: true }),
  });
  return { onHost, servers };
}

/** The host is the survivor of a recovery, and no other server has joined it yet. */
function isOnlyRecoveredServer({ state, members, hosts }: Facts, host: HostFacts): boolean {
  const { intent } = state;
  if (intent.recovery?.abandons !== false || intent.host !== host.name || members.isApiUp) return false;
  return !hosts.some((other) => other !== host && other.hasEtcdDatastore && members.recoveries.isCurrent(other.name));
}

export function afterRestart(facts: Facts, host: HostFacts, step: StepOf<'restart-service' | 'run-command'>): Effect {
  const { members, state } = facts;
  // Any new value of `instance` shows the planner that k3s is another process.
  const instance = `${host.name} after step ${host.doneSteps.length}`;
  const onHost = {
    ...changeService(host, step.role, { state: host.hasFenceFile ? 'held' : 'running', guarded: true, instance }),
    ...newContainerSettings(host, step.role),
    trustedCa: undefined,
  };
  // Only one server is asked for the Nodes, and it may be the one that restarts, so the others get a copy.
  let change: Partial<ServerObservation> = members.nodes === null ? {} : { nodes: known(members.nodes) };

  if (state.intent.maintenance === undefined && step.version === undefined) {
    // Under systemd, a server's guards become active without a restart, so only a container's rollout stops the API.
    const stopsApi = step.role === 'server' && 'isRollout' in step && !host.runsUnderSystemd && host.isHealthyVoter;
    return stopsApi ? { onHost, servers: withoutServer(facts, host, changeApiResponses(facts, change)) } : { onHost };
  }

  if (step.version !== undefined) change = { nodes: nodesWith(facts, host, { version: step.version }) };
  else if (state.intent.maintenance?.onlyOutdated) change = { nodes: nodesWith(facts, host, { flags: undefined }) };
  // In a restart or an upgrade, the executor records the node in progress as a part of this step.
  const record = ownMaintenance(facts);
  if (record !== null)
    change = { ...change, record: recordWith(facts, { ...record, active: stateBeforeRestart(facts, host) }) };
  const servers = changeApiResponses(facts, change);
  return { onHost, servers: step.role === 'server' ? withoutServer(facts, host, servers) : servers };
}

export function afterAwaitReady(facts: Facts, host: HostFacts, role: Role): Effect {
  const onHost = changeService(host, role, { state: 'running', isCrashLooping: false });
  if (role === 'server') return { onHost, servers: withServer(facts, host, facts.members.all) };
  return { onHost, servers: changeNode(facts, host, { ready: true }) };
}

export function afterAwaitVoter(facts: Facts, host: HostFacts): Effect {
  const own = facts.members.memberOf(host.host);
  const etcdMembers = facts.members.all.map((member) => (member === own ? { ...member, learner: false } : member));
  if (own === null) etcdMembers.push(newMember(host, 'voter'));
  return { onHost: { datastore: known('etcd') }, servers: withServer(facts, host, etcdMembers) };
}

export function afterMemberRemoval(facts: Facts, host: HostFacts): Effect {
  const own = facts.members.memberOf(host.host);
  const responses = changeApiResponses(facts, {
    members: known(facts.members.all.filter((member) => member !== own)),
    nodes: nodesWith(facts, host, { ready: false, removalRequested: false, previouslyRemoved: true }),
  });
  const servers = withoutServer(facts, host, responses);
  if (host.current?.roleFile === 'server') return { servers };
  // A removed server writes a tombstone. If it exits, the guards hold it, because its role file does not allow a
  // server. If it keeps running, the same step stops it.
  return { onHost: { ...changeService(host, 'server', { state: 'held' }), tombstone: known(true) }, servers };
}

function observedServices({ current }: HostFacts): Readonly<Record<Role, ServiceObservation>> | null {
  return current === null ? null : valueOr(current.services, null);
}

function changeService(host: HostFacts, role: Role, change: Partial<ServiceObservation>): Partial<ReachedHost> {
  const services = observedServices(host);
  if (services === null) return {};
  return { services: known({ ...services, [role]: { ...services[role], ...change } }) };
}

function startedService(host: HostFacts, role: Role): Partial<ReachedHost> {
  const running = changeService(host, role, { state: 'running', guarded: true });
  return { ...running, trustedCa: undefined, serverCa: undefined };
}

/** A new container has the declared settings, and the join URL that .env has at that moment. */
function newContainerSettings(
  { host, current }: HostFacts,
  role: Role,
  joinUrl = current?.joinUrl ?? '',
): Partial<ReachedHost> {
  const containerJoinUrl = current?.containerJoinUrl === undefined ? undefined : urlForContainer(host, role, joinUrl);
  return { hasStaleJoinUrl: false, staleSettings: [], ...withStaleUrl(host, role, { joinUrl, containerJoinUrl }) };
}
