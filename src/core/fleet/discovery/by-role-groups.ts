// Builds a cluster from server and agent groups, which the inputs name or which are recognized by their names.
//
// For example, take `k3s_cluster` with the children `master`, `node`, `gpu` and `lb`. The hosts in `master` are
// servers. Those in `node` are agents, and so are those in `gpu`, because their parent is named like a whole cluster.
// Those in `lb` are left out, because that name means supporting machines. The result has the pin that would select the
// same hosts.

import type { Inventory } from '#core/inventory/inventory.js';
import { option } from '#core/messages/option-names.js';
import type { SourceLocation } from '#core/messages/problem.js';
import type { Pin } from '../fleet.js';
import {
  DEFAULT_CLUSTER_NAME,
  DISABLE_HINT,
  type DiscoveredCluster,
  describeRoles,
  inGroups,
  locationOf,
  type Member,
  membersOf,
  missingGroup,
  notFound,
} from './discovered-cluster.js';
import { findRoleGroups } from './find-role-groups.js';
import { isAuxiliaryGroup, isK3sName, isWholeCluster, parseRoleGroupName } from './group-names.js';
import { selectAgentGroups, selectServerGroups } from './select-groups.js';

/** Groups that the user has named. An empty list means automatic detection. */
export interface NamedGroups {
  readonly clusterGroups: readonly string[];
  readonly serverGroups: readonly string[];
  readonly agentGroups: readonly string[];
}

/** The hosts of a cluster by name. */
interface Membership {
  readonly servers: ReadonlyMap<string, Member>;
  readonly agents: ReadonlyMap<string, Member>;
  /** The group of the whole cluster, if its other hosts count as agents. */
  readonly wholeGroup: string | null;
  /** At least one agent is in no agent group, and counts only through `wholeGroup`. */
  readonly hasImplicitAgents: boolean;
  /** The `cluster-groups` input names `wholeGroup`, and there is no agent group. */
  readonly isWholeGroupNamed: boolean;
}

/** Builds one cluster from the server and agent groups under `scope`, or in the whole inventory if it is null. */
export function byRoleGroups(inventory: Inventory, inputs: NamedGroups, scope: string | null): DiscoveredCluster {
  const { groups } = inventory;
  const isMissing = (name: string): boolean => groups.get(name) === undefined;
  const missingServers = inputs.serverGroups.find(isMissing);
  if (missingServers !== undefined) return missingGroup(inventory, missingServers, 'server-groups');
  const missingAgents = inputs.agentGroups.find(isMissing);
  if (missingAgents !== undefined) return missingGroup(inventory, missingAgents, 'agent-groups');

  const isExplicit = inputs.serverGroups.length > 0;
  const candidates = isExplicit ? inputs.serverGroups : findRoleGroups(inventory, 'server', scope);
  const agentGroups =
    inputs.agentGroups.length > 0 ? inputs.agentGroups : selectAgentGroups(inventory, scope, candidates);
  const parent = scope ?? findSharedParent(inventory, [...candidates, ...agentGroups]);
  const name = parent ?? DEFAULT_CLUSTER_NAME;
  const location = locationOf(inventory, scope ?? candidates[0] ?? 'all');
  const unclear = (): DiscoveredCluster => unclearServers(inventory, name, candidates, agentGroups, location);

  const [likelierCluster] = isExplicit ? [] : findClusterGroupsWithout(inventory, candidates);
  if (likelierCluster !== undefined) return clusterWithoutServers(inventory, likelierCluster, candidates);
  if (candidates.length === 0) return unclear();
  if (candidates.every((group) => groups.hostsOf(group).size === 0)) {
    const subject =
      candidates.length === 1 ? `The group ${candidates[0]} has` : `The groups ${candidates.join(', ')} have`;
    const message = `${subject} no hosts. Add the cluster's servers to ${candidates.length === 1 ? 'it' : 'one of them'}. ${DISABLE_HINT}`;
    return notFound(name, 'no-hosts', message, location);
  }
  const serverGroups = isExplicit ? candidates : selectServerGroups(inventory, candidates, agentGroups, scope);
  if (serverGroups === null) return unclear();

  const membership = assignMembers(inventory, inputs, scope, serverGroups, agentGroups);
  const { servers, agents } = membership;
  const isK3sSpecific = [parent ?? '', ...candidates].some(isK3sName) || hasK3sVariables(inventory, servers.keys());
  // `servers` often means all machines. An agent group, even an empty one, shows that it means k3s servers.
  const agentGroupsInScope = findRoleGroups(inventory, 'agent', scope);
  const hasClearName = serverGroups.some((group) => parseRoleGroupName(group)?.isClear);
  if (!isExplicit && !isK3sSpecific && !hasClearName && agentGroupsInScope.length === 0) return unclear();

  // An empty agent group is pinned too, so that the first demotion does not remove its host.
  const emptyAgentGroups = agentGroupsInScope.filter((group) => groups.hostsOf(group).size === 0);
  return {
    name,
    location,
    members: [...servers.values(), ...agents.values()],
    discoverySummary: summarize(serverGroups, agentGroups, membership),
    pin: buildPin(inventory, serverGroups, [...agentGroups, ...emptyAgentGroups], membership),
    isExplicit,
    isCertain: isExplicit || agents.size > 0 || isK3sSpecific,
    problems: [],
  };
}

