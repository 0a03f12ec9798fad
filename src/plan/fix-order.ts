import type { Remedy } from '../operations/remedy.js';
import type { Facts } from '../state/facts.js';

/**
 * A rejoin is refused while another etcd member is stopped or cannot be inspected. If one of the problems asks for a
 * rejoin, those of the other members therefore move to the front. The order is otherwise kept.
 */
export function withMembersBeforeRejoin<T extends { readonly hosts: readonly string[] }>(
  facts: Facts,
  problems: readonly T[],
  remedyOf: (problem: T) => Remedy | undefined,
): readonly T[] {
  const isRejoin = (problem: T): boolean => remedyOf(problem)?.actions[0]?.kind === 'rejoin';
  if (!problems.some(isRejoin)) return problems;
  const first = problems.filter((each) => !isRejoin(each) && facts.host(each.hosts[0] ?? '')?.isMember);
  return [...first, ...problems.filter((each) => !first.includes(each))];
}
