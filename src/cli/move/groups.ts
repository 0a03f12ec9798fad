// Decides which groups the two hosts leave and join. They exchange their places in the groups that give them their roles:
// those of the pin, or else those that discovery would pin, and those that set a role variable. Every other group stays as
// it is, because its name proves nothing: `workers` may be a list of physical machines.
//
// The exception is a group for the first server alone. A playbook runs `--cluster-init` there, so it passes to a server
// that has the cluster's data. With `[primary] red` and `[secondary] green blue`, `move red pink` gives `[primary] green`
// and `[secondary] blue pink`.

import { withoutPins } from '../../fleet/discovery/find-clusters.js';
import { counterpartOf } from '../../fleet/discovery/pinned-clusters.js';
import { hasAutoAgents } from '../../fleet/discovery/pins.js';
import { marksFirst, meansFirstServer, roleName } from '../../fleet/discovery/role-groups.js';
import type { Cluster, Role } from '../../fleet/fleet.js';
import type { Inventory, Variable } from '../../inventory/inventory.js';
import type { Place, Relocation } from './relocate.js';
import type { Move } from './request.js';
import { ROLE_VARIABLES } from './role-variables.js';

export function planRelocations(inventory: Inventory, move: Move): readonly Relocation[] {
  const { from, to, first } = move;
  const atEnd = (group: string): Place => ({ group, after: listedIn(inventory, group).at(-1) ?? '' });
  const inPlaceOf = (host: string, groups: readonly string[]): readonly Place[] =>
    groups.map((group) => (listedIn(inventory, group).includes(host) ? { group, after: host } : atEnd(group)));
  const serverGroups = roleGroupsOf(inventory, move, from, 'server');
  const firstGroups = firstServerGroups(inventory, move, serverGroups);
  const leftByOld = [...new Set([...serverGroups, ...firstGroups])];
  if (leftByOld.length === 0) return [];
  // Where variables assign the roles, only a group for the first server may have to change.
  const agentGroups = serverGroups.length === 0 ? [] : roleGroupsOf(inventory, move, to, 'agent');
  const demotion: Relocation = {
    host: from,
    leaves: leftByOld,
    joins: inPlaceOf(to, groupsForFormerServer(inventory, move, agentGroups)),
  };
  const promotion = (joins: readonly Place[]): Relocation => ({ host: to, leaves: agentGroups, joins });
  if (first === to || (firstGroups.length === 0 && move.cluster.servers[0] !== from))
    return [demotion, promotion(inPlaceOf(from, leftByOld))];

  // The new server comes last, among the servers that join.
  const shared = serverGroups.filter((group) => listedIn(inventory, group).length > 1);
  const ofSurvivor = roleGroupsOf(inventory, move, first, 'server').filter((group) => !serverGroups.includes(group));
  // Only a group that gives the survivor its role can replace the groups that do so now.
  const leftBySurvivor = firstGroups.some((group) => serverGroups.includes(group)) ? ofSurvivor : [];
  const joinedByNew = shared.length > 0 ? [...shared, ...leftBySurvivor] : ofSurvivor;
  const handover: Relocation = { host: first, leaves: leftBySurvivor, joins: inPlaceOf(from, firstGroups) };
  return [demotion, promotion(joinedByNew.map(atEnd)), handover].filter(
    ({ leaves, joins }) => leaves.length + joins.length > 0,
  );
}

/** The hosts that a group lists itself, rather than through a child. */
export function listedIn({ groups }: Inventory, group: string): readonly string[] {
  return [...(groups.get(group)?.hosts.keys() ?? [])];
}

/** `agents: auto` leaves the agent groups to discovery. */
export function pinnedGroups(inventory: Inventory, cluster: Cluster, role: Role): readonly string[] {
  const pin = cluster.groups ?? {};
  if (role === 'server') return pin.servers ?? [];
  const source = hasAutoAgents(inventory, pin) ? counterpartOf(cluster.hosts, withoutPins(inventory))?.pin : pin;
  return source?.agents ?? [];
}

