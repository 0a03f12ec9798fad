import { describeTolerance } from '../diagnosis/cluster/lost-voters.js';
import { withArticle } from '../fleet/fleet.js';
import type { Note } from '../operations/refusal.js';
import { quoteCommands, uncordon } from '../operations/remedy.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { type MemberState, quorumOf } from '../state/members.js';
import { isMaintenance } from '../state/run.js';

const MEMBERSHIP: Readonly<Record<MemberState, string>> = {
  voter: 'It is an etcd voter.',
  learner: 'It is an etcd learner.',
  unstarted: 'It is listed as an etcd learner that never started.',
  none: 'It is not an etcd member.',
  unknown: 'Its etcd membership is unknown.',
};

/** The state in which a failed run leaves a node, and the operator's next action. */
export function nodeStateNote({ state }: Facts, host: HostFacts): Note {
  const { name, runningRole, node, hasFenceFile } = host;
  const service =
    host.service('server') === null
      ? `${name} could not be observed.`
      : runningRole === null
        ? `k3s is not running on ${name}.`
        : `${name} runs as ${withArticle(runningRole)}.`;
  // A Node stays Ready for some time after its kubelet stops.
  const isReady = host.isInService;
  const status =
    node === null
      ? 'Its Node was not found.'
      : `Its Node is ${isReady ? 'Ready' : 'out of service'} and ${node.unschedulable ? 'cordoned' : 'schedulable'}.`;
  const effect = host.isFenceEnforced
    ? 'It is fenced, so k3s cannot start there.'
    : 'Its role file has the fence, but its guards are not active, so k3s can still start there.';
  const fence = hasFenceFile ? [effect] : [];
  const isHarmless = isReady && !hasFenceFile && !host.isCordonedByUs && !host.isTakenOut;
  const again = isMaintenance(state.intent) ? 'run this again' : 'run this commit again, or revert the commit';
  const fix = host.isTakenOut ? `run ${quoteCommands(uncordon(name))}` : `fix the cause and ${again}`;
  const action = isHarmless ? 'The node needs no repair.' : `To return it to service, ${fix}.`;
  const flags = [
    runningRole === null ? 'k3s is stopped' : isReady ? '' : 'k3s is not ready',
    node?.unschedulable ? 'the node is cordoned' : '',
  ];
  const brief = `On ${name}, ${flags.filter((each) => each !== '').join(' and ') || 'k3s cannot start again'}.`;
  return {
    code: 'node-state',
    message: [service, status, MEMBERSHIP[host.member], ...fence, action].join(' '),
    hosts: [name],
    brief: isHarmless ? null : host.service('server') === null ? service : brief,
  };
}

/** The members that a failed run leaves, if it was changing them, and they are too few or some are down. */
export function memberCountNotes({ members, hosts }: Facts): readonly Note[] {
  const [all, healthy] = [members.voters.length, members.healthyVoters.length];
  if (all === 0 || members.untrustedReason !== null || !hosts.some((host) => host.changesMembership)) return [];
  if (all === healthy && all >= hosts.filter(({ desiredRole }) => desiredRole === 'server').length) return [];
  const working = all === healthy ? '' : `, of which ${healthy} ${healthy === 1 ? 'works' : 'work'}`;
  const tolerance = describeTolerance(healthy - quorumOf(all));
  const message = `etcd has ${all} ${all === 1 ? 'member' : 'members'}${working}, so the cluster ${tolerance}.`;
  return [{ code: 'node-state', message, hosts: [] }];
}
