// Describes a cluster as the inventory declares it.

import type { Cluster } from '#core/fleet/fleet.js';
import { isJoinAddressAssumed, isSqliteAssumed } from '#core/fleet/topology/assumptions.js';
import { describeCommand } from '#core/messages/workflow-form.js';
import { formatList } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';

export function describeTopology({ name, servers, hosts }: Cluster): string {
  const agents = hosts.length - servers.length;
  return `${name} declares ${count(servers.length, 'server')} (${formatList(servers)}) and ${count(agents, 'agent')}.`;
}

export function listAgentNames({ hosts }: Cluster): readonly string[] {
  return hosts.filter(({ role }) => role === 'agent').map(({ name }) => name);
}

/** The distinct join URLs that the inventory declares or implies. */
export function listJoinUrls({ hosts }: Cluster): readonly string[] {
  return [...new Set(hosts.flatMap(({ joinUrl }) => joinUrl ?? []))];
}

/** The distinct join URLs. One whose address fleet-role has had to assume is marked as such. */
export function describeJoinUrls(cluster: Cluster): readonly string[] {
  return [...Map.groupBy(cluster.hosts, ({ joinUrl }) => joinUrl)].flatMap(([url, hosts]) => {
    if (url === null) return [];
    return hosts.every((host) => isJoinAddressAssumed(cluster, host)) ? `${url} (assumed)` : url;
  });
}

export function describeDatastore(cluster: Cluster): string {
  return `${cluster.datastore}${isSqliteAssumed(cluster) ? ' (assumed)' : ''}`;
}

/** What a user should check before fleet-role manages the cluster, and how to proceed. */
export function describeUnmanaged(cluster: Cluster): readonly string[] {
  const agents = formatList(listAgentNames(cluster));
  const joinUrls = formatList(describeJoinUrls(cluster));
  return [
    `Agents: ${agents}. Join address: ${joinUrls}. Datastore: ${describeDatastore(cluster)}.`,
    `fleet-role is not enabled for this cluster. To set it up, run ${describeCommand(['fleet-role', 'init'], '`fleet-role init`')}.`,
  ];
}