function assignMembers(
  inventory: Inventory,
  inputs: NamedGroups,
  scope: string | null,
  serverGroups: readonly string[],
  agentGroups: readonly string[],
): Membership {
  const servers = membersOf(inventory, serverGroups, 'server');
  // In an explicit cluster group without agent groups, every host that is not a server is an agent.
  const isWholeGroupNamed = agentGroups.length === 0 && inputs.clusterGroups.includes(scope ?? '');
  let wholeGroup: string | null = null;
  if (isWholeGroupNamed) wholeGroup = scope;
  else if (inputs.agentGroups.length === 0) wholeGroup = findWholeClusterGroup(inventory, [...servers.keys()]);
  const agents = listAgents(inventory, agentGroups, wholeGroup);

  // A host with both roles is a server. But if the inputs name both of its groups, the smaller and so more specific
  // group wins.
  const areBothNamed = inputs.serverGroups.length > 0 && inputs.agentGroups.length > 0;
  const groupSize = ({ by }: Member): number => inventory.groups.namesOf(by?.replace('the group ', '') ?? '').length;
  for (const [host, agent] of agents) {
    const server = servers.get(host);
    if (server === undefined) continue;
    if (areBothNamed && groupSize(agent) < groupSize(server)) servers.delete(host);
    else agents.delete(host);
  }
  const hasImplicitAgents = [...agents.values()].some(({ by }) => by === `the group ${wholeGroup}`);
  return { servers, agents, wholeGroup, hasImplicitAgents, isWholeGroupNamed };
}

/** The group of the whole cluster both limits the agent groups and adds its other hosts, except supporting machines. */
function listAgents(
  inventory: Inventory,
  agentGroups: readonly string[],
  wholeGroup: string | null,
): Map<string, Member> {
  if (wholeGroup === null) return membersOf(inventory, agentGroups, 'agent');
  const { groups } = inventory;
  const agents = membersOf(inventory, [...agentGroups, wholeGroup], 'agent');
  const auxiliary = new Set(
    groups.named.filter(({ name }) => isAuxiliaryGroup(name)).flatMap(({ name }) => groups.namesOf(name)),
  );
  for (const [host, { by }] of agents) {
    const isImplicit = by === `the group ${wholeGroup}`;
    if (!groups.hostsOf(wholeGroup).has(host) || (isImplicit && auxiliary.has(host))) agents.delete(host);
  }
  return agents;
}

/** The pin that selects the same members. */
function buildPin(
  { groups }: Inventory,
  serverGroups: readonly string[],
  agentGroups: readonly string[],
  { servers, agents, wholeGroup, hasImplicitAgents, isWholeGroupNamed }: Membership,
): Pin {
  const pinnedAgents = new Set(agentGroups);
  if (wholeGroup !== null && (hasImplicitAgents || isWholeGroupNamed)) pinnedAgents.add(wholeGroup);
  const pin: Pin = { servers: serverGroups, agents: [...pinnedAgents] };
  // A host of these groups that is no member is excluded through the first of its groups that has no agent.
  const isLeftOut = (host: string): boolean => !servers.has(host) && !agents.has(host);
  const hasNoAgent = (group: string): boolean => !groups.namesOf(group).some((host) => agents.has(host));
  const leftOut = [...pinnedAgents].flatMap((group) => groups.namesOf(group).filter(isLeftOut));
  const exclude = new Set(leftOut.flatMap((host) => groups.directGroupsOf(host).find(hasNoAgent) ?? []));
  return exclude.size === 0 ? pin : { ...pin, exclude: [...exclude] };
}

