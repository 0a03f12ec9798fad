import type { Inventory } from '#core/inventory/inventory.js';
import type { Problem } from '#core/messages/problem.js';
import type { Pin } from '../fleet.js';
import { VariableReader } from '../variable-reader.js';
import { isGlobal, PINS } from '../variables.js';
import { roleFromVariable } from './by-role-variables.js';
import {
  DEFAULT_CLUSTER_NAME,
  DISABLE_HINT,
  type DiscoveredCluster,
  describeRoles,
  inGroups,
  locationOf,
  type Member,
  membersOf,
  notFound,
} from './discovered-cluster.js';
import { AUTO, hasAutoAgents, memberGroupsOf, type NamedPin, type Pins } from './pins.js';

// Builds clusters from `fleet_role_clusters`. Nothing here interprets a group's name.

/** The clusters that discovery finds without the pins. */
export type Discover = (inventory: Inventory) => readonly DiscoveredCluster[];

interface Membership {
  readonly members: readonly Member[];
  readonly summary: string;
  readonly problems: readonly Problem[];
}

/** The pinned clusters, or those of them in `selected`. Null if `selected` names a cluster without a pin. */
export function pinnedClusters(
  inventory: Inventory,
  found: Pins,
  selected: readonly string[],
  discover: Discover,
): readonly DiscoveredCluster[] | null {
  if ('problem' in found) {
    const { code, message, file, line } = found.problem;
    return [notFound(selected[0] ?? DEFAULT_CLUSTER_NAME, code, message, { file, line })];
  }
  if (!selected.every((name) => found.pins.some((pin) => pin.name === name))) return null;
  return found.pins
    .filter(({ name }) => selected.length === 0 || selected.includes(name))
    .map((pin) => pinnedCluster(inventory, pin, discover));
}

/** Builds one cluster from its pin. With `agents: auto`, the pin gives only the servers, and discovery the agents. */
export function pinnedCluster(inventory: Inventory, named: NamedPin, discover: Discover): DiscoveredCluster {
  const { name, pin, location } = named;
  if (!hasAutoAgents(inventory, pin)) return fromGroups(inventory, named);
  const own = fromGroups(inventory, { ...named, pin: { ...pin, agents: [] } });
  if (own.members.length === 0) return own;
  const match = findDiscoveredCounterpart(own.members, discover(inventory));
  if (match === undefined || match.problems.length > 0) {
    // Discovery's own problems are more useful if they name hosts.
    const aboutHosts = match?.problems.filter(({ hosts }) => hosts.length > 0) ?? [];
    const message = `${PINS} has "agents: ${AUTO}" for ${name}, but its agents cannot be told from the group names. Replace ${AUTO} with the list of agent groups, which may be [].`;
    const general: Problem = { code: 'unclear-roles', message, ...location, hosts: [] };
    const problems = aboutHosts.length > 0 ? aboutHosts : [general];
    return { ...own, problems: [...own.problems, ...problems] };
  }
  const taken = new Set([...own.members.map((each) => each.name), ...hostsIn(inventory, pin.exclude ?? [])]);
  const agents = match.members.filter((each) => each.role === 'agent' && !taken.has(each.name));
  return {
    ...own,
    members: [...own.members, ...agents],
    discoverySummary: `${match.discoverySummary} ${PINS} selects the servers.`,
    pin,
  };
}

/** The discovered cluster that has most of these hosts. */
export function findDiscoveredCounterpart(
  hosts: readonly { readonly name: string }[],
  discovered: readonly DiscoveredCluster[],
): DiscoveredCluster | undefined {
  const names = new Set(hosts.map(({ name }) => name));
  const shared = ({ members }: DiscoveredCluster): number => members.filter(({ name }) => names.has(name)).length;
  return discovered.filter((each) => shared(each) > 0).sort((a, b) => shared(b) - shared(a))[0];
}

function fromGroups(inventory: Inventory, { name, pin, location }: NamedPin): DiscoveredCluster {
  const { groups } = inventory;
  const named = [...memberGroupsOf(pin), ...(pin.exclude ?? [])];
  const missing = named.filter((group) => groups.get(group) === undefined);
  if (missing.length > 0) {
    const message = `${PINS} lists ${missing.join(', ')} for ${name}, but the inventory has no such group. Restore the group, which may be empty, or update ${PINS}. Available groups: ${groups.named.map((group) => group.name).join(', ') || 'none'}.`;
    // Another inventory that shares these variables may contain the groups.
    return { ...notFound(name, 'no-such-group', message, location), isCertain: missing.length < named.length };
  }
  const { members, summary, problems } = selectMembers(inventory, pin);
  if (members.length === 0) {
    const message = `${PINS} selects no hosts for ${name}. Add the cluster's hosts to its groups. ${DISABLE_HINT}`;
    return { ...notFound(name, 'no-hosts', message, location), isCertain: false };
  }
  return {
    name,
    location: named[0] === undefined ? location : locationOf(inventory, named[0]),
    members,
    discoverySummary: `${summary} Set by ${PINS}.`,
    isCertain: true,
    isExplicit: true,
    pinnedAt: location,
    problems,
    pin,
  };
}

