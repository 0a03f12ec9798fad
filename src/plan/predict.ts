import { assertNever } from '../errors.js';
import type { Role } from '../fleet/fleet.js';
import { Facts, type HostFacts } from './facts.js';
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
} from './observation.js';
import { SAFETY_RULES } from './rules/membership.js';
import type { ClusterState } from './state.js';
import type { Step } from './step.js';

/** The world as it will be observed after a step, when all goes well. */
export function predict(step: Step, world: ClusterState): ClusterState {
  const { observed } = world;
  const facts = new Facts(world, SAFETY_RULES);
  const host = facts.hosts.find(({ name }) => name === step.host);
  const done = [...observed.done, { action: step.action, host: step.host }];
  if (host === undefined) return { ...world, observed: { ...observed, done } };
  const { onHost, servers = observed.servers } = effectOf(step, host, facts);
  const hosts = new Map(observed.hosts);
  if (host.current !== null) hosts.set(step.host, { ...host.current, ...onHost });
  return { ...world, observed: { ...observed, hosts, servers, done } };
}

/** What will be different after a step: what the host shows, and what the servers of the cluster say. */
interface Effect {
  readonly onHost?: Partial<ReachedHost>;
  readonly servers?: Observation['servers'];
}

function effectOf(step: Step, host: HostFacts, facts: Facts): Effect {
  const { members, state } = facts;
  const { current } = host;
  const nodeName = host.host.nodeName ?? host.name;
  const own = members.memberOf(host.host);
  // A start from SQLite that was prepared for others moves the data to etcd.
  const isPrepared = host.did('prepare-service', 'start-service');

  const service = (role: Role, more: Partial<ServiceObservation>): Partial<ReachedHost> => {
    const services = current === null ? null : valueOr(current.services, null);
    return services === null ? {} : { services: known({ ...services, [role]: { ...services[role], ...more } }) };
  };
  const tell = (more: Partial<ServerObservation>): Observation['servers'] => {
    const right = new Set(members.apiServers.map(({ name }) => name));
    const told = [...state.observed.servers];
    return new Map(told.map(([name, server]) => [name, right.has(name) ? { ...server, ...more } : server]));
  };
  const node = (change: Partial<NodeObservation>): Pick<ServerObservation, 'nodes'> => {
    return { nodes: known(new Map(members.nodes).set(nodeName, { ...(host.node ?? PLAIN_NODE), ...change })) };
  };
  // The only server is the whole cluster: it comes back with what it knew.
  const silent = (from: Observation['servers']): Observation['servers'] =>
    from.size === 1 ? from : new Map([...from].filter(([name]) => name !== host.name));
  /** The host serves the cluster, with this list of members. */
  const serving = (all: readonly Member[]): Observation['servers'] => {
    const said = { members: known(all), ...node({ ready: true, isVoter: true, hasServerMetadata: true }) };
    const [like] = state.observed.servers.values();
    const same = { identity: known(members.identity ?? ''), ready: known(true), record: like?.record ?? known(null) };
    return new Map(tell(said)).set(host.name, { ...same, ...said });
  };
  const joined = (learner: boolean): Member => ({ name: `${nodeName}-new`, nodeName, addresses: [], learner });

  switch (step.action) {
    case 'install-guards': {
      const services = current === null ? null : valueOr(current.services, null);
      if (services === null) return { onHost: { hasGuards: true } };
      // What does not run meets them at its next start, as everything does under systemd.
      const isInForce = (role: Role): boolean => !host.isUp(role) || host.host.runtime === 'native';
      const guarded = (role: Role): ServiceObservation => ({
        ...services[role],
        guarded: services[role].guarded || isInForce(role),
      });
      return { onHost: { hasGuards: true, services: known({ server: guarded('server'), agent: guarded('agent') }) } };
    }
    case 'remove-guards':
      return { onHost: { hasGuards: false, roleFile: null, managedFiles: 'none' } };
    case 'write-role':
      return { onHost: { roleFile: step.role, appliedRole: step.role ?? undefined } };
    case 'write-join-url':
      return { onHost: { joinUrl: step.url } };
    case 'write-identity':
      return { onHost: { cluster: step.identity } };
    case 'prepare-service':
      if (step.toEtcd) return {};
      return { onHost: { ...service(step.role, { state: 'stopped', guarded: true }), joinUrl: step.joinUrl } };
    case 'restart-service':
      return {
        onHost: {
          ...service(step.role, { state: current?.roleFile === 'nobody' ? 'held' : 'running', guarded: true }),
          hasStaleJoinUrl: false,
        },
      };
    case 'set-datastore-aside':
      return { onHost: { datastore: known('none'), tombstone: known(false) } };
    case 'stop-service': {
      const servers = tell(node({ ready: false }));
      return {
        onHost: service(step.role, { state: 'stopped' }),
        servers: step.role === 'server' ? silent(servers) : servers,
      };
    }
    case 'start-service': {
      const started = service(step.role, { state: 'running', guarded: true });
      if (step.role === 'agent')
        return { onHost: { ...started, hasStaleJoinUrl: false }, servers: tell(node({ ready: true })) };
      const datastore = known<DatastoreObservation>(host.isOnSqlite && !isPrepared ? 'sqlite' : 'etcd');
      const joins = { members: known([...members.all, joined(true)]), ...node({ hasServerMetadata: true }) };
      return {
        onHost: { ...started, datastore, tombstone: known(false) },
        servers:
          own !== null
            ? serving(members.all)
            : host.isOnSqlite
              ? serving(isPrepared ? [joined(false)] : [])
              : tell(joins),
      };
    }
    case 'await-voter':
      return {
        servers: serving(members.all.map((member) => (member === own ? { ...member, learner: false } : member))),
      };
    case 'remove-member':
      return { servers: tell(node({ removalRequested: true, previouslyRemoved: false })) };
    case 'cancel-removal':
      return { servers: tell(node({ removalRequested: false })) };
    case 'confirm-removed': {
      const left = known(members.all.filter((member) => member !== own));
      return {
        // k3s learns that it was removed, notes it down and ends; whatever starts it again meets the guards.
        onHost:
          current?.roleFile === 'server' ? {} : { ...service('server', { state: 'held' }), tombstone: known(true) },
        servers: silent(
          tell({ members: left, ...node({ ready: false, removalRequested: false, previouslyRemoved: true }) }),
        ),
      };
    }
    case 'drain':
      return { servers: tell(node(host.node?.unschedulable ? {} : { unschedulable: true, cordonedBy: 'this run' })) };
    case 'uncordon':
      return { servers: tell(node({ unschedulable: false, cordonedBy: null })) };
    case 'clean-node': {
      const traces = step.of === 'server' && { hasServerMetadata: false, isVoter: null };
      return { servers: tell(node({ removalRequested: false, previouslyRemoved: false, ...traces })) };
    }
    case 'delete-node':
      return {
        servers: tell({ nodes: known(new Map([...(members.nodes ?? [])].filter(([name]) => name !== nodeName))) }),
      };
    case 'snapshot':
    case 'settle':
    case 'await-ready':
      return {};
    default:
      return assertNever(step);
  }
}
