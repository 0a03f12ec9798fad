import type { Inventory } from '../../inventory/inventory.js';
import type { SourceLocation } from '../../problem.js';
import { usesDeprecatedController } from '../deprecated.js';
import type { Role } from '../fleet.js';
import { PREFIX } from '../variables.js';
import { type DiscoveredCluster, locationOf, type Member, NAMELESS, notFound } from './discovered-cluster.js';
import {
  agentGroupsOf,
  isBeside,
  isClusterName,
  isWholeCluster,
  namesK3s,
  roleGroups,
  roleName,
  serverGroupsOf,
} from './role-groups.js';
import { byControlNodes, byRoleVariables, separateClusters } from './role-variables.js';

/** Inputs that correct what is found; empty lists: find it. */
export interface GroupInputs {
  readonly clusterGroups: readonly string[];
  readonly serverGroups: readonly string[];
  readonly agentGroups: readonly string[];
  readonly layout?: 'auto' | 'ordered' | 'groups';
}

/** The collection's own name for the cluster's group. */
const COLLECTION_GROUP = 'github_runner_cluster';
/**
 * The clusters of an inventory: the group of the collection exadev.github_runner, whose order gives the roles; hosts
 * with `k3s_control_node` or `k3s_role`; or groups that are called like servers and agents. None where nothing of this is
 * there.
 *
 * A guess never makes an agent a server: where groups contradict each other, the cluster has the problem
 * `unclear-roles`, which lists them.
 */
export function findClusters(inventory: Inventory, given: GroupInputs): readonly DiscoveredCluster[] {
  const { groups } = inventory;
  const fixed = byFixedLayout(inventory, given);
  if (fixed !== null) return fixed;
  const inputs = withNamedGroups(inventory, given);
  if (inputs.serverGroups.length > 0) {
    return clustersApart(inventory, inputs).map((scope) =>
      inGroups(inventory, within(inventory, inputs, scope), scope),
    );
  }
  const collection = collectionGroups(inventory);
  if (inputs.clusterGroups.length > 0) {
    return inputs.clusterGroups.map((name) => {
      if (groups.get(name) === undefined) return missingGroup(inventory, name, 'cluster-groups');
      if (collection.includes(name)) return inOrder(inventory, name);
      const said = byControlNodes(inventory, name, inputs.agentGroups);
      if (said !== null || roleGroups(inventory, 'server', name).length > 0 || !isOfCollection(inventory, name)) {
        return said ?? inGroups(inventory, inputs, name);
      }
      return inOrder(inventory, name);
    });
  }
  if (collection.length > 0) return collection.map((name) => inOrder(inventory, name));
  const said = separateClusters(inventory).flatMap((name) => byControlNodes(inventory, name, inputs.agentGroups) ?? []);
  if (said.length > 0) return said;
  const named = scopesOf(inventory).map((scope) => inGroups(inventory, inputs, scope));
  return byRoleVariables(inventory, named) ?? named;
}

/**
 * Clusters by fixed group names, for the deprecated `layout` input and controller variable. Discovery could assign
 * other roles to such an inventory. Null when discovery applies.
 */
function byFixedLayout(inventory: Inventory, inputs: GroupInputs): readonly DiscoveredCluster[] | null {
  const { layout = 'auto', clusterGroups } = inputs;
  if (layout === 'auto' && !usesDeprecatedController(inventory)) return null;
  const exists = (name: string): boolean => inventory.groups.get(name) !== undefined;
  const names = clusterGroups.length > 0 ? clusterGroups : [COLLECTION_GROUP];
  if (layout === 'ordered' || (layout === 'auto' && inputs.serverGroups.length === 0 && names.some(exists))) {
    return names.map((name) =>
      exists(name) ? inOrder(inventory, name) : missingGroup(inventory, name, 'cluster-groups'),
    );
  }
  const orDefault = (given: readonly string[], defaults: readonly string[]): readonly string[] =>
    given.length > 0 ? given : defaults.filter(exists).slice(0, 1);
  const serverGroups = orDefault(inputs.serverGroups, ['server', 'master']);
  const agentGroups = orDefault(inputs.agentGroups, ['agent', 'node']);
  if (serverGroups.length === 0 && layout === 'groups') return [missingGroup(inventory, 'server', 'layout')];
  if (serverGroups.length !== 1 || names.length > 1) return null;
  const found = inGroups(inventory, { clusterGroups, serverGroups, agentGroups }, null);
  const name = sharedParent(inventory, [...serverGroups, ...agentGroups]) ?? names[0] ?? COLLECTION_GROUP;
  if (agentGroups.length > 0) return [{ ...found, name }];
  const members = found.members.filter(({ role }) => role === 'server');
  return [{ ...found, name, members, how: found.how.replace(/Agents: .*/, 'Agents: none.') }];
}

