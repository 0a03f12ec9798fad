// `move` edits only the groups from which fleet-role takes the roles. A playbook may use others too, so these warnings
// point the operator to them.

import { isK3sName, parseRoleGroupName } from '#core/fleet/discovery/group-names.js';
import { type Role, withArticle } from '#core/fleet/fleet.js';
import type { Draft } from '#workstation/inventory-editor/draft.js';
import { hostIn, type Move } from './request.js';
import { generalRoleOf, groupsOf, pinnedGroups } from './role-groups.js';

/** What the operator has to decide about the groups of the two hosts. */
export function groupWarnings(draft: Draft, move: Move): readonly string[] {
  return move.isDeclared ? [] : [...uneditedRoleGroups(draft, move), ...otherAgentGroups(draft, move)];
}

/** Warns about each group that still has one of the hosts, although its name and members suggest the old role. */
function uneditedRoleGroups({ before, after }: Draft, { from, to, cluster }: Move): readonly string[] {
  const looksLikeRoleGroup = (group: string, role: Role): boolean => {
    const members = before.inventory.groups.namesOf(group);
    const nodes = members.flatMap((host) => hostIn(cluster, host) ?? []);
    if (nodes.some((node) => node.role !== role)) return false;
    const isForFirstServer = isK3sName(group) && members.join() === from && cluster.servers[0] === from;
    const roleInName = generalRoleOf(group) ?? parseRoleGroupName(group)?.role;
    return isForFirstServer || roleInName === role;
  };
  const stillListed = (host: string, oldRole: Role, newRole: Role): readonly string[] =>
    groupsOf(before.inventory, host)
      .filter((group) => groupsOf(after.inventory, host).includes(group) && looksLikeRoleGroup(group, oldRole))
      .map(
        (group) =>
          `The group ${group} still has ${host}, which becomes ${withArticle(newRole)}. fleet-role takes no role from that group. If your playbook does, edit it too.`,
      );
  return [...stillListed(from, 'server', 'agent'), ...stillListed(to, 'agent', 'server')];
}

/** With several pinned agent groups, the old server may belong in another one than the promoted agent did. */
function otherAgentGroups({ before, after }: Draft, { from, to, cluster }: Move): readonly string[] {
  if (!cluster.hasExplicitGroups) return [];
  const pinned = pinnedGroups(before.inventory, cluster, 'agent');
  const joined = pinned.filter((group) => groupsOf(after.inventory, from).includes(group));
  const isWithinJoined = (group: string): boolean =>
    joined.some((each) => each === group || before.inventory.groups.ancestorsOf(group).has(each));
  const others = pinned.filter((group) => !isWithinJoined(group));
  if (joined.length === 0 || others.length === 0) return [];
  return [
    `${from} takes the place of ${to} in ${joined.join(' and ')}. If it belongs in ${others.join(' or ')} instead, move it there.`,
  ];
}
