import { describeTolerance } from '#core/diagnosis/lost-hosts/failed-voters.js';
import { withArticle } from '#core/fleet/fleet.js';
import type { NodeCondition, Note } from '#core/operations/refusal.js';
import { quoteCommands, uncordon } from '#core/operations/remedy.js';
import { type MemberState, quorumOf } from '#core/state/etcd/members.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { rejoinTarget } from '#core/state/run-kind.js';
import type { ClusterHealth } from '../plan.js';

const MEMBERSHIP: Readonly<Record<MemberState, string>> = {
  voter: 'It is an etcd voter.',
  learner: 'It is an etcd learner.',
  unstarted: 'It is listed as an etcd learner that never started.',
  none: 'It is not an etcd member.',
  unknown: 'Its etcd membership is unknown.',
};

/**
 * The state in which an incomplete run leaves a node.
 * @param isUnverified the run has stopped or started its k3s, and has not seen it ready since.
 */
export function nodeStateNote(facts: Facts, host: HostFacts, isUnverified: boolean): Note {
  const works = isReadinessUnknown(facts, host) ? null : host.isInService && !isUnverified;
  const condition = findCondition(host, works);
  const sentences = [describeService(host), describeNode(facts, host, works), MEMBERSHIP[host.member]];
  if (host.hasFenceFile) sentences.push(describeFence(host));
  if (host.isTakenOut) sentences.push(`To return it to service, run ${quoteCommands(uncordon(host.name))}.`);
  if (condition === null) sentences.push('The node needs no repair.');
  const note: Note = { code: 'node-state', message: sentences.join(' '), hosts: [host.name] };
  return condition === null ? { ...note, brief: null } : { ...note, brief: describeBriefly(host, works), condition };
}

/** Whether the node is in service. Null if that is unknown. */
type Works = boolean | null;

/** k3s runs, but the API has not said whether it is ready. */
function isReadinessUnknown({ members, state }: Facts, host: HostFacts): boolean {
  const ready = state.observed.servers.get(host.name)?.ready;
  const isSeenUnready = (ready?.kind === 'known' && !ready.value) || host.node?.ready === false;
  return host.isSteady && !isSeenUnready && (members.nodes === null || host.unknownReadiness !== null);
}

/** Null if the node needs no repair. */
function findCondition(host: HostFacts, works: Works): NodeCondition | null {
  if (host.isCordonedByUs || host.isTakenOut) return 'out of service';
  if (host.service('server') === null || works === null) return 'in an unknown state';
  if (!works) return 'out of service';
  return host.hasFenceFile ? 'fenced' : null;
}

function describeService(host: HostFacts): string {
  const { name, runningRole } = host;
  if (host.service('server') === null) return `${name} could not be observed.`;
  return runningRole === null ? `k3s is not running on ${name}.` : `${name} runs as ${withArticle(runningRole)}.`;
}

function describeNode({ members }: Facts, { node }: HostFacts, works: Works): string {
  if (node === null) return members.nodes === null ? 'Its Node could not be read.' : 'Its Node was not found.';
  // A Node stays Ready for some time after its kubelet stops, so its own condition is not enough.
  const readiness = works === false ? 'out of service' : 'Ready';
  return `Its Node is ${readiness} and ${node.unschedulable ? 'cordoned' : 'schedulable'}.`;
}

function describeFence(host: HostFacts): string {
  // `isFenceEnforced` concerns only the server.
  return host.isFenceEnforced && host.service('agent')?.guarded !== false
    ? 'It is fenced, so k3s cannot start there.'
    : 'It is fenced, but its guards are not active, so k3s can still start there.';
}

/** One sentence on a node that needs a repair. */
function describeBriefly(host: HostFacts, works: Works): string {
  if (host.service('server') === null) return describeService(host);
  const faults: string[] = [];
  if (host.runningRole === null) faults.push('k3s is stopped');
  else if (works === null) faults.push('the readiness of k3s is unknown');
  else if (!host.isInService) faults.push('k3s is not ready');
  else if (!works) faults.push('k3s may not be ready');
  if (host.node?.unschedulable) faults.push('the node is cordoned');
  // A node that works and is not cordoned needs a repair only because it is fenced.
  if (faults.length === 0) faults.push('k3s cannot start again');
  return `On ${host.name}, ${faults.join(' and ')}.`;
}

/** The servers are the etcd voters. Without a member list, they are the hosts that run a server or may do so. */
export function assessHealth({ members, hosts, state }: Facts): ClusterHealth {
  const hasList = members.voters.length > 0;
  const servers = hosts.filter((host) => {
    if (hasList) return host.member === 'voter' || host.isApiReady;
    return host.service('server') === null ? host.desiredRole === 'server' : host.isOnSqlite || host.isUp('server');
  });
  // A server that SSH or kubectl cannot reach may work nevertheless, unless its Node shows the contrary.
  const isSilent = (host: HostFacts): boolean =>
    host.service('server') === null || state.observed.servers.get(host.name)?.kubectlError !== undefined;
  const unknown = servers.filter(
    (host) => host.unknownReadiness !== null || (isSilent(host) && host.node?.ready !== false),
  );
  return {
    isApiUp: members.isApiUp,
    servers: Math.max(members.voters.length, servers.length),
    lacksMember: hasList && hosts.some((host) => host.name === rejoinTarget(state.intent) && !servers.includes(host)),
    healthy: servers.filter(({ isApiReady }) => isApiReady).length,
    unknown: unknown.map(({ name }) => name),
  };
}

/** The members that a failed run leaves, if it was changing them, and they are too few or some are down. */
export function memberCountNotes({ members, hosts }: Facts): readonly Note[] {
  const all = members.voters.length;
  const healthy = members.healthyVoters.length;
  if (all === 0 || members.untrustedReason !== null || !hosts.some((host) => host.changesMembership)) return [];
  const declared = hosts.filter(({ desiredRole }) => desiredRole === 'server').length;
  if (all === healthy && all >= declared) return [];
  const work = healthy === 1 ? 'works' : 'work';
  const working = all === healthy ? '' : `, of which ${healthy} ${work}`;
  const tolerance = describeTolerance(healthy - quorumOf(all));
  const message = `etcd has ${all} ${all === 1 ? 'member' : 'members'}${working}, so the cluster ${tolerance}.`;
  return [{ code: 'node-state', message, hosts: [] }];
}
