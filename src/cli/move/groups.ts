// Decides which groups the two hosts leave and join. Groups that say nothing about the role, such as a rack, stay.

import { marksFirst, roleName } from '../../fleet/discovery/role-groups.js';
import type { Role } from '../../fleet/fleet.js';
import type { Inventory, Variable } from '../../inventory/inventory.js';
import type { Place, Relocation } from './relocate.js';
import type { Move } from './request.js';
import { ROLE_VARIABLES } from './role-variables.js';

export function planRelocations(inventory: Inventory, move: Move): readonly Relocation[] {
  const { from, to, first, cluster } = move;
  const { groups } = inventory;
  const listed = (group: string): readonly string[] => [...(groups.get(group)?.hosts.keys() ?? [])];
  const atEnd = (group: string): Place => ({ group, after: listed(group).at(-1) ?? '' });
  const serverGroups = roleGroupsOf(inventory, move, from, 'server');
  const agentGroups = roleGroupsOf(inventory, move, to, 'agent');
  if (serverGroups.length === 0) return [];

  // A host must not inherit the settings of a group such as `gpu_workers` if the role has a general group.
  const general = (own: readonly string[], pinned: readonly string[] = []): readonly string[] => {
    const isGeneral = (group: string): boolean => generalRoleOf(group) !== null && listed(group).length > 0;
    return [own.filter(isGeneral), pinned.filter(isGeneral).slice(-1)].find(({ length }) => length > 0) ?? own;
  };
  const inPlaceOf =
    (host: string) =>
    (group: string): Place =>
      listed(group).includes(host) ? { group, after: host } : atEnd(group);
  const demotion: Relocation = {
    host: from,
    leaves: serverGroups,
    joins: general(agentGroups, cluster.groups?.agents)
      .filter((group) => !listed(group).includes(from))
      .map(inPlaceOf(to)),
  };
  const ofAllServers = serverGroups.filter((group) => cluster.servers.every((host) => listed(group).includes(host)));
  const targets = [...new Set([...ofAllServers, ...general(serverGroups, cluster.groups?.servers)])];
  const promotion = (joins: readonly Place[]): Relocation => ({ host: to, leaves: agentGroups, joins });
  if (first === to) return [demotion, promotion(targets.map(inPlaceOf(from)))];

  const { alone = [], shared = [] } = Object.groupBy(targets, (group) =>
    listed(group).join() === from ? 'alone' : 'shared',
  );
  const isFirst = cluster.servers[0] === from || alone.some(marksFirst);
  if (!isFirst) return [demotion, promotion(targets.map(inPlaceOf(from)))];
  // A group for the first server alone, such as `k3s_init`, passes to a server that already has the cluster's data.
  const inherited = alone.filter((group) => roleName(group) !== null).map(inPlaceOf(from));
  const others = roleGroupsOf(inventory, move, first, 'server').filter((group) => !serverGroups.includes(group));
  if (inherited.length === 0) return [demotion, promotion((shared.length > 0 ? shared : others).map(atEnd))];
  return [demotion, promotion([...shared, ...others].map(atEnd)), { host: first, leaves: others, joins: inherited }];
}

/** The groups that list the host itself, and that give it its role or are named after that role. */
function roleGroupsOf(inventory: Inventory, move: Move, host: string, role: Role): readonly string[] {
  const { groups } = inventory;
  const { cluster, from, to } = move;
  const lineOf = (group: string): readonly string[] => [group, ...groups.ancestorsOf(group)];
  // A group in which the other host stays, such as one of all nodes, does not tell the roles apart.
  const left = role === 'server' ? [] : roleGroupsOf(inventory, move, from, 'server');
  const common = groups
    .directGroupsOf(role === 'server' ? to : from)
    .filter((group) => !left.includes(group))
    .flatMap(lineOf);
  const pinned = cluster.groups?.[role === 'server' ? 'servers' : 'agents'] ?? [];
  const peers = new Set(cluster.hosts.flatMap((each) => (each.role === role ? each.name : [])));
  const origins = ROLE_VARIABLES.flatMap((name) => inventory.valuesOf(host, name).map(groupOf));
  const isNamed = (group: string): boolean => cluster.groups?.roles !== 'order' && generalRoleOf(group) === role;
  const givesRole = (group: string): boolean =>
    !common.includes(group) &&
    (pinned.includes(group) ||
      ((origins.includes(group) || isNamed(group)) && groups.namesOf(group).every((each) => peers.has(each))));
  const own = groups.directGroupsOf(host).filter((group) => !common.includes(group));
  const found = own.filter((group) => lineOf(group).some(givesRole));
  // An agent may be in no role group, but directly in the cluster's.
  return found.length > 0 || role === 'server' ? found : own.filter((group) => group === cluster.name);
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