function selectMembers(inventory: Inventory, pin: Pin): Membership {
  if (pin.roles === undefined) return byGroups(inventory, pin);
  return pin.roles === 'order' ? byOrder(inventory, pin) : byVariable(inventory, pin);
}

function byOrder(inventory: Inventory, { hosts = [] }: Pin): Membership {
  const members = [...membersOf(inventory, hosts, 'agent').values()].map((each) => ({ ...each, role: null, by: null }));
  return {
    members,
    summary: `Roles follow node_role, or else the host order of group ${hosts.join(', ')}.`,
    problems: [],
  };
}

function byGroups(
  inventory: Inventory,
  { servers: serverGroups = [], agents: agentGroups = [], exclude = [] }: Pin,
): Membership {
  const { groups } = inventory;
  const servers = membersOf(inventory, serverGroups, 'server');
  const excluded = hostsIn(inventory, exclude);
  // A group that contains every server stands for the whole cluster. Any other overlap is a half-finished move.
  const explicit = membersOf(
    inventory,
    agentGroups.filter((group) => ![...servers.keys()].every((host) => groups.hostsOf(group).has(host))),
    'agent',
  );
  const agents = [...membersOf(inventory, agentGroups, 'agent').values()].filter(
    ({ name }) => !servers.has(name) && !excluded.has(name),
  );
  const problems = [...explicit.values()]
    .filter(({ name }) => servers.has(name))
    .map(({ name, by, location }): Problem => {
      const message = `${name} is in both ${servers.get(name)?.by} and ${by}. List each host under one role only.`;
      return { code: 'unclear-roles', message, ...location, hosts: [name] };
    });
  const members = [...servers.values(), ...agents];
  return {
    members,
    summary: describeRoles([servers.size, inGroups(serverGroups)], [agents.length, inGroups(agentGroups)]),
    problems,
  };
}

/**
 * A host is a member if its variable gives it a role. Without one, it is an agent if it is in `agents`, or for
 * `k3s_control_node` in `hosts`, and is not excluded.
 */
function byVariable(inventory: Inventory, { roles, hosts, agents = [], exclude = [] }: Pin): Membership {
  const isFlag = roles === 'k3s_control_node';
  const listed = hostsIn(inventory, isFlag ? [...(hosts ?? []), ...agents] : agents);
  const excluded = hostsIn(inventory, exclude);
  const problems: Problem[] = [];
  const candidates = membersOf(inventory, [...(hosts ?? ['all']), ...agents], 'agent');
  const members = [...candidates.values()].flatMap(({ name, location }): readonly Member[] => {
    const reader = new VariableReader(inventory, name, location);
    const own = isFlag ? roleFromFlag(inventory, reader) : roleFromVariable(reader);
    const variable = reader.nameOf('k3s_role', 'k3s_node_type');
    // Reading the value records a problem if it is a template that cannot be resolved. Otherwise such a host would
    // silently leave the cluster.
    if (!isFlag && own === null) reader.value(variable);
    problems.push(...reader.problems);
    const role = own ?? (listed.has(name) && !excluded.has(name) ? 'agent' : null);
    return role === null ? [] : [{ name, location, role, by: roles ?? null }];
  });
  const { server = [], agent = [] } = Object.groupBy(members, ({ role }) => role ?? 'agent');
  const reason = `set by ${roles}${hosts === undefined ? '' : ` ${inGroups(hosts)}`}`;
  const summary = describeRoles([server.length, reason], [agent.length, 'among the other hosts']);
  return { members: [...server, ...agent], summary, problems };
}

/** A default of false for all hosts says nothing about which of them run k3s. */
function roleFromFlag(inventory: Inventory, reader: VariableReader): Member['role'] {
  if (reader.boolean('k3s_control_node', false)) return 'server';
  const [flag] = inventory.valuesOf(reader.host, 'k3s_control_node');
  return flag === undefined || isGlobal(flag) ? null : 'agent';
}

function hostsIn({ groups }: Inventory, names: readonly string[]): ReadonlySet<string> {
  return new Set(names.flatMap((name) => groups.namesOf(name)));
}
