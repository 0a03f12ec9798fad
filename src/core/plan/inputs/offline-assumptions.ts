import type { Host, Role } from '#core/fleet/fleet.js';
import { isOverrideListedByPlaybook } from '#core/fleet/tools/collection-override.js';
import { type Desired, type DesiredHost, observationIfAddressTaken } from '#core/state/desired.js';
import { quorumOf } from '#core/state/etcd/members.js';
import { isDeclaredLost } from '#core/state/lost-hosts/declared-lost.js';
import { assumedNodeName } from '#core/state/node-names/host-to-node-mapping.js';
import { type Member, type NodeObservation, PLAIN_NODE, type ServerObservation } from '#core/state/observed/cluster.js';
import type { ReachedHost, ServiceObservation, Unreachable } from '#core/state/observed/host.js';
import { known, unknown } from '#core/state/observed/known.js';
import type { LastAppliedRecord } from '#core/state/observed/last-applied-record.js';
import type { Observation } from '#core/state/observed/observation.js';
import { listMarked, type NodeMark, type NodeRecord, type RecordedState } from '#core/state/state-record.js';
import { assumedSettings } from '../apply/container-settings.js';
import { correctsDatastore } from '../etcd/assumed-datastore.js';

// An offline plan contacts no host, so it plans from an assumed observation: the base commit was applied, every host is
// reachable and runs its role with active guards, and every server is a healthy member. The hosts that the edit
// declares lost are off. A state record adds the k3s releases, and what a restart, an upgrade or a drain has left.

/** A placeholder for values that only the servers can provide. Reports never show it. */
const ASSUMED = 'the cluster';

const LOST = { kind: 'unreachable', message: 'The edit declares it lost.' } as const;
const CRASHING = { state: 'starting', isCrashLooping: true } as const;
const STOPPED = { state: 'stopped' } as const;

const memberNameOf = (host: Host): string => `${assumedNodeName(host)}-assumed`;

/** For a run that `rollsOut`, the observation also tells which containers are outdated. */
export function assumeBase(desired: Desired, rollsOut = false, recorded?: RecordedState): Observation {
  const { base, hosts } = desired;
  // The hosts keep the base commit's order, but have the names that the plan uses.
  const byConnection = new Map(hosts.map(({ before }) => [before?.connection, before]));
  const baseHosts = (base?.hosts ?? []).flatMap((host) => byConnection.get(host.connection) ?? []);
  const baseServers = baseHosts.filter(({ role }) => role === 'server');

  const lost = new Set(hosts.filter((entry) => isDeclaredLost(desired, entry)).map(({ host }) => host.name));
  // The machine of a deleted host is gone if another host has its address.
  const gone = new Set(hosts.filter((entry) => entry.addressTakenBy !== undefined).map(({ host }) => host.name));
  const recordOf = ({ name }: Host): NodeRecord => recorded?.nodes.get(name) ?? { marks: [] };
  const hasFault = (host: Host, mark: NodeMark): boolean =>
    recorded?.keepsFaults === true && recordOf(host).marks.includes(mark);
  // A server that is blocked counts as away, because it may have lost its datastore.
  const isAway = (host: Host): boolean =>
    hasFault(host, 'unreachable') || (hasFault(host, 'blocked') && baseServers.some(({ name }) => name === host.name));
  const isUp = (host: Host): boolean => !lost.has(host.name) && !gone.has(host.name) && !isAway(host);
  const works = (host: Host): boolean => isUp(host) && !recordOf(host).marks.includes('down');

  const isEtcd = base?.datastore !== 'sqlite' || correctsDatastore(desired);
  const isManaged = base?.isEnabled === true;
  const nodes = baseHosts.map(
    (host) => [assumedNodeName(host), assumeNode(host.role, works(host), recordOf(host))] as const,
  );
  const response: ServerObservation = {
    identity: known(ASSUMED),
    members: isEtcd ? known(assumeMembers(baseServers, lost)) : unknown('a SQLite cluster has no etcd members'),
    ready: known(true),
    nodes: known(new Map(nodes)),
    // A cluster has no apply record until fleet-role is enabled.
    record: known(isManaged ? assumeApplyRecord(baseHosts, isEtcd, recorded) : null),
  };

  const observe = (entry: DesiredHost): ReachedHost | Unreachable => {
    if (!isUp(entry.host)) return observationIfAddressTaken(entry) ?? LOST;
    const obstacle = hasFault(entry.host, 'blocked') ? ASSUMED : null;
    const assumed = assumeHost(entry, { isEtcd, isManaged, rollsOut }, recordOf(entry.host));
    return { ...assumed, obstacle, hasAgentToken: recorded?.hasAgentToken };
  };
  const responding = hosts.filter(({ host, before }) => before?.role === 'server' && works(host));
  return {
    isLive: false,
    time: recorded?.readAt ?? 0,
    hosts: new Map(hosts.map((entry) => [entry.host.name, observe(entry)])),
    servers: new Map(responding.map(({ host }) => [host.name, response])),
    activity: new Map(baseServers.map((host) => [memberNameOf(host), works(host) ? 'active' : 'silent'])),
    done: [],
  };
}

