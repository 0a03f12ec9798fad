import { assessFitness, type Fitness, unknownFitness } from '#core/etcd-fitness/fitness.js';
import { parsePublishedFitness } from '#core/etcd-fitness/published.js';
import type { Host } from '#core/fleet/fleet.js';
import type { HostObservation } from '#core/state/observed/host.js';
import { valueOr } from '#core/state/observed/known.js';
import type { Assessment } from './assess/assess.js';
import { type Clients, hostLimit } from './clients.js';

interface MeasuredHost {
  readonly host: Host;
  readonly nodeName: string;
  /** The host runs a server, or is declared as one and is not known to run an agent. */
  readonly isServer: boolean;
  /** Why the host cannot be asked for metrics. Null if it can. */
  readonly whyUnmeasurable: string | null;
}

/**
 * Measures each host's fitness for etcd, in inventory order. Values published in the cluster take precedence over host
 * metrics. `runDiskTest` allows a one-second write test on each agent. Returns nothing for a SQLite cluster.
 */
export async function measureFitness(
  { input, observed }: Assessment,
  clients: Clients,
  runDiskTest: boolean,
): Promise<readonly Fitness[]> {
  const { cluster } = input.desired;
  if (!cluster.valid || cluster.datastore === 'sqlite') return [];
  const hosts = cluster.hosts.flatMap((host) => {
    const observation = observed.hosts.get(host.name);
    return observation === undefined ? [] : describeHost(host, observation);
  });

  const servers = hosts.filter(({ isServer, whyUnmeasurable }) => isServer && whyUnmeasurable === null);
  const text = await clients.cluster.publishedFitness(servers.map(({ host }) => host));
  const publishedByNode = text === null ? null : parsePublishedFitness(text, clients.clock());

  return hostLimit(clients).map(hosts, async ({ host, nodeName, isServer, whyUnmeasurable }) => {
    const published = publishedByNode?.get(nodeName);
    if (published !== undefined) return { ...published, host: host.name };
    if (whyUnmeasurable !== null) return unknownFitness(host.name, isServer, whyUnmeasurable);
    const metrics = await clients.hosts.metrics(host, isServer ? 'server' : 'agent', runDiskTest && !isServer);
    if (metrics.kind === 'unknown') return unknownFitness(host.name, isServer, metrics.why);
    return assessFitness(host.name, isServer, metrics.value);
  });
}

function describeHost(host: Host, observation: HostObservation): MeasuredHost {
  const reached = observation.kind === 'reached' ? observation : null;
  const services = reached && valueOr(reached.services, null);
  const isDeclaredServer = host.role === 'server' && services?.agent.state !== 'running';
  return {
    host,
    nodeName: reached?.nodeName ?? host.nodeName ?? host.name,
    isServer: isDeclaredServer || services?.server.state === 'running',
    whyUnmeasurable: explainUnmeasurable(observation),
  };
}

/** A request to such a host would only wait for its time limit. */
function explainUnmeasurable(observation: HostObservation): string | null {
  if (observation.kind !== 'reached') return 'the host is unreachable';
  return observation.engine === undefined ? null : `its Docker engine is ${observation.engine.state}`;
}