/**
 * The groups that each hold a cluster of its own, where groups of servers are named: those of `cluster-groups`, else the
 * nearest ones that have agents too, where they share no host. Null alone: there is one cluster.
 */
function clustersApart({ groups }: Inventory, inputs: GroupInputs): readonly (string | null)[] {
  const { clusterGroups, serverGroups, agentGroups } = inputs;
  if (clusterGroups.length > 0) return clusterGroups;
  const isHolder = (name: string): boolean => agentGroups.some((agent) => groups.above(agent).has(name));
  const holders = serverGroups.map((name) => [...groups.above(name)].find(isHolder) ?? null);
  const scopes = [...new Set(holders)];
  const hosts = scopes.flatMap((name) => (name === null ? [] : groups.namesOf(name)));
  return scopes.includes(null) || new Set(hosts).size < hosts.length ? [null] : scopes;
}

/** The groups of one cluster of several among those that inputs name. */
function within({ groups }: Inventory, inputs: GroupInputs, scope: string | null): GroupInputs {
  const isWithin = (name: string): boolean => name === scope || groups.above(name).has(scope ?? '');
  const [serverGroups, agentGroups] = [inputs.serverGroups.filter(isWithin), inputs.agentGroups.filter(isWithin)];
  return scope === null || serverGroups.length === 0 ? inputs : { ...inputs, serverGroups, agentGroups };
}

/** k3s-ansible has variables for the names of its groups. */
function withNamedGroups(inventory: Inventory, inputs: GroupInputs): GroupInputs {
  const { groups } = inventory;
  const [first = ''] = groups.namesOf('all');
  const named = (variable: string): readonly string[] => {
    const name = inventory.valuesOf(first, variable)[0]?.written;
    return typeof name === 'string' && (groups.get(name)?.name ?? 'all') !== 'all' ? [name] : [];
  };
  const [serverGroups, agentGroups] = [named('server_group'), named('agent_group')];
  return inputs.serverGroups.length > 0 || serverGroups.length === 0
    ? inputs
    : { ...inputs, serverGroups, agentGroups };
}

/** Whether its hosts have variables of the collection; that fleet-role writes their roles says nothing of where they are from. */
function isOfCollection(inventory: Inventory, group: string): boolean {
  const isTheirs = (name: string): boolean => name.startsWith(PREFIX) && name !== `${PREFIX}role_controller`;
  return inventory.groups.namesOf(group).some((host) => inventory.namesOf(host).some(isTheirs));
}

/** The groups that the collection takes for its clusters; none in an inventory that is not the collection's. */
function collectionGroups(inventory: Inventory): readonly string[] {
  const { groups } = inventory;
  const named = [...groups.hosts.keys()].map((host) => inventory.valuesOf(host, `${PREFIX}group`)[0]?.written);
  const names = [...new Set(named)].filter((name) => typeof name === 'string' && groups.get(name) !== undefined);
  if (names.length > 0) return names as string[];
  return groups.get(COLLECTION_GROUP) === undefined ? [] : [COLLECTION_GROUP];
}

function inOrder(inventory: Inventory, name: string): DiscoveredCluster {
  const place = locationOf(inventory, name);
  const hosts = [...inventory.groups.hostsOf(name)];
  if (hosts.length === 0)
    return notFound(name, 'no-hosts', `The group ${name} has no hosts; list them. ${LEAVE}`, place);
  return {
    name,
    place,
    members: hosts.map(([host, at]) => ({ name: host, place: at, role: null, by: null })),
    how: `The hosts of the group ${name}, in order, by the rule of the collection exadev.github_runner.`,
    isSure: true,
    problems: [],
  };
}

const LEAVE = 'To take a whole cluster out of fleet-role, turn its controller off instead.';

// --- Groups that are called like a role

