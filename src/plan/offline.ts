import type { Host, Role } from '../fleet/fleet.js';
import {
  known,
  type Member,
  type NodeObservation,
  type Observation,
  PLAIN_NODE,
  type ReachedHost,
  type ServerObservation,
  type ServiceObservation,
  unknown,
} from './observation.js';
import type { Desired, DesiredHost } from './state.js';

/** Which cluster it is, only its servers know: an unobserved plan shows it nowhere. */
const ASSUMED = 'the cluster';

/**
 * What a plan assumes that contacts nobody: the fleet is as the base declares it and well. Every host is reached, the
 * service of its role runs with the guards in force, every declared server is a member, and the base was applied.
 */
export function assumeBase({ base, hosts }: Desired): Observation {
  // In the order of the base, under the names that the plan has for them.
  const all = hosts.flatMap(({ before }) => before ?? []);
  const then = (base?.hosts ?? []).flatMap(
    (host) => all.find(({ connection }) => connection === host.connection) ?? [],
  );
  const servers = then.filter(({ role }) => role === 'server');
  const isEtcd = base?.datastore !== 'sqlite';
  const members = servers.map((host): Member => {
    return { name: `${assumedNodeName(host)}-assumed`, nodeName: assumedNodeName(host), addresses: [], learner: false };
  });
  const nodes = new Map(then.map((host) => [assumedNodeName(host), nodeOf(host.role)]));
  const said: ServerObservation = {
    identity: known(ASSUMED),
    members: isEtcd ? known(members) : unknown('one server on SQLite has no members'),
    ready: known(true),
    nodes: known(nodes),
    // Without the controller nothing was applied yet.
    record: known(base?.controller === true ? { commit: ASSUMED, repository: '' } : null),
  };
  return {
    observed: false,
    hosts: new Map(hosts.map((entry) => [entry.host.name, assumeHost(entry, isEtcd, base?.controller === true)])),
    servers: new Map(
      hosts.flatMap(({ host, before }) => (before?.role === 'server' ? [[host.name, said] as const] : [])),
    ),
    done: [],
  };
}

/** The node name of a host that nobody asked for it. */
export function assumedNodeName(host: Host): string {
  return host.nodeName ?? host.name;
}

function nodeOf(role: Role): NodeObservation {
  return role === 'server' ? { ...PLAIN_NODE, isVoter: true, hasServerMetadata: true } : PLAIN_NODE;
}

function assumeHost({ host, before }: DesiredHost, isEtcd: boolean, isManaged: boolean): ReachedHost {
  const runs = before?.role ?? null;
  const service = (role: Role): ServiceObservation => ({
    // An added host has what its provisioning gave it, and stands still.
    state: runs === role ? 'running' : runs === null && role === host.role ? 'stopped' : 'absent',
    name: role === 'server' ? 'k3s' : 'k3s-agent',
    guarded: true,
    restarts: 0,
    instance: '',
  });
  return {
    kind: 'reached',
    services: known({ server: service('server'), agent: service('agent') }),
    roleFile: runs,
    hasGuards: isManaged,
    managedFiles: isManaged ? 'own' : 'none',
    // The collection installs the server configuration on eligible hosts in advance.
    needsServerPeer: host.runtime === 'native' && runs === 'agent' && host.eligible !== true,
    joinUrl: before?.joinUrlFile ?? before?.joinUrl ?? '',
    cluster: runs === 'server' ? ASSUMED : null,
    nodeName: null,
    datastore: known(runs !== 'server' ? 'none' : isEtcd ? 'etcd' : 'sqlite'),
    tombstone: known(false),
    token: known(true),
    dataDir: host.dataDir,
    obstacle: null,
  };
}
