import { shortenLine } from '#core/text/shorten.js';
import type { ClusterState } from '../cluster-state.js';
import type { DesiredHost } from '../desired.js';
import type { Members } from '../etcd/members.js';
import { withNodeNames } from '../node-names/host-to-node-mapping.js';
import type { ReachedHost, Unreachable } from '../observed/host.js';
import { valueOr } from '../observed/known.js';
import type { NodeMapping } from '../observed/observation.js';
import { isDeclaredLost, isLostAndSilent } from './declared-lost.js';

// A server that the operator has given up may still answer SSH: its disk has turned read-only, its Docker engine no
// longer starts, or another machine has its address. Such a host is planned as an unreachable one, so that it blocks
// nothing and gets no step but its fence. As soon as it can be changed again, it is an ordinary host.
//
// For example, n3 is declared lost, and the agent n5 now has its address. The login to n3 finds a working agent. Taken
// at face value, that would be a name conflict, which blocks the whole cluster.

/** The managed cluster, and which node each host is. */
interface ResolvedCluster {
  readonly state: ClusterState;
  readonly members: Members;
  readonly mapping: NodeMapping;
}

/** A host that may have been given up, but answers. In `state`, every such host counts as unreachable. */
interface Candidate extends ResolvedCluster {
  readonly entry: DesiredHost;
  /** What answered at the host's address. */
  readonly machine: ReachedHost;
}

const NOT_ASKED: Unreachable = { kind: 'unreachable', message: '' };

/** Replaces the observations of the hosts that have been given up and cannot be worked with. */
export function withoutUnusableHosts(
  state: ClusterState,
  resolve: (state: ClusterState) => ResolvedCluster,
): ClusterState {
  // A recovery has to fence every host that answers.
  if (state.intent.recovery !== undefined) return state;
  const answering = listAnsweringLostHosts(state);
  if (answering.length === 0) return state;

  // What such a machine says about itself may be wrong, so each host is mapped to its Node without asking it.
  const notAsked = new Map(answering.map(({ entry }) => [entry.host.name, NOT_ASKED]));
  const withoutAnswers = withUnreachable(state, notAsked);
  let resolved = resolve(withoutAnswers);

  const unnamed = [...notAsked.keys()].filter((name) => !hasNode(resolved, name));
  const reportedNames =
    unnamed.length === 0 ? new Map<string, string>() : findNamesOfFormerServers(resolve(state), unnamed);
  if (reportedNames.size > 0) resolved = resolve(withDeclaredNames(withoutAnswers, reportedNames));

  const unusable = new Map<string, Unreachable>();
  for (const { entry, machine } of answering) {
    const observation = findSubstituteObservation({ ...resolved, entry, machine });
    if (observation !== null) unusable.set(entry.host.name, observation);
  }
  if (unusable.size === 0) return state;
  const keptNames = new Map([...reportedNames].filter(([name]) => unusable.has(name)));
  return withDeclaredNames(withUnreachable(state, unusable), keptNames);
}

function hasNode({ members, mapping }: ResolvedCluster, host: string): boolean {
  const name = mapping.names.get(host) ?? '';
  return members.nodes?.has(name) === true || members.all.some(({ nodeName }) => nodeName === name);
}

/**
 * On a mesh VPN, neither the inventory name nor the address of a host need match its Node. If another server is dead
 * too, only its own report then shows that a replaced server has no member. That report counts if it passes the usual
 * checks and names the Node of a server that has left etcd, so it can never lead to the removal of a member.
 */
function findNamesOfFormerServers(
  { members, mapping }: ResolvedCluster,
  hosts: readonly string[],
): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  for (const host of hosts) {
    const name = mapping.names.get(host);
    const isMember = members.all.some(({ nodeName }) => nodeName === name);
    if (name && !isMember && members.nodes?.get(name)?.hasServerMetadata) names.set(host, name);
  }
  return names;
}

/** The state as if the inventory declared these node names, which then hold although their hosts are not asked. */
function withDeclaredNames(state: ClusterState, names: ReadonlyMap<string, string>): ClusterState {
  if (names.size === 0) return state;
  const declared = state.desired.hosts.map(({ host }) => [host.name, host.nodeName] as const);
  return withNodeNames(state, new Map([...declared, ...names]));
}

