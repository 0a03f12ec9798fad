import { assessFitness, type Fitness, unknownFitness } from '../fitness/fitness.js';
import { readPublished } from '../fitness/published.js';
import { valueOr } from '../plan/observation.js';
import type { Assessment } from './assess.js';
import { type Clients, hostLimit } from './observe.js';

/**
 * How fit the hosts of a cluster are to hold its data, in inventory order: as the cluster itself publishes it, else as
 * they say when asked. `writes`: agents may write to their disks for a second each. Empty for a cluster without etcd, where
 * no server can be exchanged.
 */
export async function measure(
  { input, observed }: Assessment,
  clients: Clients,
  writes: boolean,
): Promise<readonly Fitness[]> {
  const { cluster } = input.desired;
  if (!cluster.valid || cluster.datastore === 'sqlite') return [];
  const hosts = cluster.hosts.flatMap((host) => {
    const seen = observed.hosts.get(host.name);
    if (seen === undefined) return [];
    const services = seen.kind === 'reached' ? valueOr(seen.services, null) : null;
    const isServer = services === null ? host.role === 'server' : services.server.state === 'running';
    return [{ host, seen, isServer }];
  });
  const servers = hosts.filter(({ isServer }) => isServer).map(({ host }) => host);
  const text = await clients.cluster.publishedFitness(servers);
  const published = text === null ? null : readPublished(text, clients.clock());
  return hostLimit(clients).map(hosts, async ({ host, seen, isServer }) => {
    const node = (seen.kind === 'reached' ? seen.nodeName : null) ?? host.nodeName ?? host.name;
    const known = published?.get(node);
    if (known !== undefined) return { ...known, host: host.name };
    if (seen.kind !== 'reached') return unknownFitness(host.name, isServer, 'it could not be looked at');
    const said = await clients.hosts.metrics(host, isServer ? 'server' : 'agent', writes && !isServer);
    return said.kind === 'known'
      ? assessFitness(host.name, isServer, said.value)
      : unknownFitness(host.name, isServer, said.why);
  });
}
