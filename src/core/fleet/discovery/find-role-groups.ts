// Finds the groups of an inventory that assign a k3s role.
//
// A group that is named after a role may belong to something else. For example, next to `k3s_masters` and
// `k3s_workers`, the groups `masters` and `workers` are probably another system's. A group is specific if its own name
// or an ancestor's mentions k3s, and generic otherwise. Specific groups outrank generic ones, unless the inventory
// shows that the generic group's hosts run k3s too.

import { memoize } from '#core/cache/memoize.js';
import type { Inventory } from '#core/inventory/inventory.js';
import type { Role } from '../fleet.js';
import { isGlobal } from '../variables.js';
import {
  hasAuxiliaryWord,
  isForOtherSystem,
  isK3sName,
  isWholeCluster,
  marksFirst,
  parseRoleGroupName,
} from './group-names.js';

const rankedGroups = memoize(rankRoleGroups);

/** The groups for a role under `scope`, or in the whole inventory if it is null. */
export function findRoleGroups(inventory: Inventory, role: Role, scope: string | null): readonly string[] {
  const found = rankedGroups(inventory)
    .filter((name) => name !== scope && (scope === null || inventory.groups.ancestorsOf(name).has(scope)))
    .filter((name) => parseRoleGroupName(name)?.role === role);
  // A group such as `k3s_init` counts only next to another server group.
  return found.every((name) => parseRoleGroupName(name)?.isFirst) ? [] : found;
}

/** The groups that are named after a role, without the generic ones that a specific group outranks. */
function rankRoleGroups(inventory: Inventory): readonly string[] {
  const { groups } = inventory;
  const all = groups.named
    .map(({ name }) => name)
    .filter((name) => parseRoleGroupName(name) !== null && !isAnsibleControlNode(inventory, name))
    .filter((name) => !withAncestors(inventory, name).some(isForOtherSystem));
  const specific = all.filter((name) => withAncestors(inventory, name).some(isK3sName));
  // `k3s_first_master` and `k3s_nfs_server` do not outrank `masters`.
  const k3sServers = specific.filter(
    (name) => isServerGroup(name) && groups.namesOf(name).length > 0 && !marksFirst(name) && !hasAuxiliaryWord(name),
  );
  if (k3sServers.length === 0) return all;

  const serverHosts = new Set(k3sServers.flatMap((name) => groups.namesOf(name)));
  const hasK3sServer = (name: string): boolean => groups.namesOf(name).some((host) => serverHosts.has(host));
  const qualifiers = k3sServers.map((name) => parseRoleGroupName(name)?.qualifier);
  // Neither `k3s_gpu_workers`, nor a `k3s_nodes` that lists the servers too, outranks `workers`.
  const hasK3sAgents = specific.some(
    (name) => !isServerGroup(name) && qualifiers.includes(parseRoleGroupName(name)?.qualifier) && !hasK3sServer(name),
  );

  const clusterHosts = new Set(
    groups.named.filter(({ name }) => isWholeCluster(name)).flatMap(({ name }) => groups.namesOf(name)),
  );
  const runsK3s = (host: string): boolean => clusterHosts.has(host) || hasNonGlobalK3sVariable(inventory, host);
  // If `master` shares a host with `k3s_servers`, the latter may mean all machines, so `master` remains a candidate.
  const sharesServer = (name: string): boolean => isServerGroup(name) && hasK3sServer(name);
  const doubtful = all.filter(
    (name) => !specific.includes(name) && !sharesServer(name) && !groups.namesOf(name).every(runsK3s),
  );

  // A doubtful server group is always outranked. An agent group goes with the servers that share its parent.
  const k3sParents = ancestorsOfAll(inventory, k3sServers);
  const outrankedParents = ancestorsOfAll(inventory, doubtful.filter(isServerGroup));
  const keptParents = ancestorsOfAll(
    inventory,
    all.filter((name) => isServerGroup(name) && !doubtful.includes(name)),
  );
  const isBelow = (name: string, parents: ReadonlySet<string>): boolean =>
    withAncestors(inventory, name).some((above) => parents.has(above) && !k3sParents.has(above));
  const isOutranked = (name: string): boolean => {
    if (!doubtful.includes(name)) return false;
    if (isServerGroup(name)) return true;
    // These are the agents of a second k3s cluster.
    if (isBelow(name, keptParents)) return false;
    return hasK3sAgents || isBelow(name, outrankedParents);
  };
  return all.filter((name) => !isOutranked(name));
}

function isServerGroup(name: string): boolean {
  return parseRoleGroupName(name)?.role === 'server';
}

function withAncestors({ groups }: Inventory, name: string): readonly string[] {
  return [name, ...groups.ancestorsOf(name)];
}

export function ancestorsOfAll({ groups }: Inventory, names: readonly string[]): ReadonlySet<string> {
  return new Set(names.flatMap((name) => [...groups.ancestorsOf(name)]));
}

/**
 * A second cluster with generic group names shows by its variables that it runs k3s. Those of the group `all` show
 * nothing.
 */
function hasNonGlobalK3sVariable(inventory: Inventory, host: string): boolean {
  const isK3sVariable = (name: string): boolean => /^(?:k3s_|fleet_role_|api(?:server)?_endpoint$)/.test(name);
  return inventory.namesOf(host).some((name) => isK3sVariable(name) && !isGlobal(inventory.valuesOf(host, name)[0]));
}

/** A `controller` group with only local connections is Ansible's control node, unless there are no other hosts. */
function isAnsibleControlNode(inventory: Inventory, name: string): boolean {
  const hosts = inventory.groups.namesOf(name);
  if (!/control/i.test(name)) return false;
  const isLocal = (host: string): boolean => inventory.valuesOf(host, 'ansible_connection')[0]?.written === 'local';
  return hosts.length > 0 && hosts.every(isLocal) && inventory.groups.hosts.size > hosts.length;
}
