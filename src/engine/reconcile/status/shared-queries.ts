// A status runs the preflight checks once for each candidate, and most of their queries are the same. The clients that
// these functions return make such a query once, and give every caller that answer.

import type { Host } from '#core/fleet/fleet.js';
import { listRoutes } from '#core/preflight/ports.js';
import type { Scope } from '#core/preflight/scope.js';
import type { Facts } from '#core/state/facts.js';
import { type Clients, hostLimit } from '../clients.js';

/** The cluster's probe, its workloads and its certificate cover the whole cluster, so they serve the status and every candidate. */
export function withSharedQueries(clients: Clients, facts: Facts): Clients {
  const { cluster } = clients;
  const addresses = collectNodeAddresses(facts);
  const probe = once((through: readonly Host[]) => cluster.probe(through, addresses));
  const observeWorkloads = once(cluster.observeWorkloads);
  const verifyCertificateName = once(cluster.verifyCertificateName, (_server, name) => name);
  return { ...clients, cluster: { ...cluster, probe, observeWorkloads, verifyCertificateName } };
}

/** With these, the probe need not list the Nodes again. Undefined if the observation could not list them. */
function collectNodeAddresses({ members: { nodes } }: Facts): ReadonlyMap<string, string> | undefined {
  if (nodes === null) return undefined;
  const addresses = new Map<string, string>();
  for (const [name, { address }] of nodes) {
    if (address) addresses.set(name, address);
  }
  return addresses;
}

/**
 * Probes each host once, with the endpoints of all these plans. Concurrent probes on one host would disturb each
 * other's ICMP counts.
 */
export function withSharedProbes(clients: Clients, { members }: Facts, scopes: readonly Scope[]): Clients {
  const limit = hostLimit(clients);
  const probeForAllPlans: Clients['hosts']['probe'] = async (host, request) => {
    const cluster = await clients.cluster.probe(members.apiServers);
    const routes = scopes.flatMap((scope) => listRoutes(scope, cluster)).filter(({ from }) => from === host.name);
    const endpoints = routes.map(({ endpoint }) => endpoint);
    return limit(() => clients.hosts.probe(host, { ...request, endpoints }));
  };
  return { ...clients, hosts: { ...clients.hosts, probe: once(probeForAllPlans, ({ name }, _request) => name) } };
}

/**
 * Measuring a volume visits every file, which takes minutes in a large cache. Neither a rating nor a forecast waits that
 * long.
 */
export function withBriefMeasuring(clients: Clients): Clients {
  const inspectStorage: Clients['hosts']['inspectStorage'] = (host, request) =>
    clients.hosts.inspectStorage(host, { ...request, isBrief: true });
  return { ...clients, hosts: { ...clients.hosts, inspectStorage } };
}

/** Caches `work` by a key of its arguments. Without `keyOf`, every call gets the result of the first. */
function once<Args extends readonly unknown[], Result>(
  work: (...args: Args) => Result,
  keyOf: (...args: NoInfer<Args>) => string = () => '',
): (...args: Args) => Result {
  const results = new Map<string, Result>();
  return (...args) => {
    const key = keyOf(...args);
    const result = results.get(key) ?? work(...args);
    results.set(key, result);
    return result;
  };
}
