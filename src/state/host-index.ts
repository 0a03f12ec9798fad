import { memoize } from './memoize.js';
import type { DesiredHost } from './state.js';

const positionsOf = memoize((hosts: readonly DesiredHost[]) => new Map(hosts.map(({ host }, at) => [host.name, at])));

/** The hosts with these names, in inventory order. The cost does not depend on the number of other hosts. */
export function hostsNamed(hosts: readonly DesiredHost[], names: Iterable<string>): readonly DesiredHost[] {
  const positions = positionsOf(hosts);
  return [...names]
    .map((name) => positions.get(name))
    .filter((at) => at !== undefined)
    .sort((a, b) => a - b)
    .map((at) => hosts[at] as DesiredHost);
}

/** The hosts that the head declares as servers. */
export const declaredServers = memoize((hosts: readonly DesiredHost[]) =>
  hosts.filter(({ host, leaving }) => host.role === 'server' && !leaving),
);

/** A server whose demotion is pending still counts. */
export function isOrWasServer({ host, before }: DesiredHost): boolean {
  return host.role === 'server' || before?.role === 'server';
}
