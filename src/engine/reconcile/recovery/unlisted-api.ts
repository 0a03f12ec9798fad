// A clone that is behind may list none of the servers that run the cluster now. For example, the only server n1 gets
// two new machines as peers, and then loses its datastore. An old clone shows a cluster without data, and an old
// snapshot lists no other member. Only the nodes know better: an agent learns all servers, and n1 has the URL of
// a peer.

import { canProbe, isRunning } from '#core/preflight/scope.js';
import type { Facts } from '#core/state/facts.js';
import { type Known, known, unknown } from '#core/state/observed/known.js';
import type { Clients } from '../clients.js';

/** All agents that have joined know the same servers, so a few are enough. */
const MAX_AGENTS = 3;

/** The host from which a ready API can be reached, although no listed server responds. Null if none was found. */
export async function findRouteToUnlistedApi(facts: Facts, { hosts }: Clients): Promise<Known<string | null>> {
  const answers = [...facts.state.observed.servers.values()];
  if (answers.some(({ identity }) => identity.kind === 'known')) return known(null);
  const agents = facts.hosts.filter((host) => isRunning(host, 'agent')).slice(0, MAX_AGENTS);
  const servers = facts.hosts.filter(
    (host) => host.runningRole !== 'agent' && canProbe(host) && facts.joinUrls.namesNoHost(host),
  );
  const results = await Promise.all([
    ...agents.map(async ({ name, host }) => ({ name, isReady: await hosts.reachesApi(host, 'agent', null) })),
    ...servers.map(async ({ name, host, current }) => ({
      name,
      isReady: await hosts.reachesApi(host, 'server', current?.joinUrl ?? null),
    })),
  ]);
  const route = results.find(({ isReady }) => isReady.kind === 'known' && isReady.value);
  if (route !== undefined) return known(route.name);
  return results.some(({ isReady }) => isReady.kind === 'known') ? known(null) : unknown('no node could be asked');
}