/** The groups that list the host itself and give it its role. */
function roleGroupsOf(inventory: Inventory, move: Move, host: string, role: Role): readonly string[] {
  const { groups } = inventory;
  const { cluster, from, to } = move;
  const withAncestors = (group: string): readonly string[] => [group, ...groups.ancestorsOf(group)];
  // A group in which the other host stays, such as one of all nodes, does not tell the roles apart.
  const left = role === 'server' ? [] : roleGroupsOf(inventory, move, from, 'server');
  const common = groups
    .directGroupsOf(role === 'server' ? to : from)
    .filter((group) => !left.includes(group))
    .flatMap(withAncestors);
  const pinned = pinnedGroups(inventory, cluster, role);
  const peers = new Set(cluster.hosts.flatMap((each) => (each.role === role ? each.name : [])));
  const settingRole = ROLE_VARIABLES.flatMap((name) => inventory.valuesOf(host, name).map(groupOf));
  // Hosts that each set `k3s_control_node` may also be divided into `masters` and `workers`. With a pin, such a group
  // counts only if it is a part of the pinned `hosts`.
  const { roles, hosts: pinnedHosts = [] } = cluster.groups ?? {};
  const repeatsVariable = (group: string): boolean => {
    const isInCluster = !cluster.hasExplicitGroups || pinnedHosts.some((each) => groups.ancestorsOf(group).has(each));
    return roles !== undefined && roles !== 'order' && isInCluster && generalRoleOf(group) === role;
  };
  const givesRole = (group: string): boolean => {
    if (common.includes(group)) return false;
    if (pinned.includes(group)) return true;
    const isCandidate = settingRole.includes(group) || repeatsVariable(group);
    return isCandidate && groups.namesOf(group).every((each) => peers.has(each));
  };
  const own = groups.directGroupsOf(host).filter((group) => !common.includes(group));
  const found = own.filter((group) => withAncestors(group).some(givesRole));
  // An agent may be in no role group, but directly in the cluster's.
  return found.length > 0 || role === 'server' ? found : own.filter((group) => group === cluster.name);
}

/** The groups that hold the old server alone, because it is the first. */
function firstServerGroups(
  inventory: Inventory,
  { from, cluster }: Move,
  serverGroups: readonly string[],
): readonly string[] {
  const pinned = pinnedGroups(inventory, cluster, 'server');
  const qualifiers = pinned.flatMap((group) => roleName(group)?.qualifier ?? []);
  return inventory.groups.directGroupsOf(from).filter((group) => {
    if (group === 'all' || listedIn(inventory, group).join() !== from) return false;
    if (!serverGroups.includes(group)) return meansFirstServer(group, qualifiers);
    // A pinned group may also have a child for each rack or kind of hardware, which says nothing about the order.
    const isRoleGroup = pinned.includes(group) || roleName(group) !== null;
    return marksFirst(group) || (cluster.servers[0] === from && isRoleGroup);
  });
}

/** The groups of the promoted agent, without those that make it a special one, such as `gpu` within `agents`. */
function groupsForFormerServer(
  inventory: Inventory,
  { from, cluster }: Move,
  agentGroups: readonly string[],
): readonly string[] {
  const { groups } = inventory;
  const pinned = pinnedGroups(inventory, cluster, 'agent').filter((group) => listedIn(inventory, group).length > 0);
  const isPartOf = (group: string, other: string): boolean =>
    groups.namesOf(group).length < groups.namesOf(other).length &&
    groups.namesOf(group).every((host) => groups.hostsOf(other).has(host));
  const parents = pinned.filter((parent) => agentGroups.some((group) => groups.ancestorsOf(group).has(parent)));
  const candidates = [...new Set([...agentGroups, ...parents])].filter(
    (group) => !listedIn(inventory, group).includes(from),
  );
  const widest = candidates.filter((group) => !candidates.some((other) => isPartOf(group, other)));
  if (cluster.hasExplicitGroups || widest.length === 0) return widest;
  // Without a pin, the names have selected the groups, and they also tell `k3s_workers` from `k3s_gpu_workers`.
  const isGeneral = (group: string): boolean => generalRoleOf(group) !== null;
  if (widest.some(isGeneral)) return widest.filter(isGeneral);
  return pinned.some(isGeneral) ? pinned.filter(isGeneral).slice(-1) : widest;
}

/** Null if the group's name says more than a role, as `k3s_nfs_server` does, or says none. */
export function generalRoleOf(group: string): Role | null {
  const name = roleName(group.replace('etcd', 'server'));
  return name?.qualifier === '' ? name.role : null;
}

/** The group from which a variable is inherited. */
export function groupOf({ source }: Pick<Variable, 'source'>): string | undefined {
  return /(?:^group |(?:^|\/)group_vars\/)([^/]+?)(?:(?:\.sops)?\.(?:ya?ml|json))?(?:\/|$)/.exec(source)?.[1];
}
