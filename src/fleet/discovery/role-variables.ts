import type { Group } from '../../inventory/groups.js';
import type { Inventory } from '../../inventory/inventory.js';
import { show } from '../../inventory/value.js';
import type { Problem } from '../../problem.js';
import type { Role } from '../fleet.js';
import { VariableReader } from '../variables.js';
import { type DiscoveredCluster, locationOf, type Member, NAMELESS, NOWHERE, notFound } from './discovered-cluster.js';
import { isClusterName, roleName } from './role-groups.js';

// Clusters whose hosts say by a variable what they are.

/** Groups that are called like clusters and each have hosts with `k3s_control_node: true`; null alone: there is one cluster. */
export function separateClusters(inventory: Inventory): readonly (string | null)[] {
  const { groups } = inventory;
  const control = groups.namesOf('all').filter((name) => isControlNode(inventory, name));
  const holders = groups.named.filter(
    ({ name }) => isClusterName(name) && control.some((host) => groups.hostsOf(name).has(host)),
  );
  const outer = holders.filter(({ name }) => !holders.some((other) => groups.above(name).has(other.name)));
  const held = outer.flatMap(({ name }) => groups.namesOf(name)).filter((host) => control.includes(host));
  const isApart = held.length === control.length && new Set(held).size === held.length;
  return outer.length > 1 && isApart ? outer.map(({ name }) => name) : [null];
}

/** Groups without a host in common, each with servers and others: they may be clusters of their own. */
function groupsWithBoth({ groups }: Inventory, control: readonly string[]): readonly string[] {
  const found: string[] = [];
  for (const { name } of groups.named) {
    const hosts = groups.namesOf(name);
    const servers = hosts.filter((host) => control.includes(host)).length;
    const isApart = !found.some((other) => groups.namesOf(other).some((host) => hosts.includes(host)));
    if (servers > 0 && servers < hosts.length && isApart && roleName(name) === null) found.push(name);
  }
  return found;
}

function isControlNode(inventory: Inventory, host: string): boolean {
  return new VariableReader(inventory, host, NOWHERE).boolean('k3s_control_node', false);
}

/**
 * The cluster of PyratLabs' role: `k3s_control_node: true` makes a server, and its others are agents. `scope` is the group
 * that is the cluster, where that is known, and `agentGroups` what an input names. Null where no host is a server that way.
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
  const asked = readers.map(({ host }) => host);
  const holder = scope ?? holderOf(inventory, asked);
  const apart = holder === 'all' ? groupsWithBoth(inventory, control) : [];
  if (apart.length > 1) {
    const message = `Hosts of ${apart.join(' and of ')} have k3s_control_node: true, and nothing says whether that is one cluster. Name each that is one with the input "cluster-groups: ${apart.join(',')}", or put a group above those that are one.`;
    return { ...notFound(NAMELESS, 'unclear-roles', message, locationOf(inventory, apart[0] ?? 'all')), isSure: false };
  }
  // Where no group holds them all, other machines are beside them: a storage, a load balancer.
  const isNear = ({ name }: Group): boolean =>
    roleName(name)?.role === 'agent' || groups.namesOf(name).some((host) => asked.includes(host));
  const beside = holder === 'all' ? groups.named.filter(isNear).map(({ name }) => name) : [];
  const near = (agentGroups.length > 0 ? agentGroups : beside).flatMap((name) => groups.namesOf(name));
  const hasAgents = near.some((host) => !control.includes(host));
  const roles = new Map<string, Role>((hasAgents ? near : groups.namesOf(holder)).map((host) => [host, 'agent']));
  for (const host of control) roles.set(host, 'server');
  const others = hasAgents ? 'the others of their groups' : 'its others';
  return {
    ...bySaidRoles(inventory, agentGroups.length > 0 ? 'all' : holder, roles, 'k3s_control_node', others),
    problems,
  };
}

/**
 * Hosts with `k3s_role` or the like, of which some say that they are servers and some that they are agents. `named` is
 * what the names of groups say: where they leave no doubt the variables only may not contradict them. Null: groups count.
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
    return [bySaidRoles(inventory, holderOf(inventory, [...roles.keys()]), roles, 'k3s_role')];
  }
  const odd = named.flatMap(({ members }) => members).find(({ name, role }) => (roles.get(name) ?? role) !== role);
  if (odd === undefined) return null;
  const variable = inventory.valuesOf(odd.name, 'k3s_role')[0] ?? inventory.valuesOf(odd.name, 'k3s_node_type')[0];
  const message = `${odd.name} is in ${odd.by}, and its ${variable?.name} is ${show(variable?.written ?? null)}. Make the two agree.`;
  const { file, line } = variable ?? odd.place;
  const problem: Problem = { code: 'unclear-roles', message, file, line, hosts: [odd.name] };
  return named.map((cluster) => ({ ...cluster, problems: cluster.members.includes(odd) ? [problem] : [] }));
}

function bySaidRoles(
  inventory: Inventory,
  holder: string,
  roles: ReadonlyMap<string, Role>,
  variable: string,
  others = 'its others',
): DiscoveredCluster {
  const members = [...inventory.groups.hostsOf(holder)].flatMap(([name, place]): readonly Member[] => {
    const role = roles.get(name);
    return role === undefined ? [] : [{ name, place, role, by: variable }];
  });
  const servers = members.filter(({ role }) => role === 'server');
  const agents = members.filter(({ role }) => role === 'agent');
  const those = holder === 'all' ? 'those' : `those of ${holder}`;
  return {
    name: holder === 'all' ? NAMELESS : holder,
    place: locationOf(inventory, holder),
    members: [...servers, ...agents],
    how: `Servers: ${those} with ${variable} (${servers.length}). Agents: ${others} (${agents.length}).`,
    isSure: true,
    problems: [],
  };
}

/** The group with all of these hosts that is called like a cluster, else the smallest that has others too; or `all`. */
function holderOf({ groups }: Inventory, hosts: readonly string[]): string {
  const holders = groups.named
    .map(({ name }) => ({ name, hosts: groups.hostsOf(name) }))
    .filter((holder) => roleName(holder.name) === null && hosts.every((host) => holder.hosts.has(host)))
    .sort((a, b) => a.hosts.size - b.hosts.size);
  const holder =
    holders.find(({ name }) => isClusterName(name)) ?? holders.find((each) => each.hosts.size > hosts.length);
  return holder?.name ?? 'all';
}
