// Selects the server and agent groups of one cluster among the groups that are named after a role.
//
// For example, `k3s_prod_masters` goes with `k3s_prod_workers` and `k3s_prod_gpu_workers`, but not with
// `k3s_staging_workers`. Taking too many groups for servers would promote agents, so any doubt about the servers is an
// error.

import type { Inventory } from '#core/inventory/inventory.js';
import { ancestorsOfAll, findRoleGroups } from './find-role-groups.js';
import { hasAuxiliaryWord, isOutOfService, marksFirst, parseRoleGroupName } from './group-names.js';

const ENVIRONMENT = /\b(?:prod(?:uction)?|stag(?:e|ing)|dev(?:elopment)?|test(?:ing)?|qa)\b/;

/** The non-empty agent groups that belong to these server groups. `scope` is the cluster's parent group, if any. */
export function selectAgentGroups(
  inventory: Inventory,
  scope: string | null,
  servers: readonly string[],
): readonly string[] {
  const { groups } = inventory;
  const otherServers = findRoleGroups(inventory, 'server', null).filter((name) => !servers.includes(name));
  const candidates = findAgentCandidates(inventory, scope, otherServers);
  const serverHosts = new Set(servers.flatMap((name) => groups.namesOf(name)));
  const hasServers = (name: string): boolean => groups.namesOf(name).some((host) => serverHosts.has(host));

  // Groups with the servers' qualifier are preferred. If there are none, every candidate counts.
  const qualifiers = servers.map(qualifierOf);
  const otherQualifiers = otherServers.map(qualifierOf);
  const matching = candidates.filter((name) => qualifiers.includes(qualifierOf(name)));
  // `k3s_gpu_workers` adds to `k3s_workers`, but `k3s_staging_workers` and `k3s_old_workers` do not.
  const isAdditional = (name: string): boolean => {
    const isCovered = matching.some((each) => each === name || groups.ancestorsOf(name).has(each));
    if (isCovered || hasServers(name) || isOutOfService(name)) return false;
    if (hasAuxiliaryWord(name) && !/worker|agent/i.test(name)) return false;
    const own = qualifierOf(name) ?? '';
    return !otherQualifiers.includes(own) && qualifiers.some((qualifier) => extendsQualifier(own, qualifier ?? ''));
  };
  const related = matching.length > 0 ? [...matching, ...candidates.filter(isAdditional)] : candidates;
  const selected = related.filter((name) => groups.namesOf(name).length > 0);

  // A parent without hosts of its own is dropped in favour of its children, if it contains servers or adds no agents.
  const isRedundantParent = (name: string): boolean => {
    const children = selected.filter((other) => groups.ancestorsOf(other).has(name));
    if (children.length === 0 || (groups.get(name)?.hosts.size ?? 0) > 0) return false;
    const isInChild = (host: string): boolean => children.some((child) => groups.hostsOf(child).has(host));
    return hasServers(name) || groups.namesOf(name).every(isInChild);
  };
  return selected.filter((name) => !isRedundantParent(name));
}

/** The agent groups under `scope`, or else all that share no parent with another cluster's servers. */
function findAgentCandidates(
  inventory: Inventory,
  scope: string | null,
  otherServers: readonly string[],
): readonly string[] {
  const inScope = findRoleGroups(inventory, 'agent', scope);
  if (inScope.length > 0) return inScope;
  const otherParents = ancestorsOfAll(inventory, otherServers);
  const isInOtherCluster = (name: string): boolean =>
    [...inventory.groups.ancestorsOf(name)].some((above) => otherParents.has(above));
  return findRoleGroups(inventory, 'agent', null).filter((name) => name !== scope && !isInOtherCluster(name));
}

/** Undefined if the name implies no role, as that of a group from the inputs may not. */
function qualifierOf(group: string): string | undefined {
  return parseRoleGroupName(group)?.qualifier;
}

/** Whether a qualifier has every word of `base` and adds no environment. `prod gpu` extends `prod`. */
function extendsQualifier(qualifier: string, base: string): boolean {
  const words = qualifier.split(' ');
  const baseWords = base.split(' ').filter((word) => word !== '');
  const addsEnvironment = words.some((word) => !baseWords.includes(word) && ENVIRONMENT.test(word));
  return baseWords.every((word) => words.includes(word)) && !addsEnvironment;
}

/**
 * Selects one cluster's server groups from the candidates. Returns null if a candidate could also be the whole fleet or
 * another cluster.
 */
export function selectServerGroups(
  inventory: Inventory,
  candidates: readonly string[],
  agentGroups: readonly string[],
  scope: string | null,
): readonly string[] | null {
  const { groups } = inventory;
  const hostsOf = (name: string): readonly string[] => groups.namesOf(name);
  const agents = new Set(agentGroups.flatMap(hostsOf));
  const isParentOfAgents = (name: string): boolean => agentGroups.some((agent) => groups.ancestorsOf(agent).has(name));

  // A host that was added to an agent group but left in its server group has an ambiguous role.
  const hasUnfinishedMove = (name: string): boolean => {
    if (isParentOfAgents(name) || !parseRoleGroupName(name)?.isClear) return false;
    const onlyServers = hostsOf(name).filter((host) => !agents.has(host));
    const isMixed = onlyServers.length > 0 && onlyServers.length < hostsOf(name).length;
    // If other candidates list all of those servers, this group is a list of all machines instead.
    const inOtherCandidates = new Set(candidates.filter((other) => other !== name).flatMap(hostsOf));
    return isMixed && !onlyServers.every((host) => inOtherCandidates.has(host));
  };
  if (candidates.some(hasUnfinishedMove)) return null;

  const isWholeFleet = (name: string): boolean => {
    if (isParentOfAgents(name)) return true;
    const agentCount = hostsOf(name).filter((host) => agents.has(host)).length;
    if (agentCount === 0) return false;
    if (agentCount < hostsOf(name).length) return true;
    // Servers may also be in a group of all nodes. If both groups have the same hosts, `servers` is ambiguous.
    return agentCount === agents.size && !parseRoleGroupName(name)?.isClear;
  };
  const plausible = candidates.filter((name) => hostsOf(name).length > 0 && !isWholeFleet(name));
  const clearlyNamed = plausible.filter((name) => parseRoleGroupName(name)?.isClear);
  const serverGroups = clearlyNamed.length > 0 ? clearlyNamed : plausible;
  if (serverGroups.length === 0) return null;
  // Without a common parent, `k3s_prod_masters` and `k3s_lab_masters` may be two clusters.
  if (scope === null && new Set(serverGroups.map(qualifierOf)).size > 1) return null;
  // The bootstrap server's own group is expected to overlap with the others.
  const hostLists = serverGroups.filter((name) => !marksFirst(name)).map(hostsOf);
  return overlapPartly(hostLists) ? null : serverGroups;
}

/**
 * Whether a group shares only some of its hosts with the others. The rest could be servers or the rest of the fleet.
 */
function overlapPartly(hostLists: readonly (readonly string[])[]): boolean {
  const groupsPerHost = new Map<string, number>();
  for (const host of hostLists.flat()) groupsPerHost.set(host, (groupsPerHost.get(host) ?? 0) + 1);
  const isShared = (host: string): boolean => groupsPerHost.get(host) !== 1;
  return hostLists.some((hosts) => hosts.some(isShared) && !hosts.every(isShared));
}
