import type { Group } from '../../inventory/groups.js';
import type { Inventory } from '../../inventory/inventory.js';
import { show } from '../../inventory/value.js';
import type { Problem } from '../../problem.js';
import type { Role } from '../fleet.js';
import { VariableReader } from '../variable-reader.js';
import {
  DEFAULT_CLUSTER_NAME,
  type DiscoveredCluster,
  locationOf,
  type Member,
  NO_LOCATION,
  notFound,
} from './discovered-cluster.js';
import { isClusterName, roleName } from './role-groups.js';

// Discovers clusters whose roles are set by host variables.

/** Disjoint cluster groups that each have a `k3s_control_node` server. `[null]` means a single cluster. */
export function separateClusters(inventory: Inventory): readonly (string | null)[] {
  const { groups } = inventory;
  const control = groups.namesOf('all').filter((name) => isControlNode(inventory, name));
  const parents = groups.named.filter(
    ({ name }) => isClusterName(name) && control.some((host) => groups.hostsOf(name).has(host)),
  );
  const outer = parents.filter(({ name }) => !parents.some((other) => groups.ancestorsOf(name).has(other.name)));
  const held = outer.flatMap(({ name }) => groups.namesOf(name)).filter((host) => control.includes(host));
  const isDisjoint = held.length === control.length && new Set(held).size === held.length;
  return outer.length > 1 && isDisjoint ? outer.map(({ name }) => name) : [null];
}

/** Disjoint groups that each contain servers and other hosts, and so may be separate clusters. */
function groupsWithBoth({ groups }: Inventory, control: readonly string[]): readonly string[] {
  const found: string[] = [];
  for (const { name } of groups.named) {
    const hosts = groups.namesOf(name);
    const servers = hosts.filter((host) => control.includes(host)).length;
    const isDisjoint = !found.some((other) => groups.namesOf(other).some((host) => hosts.includes(host)));
    if (servers > 0 && servers < hosts.length && isDisjoint && roleName(name) === null) found.push(name);
  }
  return found;
}

function isControlNode(inventory: Inventory, host: string): boolean {
  return new VariableReader(inventory, host, NO_LOCATION).boolean('k3s_control_node', false);
}

/**
 * Discovers a cluster in the PyratLabs layout: hosts with `k3s_control_node: true` are servers and the rest are agents.
 * `scope` is the cluster's group, if known. Returns null if the variable selects no server.
 */
export function byControlNodes(
  inventory: Inventory,
  scope: string | null,
  agentGroups: readonly string[],
): DiscoveredCluster | null {
  const { groups } = inventory;
  const readers = [...groups.hostsOf(scope ?? 'all')]
    .filter(([name]) => inventory.valuesOf(name, 'k3s_control_node').length > 0)
    .map(([name, place]) => new VariableReader(inventory, name, place));
  const control = readers.filter((reader) => reader.boolean('k3s_control_node', false)).map(({ host }) => host);
  const problems = readers.flatMap((reader) => reader.problems);
  if (control.length === 0 && problems.length === 0) return null;
  const withVariable = readers.map(({ host }) => host);
  const parent = scope ?? enclosingGroup(inventory, withVariable);
  const disjoint = parent === 'all' ? groupsWithBoth(inventory, control) : [];
  if (disjoint.length > 1) {
    const message = `Groups ${disjoint.join(' and ')} each have hosts with k3s_control_node: true. If they are separate clusters, set the input "cluster-groups: ${disjoint.join(',')}". Otherwise give them a common parent group.`;
    return {
      ...notFound(DEFAULT_CLUSTER_NAME, 'unclear-roles', message, locationOf(inventory, disjoint[0] ?? 'all')),
      isCertain: false,
    };
  }
  // Without a common parent group, exclude unrelated machines such as storage and load balancers.
  const isRelated = ({ name }: Group): boolean =>
    roleName(name)?.role === 'agent' || groups.namesOf(name).some((host) => withVariable.includes(host));
  const relatedGroups = parent === 'all' ? groups.named.filter(isRelated).map(({ name }) => name) : [];
  const relatedHosts = (agentGroups.length > 0 ? agentGroups : relatedGroups).flatMap((name) => groups.namesOf(name));
  const hasAgents = relatedHosts.some((host) => !control.includes(host));
  const roles = new Map<string, Role>(
    (hasAgents ? relatedHosts : groups.namesOf(parent)).map((host) => [host, 'agent']),
  );
  for (const host of control) roles.set(host, 'server');
  const others = hasAgents ? 'the other hosts in their groups' : 'the other hosts';
  return {
    ...clusterFromRoles(inventory, agentGroups.length > 0 ? 'all' : parent, roles, 'k3s_control_node', others),
    problems,
  };
}

