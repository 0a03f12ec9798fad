import type { Facts } from '#core/state/facts.js';
import type { Damage } from '#core/state/pods/comparison.js';
import { findNodeAwaitingWorkloads, listSuspectHosts } from '#core/state/upgrade/progress.js';
import type { Clients } from '../clients.js';

/** What has failed since an unfinished upgrade began. Null if no node has its release, so the pods need not be read. */
export async function readDamage(facts: Facts, { cluster }: Clients): Promise<Damage | null> {
  if (listSuspectHosts(facts).length === 0 || !facts.members.isApiUp) return null;
  return cluster.observeDamage(facts.members.apiServers, findNodeAwaitingWorkloads(facts)?.host.nodeName ?? '');
}