/** The groups that each hold the servers of one cluster; null among them: servers that no group holds. */
function scopesOf(inventory: Inventory): readonly (string | null)[] {
  const { groups } = inventory;
  const scopes = new Set<string | null>();
  for (const server of roleGroups(inventory, 'server', null)) {
    if (groups.hostsOf(server).size === 0) continue;
    const above = [...groups.above(server)].filter((name) => roleName(name) === null);
    // The nearest group that is called like a cluster, or that holds agents too, else the nearest one.
    const isCluster = (name: string): boolean => isClusterName(name) || roleGroups(inventory, 'agent', name).length > 0;
    scopes.add(above.find(isCluster) ?? above[0] ?? null);
  }
  const named = [...scopes].filter((scope) => scope !== null);
  return named.length > 0 ? named : [...scopes];
}

/** One cluster by its groups of servers and of agents, below `scope` where there is such a group. */
function inGroups(inventory: Inventory, inputs: GroupInputs, scope: string | null): DiscoveredCluster {
  const { groups } = inventory;
  const missing = [
    ...inputs.serverGroups.map((name) => ({ name, input: 'server-groups' })),
    ...inputs.agentGroups.map((name) => ({ name, input: 'agent-groups' })),
  ].find(({ name }) => groups.get(name) === undefined);
  if (missing !== undefined) return missingGroup(inventory, missing.name, missing.input);

  const isNamed = inputs.serverGroups.length > 0;
  const candidates = isNamed ? inputs.serverGroups : roleGroups(inventory, 'server', scope);
  const agentGroups = inputs.agentGroups.length > 0 ? inputs.agentGroups : agentGroupsOf(inventory, scope, candidates);
  const chosen = isNamed ? candidates : serverGroupsOf(inventory, candidates, agentGroups, scope);
  const holder = scope ?? sharedParent(inventory, [...candidates, ...agentGroups]);
  const name = holder ?? NAMELESS;
  const place = locationOf(inventory, scope ?? candidates[0] ?? 'all');
  const [other] = isNamed ? [] : clustersWithout(inventory, candidates);
  if (other !== undefined) {
    const list = [...(groups.get(other)?.children.keys() ?? [])].join(', ') || other;
    const message = `${other} is the cluster, it seems, and none of its hosts is in ${candidates.join(', ')}. Name the groups of its servers and agents with the inputs server-groups and agent-groups (it has ${list}).`;
    return { ...notFound(other, 'unclear-roles', message, locationOf(inventory, other)), isSure: false };
  }
  if (candidates.length === 0) return unclear(inventory, name, candidates, agentGroups, place);
  if (candidates.every((group) => groups.hostsOf(group).size === 0)) {
    const message = `The group ${candidates.join(', ')} has no hosts; list the cluster's servers there. ${LEAVE}`;
    return notFound(name, 'no-hosts', message, place);
  }
  const servers = membersOf(inventory, chosen ?? [], 'server');
  // Who names a cluster's group and no agents in it means all of it.
  const isGiven = agentGroups.length === 0 && inputs.clusterGroups.includes(scope ?? '');
  const whole = inputs.agentGroups.length > 0 ? null : isGiven ? scope : wholeCluster(inventory, [...servers.keys()]);
  const agents = membersOf(inventory, whole === null ? agentGroups : [...agentGroups, whole], 'agent');
  if (whole !== null) {
    const beside = new Set(
      groups.named.filter(({ name }) => isBeside(name)).flatMap((each) => groups.namesOf(each.name)),
    );
    for (const [host, { by }] of agents) {
      if (!groups.hostsOf(whole).has(host) || (by === `the group ${whole}` && beside.has(host))) agents.delete(host);
    }
  }
  // Of two groups that were named the smaller one says more of its hosts.
  const sizeOf = ({ by }: Member): number => groups.namesOf(by?.replace('the group ', '') ?? '').length;
  for (const [host, agent] of agents) {
    const server = servers.get(host);
    if (server === undefined) continue;
    if (isNamed && inputs.agentGroups.length > 0 && sizeOf(agent) < sizeOf(server)) servers.delete(host);
    else agents.delete(host);
  }
  const isOfK3s = [holder ?? '', ...candidates].some(namesK3s) || hasK3sVariables(inventory, servers.keys());
  // Many call all their machines servers; who has a group for agents, be it empty, does not.
  const hasAgentGroup = roleGroups(inventory, 'agent', scope).length > 0;
  const isGuess = !isNamed && !hasAgentGroup && !isOfK3s && !chosen?.some((group) => roleName(group)?.isClear);
  if (chosen === null || isGuess) return unclear(inventory, name, candidates, agentGroups, place);
  const rest = [...agents.values()].some(({ by }) => by === `the group ${whole}`) ? `the others of ${whole}` : [];
  const count = (names: readonly string[], hosts: number): string => `${names.join(', ')} (${hosts})`;
  return {
    name,
    place,
    members: [...servers.values(), ...agents.values()],
    how: `Servers: ${count(chosen, servers.size)}. Agents: ${agents.size === 0 ? 'none' : count(agentGroups.concat(rest), agents.size)}.`,
    isSure: isNamed || agents.size > 0 || isOfK3s,
    problems: [],
  };
}

