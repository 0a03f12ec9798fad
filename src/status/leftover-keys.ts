import { purgeKeys } from '../operations/remedy.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import type { StatusEvidence } from '../state/status-evidence.js';
import { listOf, namesOf } from '../text/lists.js';
import { type Fault, warning } from './status.js';

/** The inventory, the host and etcd agree that the host is an agent, so nothing uses a server's files on it. */
export function isOnlyAgent(host: HostFacts): boolean {
  return host.desiredRole === 'agent' && host.isUp('agent') && !host.isUp('server') && host.member === 'none';
}

/** Warns about the agents that have a former server's keys. */
export function leftoverKeyWarnings({ hosts }: Facts, { keys }: StatusEvidence, isHealthy: boolean): readonly Fault[] {
  const unread = hosts.flatMap(({ name, current }) => {
    const found = keys.get(name);
    // Only a host that has been a server records the cluster ID.
    if (found?.kind !== 'unknown' || current?.clusterId == null) return [];
    const message = `The former server ${name} could not be checked for CA keys: ${found.why}. Fix that, then run this again.`;
    return warning('leftover-keys', [name], message);
  });
  const holders = hosts.filter(({ name }) => {
    const found = keys.get(name);
    return found?.kind === 'known' && found.value.paths.length > 0;
  });
  if (holders.length === 0) return unread;
  const names = namesOf(holders);
  const cause = `A former server's CA keys and data remain on ${listOf(holders)}, where a job with root access could read them.`;
  // A repair may need that data, and the command would be refused.
  const problem = isHealthy
    ? warning('leftover-keys', names, `${cause} To delete them, run:`, ...names.map(purgeKeys))
    : warning('leftover-keys', names, `${cause} Keep them until the cluster is healthy.`);
  return [...unread, problem];
}
