import type { Inventory } from '../../inventory/inventory.js';
import { type OptionName, option, optionNoun } from '../../options.js';
import type { SourceLocation } from '../../problem.js';
import { usesDeprecatedController } from '../deprecated.js';
import { PREFIX } from '../variables.js';
import { describeRoles, inGroups } from './describe-roles.js';
import {
  DEFAULT_CLUSTER_NAME,
  DISABLE_HINT,
  type DiscoveredCluster,
  locationOf,
  type Member,
  membersOf,
  notFound,
} from './discovered-cluster.js';
import { pinnedClusters } from './pinned-clusters.js';
import { readPins } from './pins.js';
import {
  findRoleGroups,
  isAuxiliaryGroup,
  isClusterName,
  isK3sName,
  isWholeCluster,
  roleName,
  selectAgentGroups,
  selectServerGroups,
} from './role-groups.js';
import { byControlNodes, byRoleVariables, separateClusters } from './role-variables.js';

/** Inputs that override discovery. An empty list means automatic detection. */
export interface GroupInputs {
  readonly clusterGroups: readonly string[];
  readonly serverGroups: readonly string[];
  readonly agentGroups: readonly string[];
  readonly layout?: 'auto' | 'ordered' | 'groups';
}

/** The default cluster group of the exadev.github_runner collection. */
const COLLECTION_GROUP = 'github_runner_cluster';

/** An inventory's clusters: from the inputs that assign roles, or else from its pins, or else by discovery. */
export function findClusters(inventory: Inventory, inputs: GroupInputs): readonly DiscoveredCluster[] {
  const { clusterGroups, serverGroups, agentGroups, layout = 'auto' } = inputs;
  const pins = serverGroups.length + agentGroups.length === 0 && layout === 'auto' ? readPins(inventory) : null;
  return (pins && pinnedClusters(inventory, pins, clusterGroups, withoutPins)) ?? discover(inventory, inputs);
}

/** The clusters that an inventory would have without pins or inputs. */
export function withoutPins(inventory: Inventory): readonly DiscoveredCluster[] {
  return discover(inventory, { clusterGroups: [], serverGroups: [], agentGroups: [] });
}

/**
 * Discovers clusters from the exadev.github_runner group (roles by host order), from `k3s_control_node` or `k3s_role`,
 * or from server and agent group names. Ambiguous groups produce an `unclear-roles` problem, because a wrong guess
 * could promote an agent.
 */
function discover(inventory: Inventory, given: GroupInputs): readonly DiscoveredCluster[] {
  const { groups } = inventory;
  const fixed = byFixedLayout(inventory, given);
  if (fixed !== null) return fixed;
  const inputs = withNamedGroups(inventory, given);
  if (inputs.serverGroups.length > 0) {
    return findExplicitScopes(inventory, inputs).map((scope) =>
      byRoleGroups(inventory, narrowInputsToScope(inventory, inputs, scope), scope),
    );
  }
  const collection = findCollectionGroups(inventory);
  if (inputs.clusterGroups.length > 0) {
    return inputs.clusterGroups.map((name) => {
      if (groups.get(name) === undefined) return missingGroup(inventory, name, 'cluster-groups');
      if (collection.includes(name)) return byHostOrder(inventory, name);
      const byVariable = byControlNodes(inventory, name, inputs.agentGroups);
      if (
        byVariable !== null ||
        findRoleGroups(inventory, 'server', name).length > 0 ||
        !usesCollection(inventory, name)
      ) {
        return byVariable ?? byRoleGroups(inventory, inputs, name);
      }
      return byHostOrder(inventory, name);
    });
  }
  if (collection.length > 0) return collection.map((name) => byHostOrder(inventory, name));
  const byVariable = separateClusters(inventory).flatMap(
    (name) => byControlNodes(inventory, name, inputs.agentGroups) ?? [],
  );
  if (byVariable.length > 0) return byVariable;
  const named = findScopes(inventory).map((scope) => byRoleGroups(inventory, inputs, scope));
  return byRoleVariables(inventory, named);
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
      exists(name) ? byHostOrder(inventory, name) : missingGroup(inventory, name, 'cluster-groups'),
    );
  }
  const orDefault = (given: readonly string[], defaults: readonly string[]): readonly string[] =>
    given.length > 0 ? given : defaults.filter(exists).slice(0, 1);
  const serverGroups = orDefault(inputs.serverGroups, ['server', 'master']);
  const agentGroups = orDefault(inputs.agentGroups, ['agent', 'node']);
  if (serverGroups.length === 0 && layout === 'groups') return [missingGroup(inventory, 'server', 'layout')];
  if (serverGroups.length !== 1 || names.length > 1) return null;
  const found = byRoleGroups(inventory, { clusterGroups, serverGroups, agentGroups }, null);
  const name = findSharedParent(inventory, [...serverGroups, ...agentGroups]) ?? names[0] ?? COLLECTION_GROUP;
  if (agentGroups.length > 0) return [{ ...found, name }];
  const members = found.members.filter(({ role }) => role === 'server');
  return [
    {
      ...found,
      name,
      members,
      pin: { servers: serverGroups },
      discoverySummary: found.discoverySummary && describeRoles([members.length, inGroups(serverGroups)]),
    },
  ];
}