/** Groups that are called like a whole cluster and have hosts, where none of them has a host of these groups. */
function clustersWithout({ groups }: Inventory, names: readonly string[]): readonly string[] {
  const wholes = groups.named
    .map(({ name }) => name)
    .filter((name) => isWholeCluster(name) && groups.hostsOf(name).size > 0);
  const hosts = new Set(names.flatMap((name) => groups.namesOf(name)));
  return hosts.size > 0 && !wholes.some((name) => groups.namesOf(name).some((host) => hosts.has(host))) ? wholes : [];
}

/** The group that is called like the whole cluster of these servers: who else is in it is an agent, and nobody else is. */
function wholeCluster({ groups }: Inventory, servers: readonly string[]): string | null {
  const holders = groups.named.filter(({ name }) => {
    const hosts = isWholeCluster(name) ? groups.hostsOf(name) : new Map();
    return hosts.size > servers.length && servers.every((host) => hosts.has(host));
  });
  return holders[0]?.name ?? null;
}

function membersOf(inventory: Inventory, groups: readonly string[], role: Role): Map<string, Member> {
  const members = new Map<string, Member>();
  for (const group of groups) {
    for (const [name, place] of inventory.groups.hostsOf(group)) {
      if (!members.has(name)) members.set(name, { name, place, role, by: `the group ${group}` });
    }
  }
  return members;
}

/** The nearest group that holds all of these; null where only `all` does. */
function sharedParent({ groups }: Inventory, names: readonly string[]): string | null {
  const [first, ...others] = names.map((name) => groups.above(name));
  return [...(first ?? [])].find((name) => others.every((above) => above.has(name))) ?? null;
}

/** Whether any of these hosts has a variable that only k3s fleets have. */
function hasK3sVariables(inventory: Inventory, hosts: Iterable<string>): boolean {
  const isOfK3s = (name: string): boolean => /^(?:k3s|github_runner_cluster)_|^api(?:server)?_endpoint$/.test(name);
  return [...hosts].some((host) => inventory.namesOf(host).some(isOfK3s));
}

// --- What is not found

function missingGroup(inventory: Inventory, name: string, input: string): DiscoveredCluster {
  const names = inventory.groups.named.map((group) => group.name);
  const message = `The inventory has no group ${name}, which the input ${input} names; it has ${names.join(', ') || 'none'}. ${LEAVE}`;
  const cluster = input === 'cluster-groups' ? name : NAMELESS;
  // Another inventory may have it.
  return { ...notFound(cluster, 'no-such-group', message, locationOf(inventory, 'all')), isSure: false };
}

/** Nothing tells which hosts are servers: a guess could make servers of agents. */
function unclear(
  { groups }: Inventory,
  name: string,
  candidates: readonly string[],
  agentGroups: readonly string[],
  place: SourceLocation,
): DiscoveredCluster {
  const list = candidates.map((group) => `${group} (${[...groups.hostsOf(group).keys()].join(', ')})`).join('; ');
  const agents = new Set(agentGroups.flatMap((group) => groups.namesOf(group)));
  const both = [...new Set(candidates.flatMap((group) => groups.namesOf(group)))].filter((host) => agents.has(host));
  const why =
    both.length === 0
      ? `these groups are called like some: ${list};`
      : `${both.join(', ')} ${both.length === 1 ? 'is' : 'are'} in ${candidates.join(', ')} and in ${agentGroups.join(', ')}. Take ${both.length === 1 ? 'it' : 'them'} out of one of them; or`;
  const way =
    candidates.length === 0
      ? `nothing says it; name their group with the input server-groups, or give each of them k3s_control_node: true.`
      : `${why} name the groups of servers with the input server-groups, and those of agents with agent-groups.`;
  const message = `Which hosts are the servers of ${name} is not clear: ${way}`;
  return { ...notFound(name, 'unclear-roles', message, place), isSure: false };
}
