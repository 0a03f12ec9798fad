import type { Remedy } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';

// Orders problems so that an operator who follows their fixes from the top is not refused on the way.
//
// A command that changes etcd's membership is refused while another member is stopped or cannot be inspected, and while
// one host is mistaken for another. If a problem's fix is such a command, those other problems move to the front.
// For example, if n2 needs a rejoin and n3 is stopped, the advice to start n3 comes first.

interface HostProblem {
  readonly code: string;
  /** The first is the host that has the problem. */
  readonly hosts: readonly string[];
}

export function sortInFixOrder<T extends HostProblem>(
  facts: Facts,
  problems: readonly T[],
  remedyOf: (problem: T) => Remedy | undefined,
): readonly T[] {
  const waiting = problems.filter((problem) => beginsWithMembershipChange(remedyOf(problem)));
  if (waiting.length === 0) return problems;
  const isOtherMember = (name: string): boolean =>
    facts.host(name)?.isMember === true && !waiting.some(({ hosts }) => hosts[0] === name);
  // A rejoin needs quorum. Without it, any other problem may be why too few members are known to be healthy, such as a
  // server that is missing from the inventory.
  const awaitsQuorum = !facts.members.hasQuorum && waiting.some(({ code }) => code === 'needs-rejoin');
  const blocksMembershipChange = ({ code, hosts }: T): boolean =>
    awaitsQuorum || code === 'unknown-node' || isOtherMember(hosts[0] ?? '');
  const first = problems.filter((problem) => !waiting.includes(problem) && blocksMembershipChange(problem));
  return [...first, ...problems.filter((problem) => !first.includes(problem))];
}

function beginsWithMembershipChange(remedy: Remedy | undefined): boolean {
  const action = remedy?.actions[0];
  if (action?.kind === 'apply') return action.forceUnreachable === true;
  return action?.kind === 'rejoin' || action?.kind === 'recover';
}
