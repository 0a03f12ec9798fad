import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { quorumOf } from '../../state/members.js';
import type { NodeObservation } from '../../state/observation.js';
import { formatAge } from '../age.js';
import { describeTakenOut } from '../taken-out.js';

export interface LostVoters {
  readonly names: readonly string[];
  /** How many of them are known to be down. The others may only be out of fleet-role's reach. */
  readonly down: number;
  readonly hasQuorum: boolean;
  /** Since when they are down, and the fault tolerance that is left. */
  readonly text: string;
}

/** The etcd voters that are not known to work; null if there are none, or if the members are unknown. */
export function lostVoters(facts: Facts): LostVoters | null {
  const { members, state } = facts;
  if (members.untrustedReason !== null) return null;
  const lost = members.voters.flatMap((member) => {
    const host = facts.host(members.hostOf(member) ?? '');
    const node = members.nodes?.get(member.nodeName ?? '');
    const works = host === undefined ? node?.ready : host.isHealthyVoter && !host.service('server')?.isCrashLooping;
    if (works) return [];
    const name = host?.name ?? member.nodeName ?? member.name;
    const doubt = host !== undefined && node?.ready !== false ? doubtAbout(facts, host) : null;
    const ready = node?.ready ? ', but its Node is still Ready' : '';
    const condition = doubt === null ? describeDown(node, state.observed.time) : doubt + ready;
    const subject = host?.isTakenOut ? `${describeTakenOut(facts, host)}, and` : name;
    return { name, isDown: doubt === null, text: `The server ${subject} ${condition}.` };
  });
  if (lost.length === 0) return null;
  const down = lost.filter(({ isDown }) => isDown).length;
  const spare = members.voters.length - quorumOf(members.voters.length);
  const subject =
    down === lost.length ? 'The cluster' : `If ${lost.length === 1 ? 'it is' : 'they are'} down, the cluster`;
  const text = [...lost.map((each) => each.text), `${subject} ${describeTolerance(spare - lost.length)}.`].join(' ');
  return { names: lost.map(({ name }) => name), down, hasQuorum: down <= spare, text };
}

/** Why the host does not show whether its server works; null if it does. */
function doubtAbout({ state }: Facts, host: HostFacts): string | null {
  if (!host.answersSsh) return 'does not answer SSH';
  if (host.unknownReadiness !== null) return 'does not answer in time';
  if (host.current?.engine?.state === 'stopped' || host.current?.takenDown) return null;
  const lacksKubectl = host.isSteady && state.observed.servers.get(host.name)?.kubectlError;
  return host.service('server') === null || lacksKubectl ? 'cannot be inspected' : null;
}

function describeDown(node: NodeObservation | undefined, now = Number.NaN): string {
  const seconds = (now - Date.parse(node?.notReadySince ?? '')) / 1000;
  return seconds >= 60 ? `has been down for ${formatAge(seconds)}` : 'is down';
}

export function describeTolerance(failures: number): string {
  if (failures < 0) return 'has lost quorum';
  return failures === 0
    ? 'has no fault tolerance left'
    : `tolerates ${failures} more server failure${failures === 1 ? '' : 's'}`;
}