/**
 * The parent group of each cluster when server groups are explicit: `cluster-groups` if set, otherwise the nearest
 * ancestors that also contain agents, provided they share no host. `[null]` means a single cluster.
 */
function findExplicitScopes({ groups }: Inventory, inputs: GroupInputs): readonly (string | null)[] {
  const { clusterGroups, serverGroups, agentGroups } = inputs;
  if (clusterGroups.length > 0) return clusterGroups;
  const containsAgents = (name: string): boolean => agentGroups.some((agent) => groups.ancestorsOf(agent).has(name));
  const parents = serverGroups.map((name) => [...groups.ancestorsOf(name)].find(containsAgents) ?? null);
  const scopes = [...new Set(parents)];
  const hosts = scopes.flatMap((name) => (name === null ? [] : groups.namesOf(name)));
  return scopes.includes(null) || new Set(hosts).size < hosts.length ? [null] : scopes;
}

/** Narrows the group inputs to one cluster. */
function narrowInputsToScope({ groups }: Inventory, inputs: GroupInputs, scope: string | null): GroupInputs {
  const isWithin = (name: string): boolean => name === scope || groups.ancestorsOf(name).has(scope ?? '');
  const [serverGroups, agentGroups] = [inputs.serverGroups.filter(isWithin), inputs.agentGroups.filter(isWithin)];
  return scope === null || serverGroups.length === 0 ? inputs : { ...inputs, serverGroups, agentGroups };
}

/** Applies k3s-ansible's `server_group` and `agent_group` variables. */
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

/** Whether the group's hosts set collection variables. `role_controller` is ignored because any layout may set it. */
function usesCollection(inventory: Inventory, group: string): boolean {
  const isCollectionVariable = (name: string): boolean =>
    name.startsWith(PREFIX) && name !== `${PREFIX}role_controller`;
  return inventory.groups.namesOf(group).some((host) => inventory.namesOf(host).some(isCollectionVariable));
}

/** Disjoint groups that look like clusters of the collection. A playbook can select them without the inventory. */
export function likelyCollectionGroups(inventory: Inventory): readonly string[] {
  const { groups } = inventory;
  const using = groups.named.map(({ name }) => name).filter((name) => usesCollection(inventory, name));
  const setsVariables = (name: string): boolean => {
    const [host = ''] = groups.namesOf(name);
    const sources = inventory
      .namesOf(host)
      .filter((each) => each.startsWith(PREFIX))
      .flatMap((each) => inventory.valuesOf(host, each));
    return sources.some(
      ({ source }) => source === `group ${name}` || /group_vars\/([^/.]+)/.exec(source)?.[1] === name,
    );
  };
  const likely = using.some(setsVariables) ? using.filter(setsVariables) : using;
  const parents = new Set(likely.flatMap((name) => [...groups.ancestorsOf(name)]));
  const innermost = likely.filter((name) => !parents.has(name));
  const hosts = innermost.flatMap((name) => groups.namesOf(name));
  return new Set(hosts).size === hosts.length ? innermost : innermost.slice(0, 1);
}

