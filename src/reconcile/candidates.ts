import type { Host } from '../fleet/fleet.js';
import { routesOf } from '../preflight/ports.js';
import type { Scope } from '../preflight/scope.js';
import type { Facts } from '../state/facts.js';
import type { LeftoverVolumes } from '../state/node-storage.js';
import { known } from '../state/observation.js';
import {
  agentsOf,
  agentsToCheck,
  type CheckedCandidate,
  checkedCandidate,
  planPromotion,
  refusedCandidate,
} from '../status/candidates.js';
import { namesOf } from '../text/lists.js';
import { type Clients, hostLimit } from './observe.js';
import { runPreflight } from './preflight.js';

/** Each candidate opens a session on the same server, next to four queries. sshd allows ten per connection. */
const BATCH_SIZE = 4;

/** Runs the preflight checks for the promotion of each agent. Nothing is written. */
export async function checkCandidates(facts: Facts, clients: Clients): Promise<readonly CheckedCandidate[]> {
  const agents = agentsToCheck(facts);
  const size = Math.min(BATCH_SIZE, clients.parallelism ?? BATCH_SIZE);
  const checked = new Map<string, CheckedCandidate>();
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

/** A candidate's checks list its leftover volumes too. Starts `check`, and returns clients that reuse those lists. */
export function shareStorage<T>(
  clients: Clients,
  facts: Facts,
  check: (clients: Clients) => T,
): { readonly checked: T; readonly clients: Clients } {
  const { hosts } = clients;
  const listed = new Map<string, readonly LeftoverVolumes[]>();
  const inspectStorage: typeof hosts.inspectStorage = async (host, request) => {
    const found = await hosts.inspectStorage(host, request);
    if (found.kind === 'known' && !request.isRestart) listed.set(host.name, found.value.leftovers);
    return found;
  };
  const checked = check({ ...clients, hosts: { ...hosts, inspectStorage } });
  const agents = namesOf(agentsToCheck(facts));
  const listLeftoverVolumes: typeof hosts.listLeftoverVolumes = async (host, role) => {
    if (agents.includes(host.name)) await checked;
    const leftovers = listed.get(host.name);
    return leftovers === undefined ? hosts.listLeftoverVolumes(host, role) : known(leftovers);
  };
  return { checked, clients: { ...clients, hosts: { ...hosts, listLeftoverVolumes } } };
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
