import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { isRotationOf } from './ca-rotation.js';

/** The node was observed to trust a CA that none of this cluster's responding servers has, or had before a rotation. */
export function trustsForeignCa(facts: Facts, { current }: HostFacts): boolean {
  if (current?.trustedCa === undefined) return false;
  // Servers differ from each other during a CA rotation.
  const servers = facts.members.apiServers
    .flatMap(({ name }) => facts.host(name)?.current ?? [])
    .filter(({ serverCa }) => serverCa !== undefined);
  const isTrusted = servers.some(
    ({ serverCa, serverBundle }) => serverCa === current.trustedCa || isRotationOf(serverBundle, current.trustedBundle),
  );
  return servers.length > 0 && !isTrusted;
}
