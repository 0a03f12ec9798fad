// Discovers clusters whose roles are set by host variables: `k3s_control_node` of the PyratLabs role, or `k3s_role`.
//
// The flag `k3s_control_node` identifies the servers, but an agent need not set it. The hard part is therefore which
// other hosts are nodes. For example, every other host in `k3s_cluster` is an agent, but not every other host in
// `raspberry_pis`.

import type { Inventory, Variable } from '#core/inventory/inventory.js';
import { bareOptionValue, option, optionNoun } from '#core/messages/option-names.js';
import type { Problem } from '#core/messages/problem.js';
import type { Pin, Role } from '../fleet.js';
import { quoteFrom, VariableReader } from '../variable-reader.js';
import { isGlobal } from '../variables.js';
import {
  DEFAULT_CLUSTER_NAME,
  type DiscoveredCluster,
  describeRoles,
  inGroups,
  locationOf,
  type Member,
  NO_LOCATION,
  notFound,
} from './discovered-cluster.js';
import { findRoleGroups } from './find-role-groups.js';
import { isAuxiliaryGroup, isClusterName, isWholeCluster, parseRoleGroupName } from './group-names.js';

/** Disjoint cluster groups that each have a `k3s_control_node` server. `[null]` means a single cluster. */
export function separateClusters(inventory: Inventory): readonly (string | null)[] {
  const { groups } = inventory;
  const control = new Set(groups.namesOf('all').filter((name) => isControlNode(inventory, name)));
  const parents = groups.named.filter(
    ({ name }) => isClusterName(name) && groups.namesOf(name).some((host) => control.has(host)),
  );
  const outer = parents.filter(({ name }) => !parents.some((other) => groups.ancestorsOf(name).has(other.name)));
  const serversInOuter = outer.flatMap(({ name }) => groups.namesOf(name)).filter((host) => control.has(host));
  const isDisjoint = serversInOuter.length === control.size && new Set(serversInOuter).size === serversInOuter.length;
  return outer.length > 1 && isDisjoint ? outer.map(({ name }) => name) : [null];
}

/** Disjoint groups that each contain servers and other hosts, and so may be separate clusters. */
function groupsWithBoth({ groups }: Inventory, control: ReadonlySet<string>): readonly string[] {
  const found: string[] = [];
  const taken = new Set<string>();
  for (const { name } of groups.named) {
    const hosts = groups.namesOf(name);
    const servers = hosts.filter((host) => control.has(host)).length;
    if (
      servers === 0 ||
      servers === hosts.length ||
      parseRoleGroupName(name) !== null ||
      hosts.some((host) => taken.has(host))
    )
      continue;
    found.push(name);
    for (const host of hosts) taken.add(host);
  }
  return found;
}

function isControlNode(inventory: Inventory, host: string): boolean {
  return new VariableReader(inventory, host, NO_LOCATION).boolean('k3s_control_node', false);
}

/**
 * Discovers a cluster in the PyratLabs layout: hosts with `k3s_control_node: true` are servers.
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
    .map(([name, location]) => new VariableReader(inventory, name, location));
  const control = readers.filter((reader) => reader.boolean('k3s_control_node', false)).map(({ host }) => host);
  const problems = readers.flatMap((reader) => reader.problems);
  if (control.length === 0 && problems.length === 0) return null;
  // A default for all hosts says nothing about which of them run k3s.
  const flagged = readers
    .map(({ host }) => host)
    .filter((host) => !isGlobal(inventory.valuesOf(host, 'k3s_control_node')[0]));
  const parent = scope ?? enclosingGroup(inventory, [...new Set([...control, ...flagged])]);
  // Without a common parent or a single pair of role groups, the servers may belong to several clusters.
  const namedAgents = findRoleGroups(inventory, 'agent', null);
  const hasRoleGroups = namedAgents.length === 1 && findRoleGroups(inventory, 'server', null).length === 1;
  const disjoint = parent === 'all' && !hasRoleGroups ? groupsWithBoth(inventory, new Set(control)) : [];
  if (disjoint.length > 1) {
    const message = `Groups ${disjoint.join(' and ')} each have hosts with k3s_control_node: true. If they are separate clusters, set the ${optionNoun()} "${bareOptionValue('cluster-groups', disjoint.join(','))}". Otherwise give them a common parent group.`;
    return {
      ...notFound(DEFAULT_CLUSTER_NAME, 'unclear-roles', message, locationOf(inventory, disjoint[0] ?? 'all')),
      isCertain: false,
    };
  }
  const agents = selectAgents(inventory, { parent, isNamed: scope !== null, servers: control, flagged }, agentGroups);
  const roles = new Map<string, Role>(agents.hosts.map((host) => [host, 'agent']));
  for (const host of control) roles.set(host, 'server');
  const containsAll = agentGroups.length === 0 && agents.hosts.every((host) => groups.hostsOf(parent).has(host));
  const cluster = clusterFromRoles(
    inventory,
    containsAll ? parent : 'all',
    roles,
    'k3s_control_node',
    agents.description,
  );
  return { ...cluster, problems, pin: agents.pin };
}

/** What `k3s_control_node` shows of a cluster. */
interface ControlNodes {
  /** The group that encloses the servers and the flagged hosts. */
  readonly parent: string;
  /** `parent` is known to be the cluster's group. */
  readonly isNamed: boolean;
  readonly servers: readonly string[];
  /** The hosts that have the variable, true or false, other than from the group `all`. */
  readonly flagged: readonly string[];
}

