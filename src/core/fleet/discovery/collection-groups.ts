// Recognizes the clusters of the exadev.github_runner collection. Each is one group, whose host order assigns the
// roles.

import type { Inventory } from '#core/inventory/inventory.js';
import { PREFIX } from '../variables.js';
import { DISABLE_HINT, type DiscoveredCluster, locationOf, notFound } from './discovered-cluster.js';

/** The default cluster group of the exadev.github_runner collection. */
export const COLLECTION_GROUP = 'github_runner_cluster';

/** The collection's cluster groups; empty if the inventory does not use the collection. */
export function findCollectionGroups(inventory: Inventory): readonly string[] {
  const { groups } = inventory;
  const named = [...groups.hosts.keys()].map((host) => inventory.valuesOf(host, `${PREFIX}group`)[0]?.written);
  const names = [...new Set(named)].filter((name) => typeof name === 'string' && groups.get(name) !== undefined);
  if (names.length > 0) return names as string[];
  return groups.get(COLLECTION_GROUP) === undefined ? [] : [COLLECTION_GROUP];
}

export function byHostOrder(inventory: Inventory, name: string): DiscoveredCluster {
  const location = locationOf(inventory, name);
  const hosts = [...inventory.groups.hostsOf(name)];
  if (hosts.length === 0)
    return notFound(
      name,
      'no-hosts',
      `The group ${name} has no hosts. Add the cluster's hosts to it. ${DISABLE_HINT}`,
      location,
    );
  return {
    name,
    location,
    members: hosts.map(([host, at]) => ({ name: host, location: at, role: null, by: null })),
    discoverySummary: `Roles follow node_role, or else the host order of group ${name}, as in the exadev.github_runner collection.`,
    pin: { roles: 'order', hosts: [name] },
    isCertain: true,
    problems: [],
  };
}

/** Whether the group's hosts set collection variables. `role_controller` is ignored because any layout may set it. */
export function usesCollection(inventory: Inventory, group: string): boolean {
  const isCollectionVariable = (name: string): boolean =>
    name.startsWith(PREFIX) && name !== `${PREFIX}role_controller`;
  return inventory.groups.namesOf(group).some((host) => inventory.namesOf(host).some(isCollectionVariable));
}

/**
 * Disjoint groups that look like clusters of the collection, for a hint in an error message. A playbook can name its
 * cluster's group itself, and the inventory then does not show which it is.
 */
export function likelyCollectionGroups(inventory: Inventory): readonly string[] {
  const { groups } = inventory;
  const using = groups.named.map(({ name }) => name).filter((name) => usesCollection(inventory, name));
  const setsVariables = (name: string): boolean => {
    const [host = ''] = groups.namesOf(name);
    const sources = inventory
      .namesOf(host)
      .filter((each) => each.startsWith(PREFIX))
      .flatMap((each) => inventory.valuesOf(host, each));
    return sources.some(({ group }) => group === name);
  };
  const likely = using.some(setsVariables) ? using.filter(setsVariables) : using;
  const parents = new Set(likely.flatMap((name) => [...groups.ancestorsOf(name)]));
  const innermost = likely.filter((name) => !parents.has(name));
  const hosts = innermost.flatMap((name) => groups.namesOf(name));
  return new Set(hosts).size === hosts.length ? innermost : innermost.slice(0, 1);
}
