import { quorumOf } from '#core/state/etcd/members.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { Member, NodeObservation } from '#core/state/observed/cluster.js';
import { namesOf } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';
import { formatAge } from '#core/text/time.js';
import { describeTakenOut } from '../drain.js';

// Summarizes the etcd voters that do not work, and what that leaves of the cluster's fault tolerance. For example:
// "The server n2 has been down for 3 hours. The cluster has no fault tolerance left."

export interface FailedVoterSummary {
  readonly names: readonly string[];
  /** How many of them are known to be down. The others may only be out of fleet-role's reach. */
  readonly down: number;
  /** Whether etcd keeps its quorum without those that are known to be down. */
  readonly hasQuorum: boolean;
  /** Since when they are down, and the fault tolerance that is left. */
  readonly text: string;
}

interface FailedVoter {
  readonly name: string;
  readonly isKnownDown: boolean;
  readonly text: string;
}

/** The etcd voters that are not known to work; null if there are none, or if the members are unknown. */
export function summarizeFailedVoters(facts: Facts): FailedVoterSummary | null {
  const { voters, untrustedReason } = facts.members;
  if (untrustedReason !== null) return null;
  const failed = voters.flatMap((member) => checkVoter(facts, member) ?? []);
  if (failed.length === 0) return null;

  const down = failed.filter(({ isKnownDown }) => isKnownDown).length;
  const tolerated = voters.length - quorumOf(voters.length);
  const theyAre = failed.length === 1 ? 'it is' : 'they are';
  const lead = down === failed.length ? 'The cluster' : `If ${theyAre} down, the cluster`;
  const sentences = [...failed.map(({ text }) => text), `${lead} ${describeTolerance(tolerated - failed.length)}.`];
  return { names: namesOf(failed), down, hasQuorum: down <= tolerated, text: sentences.join(' ') };
}

/** Null if the voter works. A voter that belongs to no host of the inventory is judged by its Node. */
function checkVoter(facts: Facts, member: Member): FailedVoter | null {
  const { members, state } = facts;
  const host = facts.host(members.hostOf(member) ?? '');
  const node = members.nodes?.get(member.nodeName ?? '');
  const works = host === undefined ? node?.ready : host.isHealthyVoter && !host.service('server')?.isCrashLooping;
  if (works) return null;

  const name = host?.name ?? member.nodeName ?? member.name;
  const lead = host?.isTakenOut ? `The server ${describeTakenOut(facts, host)}, and` : `The server ${name}`;
  // A Node that is not Ready proves the failure, even if the host cannot be inspected.
  const doubt = host === undefined || node?.ready === false ? null : describeDoubt(facts, host);
  if (doubt === null) return { name, isKnownDown: true, text: `${lead} ${describeDown(node, state.observed.time)}.` };
  const stillReady = node?.ready ? ', but its Node is still Ready' : '';
  return { name, isKnownDown: false, text: `${lead} ${doubt}${stillReady}.` };
}

/** Why the host does not show whether its server works; null if it does show that. */
function describeDoubt({ state }: Facts, host: HostFacts): string | null {
  if (!host.answersSsh) return 'does not answer SSH';
  if (host.unknownReadiness !== null) return 'does not answer in time';
  const hasNoContainer = host.current?.engine?.state === 'stopped' || host.current?.takenDown;
  if (hasNoContainer) return null;
  const lacksKubectl = host.isSteady && state.observed.servers.get(host.name)?.kubectlError;
  return host.service('server') === null || lacksKubectl ? 'cannot be inspected' : null;
}

function describeDown(node: NodeObservation | undefined, now = Number.NaN): string {
  // This is NaN if either time is unknown, and the text then gives no duration.
  const seconds = (now - Date.parse(node?.readinessSince ?? '')) / 1000;
  return seconds >= 60 && !node?.ready ? `has been down for ${formatAge(seconds)}` : 'is down';
}

/** Continues the words "The cluster", given how many more servers may fail. */
export function describeTolerance(failures: number): string {
  if (failures < 0) return 'has lost quorum';
  if (failures === 0) return 'has no fault tolerance left';
  return `tolerates ${count(failures, 'more server failure')}`;
}
