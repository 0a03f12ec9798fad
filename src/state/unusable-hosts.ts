import { isDeclaredLost } from './lost-hosts.js';
import type { Members } from './members.js';
import { MAX_NAME_LENGTH } from './node-names.js';
import { type NodeMapping, type ReachedHost, type Unreachable, valueOr } from './observation.js';
import type { ClusterState, DesiredHost } from './state.js';

// A server that the operator has given up may still answer SSH: its disk has turned read-only, its Docker engine no
// longer starts, or another machine has its address. Such a host is planned as an unreachable one, so that it blocks
// nothing and gets no step but its fence. As soon as it can be changed again, it is an ordinary host.
//
// For example, n3 is declared lost, and the agent n5 now has its address. The login to n3 finds a working agent. Taken
// at face value, that would be a name conflict, which blocks the whole cluster.

/** The cluster as it is found in a state. */
interface Found {
  readonly members: Members;
  readonly mapping: NodeMapping;
}

/** Replaces the observations of the hosts that have been given up and cannot be worked with. */
export function withoutUnusableHosts(state: ClusterState, find: (state: ClusterState) => Found): ClusterState {
  const { desired, observed, intent } = state;
  // A recovery has to fence every host that answers.
  if (intent.recovery !== undefined) return state;
  const records = [...observed.servers.values()].map(({ record }) => valueOr(record, null));
  const deferred = new Set(records.flatMap((record) => record?.pending?.deferred ?? []));
  const suspects = desired.hosts.flatMap((entry) => {
    const machine = observed.hosts.get(entry.host.name);
    const { name } = entry.host;
    // A drift check has no edit, and knows an unfinished replacement only by the list. An old name may be a server again.
    const isListed = desired.cluster.lostHosts?.includes(name) && entry.host.role !== 'server';
    const mayBeGivenUp =
      isDeclaredLost(desired, entry) || isListed || deferred.has(name) || entry.listedAt !== undefined;
    return machine?.kind === 'reached' && mayBeGivenUp ? { entry, machine } : [];
  });
  if (suspects.length === 0) return state;
  // What such a machine says about itself may be wrong, so each host is tied to its Node without asking it.
  const unasked = new Map(suspects.map(({ entry }) => [entry.host.name, UNASKED]));
  const found = find(withUnreachable(state, unasked));
  const unusable = suspects.flatMap(({ entry, machine }) => {
    const observation = judge({ state, ...found, entry, machine });
    return observation === null ? [] : [[entry.host.name, observation] as const];
  });
  return unusable.length === 0 ? state : withUnreachable(state, new Map(unusable));
}

const UNASKED: Unreachable = { kind: 'unreachable', message: '' };

/** Replaces the observations of these hosts, and forgets what they answered as servers. */
export function withUnreachable(state: ClusterState, replaced: ReadonlyMap<string, Unreachable>): ClusterState {
  const { observed } = state;
  const hosts = new Map([...observed.hosts, ...replaced]);
  const servers = new Map([...observed.servers].filter(([name]) => !replaced.has(name)));
  return { ...state, observed: { ...observed, hosts, servers } };
}

interface Suspect extends Found {
  readonly state: ClusterState;
  readonly entry: DesiredHost;
  /** What answered at the host's address. */
  readonly machine: ReachedHost;
}

/** Null if the observation stands. */
function judge(suspect: Suspect): Unreachable | null {
  const { state, entry, machine } = suspect;
  const { name } = entry.host;
  // A machine that left the inventory earlier may have another use by now. That must not block the cluster either.
  const isFormerHost = entry.listedAt !== undefined;
  if (!isFormerHost && !isFailedServer(suspect)) return null;
  if (!isFormerHost && isOtherMachine(suspect)) {
    const message = `The machine at the address of ${name} reports the node name ${machine.nodeName?.slice(0, MAX_NAME_LENGTH)}.`;
    return { kind: 'unreachable', answersSsh: true, message };
  }
  const message = whyUnusable(name, machine, state.observed.stepFailures?.get(name));
  // A server that serves a second cluster must stay visible.
  if (message === null || state.observed.servers.get(name)?.identity.kind === 'known') return null;
  return { kind: 'unreachable', answersSsh: true, message, inspected: machine };
}

/** The host's member is silent and declared lost, or has been removed while the host was still set up as a server. */
function isFailedServer({ state, members, mapping, entry }: Suspect): boolean {
  if (members.nodes === null || members.untrustedReason !== null) return false;
  const nodeName = mapping.names.get(entry.host.name) ?? null;
  const member = members.memberOf({ ...entry.host, nodeName });
  const isDeclared = isDeclaredLost(state.desired, entry);
  if (member !== null) return isDeclared && state.observed.activity?.get(member.name) === 'silent';
  if (nodeName === null && !members.areAllMatched) return false;
  const node = members.nodes.get(nodeName ?? '');
  // The run that removes the host from the cluster has deleted its Node by the time of its last observation.
  return node === undefined ? entry.leaving && (!isDeclared || entry.host.role === 'server') : node.hasServerMetadata;
}

function isOtherMachine({ state, members, mapping, entry, machine }: Suspect): boolean {
  const [nodeName, reported] = [mapping.names.get(entry.host.name) ?? null, machine.nodeName];
  if (nodeName === null || reported === null || reported === nodeName) return false;
  const hasMember = members.memberOf({ ...entry.host, nodeName }) !== null;
  if (hasMember || [...mapping.names.values()].includes(reported)) return true;
  // Once the member is gone, the host may return under a new name. It then has fleet-role's files, or was reinstalled
  // as an agent and has registered.
  if (machine.clusterId === members.identity || machine.roleFile === 'nobody') return false;
  return isDeclaredLost(state.desired, entry) || !members.nodes?.has(reported);
}

/** In whole sentences; null if the host can be inspected and changed. */
function whyUnusable(name: string, machine: ReachedHost, stepFailure: string | undefined): string | null {
  if (machine.engine !== undefined) return `The Docker engine on ${name} is ${machine.engine.state}.`;
  const unread = [machine.services, machine.datastore, machine.tombstone].find(({ kind }) => kind === 'unknown');
  if (unread?.kind === 'unknown') return `${name} could not be inspected: ${unread.why.replace(/\.$/, '')}.`;
  const obstacle = machine.obstacle ?? stepFailure;
  return obstacle === undefined ? null : `${name} cannot be changed. ${obstacle}`;
}