function assumeMembers(servers: readonly Host[], lost: ReadonlySet<string>): readonly Member[] {
  // If a majority is lost, a recovery has to precede the apply, and it leaves the lost servers out.
  const survivors = servers.filter(({ name }) => !lost.has(name));
  const members = survivors.length < quorumOf(servers.length) ? survivors : servers;
  return members.map((host) => ({
    name: memberNameOf(host),
    nodeName: assumedNodeName(host),
    addresses: [],
    learner: false,
  }));
}

function assumeApplyRecord(hosts: readonly Host[], isEtcd: boolean, recorded?: RecordedState): LastAppliedRecord {
  const { halted, maintenance, wayBack } = recorded ?? {};
  const [holder] = listMarked(recorded, 'backup');
  const [current] = listMarked(recorded, 'active');
  const host = hosts.find(({ name }) => name === current);
  const member = host?.role === 'server' && isEtcd ? memberNameOf(host) : null;
  // The node in progress may have restarted already. Assuming that it has not keeps it among those that the plan names.
  const awaitsWorkloads = listMarked(recorded, 'awaits-workloads').length > 0;
  const instance = awaitsWorkloads ? ASSUMED : '';
  const attempt = { instance, member, guarded: true, deadline: null, failed: !awaitsWorkloads, awaitsWorkloads };
  return {
    commit: ASSUMED,
    repository: '',
    haltedUpgrade: halted,
    wayBack: wayBack && { ...wayBack, backup: holder === undefined ? null : `${holder}:/…` },
    maintenance: maintenance && {
      ...maintenance,
      host: listMarked(recorded, 'named')[0] ?? null,
      clusters: [],
      snapshot: null,
      pending: listMarked(recorded, 'pending'),
      finished: listMarked(recorded, 'finished'),
      active: current === undefined ? null : { ...attempt, host: current },
    },
  };
}

function assumeNode(role: Role, ready: boolean, { release, tried, marks }: NodeRecord): NodeObservation {
  const [isCordoned, isTakenOut] = [marks.includes('cordoned'), marks.includes('taken-out')];
  const node: NodeObservation = {
    ...PLAIN_NODE,
    ready,
    version: release ?? null,
    unschedulable: isCordoned || isTakenOut,
    cordonedBy: isCordoned ? ASSUMED : null,
    takenOut: isTakenOut ? { since: null, keepsCordon: false } : undefined,
    beforeRestart: tried === undefined ? undefined : { version: release, target: tried },
  };
  return role === 'server' ? { ...node, isVoter: true, hasServerMetadata: true } : node;
}

interface Assumptions {
  readonly isEtcd: boolean;
  /** fleet-role is enabled at the base commit, so its files are on the hosts. */
  readonly isManaged: boolean;
  readonly rollsOut: boolean;
}

function assumeHost(
  { host, before }: DesiredHost,
  { isEtcd, isManaged, rollsOut }: Assumptions,
  { installed, marks }: NodeRecord,
): ReachedHost {
  const runningRole = before?.role ?? null;
  const joinUrl = before?.joinUrlFile ?? before?.joinUrl ?? '';
  // Only a rollout acts on an outdated container, so any other plan assumes that it is current.
  const container = rollsOut && before?.runtime === 'compose' ? before : null;
  // A container has its guards if the playbook created it with them. In a managed cluster, an earlier apply is assumed
  // to have activated them, unless the inventory itself lists the Compose override that adds them.
  const lacksGuards =
    container !== null && !isOverrideListedByPlaybook(container) && (!isManaged || host.declaresOverride);
  const service = (role: Role): ServiceObservation => ({
    state: assumeServiceState(role, runningRole, host.role),
    name: role === 'server' ? 'k3s' : 'k3s-agent',
    guarded: !(lacksGuards && role === runningRole),
    restarts: 0,
    instance: '',
    ...(role === runningRole && marks.includes('down') && (marks.includes('crashing') ? CRASHING : STOPPED)),
  });
  const settings = container === null ? { joinUrl } : assumedSettings(host, container, joinUrl);
  const serverDatastore = isEtcd ? 'etcd' : 'sqlite';
  return {
    kind: 'reached',
    services: known({ server: service('server'), agent: service('agent') }),
    roleFile: runningRole,
    hasGuards: isManaged,
    managedFiles: isManaged ? 'own' : 'none',
    // The collection installs the server configuration on eligible hosts in advance.
    needsServerPeer: host.runtime === 'native' && runningRole === 'agent' && before?.eligible !== true,
    ...settings,
    clusterId: runningRole === 'server' ? ASSUMED : null,
    nodeName: null,
    datastore: known(runningRole === 'server' ? serverDatastore : 'none'),
    tombstone: known(false),
    token: known(true),
    dataDir: host.dataDir,
    obstacle: null,
    logsNoMembership: marks.includes('stale-member'),
    installedRelease: marks.includes('crashing') ? installed : undefined,
  };
}

function assumeServiceState(role: Role, runningRole: Role | null, declaredRole: Role): ServiceObservation['state'] {
  if (role === runningRole) return 'running';
  // An added host is assumed to be provisioned for its declared role, but stopped.
  return runningRole === null && role === declaredRole ? 'stopped' : 'absent';
}
