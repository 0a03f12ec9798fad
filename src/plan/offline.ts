import { isOverrideListedByPlaybook } from '../fleet/collection-override.js';
import { keepsNodeName } from '../fleet/diff/host-pairs.js';
import { addsLostHost } from '../fleet/diff/lost-hosts.js';
import type { Host, Role } from '../fleet/fleet.js';
import type { Refusal } from '../operations/refusal.js';
import { Facts } from '../state/facts.js';
import { isDeclaredLost } from '../state/lost-hosts.js';
import { quorumOf } from '../state/members.js';
import { assumedNodeName } from '../state/node-names.js';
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
} from '../state/observation.js';
import { type ClusterState, type Desired, type DesiredHost, withoutAddress } from '../state/state.js';
import { correctsDatastore } from './assumed-datastore.js';
import { assumedSettings } from './container-settings.js';
import { renameBlocker } from './rules/host-blockers.js';

/** A placeholder for values that only the servers can provide. Reports never show it. */
const ASSUMED = 'the cluster';

const LOST = { kind: 'unreachable', message: 'The edit declares it lost.' } as const;

const memberNameOf = (host: Host): string => `${assumedNodeName(host)}-assumed`;

/**
 * The state that an offline plan assumes: the base commit was applied, every host is reachable and runs its role with
 * active guards, and every server is a healthy member. The hosts that the edit declares lost are off. For a run that
 * `rollsOut`, it also tells which containers are outdated.
 */
export function assumeBase(desired: Desired, rollsOut = false): Observation {
  const { base, hosts } = desired;
  // Keep the base commit's order, but use the plan's host names.
  const all = new Map(hosts.map(({ before }) => [before?.connection, before]));
  const baseHosts = (base?.hosts ?? []).flatMap((host) => all.get(host.connection) ?? []);
  const servers = baseHosts.filter(({ role }) => role === 'server');
  const isEtcd = base?.datastore !== 'sqlite' || correctsDatastore(desired);
  const lost = new Set(hosts.filter((entry) => isDeclaredLost(desired, entry)).map(({ host }) => host.name));
  // The machine of a deleted host is gone if another host has its address.
  const gone = new Set(hosts.flatMap(({ host, addressTakenBy }) => (addressTakenBy === undefined ? [] : host.name)));
  const isUp = ({ name }: Host): boolean => !lost.has(name) && !gone.has(name);
  // Without a majority, a recovery comes first, and leaves the lost servers out.
  const survivors = servers.filter(({ name }) => !lost.has(name));
  const members = (survivors.length < quorumOf(servers.length) ? survivors : servers).map((host): Member => {
    return { name: memberNameOf(host), nodeName: assumedNodeName(host), addresses: [], learner: false };
  });
  const nodes = new Map(baseHosts.map((host) => [assumedNodeName(host), { ...nodeOf(host.role), ready: isUp(host) }]));
  const response: ServerObservation = {
    identity: known(ASSUMED),
    members: isEtcd ? known(members) : unknown('a SQLite cluster has no etcd members'),
    ready: known(true),
    nodes: known(nodes),
    // A cluster has no apply record until fleet-role is enabled.
    record: known(base?.isEnabled === true ? { commit: ASSUMED, repository: '' } : null),
  };
  return {
    isLive: false,
    hosts: new Map(
      hosts.map((entry) => [
        entry.host.name,
        withoutAddress(entry) ??
          (isUp(entry.host) ? assumeHost(entry, isEtcd, base?.isEnabled === true, rollsOut) : LOST),
      ]),
    ),
    servers: new Map(
      hosts.flatMap(({ host, before }) =>
        before?.role === 'server' && isUp(host) ? [[host.name, response] as const] : [],
      ),
    ),
    activity: new Map(servers.map((host) => [memberNameOf(host), isUp(host) ? 'active' : 'silent'])),
    done: [],
  };
}

/** The refusals of an edit that cannot be planned from the assumed state. */
export function offlineRefusals(state: ClusterState): readonly Refusal[] {
  return [...serverRenameRefusals(state), ...totalLossRefusals(state)];
}

/** An apply does not go by the base commit here, because an unfinished or refused run leaves other servers. */
function totalLossRefusals({ desired: { base, cluster } }: ClusterState): readonly Refusal[] {
  if (!base?.valid) return [];
  const hosts = base.servers;
  if (hosts.length === 0 || !hosts.every((name) => addsLostHost(base, cluster, name))) return [];
  const message = `Every server of ${cluster.name} is declared lost, so none could pass on the cluster's data. Bring one back, or restore a snapshot: see docs/recovery.md#restore-a-snapshot. If the previous commit was never applied, revert it first, in a separate commit.`;
  return [{ code: 'no-majority', message, hosts }];
}

/**
 * The refusals of an edit that takes a node name from a server or gives it to another host; empty for any other edit.
 * The assumed members then match the wrong hosts, so the planner would find faults in a cluster that it has not seen.
 */
function serverRenameRefusals(state: ClusterState): readonly Refusal[] {
  const { hosts, base, cluster } = state.desired;
  const members = new Set(base?.hosts.filter(({ role }) => role === 'server').map(assumedNodeName));
  const renamesMember = ({ host, before }: DesiredHost): boolean =>
    before !== null &&
    !keepsNodeName(before, host) &&
    [before, host].some((each) => members.has(assumedNodeName(each)));
  if (cluster.isEnabled !== true || !hosts.some(renamesMember)) return [];
  const facts = new Facts(state);
  return facts.hosts.flatMap((host) => renameBlocker(facts, host) ?? []);
}

function nodeOf(role: Role): NodeObservation {
  return role === 'server' ? { ...PLAIN_NODE, isVoter: true, hasServerMetadata: true } : PLAIN_NODE;
}

function assumeHost(
  { host, before }: DesiredHost,
  isEtcd: boolean,
  isManaged: boolean,
  rollsOut: boolean,
): ReachedHost {
  const runningRole = before?.role ?? null;
  const container = rollsOut && before?.runtime === 'compose' ? before : null;
  const lacksGuards =
    container !== null && !isOverrideListedByPlaybook(container) && (!isManaged || host.declaresOverride);
  const joinUrl = before?.joinUrlFile ?? before?.joinUrl ?? '';
  const service = (role: Role): ServiceObservation => ({
    // An added host is assumed to be provisioned but stopped.
    state: runningRole === role ? 'running' : runningRole === null && role === host.role ? 'stopped' : 'absent',
    name: role === 'server' ? 'k3s' : 'k3s-agent',
    guarded: !(lacksGuards && role === runningRole),
    restarts: 0,
    instance: '',
  });
  return {
    kind: 'reached',
    services: known({ server: service('server'), agent: service('agent') }),
    roleFile: runningRole,
    hasGuards: isManaged,
    managedFiles: isManaged ? 'own' : 'none',
    // The collection installs the server configuration on eligible hosts in advance.
    needsServerPeer: host.runtime === 'native' && runningRole === 'agent' && before?.eligible !== true,
    ...(container === null ? { joinUrl } : assumedSettings(host, container, joinUrl)),
    clusterId: runningRole === 'server' ? ASSUMED : null,
    nodeName: null,
    datastore: known(runningRole !== 'server' ? 'none' : isEtcd ? 'etcd' : 'sqlite'),
    tombstone: known(false),
    token: known(true),
    dataDir: host.dataDir,
    obstacle: null,
  };
}
