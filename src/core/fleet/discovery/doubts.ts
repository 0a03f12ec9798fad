// Warnings about discovery's weaker guesses. For example, a host that is listed directly under `k3s_cluster`, next to
// the groups `server` and `agent`, counts as an agent, but may be a load balancer.

import type { Inventory } from '#core/inventory/inventory.js';
import { commandFor, option } from '#core/messages/option-names.js';
import type { Warning } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import { HOST_ROLE_VARIABLES, isGlobal, PINS } from '../variables.js';
import { roleConflict } from './by-role-variables.js';
import type { DiscoveredCluster, Member } from './discovered-cluster.js';
import { isK3sName, parseRoleGroupName } from './group-names.js';

const advisePins = (): string => `list the groups in ${PINS}, which ${commandFor('init')} writes`;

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

/**
 * Warns about role variables that contradict the pinned groups. `checkPin` refuses an edit that introduces one. Here it
 * is only a warning, because an existing one must not stop an adopted cluster.
 */
function contradictedPins(inventory: Inventory, { pin, members }: DiscoveredCluster): readonly Warning[] {
  if (pin?.roles !== undefined) return [];
  const fix = `${PINS} takes roles from the groups. Move the host to the other group, or correct the variable.`;
  return members
    .flatMap((member) => roleConflict(inventory, member, fix))
    .map((conflict) => ({ ...conflict, code: 'contradicted-pin' }));
}

/** The members that are in a group that is named after their role. */
function inRoleGroups({ groups }: Inventory, { members }: DiscoveredCluster): ReadonlySet<Member> {
  const roles = new Map(groups.named.map((group) => [group.name, parseRoleGroupName(group.name)?.role]));
  return new Set(
    members.filter((member) => groups.chainOf(member.name).some((group) => roles.get(group.name) === member.role)),
  );
}

/**
 * The agents that are only in the cluster's parent group, although both roles have groups of their own. A playbook may
 * skip such hosts.
 */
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
  const message = `${listNames(hosts)} (in ${listNames(listed)}) ${hosts.length === 1 ? 'counts as an agent' : 'count as agents'} only through the parent group ${name}. List each k3s node in an agent group, and move other machines out of ${name}. Or ${advisePins()}.`;
  return [{ code: 'assumed-agent', message, ...assumed[0].location, hosts }];
}

/** Warns about groups that are named after a role, but none of whose hosts is in any cluster. */
function ignoredGroups({ groups }: Inventory, clusters: readonly DiscoveredCluster[]): readonly Warning[] {
  if (!clusters.every(({ pin }) => pin?.servers !== undefined)) return [];
  const members = new Set(clusters.flatMap((cluster) => cluster.members.map(({ name }) => name)));
  // If only a generic name such as `masters` selected the servers, a plain `server` group is just as likely to be
  // meant.
  const isGeneric = !clusters.some(({ name, pin }) =>
    pin?.servers?.some((group) => isK3sName(group) || (groups.get(name) !== undefined && isK3sName(name))),
  );
  const ignored = groups.named.filter(({ name }) => {
    const suggestsRole = parseRoleGroupName(name)?.isClear || (isGeneric && /^servers?$/i.test(name));
    const hosts = suggestsRole ? groups.namesOf(name) : [];
    return hosts.length > 0 && !hosts.some((host) => members.has(host));
  });
  if (ignored[0] === undefined) return [];
  const message = `The hosts in ${listNames(ignored.map(({ name }) => name))} are not counted as k3s nodes, because other groups match better. To confirm that, ${advisePins()}. To choose other groups, set the ${option('server-groups', 'agent-groups')}.`;
  return [{ code: 'ignored-group', message, ...ignored[0].location, hosts: [] }];
}
