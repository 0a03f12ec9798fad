import type { Facts } from './facts.js';
import type { HostFacts } from './host-facts.js';

/** The node was observed to trust a CA that none of this cluster's responding servers has. */
export function trustsForeignCa(facts: Facts, { current }: HostFacts): boolean {
  if (current?.trustedCa === undefined) return false;
  // Servers differ from each other during a CA rotation.
  const own = facts.members.apiServers.flatMap(({ name }) => facts.host(name)?.current?.serverCa ?? []);
  return own.length > 0 && !own.includes(current.trustedCa);
}