/** The hosts that were reached, although this run or an earlier one may have given them up. */
function listAnsweringLostHosts({ desired, observed }: ClusterState): readonly Pick<Candidate, 'entry' | 'machine'>[] {
  const records = [...observed.servers.values()].map(({ record }) => valueOr(record, null));
  const deferred = new Set(records.flatMap((record) => record?.pending?.deferred ?? []));
  return desired.hosts.flatMap((entry) => {
    const { name, role } = entry.host;
    // A drift check has no edit, so only `fleet_role_lost_hosts` itself shows it an unfinished replacement. A declared
    // server in that list was lost in an earlier outage, and is back.
    const isListedAsLost = desired.cluster.lostHosts?.includes(name) && role !== 'server';
    const mayBeGivenUp =
      isDeclaredLost(desired, entry) || isListedAsLost || deferred.has(name) || entry.listedAt !== undefined;
    const machine = observed.hosts.get(name);
    return machine?.kind === 'reached' && mayBeGivenUp ? { entry, machine } : [];
  });
}

/** Replaces the observations of these hosts, and forgets what they answered as servers. */
export function withUnreachable(state: ClusterState, replaced: ReadonlyMap<string, Unreachable>): ClusterState {
  const { observed } = state;
  const hosts = new Map([...observed.hosts, ...replaced]);
  const servers = new Map([...observed.servers].filter(([name]) => !replaced.has(name)));
  return { ...state, observed: { ...observed, hosts, servers } };
}

/** Null if the real observation stands. */
function findSubstituteObservation(candidate: Candidate): Unreachable | null {
  const { state, entry, machine } = candidate;
  const { name } = entry.host;
  // A machine that left the inventory earlier may have another use by now. That must not block the cluster either.
  const isFormerHost = entry.listedAt !== undefined;
  if (!isFormerHost && !isFailedServer(candidate)) return null;
  if (!isFormerHost && isOtherMachine(candidate)) {
    const reported = shortenLine(machine.nodeName ?? '');
    const message = `The machine at the address of ${name} reports the node name ${reported}.`;
    return { kind: 'unreachable', answersSsh: true, message };
  }
  const message = whyUnusable(name, machine, state.observed.stepFailures?.get(name));
  if (message === null) return null;
  return { kind: 'unreachable', answersSsh: true, message, inspected: machine };
}

/**
 * The host's member is silent and declared lost, or has been removed while the host was still set up as a server.
 * `wasGivenUp` asks nearly the same, but of the finished `Facts`, which are built from this answer.
 */
function isFailedServer({ state, members, mapping, entry, machine }: Candidate): boolean {
  if (members.nodes === null || members.untrustedReason !== null) return false;
  const nodeName = mapping.names.get(entry.host.name) ?? null;
  const member = members.memberOf({ ...entry.host, nodeName });
  if (member !== null) return isLostAndSilent(state, entry, member);
  // Any unmatched member may belong to a host whose node name is unknown.
  if (nodeName === null && !members.areAllMatched) return false;
  const node = members.nodes.get(nodeName ?? '');
  if (node !== undefined) return node.hasServerMetadata;
  // The run that removes the host from the cluster has deleted its Node by the time of its last observation.
  // No commit is recorded while a rollout is pending, so the base may date from before the host's promotion.
  const isSetUpAsAgent = (machine.roleFile ?? 'agent') === 'agent';
  const isLostAgent = isDeclaredLost(state.desired, entry) && entry.host.role !== 'server' && isSetUpAsAgent;
  return entry.leaving && !isLostAgent;
}

/** Whether the machine that answers at the host's address is not that host. */
function isOtherMachine({ state, members, mapping, entry, machine }: Candidate): boolean {
  const nodeName = mapping.names.get(entry.host.name) ?? null;
  const reported = machine.nodeName;
  if (nodeName === null || reported === null || reported === nodeName) return false;
  const hasMember = members.memberOf({ ...entry.host, nodeName }) !== null;
  const isOtherHostsName = [...mapping.names.values()].includes(reported);
  if (hasMember || isOtherHostsName) return true;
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
