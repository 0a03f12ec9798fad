// Finds the groups that give a host its role. Such a group is named by the cluster's pin in `fleet_role_clusters`, or
// sets a role variable such as `k3s_control_node`, or is a child of a group that does either.

import { discoverWithoutPins } from '#core/fleet/discovery/find-clusters.js';
import { parseRoleGroupName } from '#core/fleet/discovery/group-names.js';
import { findDiscoveredCounterpart } from '#core/fleet/discovery/pinned-clusters.js';
import { hasAutoAgents } from '#core/fleet/discovery/pins.js';
import type { Cluster, Role } from '#core/fleet/fleet.js';
import type { Inventory } from '#core/inventory/inventory.js';
import type { Move } from './request.js';
import { ROLE_VARIABLES } from './role-variables.js';

/** The hosts that a group lists itself, rather than through a child. */
export function listedIn({ groups }: Inventory, group: string): readonly string[] {
  return [...(groups.get(group)?.hosts.keys() ?? [])];
}

/** The groups that have a host, directly or through a child. */
export function groupsOf({ groups }: Inventory, host: string): readonly string[] {
  return groups.chainOf(host).map(({ name }) => name);
}

/** The groups that the cluster's pin names for a role. With `agents: auto`, they are those that discovery finds. */
export function pinnedGroups(inventory: Inventory, cluster: Cluster, role: Role): readonly string[] {
  const pin = cluster.groups ?? {};
  if (role === 'server') return pin.servers ?? [];
  if (!hasAutoAgents(inventory, pin)) return pin.agents ?? [];
  const discovered = findDiscoveredCounterpart(cluster.hosts, discoverWithoutPins(inventory));
  return discovered?.pin?.agents ?? [];
}

/** The groups that list a server directly and give it its role. */
export function findServerGroups(inventory: Inventory, { cluster, to }: Move, server: string): readonly string[] {
  const candidates = listDistinctGroups(inventory, server, inventory.groups.directGroupsOf(to));
  return selectRoleGroups(inventory, cluster, server, 'server', candidates);
}

/**
 * The groups that list the promoted agent directly and give it its role.
 * @param serverGroups those that the old server leaves.
 */
export function findAgentGroups(
  inventory: Inventory,
  { cluster, from, to }: Move,
  serverGroups: readonly string[],
): readonly string[] {
  const keptByOldServer = inventory.groups.directGroupsOf(from).filter((group) => !serverGroups.includes(group));
  const candidates = listDistinctGroups(inventory, to, keptByOldServer);
  const found = selectRoleGroups(inventory, cluster, to, 'agent', candidates);
  if (found.length > 0) return found;
  // An agent may be in no role group, but directly in the cluster's group.
  return [...candidates.keys()].filter((group) => group === cluster.name);
}

/** The groups that list a host directly. Each maps to itself and its ancestors, any of which may give the role. */
type Candidates = ReadonlyMap<string, readonly string[]>;

/** A group that also has a host of the other role, such as one of all nodes, gives no role, so it is left out. */
function listDistinctGroups({ groups }: Inventory, host: string, groupsOfOtherHost: readonly string[]): Candidates {
  const withAncestors = (group: string): readonly string[] => [group, ...groups.ancestorsOf(group)];
  const shared = groupsOfOtherHost.flatMap(withAncestors);
  const isDistinct = (group: string): boolean => !shared.includes(group);
  const direct = groups.directGroupsOf(host).filter(isDistinct);
  return new Map(direct.map((group) => [group, withAncestors(group).filter(isDistinct)]));
}

function selectRoleGroups(
  inventory: Inventory,
  cluster: Cluster,
  host: string,
  role: Role,
  candidates: Candidates,
): readonly string[] {
  const pinned = pinnedGroups(inventory, cluster, role);
  const hostsWithRole = new Set(cluster.hosts.filter((each) => each.role === role).map(({ name }) => name));
  const settingRoleVariable = ROLE_VARIABLES.flatMap((name) =>
    inventory.valuesOf(host, name).map(({ group }) => group),
  );
  const givesRole = (group: string): boolean => {
    if (pinned.includes(group)) return true;
    if (!settingRoleVariable.includes(group) && !repeatsRoleVariable(inventory, cluster, group, role)) return false;
    return inventory.groups.namesOf(group).every((member) => hostsWithRole.has(member));
  };
  return [...candidates].filter(([, lineage]) => lineage.some(givesRole)).map(([group]) => group);
}

/**
 * Hosts that each set `k3s_control_node` may also be divided into `masters` and `workers`, which have to stay in step
 * with that variable. With a pin, such a group counts only if it is a part of the pinned `hosts`.
 */
function repeatsRoleVariable({ groups }: Inventory, cluster: Cluster, group: string, role: Role): boolean {
  const { roles, hosts: pinnedHosts = [] } = cluster.groups ?? {};
  const usesRoleVariable = roles !== undefined && roles !== 'order';
  const isInCluster = !cluster.hasExplicitGroups || pinnedHosts.some((each) => groups.ancestorsOf(group).has(each));
  return usesRoleVariable && isInCluster && generalRoleOf(group) === role;
}

/** The role that a group's name means. Null if it means none, or says more than a role, as `k3s_nfs_server` does. */
export function generalRoleOf(group: string): Role | null {
  const name = parseRoleGroupName(group.replace('etcd', 'server'));
  return name?.qualifier === '' ? name.role : null;
}

/** The group of a variables file that was not read: `gpu` for `group_vars/gpu.yml`. */
export function groupOfFile(path: string): string | undefined {
  return /(?:^|\/)group_vars\/([^/]+?)(?:(?:\.sops)?\.(?:ya?ml|json))?(?:\/|$)/.exec(path)?.[1];
}
