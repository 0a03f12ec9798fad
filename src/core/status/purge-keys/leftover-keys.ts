import { purgeKeys } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { StatusEvidence } from '#core/state/observed/status-evidence.js';
import { isManifest } from '#core/state/purge-keys.js';
import { listOf, namesOf } from '#core/text/lists.js';
import { type Fault, warning } from '../fault.js';

/** The inventory, the host and etcd agree that the host is an agent, so nothing uses a server's files on it. */
export function isOnlyAgent(host: HostFacts): boolean {
  return host.desiredRole === 'agent' && host.isUp('agent') && !host.isUp('server') && host.member === 'none';
}

/** Warns about the agents that have a former server's keys, and about those that could not be checked. */
export function checkLeftoverKeys({ hosts }: Facts, { keys }: StatusEvidence, isHealthy: boolean): readonly Fault[] {
  const warnings: Fault[] = [];
  const hostsWithKeys: HostFacts[] = [];
  for (const host of hosts) {
    const found = keys?.get(host.name);
    if (found?.kind === 'known' && !found.value.paths.every(isManifest)) hostsWithKeys.push(host);
    // Only a host that has been a server records the cluster ID.
    const wasServer = host.current?.clusterId != null;
    if (found?.kind === 'unknown' && wasServer) {
      const cause = `The former server ${host.name} could not be checked for CA keys: ${found.why}.`;
      warnings.push(warning('leftover-keys', [host.name], `${cause} Fix that, then run this again.`));
    }
  }
  if (hostsWithKeys.length > 0) warnings.push(warnAboutKeys(hostsWithKeys, isHealthy));
  return warnings;
}

function warnAboutKeys(hosts: readonly HostFacts[], isHealthy: boolean): Fault {
  const names = namesOf(hosts);
  const list = listOf(hosts);
  const cause = `A former server's CA keys and data remain on ${list}, where a job with root access could read them.`;
  // The repair of an unhealthy cluster may need that data, so `purge-keys` would be refused.
  if (!isHealthy) return warning('leftover-keys', names, `${cause} Keep them until the cluster is healthy.`);
  return warning('leftover-keys', names, `${cause} To delete them, run:`, ...names.map(purgeKeys));
}
