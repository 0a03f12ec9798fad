import { estimateMembership } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import { valueOr } from '#core/state/observed/known.js';
import type { StatusEvidence } from '#core/state/observed/status-evidence.js';
import { type Clients, hostLimit } from '../clients.js';
import { DATABASE_QUERY } from '../observe/only-members.js';
import { findRouteToUnlistedApi } from '../recovery/unlisted-api.js';
import { findUnlistedMajority } from '../recovery/unlisted-majority.js';

/**
 * In an outage, a status advises a server to recover from, and a recovery rejects a server with a corrupt database. So
 * this inspects the database of each etcd member that does not answer, and returns `datastores` with the corrupt ones
 * marked. A recovery is also refused if the databases list running servers that the inventory lacks, or if a
 * node reaches such a server.
 *
 * It does nothing while the API responds, or once a recovery has begun.
 */
export async function inspectDatabases(
  facts: Facts,
  datastores: StatusEvidence['datastores'],
  clients: Clients,
): Promise<Pick<StatusEvidence, 'datastores' | 'unlistedMajority' | 'routeToApi'>> {
  const isOutage = !facts.members.isApiUp;
  if (!isOutage || facts.members.recoveries.isUnfinished) return { datastores };
  const marked = new Map(datastores);
  const databases = await hostLimit(clients).map(estimateMembership(facts).certain, async ({ name, host }) => {
    const probe = datastores.get(name);
    if (probe?.metrics.kind !== 'unknown') return [];
    const inspected = valueOr(await clients.hosts.inspectDatastore(host, DATABASE_QUERY), null);
    if (inspected?.hasDamagedDatabase) marked.set(name, { ...probe, isDamaged: true });
    return inspected ?? [];
  });
  const unlistedMajority = await findUnlistedMajority(facts, databases.flat(), clients);
  return { datastores: marked, unlistedMajority, routeToApi: await findRouteToUnlistedApi(facts, clients) };
}
