// Decides which hosts of an inventory form which k3s clusters, and what gives each its role.
//
// Inventories say that in one of four ways: by host order in the group of exadev.github_runner, by `k3s_control_node`,
// by groups such as `master` and `node`, or by `k3s_role`. Inputs and the pins in `fleet_role_clusters` override this
// discovery. An ambiguous inventory gets the problem `unclear-roles`, because a wrong guess could promote an agent.
//
// A scope is the parent group of one cluster, such as `prod` above `k3s_prod_masters`. The scope null is the whole
// inventory.

import type { Inventory } from '#core/inventory/inventory.js';
import { byRoleGroups, type NamedGroups } from './by-role-groups.js';
import { byControlNodes, byRoleVariables, separateClusters } from './by-role-variables.js';
import { byHostOrder, findCollectionGroups, usesCollection } from './collection-groups.js';
import { type DiscoveredCluster, missingGroup } from './discovered-cluster.js';
import { findRoleGroups } from './find-role-groups.js';
import { isClusterName, parseRoleGroupName } from './group-names.js';
import { pinnedClusters } from './pinned-clusters.js';
import { type Pins, readPins } from './pins.js';

/** Inputs that override discovery. */
export interface GroupInputs extends NamedGroups {
  /** Used if the inventory has no pins of its own. */
  readonly defaultPins?: Pins;
}

/** An inventory's clusters: from the inputs that assign roles, or else from its pins, or else by discovery. */
export function findClusters(inventory: Inventory, inputs: GroupInputs): readonly DiscoveredCluster[] {
  const { clusterGroups, serverGroups, agentGroups } = inputs;
  const doInputsAssignRoles = serverGroups.length > 0 || agentGroups.length > 0;
  const pins = doInputsAssignRoles ? null : (readPins(inventory) ?? inputs.defaultPins ?? null);
  if (pins === null) return discover(inventory, inputs);
  return pinnedClusters(inventory, pins, clusterGroups, discoverWithoutPins) ?? discover(inventory, inputs);
}

/** The clusters that an inventory would have without pins or inputs. */
export function discoverWithoutPins(inventory: Inventory): readonly DiscoveredCluster[] {
  return discover(inventory, { clusterGroups: [], serverGroups: [], agentGroups: [] });
}

/** The first method that applies decides, so they are ordered from the most explicit evidence to the least. */
function discover(inventory: Inventory, given: GroupInputs): readonly DiscoveredCluster[] {
  const inputs = withNamedGroups(inventory, given);
  if (inputs.serverGroups.length > 0) {
    return findExplicitScopes(inventory, inputs).map((scope) =>
      byRoleGroups(inventory, narrowInputsToScope(inventory, inputs, scope), scope),
    );
  }
  const collectionGroups = findCollectionGroups(inventory);
  if (inputs.clusterGroups.length > 0)
    return inputs.clusterGroups.map((name) => discoverInGroup(inventory, inputs, name, collectionGroups));
  if (collectionGroups.length > 0) return collectionGroups.map((name) => byHostOrder(inventory, name));

  const byFlag = separateClusters(inventory).flatMap(
    (scope) => byControlNodes(inventory, scope, inputs.agentGroups) ?? [],
  );
  if (byFlag.length > 0) return byFlag;

  const byGroupNames = findScopes(inventory).map((scope) => byRoleGroups(inventory, inputs, scope));
  return byRoleVariables(inventory, byGroupNames);
}

/** Discovers the roles in a group that the `cluster-groups` input names. */
function discoverInGroup(
  inventory: Inventory,
  inputs: GroupInputs,
  name: string,
  collectionGroups: readonly string[],
): DiscoveredCluster {
  if (inventory.groups.get(name) === undefined) return missingGroup(inventory, name, 'cluster-groups');
  if (collectionGroups.includes(name)) return byHostOrder(inventory, name);
  const byFlag = byControlNodes(inventory, name, inputs.agentGroups);
  if (byFlag !== null) return byFlag;
  const hasServerGroups = findRoleGroups(inventory, 'server', name).length > 0;
  if (!hasServerGroups && usesCollection(inventory, name)) return byHostOrder(inventory, name);
  return byRoleGroups(inventory, inputs, name);
}

/**
 * The parent group of each cluster when server groups are explicit: `cluster-groups` if set, otherwise the nearest
 * ancestors that also contain agents, provided they share no host. `[null]` means a single cluster.
 */
function findExplicitScopes({ groups }: Inventory, inputs: GroupInputs): readonly (string | null)[] {
  const { clusterGroups, serverGroups, agentGroups } = inputs;
  if (clusterGroups.length > 0) return clusterGroups;
  const containsAgents = (name: string): boolean => agentGroups.some((agent) => groups.ancestorsOf(agent).has(name));
  const parents = serverGroups.map((name) => [...groups.ancestorsOf(name)].find(containsAgents) ?? null);
  const scopes = [...new Set(parents)];
  const hosts = scopes.flatMap((name) => (name === null ? [] : groups.namesOf(name)));
  return scopes.includes(null) || new Set(hosts).size < hosts.length ? [null] : scopes;
}

function narrowInputsToScope({ groups }: Inventory, inputs: GroupInputs, scope: string | null): GroupInputs {
  const isWithin = (name: string): boolean => name === scope || groups.ancestorsOf(name).has(scope ?? '');
  const [serverGroups, agentGroups] = [inputs.serverGroups.filter(isWithin), inputs.agentGroups.filter(isWithin)];
  return scope === null || serverGroups.length === 0 ? inputs : { ...inputs, serverGroups, agentGroups };
}

/** Applies k3s-ansible's `server_group` and `agent_group` variables, unless the inputs name the server groups. */
function withNamedGroups(inventory: Inventory, inputs: GroupInputs): GroupInputs {
  const { groups } = inventory;
  const [first = ''] = groups.namesOf('all');
  const named = (variable: string): readonly string[] => {
    const name = inventory.valuesOf(first, variable)[0]?.written;
    return typeof name === 'string' && (groups.get(name)?.name ?? 'all') !== 'all' ? [name] : [];
  };
  const [serverGroups, agentGroups] = [named('server_group'), named('agent_group')];
  return inputs.serverGroups.length > 0 || serverGroups.length === 0
    ? inputs
    : { ...inputs, serverGroups, agentGroups };
}

/** The parent group of each cluster's servers; `[null]` if the server groups have no parent. */
function findScopes(inventory: Inventory): readonly (string | null)[] {
  const { groups } = inventory;
  const scopes = new Set<string | null>();
  for (const server of findRoleGroups(inventory, 'server', null)) {
    if (groups.hostsOf(server).size === 0) continue;
    const above = [...groups.ancestorsOf(server)].filter((name) => parseRoleGroupName(name) === null);
    // Prefer the nearest ancestor that has a cluster-like name or also contains agents.
    const isCluster = (name: string): boolean =>
      isClusterName(name) || findRoleGroups(inventory, 'agent', name).length > 0;
    scopes.add(above.find(isCluster) ?? above[0] ?? null);
  }
  const named = [...scopes].filter((scope) => scope !== null);
  return named.length > 0 ? named : [...scopes];
}