interface AgentSelection {
  /** These may include the servers. */
  readonly hosts: readonly string[];
  /** Completes "2 agents among". */
  readonly description: string;
  readonly pin: Pin;
}

/** `agentGroups` come from the inputs. */
function selectAgents(inventory: Inventory, nodes: ControlNodes, agentGroups: readonly string[]): AgentSelection {
  const { parent, isNamed, servers, flagged } = nodes;
  const roles = 'k3s_control_node';
  const hostsIn = (names: readonly string[]): readonly string[] =>
    names.flatMap((name) => inventory.groups.namesOf(name));
  if (agentGroups.length > 0) {
    const description = `the other hosts in ${agentGroups.join(', ')}`;
    return { hosts: hostsIn(agentGroups), description, pin: { roles, agents: agentGroups } };
  }
  if (isNamed || isClusterGroup(inventory, parent, servers))
    return { hosts: hostsIn([parent]), description: 'the other hosts', pin: { roles, hosts: [parent] } };
  const namedAgents = findRoleGroups(inventory, 'agent', null);
  const description = 'hosts that set it to false or are in an agent group';
  return { hosts: [...flagged, ...hostsIn(namedAgents)], description, pin: { roles, agents: namedAgents } };
}

/**
 * Whether being in this group makes a host a node. Its name must say so, or it must be the only group of the servers in
 * an inventory without agent groups. Any other group could be about hardware, location or backups.
 */
function isClusterGroup(inventory: Inventory, name: string, servers: readonly string[]): boolean {
  const { groups } = inventory;
  if (name === 'all') return groups.named.length === 0;
  if (isWholeCluster(name) || name === 'cluster') return true;
  if (isAuxiliaryGroup(name)) return false;
  const isOnlyGroup = (host: string): boolean =>
    groups.directGroupsOf(host).every((each) => each === name || each === 'all');
  return isClusterName(name) || (findRoleGroups(inventory, 'agent', null).length === 0 && servers.every(isOnlyGroup));
}

/**
 * Discovers a cluster from `k3s_role` or `k3s_node_type`. `named` is the result of discovery by group name. If it has
 * both roles, the variables are only checked for conflicts.
 */
export function byRoleVariables(
  inventory: Inventory,
  named: readonly DiscoveredCluster[],
): readonly DiscoveredCluster[] {
  const roles = new Map<string, Role>();
  for (const [name, location] of inventory.groups.hostsOf('all')) {
    const role = roleFromVariable(new VariableReader(inventory, name, location));
    if (role !== null) roles.set(name, role);
  }
  const hasBoth = ({ members }: DiscoveredCluster): boolean => new Set(members.map(({ role }) => role)).size === 2;
  if ((named.length === 0 || !named.every(hasBoth)) && new Set(roles.values()).size === 2) {
    const parent = enclosingGroup(inventory, [...roles.keys()]);
    return [{ ...clusterFromRoles(inventory, parent, roles, 'k3s_role'), pin: { roles: 'k3s_role', hosts: [parent] } }];
  }
  const fix = `Make the group and the variable agree, or set the ${option('server-groups', 'agent-groups')}.`;
  return named.map((cluster) => ({
    ...cluster,
    problems: [...cluster.problems, ...cluster.members.flatMap((member) => roleConflict(inventory, member, fix))],
  }));
}