function summarize(serverGroups: readonly string[], agentGroups: readonly string[], membership: Membership): string {
  const { servers, agents, wholeGroup, hasImplicitAgents } = membership;
  const agentSources: string[] = [];
  if (agentGroups.length > 0) agentSources.push(inGroups(agentGroups));
  if (hasImplicitAgents) agentSources.push(`among the other hosts in ${wholeGroup}`);
  return describeRoles([servers.size, inGroups(serverGroups)], [agents.size, agentSources.join(' or ')]);
}

/** The non-empty groups with a cluster name, provided that none of them shares a host with the groups in `names`. */
function findClusterGroupsWithout({ groups }: Inventory, names: readonly string[]): readonly string[] {
  const clusterGroups = groups.named
    .map(({ name }) => name)
    .filter((name) => isWholeCluster(name) && groups.hostsOf(name).size > 0);
  const hosts = new Set(names.flatMap((name) => groups.namesOf(name)));
  return hosts.size > 0 && !clusterGroups.some((name) => groups.namesOf(name).some((host) => hosts.has(host)))
    ? clusterGroups
    : [];
}

/** The group with a cluster name that contains these servers. Only its other hosts can be agents. */
function findWholeClusterGroup({ groups }: Inventory, servers: readonly string[]): string | null {
  const parents = groups.named.filter(({ name }) => {
    const hosts = isWholeCluster(name) ? groups.hostsOf(name) : new Map();
    return hosts.size > servers.length && servers.every((host) => hosts.has(host));
  });
  return parents[0]?.name ?? null;
}

/** The nearest common ancestor of these groups; null if that is `all`. */
function findSharedParent({ groups }: Inventory, names: readonly string[]): string | null {
  const [first, ...others] = names.map((name) => groups.ancestorsOf(name));
  return [...(first ?? [])].find((name) => others.every((above) => above.has(name))) ?? null;
}

/** Whether any of these hosts has a variable that only k3s fleets have. */
function hasK3sVariables(inventory: Inventory, hosts: Iterable<string>): boolean {
  const isK3sSpecific = (name: string): boolean =>
    /^(?:k3s|github_runner_cluster)_|^api(?:server)?_endpoint$/.test(name);
  return [...hosts].some((host) => inventory.namesOf(host).some(isK3sSpecific));
}

/** Reports a group that is named like the cluster, but has none of the hosts that look like servers. */
function clusterWithoutServers(inventory: Inventory, name: string, candidates: readonly string[]): DiscoveredCluster {
  const list = [...(inventory.groups.get(name)?.children.keys() ?? [])].join(', ') || name;
  const message = `Group ${name} looks like the cluster, but none of its hosts is in ${candidates.join(', ')}. Set the ${option('server-groups', 'agent-groups')}. Available groups: ${list}.`;
  return { ...notFound(name, 'unclear-roles', message, locationOf(inventory, name)), isCertain: false };
}

/** Reports that the servers cannot be identified. Guessing could promote agents. */
function unclearServers(
  { groups }: Inventory,
  name: string,
  candidates: readonly string[],
  agentGroups: readonly string[],
  location: SourceLocation,
): DiscoveredCluster {
  const list = candidates.map((group) => `${group} (${[...groups.hostsOf(group).keys()].join(', ')})`).join('; ');
  const agents = new Set(agentGroups.flatMap((group) => groups.namesOf(group)));
  const both = [...new Set(candidates.flatMap((group) => groups.namesOf(group)))].filter((host) => agents.has(host));
  const reason =
    both.length === 0
      ? `Possible server groups: ${list}. Set`
      : `${both.join(', ')} ${both.length === 1 ? 'is' : 'are'} in both ${candidates.join(', ')} and ${agentGroups.join(', ')}. List each host under one role only, or set`;
  const details =
    candidates.length === 0
      ? `Set the ${option('server-groups')}, or set k3s_control_node: true on each server.`
      : `${reason} the ${option('server-groups', 'agent-groups')}.`;
  const message = `Cannot determine the servers of ${name}. ${details}`;
  return { ...notFound(name, 'unclear-roles', message, location), isCertain: false };
}
