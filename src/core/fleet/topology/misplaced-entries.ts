import type { Inventory } from '#core/inventory/inventory.js';
import type { SkippedEntry } from '#core/inventory/inventory-files.js';
import type { Problem } from '#core/messages/problem.js';
import type { DiscoveredCluster } from '../discovery/discovered-cluster.js';
import { isK3sName, parseRoleGroupName } from '../discovery/group-names.js';
import { memberGroupsOf } from '../discovery/pins.js';
import { isKnownVariable } from '../variables.js';

// Mistakes about which Ansible only warns. They are errors where they can affect a cluster.

/** Finds groups that are listed as hosts of the cluster, usually because `:children` was forgotten. */
export function groupsListedAsHosts(inventory: Inventory, { name, members }: DiscoveredCluster): readonly Problem[] {
  const { groups } = inventory;
  const listed = new Map([...groups.hostsOf(name), ...members.map((each) => [each.name, each.location] as const)]);
  return [...listed].flatMap(([host, location]): readonly Problem[] => {
    // A machine may have a group of its own, as in `[nas]` with the host `nas`.
    if (groups.get(host) === undefined || groups.hostsOf(host).has(host)) return [];
    const addresses = ['ansible_host', 'ansible_ssh_host'].flatMap((variable) => inventory.valuesOf(host, variable));
    if (addresses.some(({ group }) => group === null)) return [];
    const parent = groups.directGroupsOf(host).find((group) => groups.get(group)?.hosts.get(host) === location);
    const fix = /\.(?:ya?ml|json)$/.test(location.file ?? '') ? 'children instead of hosts' : `[${parent}:children]`;
    const message = `${host} is a group, but ${parent} lists it as a host. List it under ${fix}. If it is a machine, give it an ansible_host.`;
    return [{ code: 'group-as-host', message, ...location, hosts: [host] }];
  });
}

/**
 * Whether the cluster would be the same if the skipped entry were corrected. For example, a misspelt key under the
 * group `printers` is unrelated, but one under `k3s_cluster` may hide a node.
 */
export function isUnrelated(
  { groups }: Inventory,
  cluster: DiscoveredCluster,
  { group, names, isScalar }: SkippedEntry,
): boolean {
  if (cluster.pin === undefined) return false;
  const members = new Set(cluster.members.map(({ name }) => name));
  const own = new Set([cluster.name, ...memberGroupsOf(cluster.pin)]);
  const hasMembers = (name: string): boolean => groups.namesOf(name).some((host) => members.has(host));
  const isClusterGroup = (name: string): boolean =>
    own.has(name) || (!cluster.isExplicit && (isK3sName(name) || parseRoleGroupName(name) !== null));
  const ancestors = [...groups.ancestorsOf(group)];
  const isInsideOtherGroup = groups.hostsOf(group).size > 0 || !ancestors.every(hasMembers);
  // A host, a variable or a whole section that is indented too little becomes a group.
  if (!isInsideOtherGroup && (isScalar || ['hosts', 'children', 'vars'].includes(group))) return false;
  const concernsCluster = (name: string): boolean =>
    members.has(name) ||
    hasMembers(name) ||
    isClusterGroup(name) ||
    (isKnownVariable(name) && !name.startsWith('ansible_'));
  return !ancestors.some(isClusterGroup) && ![group, ...names].some(concernsCluster);
}
