import type { Inventory } from '../../inventory/inventory.js';
import { option } from '../../options.js';
import type { Warning } from '../../problem.js';
import { listNames } from '../../text/lists.js';
import { HOST_ROLE_VARIABLES, isGlobal, PINS } from '../variables.js';
import type { DiscoveredCluster, Member } from './discovered-cluster.js';
import { isK3sName, roleName } from './role-groups.js';
import { roleConflict } from './role-variables.js';

const PIN_HINT = `pin the groups in ${PINS}, which "fleet-role init" writes`;

/** Warnings about choices that discovery made from names alone. `all` is empty if only some clusters were selected. */
export function discoveryDoubts(
  inventory: Inventory,
  cluster: DiscoveredCluster,
  all: readonly DiscoveredCluster[],
): readonly Warning[] {
  if (cluster.pinnedAt !== undefined) return contradictedPins(inventory, cluster);
  if (cluster.isExplicit || cluster.pin?.roles === 'order') return [];
  return [...assumedAgents(inventory, cluster), ...(cluster === all[0] ? ignoredGroups(inventory, all) : [])];
}

/** An edit that introduces one of these is refused. One that is already there must not stop an adopted cluster. */
function contradictedPins(inventory: Inventory, { pin, members }: DiscoveredCluster): readonly Warning[] {
  if (pin?.roles !== undefined) return [];
  const fix = `${PINS} takes roles from the groups. Move the host to the other group, or correct the variable.`;
  return members
    .flatMap((member) => roleConflict(inventory, member, fix))
    .map((conflict) => ({ ...conflict, code: 'contradicted-pin' }));
}

/** The members that are in a group that is named after their role. */
function inRoleGroups({ groups }: Inventory, { members }: DiscoveredCluster): ReadonlySet<Member> {
  const roles = new Map(groups.named.map((group) => [group.name, roleName(group.name)?.role]));
  return new Set(
    members.filter((member) => groups.chainOf(member.name).some((group) => roles.get(group.name) === member.role)),
  );
}

/** Next to groups for both roles, a playbook may skip the hosts that are only in their parent. */
export function doubtedMembers(inventory: Inventory, cluster: DiscoveredCluster): readonly Member[] {
  const grouped = inRoleGroups(inventory, cluster);
  if (new Set([...grouped].map(({ role }) => role)).size < 2) return [];
  const hasOwnRole = (host: string): boolean =>
    HOST_ROLE_VARIABLES.some((variable) => inventory.valuesOf(host, variable).some((each) => !isGlobal(each)));
  return cluster.members.filter(
    (member) => member.role === 'agent' && !grouped.has(member) && !hasOwnRole(member.name),
  );
}

function assumedAgents(inventory: Inventory, cluster: DiscoveredCluster): readonly Warning[] {
  const { name } = cluster;
  const assumed = doubtedMembers(inventory, cluster);
  if (assumed[0] === undefined) return [];
  const hosts = assumed.map((member) => member.name);
  const listed = [...new Set(hosts.flatMap((host) => inventory.groups.directGroupsOf(host)))];
  const message = `${listNames(hosts)} (in ${listNames(listed)}) ${hosts.length === 1 ? 'counts as an agent' : 'count as agents'} only through the parent group ${name}. List each k3s node in an agent group, and move other machines out of ${name}. Or ${PIN_HINT}.`;
  return [{ code: 'assumed-agent', message, ...assumed[0].location, hosts }];
}

function ignoredGroups({ groups }: Inventory, clusters: readonly DiscoveredCluster[]): readonly Warning[] {
  if (!clusters.every(({ pin }) => pin?.servers !== undefined)) return [];
  const members = new Set(clusters.flatMap((cluster) => cluster.members.map(({ name }) => name)));
  // A plain `server` is as likely as the generic `masters` that displaced it.
  const isGeneric = !clusters.some(({ name, pin }) =>
    pin?.servers?.some((group) => isK3sName(group) || (groups.get(name) !== undefined && isK3sName(name))),
  );
  const ignored = groups.named.filter(({ name }) => {
    const isRival = roleName(name)?.isClear || (isGeneric && /^servers?$/i.test(name));
    const hosts = isRival ? groups.namesOf(name) : [];
    return hosts.length > 0 && !hosts.some((host) => members.has(host));
  });
  if (ignored[0] === undefined) return [];
  const message = `The hosts in ${listNames(ignored.map(({ name }) => name))} are not counted as k3s nodes, because other groups match better. To confirm that, ${PIN_HINT}. To choose other groups, set the ${option('server-groups', 'agent-groups')}.`;
  return [{ code: 'ignored-group', message, ...ignored[0].location, hosts: [] }];
}