/** The collection's cluster groups; empty if the inventory does not use the collection. */
function findCollectionGroups(inventory: Inventory): readonly string[] {
  const { groups } = inventory;
  const named = [...groups.hosts.keys()].map((host) => inventory.valuesOf(host, `${PREFIX}group`)[0]?.written);
  const names = [...new Set(named)].filter((name) => typeof name === 'string' && groups.get(name) !== undefined);
  if (names.length > 0) return names as string[];
  return groups.get(COLLECTION_GROUP) === undefined ? [] : [COLLECTION_GROUP];
}

function byHostOrder(inventory: Inventory, name: string): DiscoveredCluster {
  const location = locationOf(inventory, name);
  const hosts = [...inventory.groups.hostsOf(name)];
  if (hosts.length === 0)
    return notFound(
      name,
      'no-hosts',
      `The group ${name} has no hosts. Add the cluster's hosts to it. ${DISABLE_HINT}`,
      location,
    );
  return {
    name,
    location,
    members: hosts.map(([host, at]) => ({ name: host, location: at, role: null, by: null })),
    discoverySummary: `Roles follow node_role, or else the host order of group ${name}, as in the exadev.github_runner collection.`,
    pin: { roles: 'order', hosts: [name] },
    isCertain: true,
    problems: [],
  };
}

// --- Discovery by group name

/** The parent group of each cluster's servers; `[null]` if the server groups have no parent. */
function findScopes(inventory: Inventory): readonly (string | null)[] {
  const { groups } = inventory;
  const scopes = new Set<string | null>();
  for (const server of findRoleGroups(inventory, 'server', null)) {
    if (groups.hostsOf(server).size === 0) continue;
    const above = [...groups.ancestorsOf(server)].filter((name) => roleName(name) === null);
    // Prefer the nearest ancestor that has a cluster-like name or also contains agents.
    const isCluster = (name: string): boolean =>
      isClusterName(name) || findRoleGroups(inventory, 'agent', name).length > 0;
    scopes.add(above.find(isCluster) ?? above[0] ?? null);
  }
  const named = [...scopes].filter((scope) => scope !== null);
  return named.length > 0 ? named : [...scopes];
}