/** A role variable that contradicts the group that gives a host its role. */
export function roleConflict(inventory: Inventory, { name, role, by }: Member, fix: string): readonly Problem[] {
  const declared = roleFromVariable(new VariableReader(inventory, name, NO_LOCATION));
  const isContradicted = declared !== null && declared !== role;
  const variable = isContradicted
    ? (inventory.valuesOf(name, 'k3s_role')[0] ?? inventory.valuesOf(name, 'k3s_node_type')[0])
    : contradictingFlag(inventory, name, role);
  if (variable === undefined) return [];
  const message = `${name} is in ${by}, but its ${variable.name} is ${quoteFrom(variable, variable.written)}. ${fix}`;
  return [{ code: 'unclear-roles', message, file: variable.file, line: variable.line, hosts: [name] }];
}

/** The role that `k3s_role` or `k3s_node_type` names. */
export function roleFromVariable(reader: VariableReader): Role | null {
  const word = reader.textIfKnown('k3s_role') ?? reader.textIfKnown('k3s_node_type') ?? '';
  if (/^(?:server|master|control)/i.test(word)) return 'server';
  return /^(?:agent|worker|node)/i.test(word) ? 'agent' : null;
}

/** A boolean such as `k3s_master` or `is_k3s_worker`. The capture group is set if it means a server. */
export const ROLE_FLAG = /^(?:k3s_(?:is_)?|is_k3s_)(?:(master|server|control(?:ler|_?plane)?)|agent|worker)(?:_node)?$/;

/** A boolean such as `k3s_master` that contradicts the host's group. Such flags never assign a role. */
function contradictingFlag(inventory: Inventory, host: string, role: Role | null): Variable | undefined {
  const flags = inventory.namesOf(host).filter((name) => ROLE_FLAG.test(name));
  const serverFlags = flags.filter((name) => ROLE_FLAG.exec(name)?.[1] !== undefined);
  // A server may also be flagged as a worker, so agent flags count only if there is no server flag.
  const hasServerFlag = serverFlags.length > 0;
  const names = hasServerFlag ? serverFlags : flags;
  const expected = role === (hasServerFlag ? 'server' : 'agent');
  return names
    .filter((name) => new VariableReader(inventory, host, NO_LOCATION).boolean(name, expected) !== expected)
    .map((name) => inventory.valuesOf(host, name)[0])
    .find((variable) => !isGlobal(variable));
}

function clusterFromRoles(
  inventory: Inventory,
  parent: string,
  roles: ReadonlyMap<string, Role>,
  variable: string,
  others = 'the other hosts',
): DiscoveredCluster {
  const members = [...inventory.groups.hostsOf(parent)].flatMap(([name, location]): readonly Member[] => {
    const role = roles.get(name);
    return role === undefined ? [] : [{ name, location, role, by: variable }];
  });
  const servers = members.filter(({ role }) => role === 'server');
  const agents = members.filter(({ role }) => role === 'agent');
  const reason = `set by ${variable}${parent === 'all' ? '' : ` ${inGroups([parent])}`}`;
  return {
    name: parent === 'all' ? DEFAULT_CLUSTER_NAME : parent,
    location: locationOf(inventory, parent),
    members: [...servers, ...agents],
    discoverySummary: describeRoles([servers.length, reason], [agents.length, `among ${others}`]),
    isCertain: true,
    problems: [],
  };
}

/**
 * The smallest group that contains these hosts. A cluster's name is preferred, and any other group must have additional
 * hosts. Defaults to `all`.
 */
function enclosingGroup({ groups }: Inventory, hosts: readonly string[]): string {
  const parents = groups.named
    .map(({ name }) => ({ name, hosts: groups.hostsOf(name) }))
    .filter((parent) => parseRoleGroupName(parent.name) === null && hosts.every((host) => parent.hosts.has(host)))
    .sort((a, b) => a.hosts.size - b.hosts.size);
  const parent =
    parents.find(({ name }) => isWholeCluster(name)) ??
    parents.find(({ name }) => isClusterName(name) && !isAuxiliaryGroup(name)) ??
    parents.find((each) => each.hosts.size > hosts.length);
  return parent?.name ?? 'all';
}