/**
 * Discovers a cluster from `k3s_role` or `k3s_node_type`. `named` is the result of discovery by group name. If it has
 * both roles, the variables are only checked for conflicts. Returns null if `named` should be used.
 */
export function byRoleVariables(
  inventory: Inventory,
  named: readonly DiscoveredCluster[],
): readonly DiscoveredCluster[] | null {
  const roles = new Map<string, Role>();
  for (const [name, place] of inventory.groups.hostsOf('all')) {
    const reader = new VariableReader(inventory, name, place);
    const word = reader.textIfKnown('k3s_role') ?? reader.textIfKnown('k3s_node_type') ?? '';
    const [, server, agent] = /^(?:(server|master|control)|(agent|worker|node))/i.exec(word) ?? [];
    if (server !== undefined) roles.set(name, 'server');
    else if (agent !== undefined) roles.set(name, 'agent');
  }
  const hasBoth = ({ members }: DiscoveredCluster): boolean => new Set(members.map(({ role }) => role)).size === 2;
  if (named.length === 0 || !named.every(hasBoth)) {
    if (new Set(roles.values()).size < 2) return null;
    return [clusterFromRoles(inventory, enclosingGroup(inventory, [...roles.keys()]), roles, 'k3s_role')];
  }
  const conflicting = named
    .flatMap(({ members }) => members)
    .find(({ name, role }) => (roles.get(name) ?? role) !== role);
  if (conflicting === undefined) return null;
  const variable =
    inventory.valuesOf(conflicting.name, 'k3s_role')[0] ?? inventory.valuesOf(conflicting.name, 'k3s_node_type')[0];
  const message = `${conflicting.name} is in ${conflicting.by}, but its ${variable?.name} is ${show(variable?.written ?? null)}. Change the group or the variable so that they agree.`;
  const { file, line } = variable ?? conflicting.place;
  const problem: Problem = { code: 'unclear-roles', message, file, line, hosts: [conflicting.name] };
  return named.map((cluster) => ({ ...cluster, problems: cluster.members.includes(conflicting) ? [problem] : [] }));
}

function clusterFromRoles(
  inventory: Inventory,
  parent: string,
  roles: ReadonlyMap<string, Role>,
  variable: string,
  others = 'the other hosts',
): DiscoveredCluster {
  const members = [...inventory.groups.hostsOf(parent)].flatMap(([name, place]): readonly Member[] => {
    const role = roles.get(name);
    return role === undefined ? [] : [{ name, place, role, by: variable }];
  });
  const servers = members.filter(({ role }) => role === 'server');
  const agents = members.filter(({ role }) => role === 'agent');
  const hosts = parent === 'all' ? 'hosts' : `hosts in ${parent}`;
  return {
    name: parent === 'all' ? DEFAULT_CLUSTER_NAME : parent,
    place: locationOf(inventory, parent),
    members: [...servers, ...agents],
    how: `Servers: ${hosts} with ${variable} (${servers.length}). Agents: ${others} (${agents.length}).`,
    isCertain: true,
    problems: [],
  };
}

/** The smallest group that contains these hosts and has a cluster name, or else additional hosts. Defaults to `all`. */
function enclosingGroup({ groups }: Inventory, hosts: readonly string[]): string {
  const parents = groups.named
    .map(({ name }) => ({ name, hosts: groups.hostsOf(name) }))
    .filter((parent) => roleName(parent.name) === null && hosts.every((host) => parent.hosts.has(host)))
    .sort((a, b) => a.hosts.size - b.hosts.size);
  const parent =
    parents.find(({ name }) => isClusterName(name)) ?? parents.find((each) => each.hosts.size > hosts.length);
  return parent?.name ?? 'all';
}
