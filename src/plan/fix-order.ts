import type { Remedy, RemedyAction } from '../operations/remedy.js';
import type { Facts } from '../state/facts.js';

/**
 * A command that changes etcd's membership is refused while another member is stopped or cannot be inspected, and while
 * one host is mistaken for another. If a problem asks for such a command, those problems therefore move to the front.
 */
export function withObstaclesFirst<T extends { readonly code: string; readonly hosts: readonly string[] }>(
  facts: Facts,
  problems: readonly T[],
  remedyOf: (problem: T) => Remedy | undefined,
): readonly T[] {
  const waiting = problems.filter((problem) => remedyOf(problem)?.actions.slice(0, 1).some(changesMembership));
  if (waiting.length === 0) return problems;
  const isOtherMember = (name: string): boolean =>
    facts.host(name)?.isMember === true && !waiting.some(({ hosts }) => hosts[0] === name);
  // Any other problem may be why too few members are known to be healthy, such as a server that the inventory has lost.
  const awaitsQuorum = !facts.members.hasQuorum && waiting.some(({ code }) => code === 'needs-rejoin');
  const isObstacle = ({ code, hosts: [name = ''] }: T): boolean =>
    awaitsQuorum || code === 'unknown-node' || isOtherMember(name);
  const obstacles = problems.filter((problem) => !waiting.includes(problem) && isObstacle(problem));
  return [...obstacles, ...problems.filter((problem) => !obstacles.includes(problem))];
}

function changesMembership(action: RemedyAction): boolean {
  return action.kind === 'apply' ? action.forceUnreachable === true : ['rejoin', 'recover'].includes(action.kind);
}
