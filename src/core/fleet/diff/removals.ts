// Checks an edit that takes a host out of its cluster but leaves it in the inventory. The removal may be an accident,
// as when an agent moves to a new group `gpu_workers` that discovery does not count. Likely accidents are problems, and
// the other cases get a warning.

import type { Inventory } from '#core/inventory/inventory.js';
import type { Problem, Warning } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import { suggestsNodes } from '../discovery/group-names.js';
import type { Host } from '../fleet.js';
import { PINS, ROLE_SOURCE } from '../variables.js';
import type { Edit } from './edit.js';

function groupsOf({ groups }: Inventory, host: string): readonly string[] {
  return groups
    .chainOf(host)
    .map(({ name }) => name)
    .filter((name) => name !== 'ungrouped');
}

export function gainedGroups(base: Inventory, head: Inventory, host: string): readonly string[] {
  const previous = groupsOf(base, host);
  return groupsOf(head, host).filter((name) => !previous.includes(name));
}

/** Whether the edit takes the host out of the group that made it a member. Renaming that group does not count. */
export function hasLeftItsGroup(base: Inventory, head: Inventory, { name, sources }: Host): boolean {
  const group = groupsOf(base, name).find((each) => sources.get(ROLE_SOURCE)?.value === `${ROLE_SOURCE} ${each}`);
  if (group === undefined || groupsOf(head, name).includes(group)) return false;
  return head.groups.get(group) !== undefined || gainedGroups(base, head, name).length === 0;
}

export function removalProblems(edit: Edit): readonly Problem[] {
  return [...lostRoleVariables(edit), ...skippedHosts(edit), ...unrecognizedGroups(edit)];
}

/** Deleting a role variable may be meant as a demotion, so it must not remove the host from the cluster. */
function lostRoleVariables({ removed, after, baseInventory, inventory }: Edit): readonly Problem[] {
  return removed.flatMap(({ name, sources }): readonly Problem[] => {
    const names = sources.get(ROLE_SOURCE)?.value === 'k3s_role' ? ['k3s_role', 'k3s_node_type'] : ['k3s_control_node'];
    const variable = names.find((each) => sources.has(each));
    const location = inventory.groups.hostsOf('all').get(name);
    if (variable === undefined || location === undefined) return [];
    const groups = inventory.groups.directGroupsOf(name);
    const keepsItsGroups = baseInventory.groups.directGroupsOf(name).every((group) => groups.includes(group));
    if (!keepsItsGroups) return [];
    const keepsVariable = inventory.valuesOf(name, variable)[0]?.source === sources.get(variable)?.source;
    if (keepsVariable) return [];
    const message = `Without ${variable}, nothing makes ${name} a member of ${after.name}. Set it to ${variable === 'k3s_control_node' ? 'false' : 'agent'} to make the host an agent, or remove the host from its group.`;
    return [{ code: 'unclear-roles', message, ...location, hosts: [name] }];
  });
}

/** A misplaced entry that looks unrelated to the cluster is still an error if it names a former member. */
function skippedHosts({ removed, inventory }: Edit): readonly Problem[] {
  return inventory.skipped
    .filter(({ group, names }) => removed.some(({ name }) => name === group || names.includes(name)))
    .map(({ problem }) => problem);
}

/** Discovery cannot tell whether a group such as `gpu_workers` belongs to k3s. `checkPin` covers a pinned cluster. */
function unrecognizedGroups({ removed, after, baseInventory, inventory }: Edit): readonly Problem[] {
  if (after.hasExplicitGroups) return [];
  return removed.flatMap(({ name }): readonly Problem[] => {
    const group = gainedGroups(baseInventory, inventory, name).find(suggestsNodes);
    const location = group === undefined ? undefined : inventory.groups.hostsOf(group).get(name);
    if (location === undefined) return [];
    const message = `${name} would be removed from ${after.name}, because its new group ${group} is not recognized as part of the cluster. To keep the node, make ${group} a child of the host's previous group. To remove it, delete it from the inventory, or move it to a group such as spare.`;
    return [{ code: 'other-groups', message, ...location, hosts: [name] }];
  });
}

/** One warning for each set of groups that still lists removed hosts. */
export function stillListed({ removed, after, inventory }: Edit): readonly Warning[] {
  const { groups } = inventory;
  const names = removed.map(({ name }) => name).filter((name) => groups.hosts.has(name));
  return [...Map.groupBy(names, (name) => groups.directGroupsOf(name).join(', '))].map(([listed, hosts]) => {
    const location = groups.hostsOf('all').get(hosts[0] ?? '') ?? { file: null, line: null };
    const [is, it] = hosts.length === 1 ? ['is', 'it'] : ['are', 'them'];
    const orPin = inventory.defines(PINS) ? `, or add the group to ${PINS}` : '';
    const message = `${listNames(hosts)} will be removed from ${after.name}, but ${is} still in the inventory under ${listed}. To keep ${it} in the cluster, list ${it} in one of the cluster's groups${orPin}.`;
    return { code: 'removed-still-listed', message, ...location, hosts };
  });
}
