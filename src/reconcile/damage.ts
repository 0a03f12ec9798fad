import type { Facts } from '../state/facts.js';
import { valueOr } from '../state/observation.js';
import type { StatusEvidence } from '../state/status-evidence.js';
import { membershipOf } from '../state/voters.js';
import { type Clients, hostLimit } from './observe.js';

const QUERY = { snapshot: null, identity: null, timeoutSeconds: 60 };

/** In an outage, checks the databases of the silent etcd members, so that a status offers no source that a recovery rejects. */
export async function withDamage(
  facts: Facts,
  datastores: StatusEvidence['datastores'],
  clients: Clients,
): Promise<StatusEvidence['datastores']> {
  if (facts.members.identity !== null || facts.members.recoveries.pending.length > 0) return datastores;
  const checked = new Map(datastores);
  await hostLimit(clients).map(membershipOf(facts).certain, async ({ name, host }) => {
    const probe = datastores.get(name);
    if (probe?.metrics.kind !== 'unknown') return;
    const found = valueOr(await clients.hosts.inspectDatastore(host, QUERY), null);
    if (found?.hasDamagedDatabase) checked.set(name, { ...probe, isDamaged: true });
  });
  return checked;
}
