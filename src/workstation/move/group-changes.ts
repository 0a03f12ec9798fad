// Decides which groups the two hosts leave and join. They exchange their places in the groups that give them their
// roles: those that `fleet_role_clusters` pins, or else those that discovery would pin, and those that set a role
// variable. Every other group stays as it is, because its name proves nothing: `workers` may be a list of physical
// machines.
//
// The exception is a group for the first server alone. A playbook runs `--cluster-init` there, so it passes to a server
// that has the cluster's data, called the survivor below. With `[primary] red` and `[secondary] green blue`, `move red
// pink` gives `[primary] green` and `[secondary] blue pink`.

import { marksFirst, meansFirstServer, parseRoleGroupName } from '#core/fleet/discovery/group-names.js';
import type { Inventory } from '#core/inventory/inventory.js';
import type { Place, Relocation } from './edit-groups.js';
import type { Move } from './request.js';
import { findAgentGroups, findServerGroups, generalRoleOf, listedIn, pinnedGroups } from './role-groups.js';

/** Empty if no group gives the old server its role or makes it the first. */
export function planRelocations(inventory: Inventory, move: Move): readonly Relocation[] {
  const { from, to, first: survivor, cluster } = move;
  const atEnd = (group: string): Place => ({ group, after: listedIn(inventory, group).at(-1) ?? '' });
  const inPlaceOf = (host: string, groups: readonly string[]): readonly Place[] =>
    groups.map((group) => (listedIn(inventory, group).includes(host) ? { group, after: host } : atEnd(group)));

  const serverGroups = findServerGroups(inventory, move, from);
  const firstGroups = findFirstServerGroups(inventory, move, serverGroups);
  const leftByOldServer = [...new Set([...serverGroups, ...firstGroups])];
  if (leftByOldServer.length === 0) return [];
  // Where variables assign the roles, only a group for the first server may have to change.
  const agentGroups = serverGroups.length === 0 ? [] : findAgentGroups(inventory, move, serverGroups);
  const joinedByOldServer = chooseGroupsForOldServer(inventory, move, agentGroups);
  const demotion: Relocation = { host: from, leaves: leftByOldServer, joins: inPlaceOf(to, joinedByOldServer) };

  // The two hosts simply exchange their places, unless the old server is the first and another server remains.
  const isFirstServer = firstGroups.length > 0 || cluster.servers[0] === from;
  if (!isFirstServer || survivor === to)
    return [demotion, { host: to, leaves: agentGroups, joins: inPlaceOf(from, leftByOldServer) }];

  // The survivor becomes the first server. It leaves its own server groups only if a new one gives it its role.
  const survivorGroups = findServerGroups(inventory, move, survivor).filter((group) => !serverGroups.includes(group));
  const firstGroupGivesRole = firstGroups.some((group) => serverGroups.includes(group));
  const leftBySurvivor = firstGroupGivesRole ? survivorGroups : [];
  const handover: Relocation = { host: survivor, leaves: leftBySurvivor, joins: inPlaceOf(from, firstGroups) };

  // The new server comes last, in the groups of the servers that join the cluster.
  const sharedGroups = serverGroups.filter((group) => listedIn(inventory, group).length > 1);
  const joinedByNewServer = sharedGroups.length > 0 ? [...sharedGroups, ...leftBySurvivor] : survivorGroups;
  const promotion: Relocation = { host: to, leaves: agentGroups, joins: joinedByNewServer.map(atEnd) };
  return [demotion, promotion, handover].filter(({ leaves, joins }) => leaves.length + joins.length > 0);
}

/** The groups that hold the old server alone, because it is the first. */
function findFirstServerGroups(
  inventory: Inventory,
  { from, cluster }: Move,
  serverGroups: readonly string[],
): readonly string[] {
  const pinned = pinnedGroups(inventory, cluster, 'server');
  const qualifiers = pinned.flatMap((group) => parseRoleGroupName(group)?.qualifier ?? []);
  return inventory.groups.directGroupsOf(from).filter((group) => {
    const hasOnlyOldServer = listedIn(inventory, group).join() === from;
    if (group === 'all' || !hasOnlyOldServer) return false;
    // A group that gives no role counts only if its name says so, as `k3s_init` does, but not `dns_primary`.
    if (!serverGroups.includes(group)) return meansFirstServer(group, qualifiers);
    // A pinned group may also have a child for each rack or kind of hardware, which says nothing about the order.
    const isRoleGroup = pinned.includes(group) || parseRoleGroupName(group) !== null;
    return marksFirst(group) || (cluster.servers[0] === from && isRoleGroup);
  });
}

/** The groups of the promoted agent, without those that make it a special one, such as `gpu` within `agents`. */
function chooseGroupsForOldServer(
  inventory: Inventory,
  { from, cluster }: Move,
  agentGroups: readonly string[],
): readonly string[] {
  const { groups } = inventory;
  const pinned = pinnedGroups(inventory, cluster, 'agent').filter((group) => listedIn(inventory, group).length > 0);
  const pinnedParents = pinned.filter((parent) => agentGroups.some((group) => groups.ancestorsOf(group).has(parent)));
  const candidates = [...new Set([...agentGroups, ...pinnedParents])].filter(
    (group) => !listedIn(inventory, group).includes(from),
  );
  const isSubsetOf = (group: string, other: string): boolean =>
    groups.namesOf(group).length < groups.namesOf(other).length &&
    groups.namesOf(group).every((host) => groups.hostsOf(other).has(host));
  const widest = candidates.filter((group) => !candidates.some((other) => isSubsetOf(group, other)));
  if (cluster.hasExplicitGroups || widest.length === 0) return widest;

  // Without a pin, the names have selected the groups, and they also tell `k3s_workers` from `k3s_gpu_workers`. A group
  // with such a general name is preferred, even if the promoted agent was not in it.
  const isGeneral = (group: string): boolean => generalRoleOf(group) !== null;
  if (widest.some(isGeneral)) return widest.filter(isGeneral);
  const lastGeneral = pinned.findLast(isGeneral);
  return lastGeneral === undefined ? widest : [lastGeneral];
}