/** Builds one cluster from the server and agent groups under `scope`, or in the whole inventory if it is null. */
function byRoleGroups(inventory: Inventory, inputs: GroupInputs, scope: string | null): DiscoveredCluster {
  const { groups } = inventory;
  const missing = [
    ...inputs.serverGroups.map((name) => ({ name, input: 'server-groups' as const })),
    ...inputs.agentGroups.map((name) => ({ name, input: 'agent-groups' as const })),
  ].find(({ name }) => groups.get(name) === undefined);
  if (missing !== undefined) return missingGroup(inventory, missing.name, missing.input);

  const isNamed = inputs.serverGroups.length > 0;
  const candidates = isNamed ? inputs.serverGroups : findRoleGroups(inventory, 'server', scope);
  const agentGroups =
    inputs.agentGroups.length > 0 ? inputs.agentGroups : selectAgentGroups(inventory, scope, candidates);
  const chosen = isNamed ? candidates : selectServerGroups(inventory, candidates, agentGroups, scope);
  const parent = scope ?? findSharedParent(inventory, [...candidates, ...agentGroups]);
  const name = parent ?? DEFAULT_CLUSTER_NAME;
  const location = locationOf(inventory, scope ?? candidates[0] ?? 'all');
  const [other] = isNamed ? [] : findClusterGroupsWithout(inventory, candidates);
  if (other !== undefined) {
    const list = [...(groups.get(other)?.children.keys() ?? [])].join(', ') || other;
    const message = `Group ${other} looks like the cluster, but none of its hosts is in ${candidates.join(', ')}. Set the ${option('server-groups', 'agent-groups')}. Available groups: ${list}.`;
    return { ...notFound(other, 'unclear-roles', message, locationOf(inventory, other)), isCertain: false };
  }
  if (candidates.length === 0) return unclearServers(inventory, name, candidates, agentGroups, location);
  if (candidates.every((group) => groups.hostsOf(group).size === 0)) {
    const message = `The group ${candidates.join(', ')} has no hosts. Add the cluster's servers to it. ${DISABLE_HINT}`;
    return notFound(name, 'no-hosts', message, location);
  }
  const servers = membersOf(inventory, chosen ?? [], 'server');
  // In an explicit cluster group without agent groups, every host that is not a server is an agent.
  const isGiven = agentGroups.length === 0 && inputs.clusterGroups.includes(scope ?? '');
  const whole =
    inputs.agentGroups.length > 0 ? null : isGiven ? scope : findWholeClusterGroup(inventory, [...servers.keys()]);
  const agents = membersOf(inventory, whole === null ? agentGroups : [...agentGroups, whole], 'agent');
  if (whole !== null) {
    const auxiliary = new Set(
      groups.named.filter(({ name }) => isAuxiliaryGroup(name)).flatMap((each) => groups.namesOf(each.name)),
    );
    for (const [host, { by }] of agents) {
      if (!groups.hostsOf(whole).has(host) || (by === `the group ${whole}` && auxiliary.has(host))) agents.delete(host);
    }
  }
  // When a host is in two explicit groups, the smaller group is more specific and wins.
  const sizeOf = ({ by }: Member): number => groups.namesOf(by?.replace('the group ', '') ?? '').length;
  for (const [host, agent] of agents) {
    const server = servers.get(host);
    if (server === undefined) continue;
    if (isNamed && inputs.agentGroups.length > 0 && sizeOf(agent) < sizeOf(server)) servers.delete(host);
    else agents.delete(host);
  }
  const isK3sSpecific = [parent ?? '', ...candidates].some(isK3sName) || hasK3sVariables(inventory, servers.keys());
  // `servers` often means all machines. An agent group, even an empty one, shows that it means k3s servers.
  const hasAgentGroup = findRoleGroups(inventory, 'agent', scope).length > 0;
  const isGuess = !isNamed && !hasAgentGroup && !isK3sSpecific && !chosen?.some((group) => roleName(group)?.isClear);
  if (chosen === null || isGuess) return unclearServers(inventory, name, candidates, agentGroups, location);
  const rest = [...agents.values()].some(({ by }) => by === `the group ${whole}`)
    ? [`among the other hosts in ${whole}`]
    : [];
  // An empty agent group is pinned too, so that the first demotion does not remove its host.
  const empty = findRoleGroups(inventory, 'agent', scope).filter((group) => groups.hostsOf(group).size === 0);
  const pinned = [
    ...new Set([...agentGroups, ...empty, ...(whole !== null && (rest.length > 0 || isGiven) ? [whole] : [])]),
  ];
  const isLeftOut = (host: string): boolean => !servers.has(host) && !agents.has(host);
  const exclude = [
    ...new Set(
      pinned
        .flatMap((group) => groups.namesOf(group).filter(isLeftOut))
        .flatMap(
          (host) =>
            groups.directGroupsOf(host).find((group) => !groups.namesOf(group).some((each) => agents.has(each))) ?? [],
        ),
    ),
  ];
  const agentSources = [...(agentGroups.length > 0 ? [inGroups(agentGroups)] : []), ...rest];
  return {
    name,
    location,
    members: [...servers.values(), ...agents.values()],
    discoverySummary: describeRoles([servers.size, inGroups(chosen)], [agents.size, agentSources.join(' or ')]),
    pin: { servers: chosen, agents: pinned, ...(exclude.length > 0 && { exclude }) },
    isExplicit: isNamed,
    isCertain: isNamed || agents.size > 0 || isK3sSpecific,
    problems: [],
  };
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

// --- Discovery errors

function missingGroup(inventory: Inventory, name: string, input: OptionName): DiscoveredCluster {
  const names = inventory.groups.named.map((group) => group.name);
  const message = `The ${option(input)} requires group ${name}, which is not in the inventory. Add the group or correct the ${optionNoun()}. Available groups: ${names.join(', ') || 'none'}. ${DISABLE_HINT}`;
  const cluster = input === 'cluster-groups' ? name : DEFAULT_CLUSTER_NAME;
  // Another inventory may contain the group.
  return { ...notFound(cluster, 'no-such-group', message, locationOf(inventory, 'all')), isCertain: false };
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
