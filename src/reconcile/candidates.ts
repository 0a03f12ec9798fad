import type { Host } from '../fleet/fleet.js';
import { routesOf } from '../preflight/ports.js';
import type { Scope } from '../preflight/scope.js';
import type { Facts } from '../state/facts.js';
import { agentsOf, agentsToCheck, checkedCandidate, planPromotion, refusedCandidate } from '../status/candidates.js';
import type { Candidate } from '../status/status.js';
import { type Clients, hostLimit } from './observe.js';
import { runPreflight } from './preflight.js';

/** Each candidate opens a session on the same server, next to four queries. sshd allows ten per connection. */
const BATCH_SIZE = 4;

/** Runs the preflight checks for the promotion of each agent. Nothing is written. */
export async function checkCandidates(facts: Facts, clients: Clients): Promise<readonly Candidate[]> {
  const agents = agentsToCheck(facts);
  const size = Math.min(BATCH_SIZE, clients.parallelism ?? BATCH_SIZE);
  const checked = new Map<string, Candidate>();
  for (let start = 0; start < agents.length; start += size) {
    const batch = new Map(agents.slice(start, start + size).map((agent) => [agent.name, planPromotion(facts, agent)]));
    const batchClients = withSharedProbes(withBriefMeasuring(clients), facts, [...batch.values()]);
    await Promise.all(
      [...batch].map(async ([name, scope]) => {
        checked.set(
          name,
          refusedCandidate(name, scope) ?? checkedCandidate(name, await runPreflight(scope, batchClients), scope),
        );
      }),
    );
  }
  return agentsOf(facts).map(({ name }) => checked.get(name) ?? { host: name, verdict: 'unknown', findings: [] });
}

/** Both queries cover the whole cluster, so one response serves the status and every candidate. */
export function withSharedQueries(clients: Clients, { members: { nodes } }: Facts): Clients {
  const { cluster } = clients;
  const addresses = [...(nodes ?? [])].flatMap(([name, { address }]) => (address ? [[name, address] as const] : []));
  const probe = once((through: readonly Host[]) =>
    cluster.probe(through, nodes === null ? undefined : new Map(addresses)),
  );
  return { ...clients, cluster: { ...cluster, probe, observeWorkloads: once(cluster.observeWorkloads) } };
}

/** Measuring a volume visits every file, which takes minutes in a large cache. */
function withBriefMeasuring({ hosts, ...clients }: Clients): Clients {
  const inspectStorage: typeof hosts.inspectStorage = (host, request) =>
    hosts.inspectStorage(host, { ...request, isBrief: true });
  return { ...clients, hosts: { ...hosts, inspectStorage } };
}

/** Probes each host once for all plans. Concurrent probes on one host would disturb each other's ICMP counts. */
function withSharedProbes(clients: Clients, { members }: Facts, scopes: readonly Scope[]): Clients {
  const limit = hostLimit(clients);
  const probe: Clients['hosts']['probe'] = async (host, request) => {
    const cluster = await clients.cluster.probe(members.apiServers);
    const routes = scopes.flatMap((scope) => routesOf(scope, cluster)).filter(({ from }) => from === host.name);
    return limit(() => clients.hosts.probe(host, { ...request, endpoints: routes.map(({ endpoint }) => endpoint) }));
  };
  return { ...clients, hosts: { ...clients.hosts, probe: once(probe, ({ name }) => name) } };
}

/** Calls `work` once for each key. */
function once<A extends readonly unknown[], R>(
  work: (...args: A) => R,
  keyOf: (first: NoInfer<A[0]>) => string = () => '',
): (...args: A) => R {
  const results = new Map<string, R>();
  return (...args) => {
    const key = keyOf(args[0]);
    const result = results.get(key) ?? work(...args);
    results.set(key, result);
    return result;
  };
}
