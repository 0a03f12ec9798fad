import type { Inventory } from '#core/inventory/inventory.js';
import { type OptionName, option, optionNoun } from '#core/messages/option-names.js';
import type { Problem, ProblemCode, SourceLocation } from '#core/messages/problem.js';
import { count } from '#core/text/sentences.js';
import type { Pin, Role } from '../fleet.js';

export interface Member {
  readonly name: string;
  readonly location: SourceLocation;
  /** The role from its group or a variable such as `k3s_control_node`; null if host order decides. */
  readonly role: Role | null;
  /** The group or variable that set the role, for display. */
  readonly by: string | null;
}

/** A cluster's membership, before host variables are read. */
export interface DiscoveredCluster {
  /** The name of the cluster's group. */
  readonly name: string;
  readonly location: SourceLocation;
  readonly members: readonly Member[];
  /** A one-line summary of how servers and agents were detected; empty if discovery failed. */
  readonly discoverySummary: string;
  /** False if only generic group names matched. An inventory with stronger evidence is then preferred. */
  readonly isCertain: boolean;
  readonly problems: readonly Problem[];
  /** The groups that were used; absent if discovery failed. */
  readonly pin?: Pin;
  /** A pin or the inputs name the groups. */
  readonly isExplicit?: boolean;
  /** Where `fleet_role_clusters` is set, if that is what names them. */
  readonly pinnedAt?: SourceLocation;
}

/** The name of a cluster whose role groups have no parent group. */
export const DEFAULT_CLUSTER_NAME = 'k3s_cluster';

export const NO_LOCATION: SourceLocation = { file: null, line: null };

/** Where a group first appears. */
export function locationOf({ groups }: Inventory, name: string): SourceLocation {
  return groups.get(name)?.location ?? NO_LOCATION;
}

/** The result of a failed discovery. */
export function notFound(
  name: string,
  code: ProblemCode,
  message: string,
  location: SourceLocation,
): DiscoveredCluster {
  return {
    name,
    location,
    members: [],
    discoverySummary: '',
    isCertain: true,
    problems: [{ code, message, ...location, hosts: [] }],
  };
}

export const DISABLE_HINT = 'To stop managing a cluster, set fleet_role_enabled: false instead.';

/** The hosts of these groups, by name. */
export function membersOf(inventory: Inventory, groups: readonly string[], role: Role): Map<string, Member> {
  const members = new Map<string, Member>();
  for (const group of groups) {
    for (const [name, location] of inventory.groups.hostsOf(group)) {
      if (!members.has(name)) members.set(name, { name, location, role, by: `the group ${group}` });
    }
  }
  return members;
}

/** The result for a group that an input names, but that the inventory lacks. */
export function missingGroup(inventory: Inventory, name: string, input: OptionName): DiscoveredCluster {
  const names = inventory.groups.named.map((group) => group.name);
  const message = `The ${option(input)} requires group ${name}, which is not in the inventory. Add the group or correct the ${optionNoun()}. Available groups: ${names.join(', ') || 'none'}. ${DISABLE_HINT}`;
  const cluster = input === 'cluster-groups' ? name : DEFAULT_CLUSTER_NAME;
  // Another inventory may contain the group.
  return { ...notFound(cluster, 'no-such-group', message, locationOf(inventory, 'all')), isCertain: false };
}

/** How many hosts have a role, and what gives it to them, such as `in the group server`. */
type RoleCount = readonly [hosts: number, reason: string];

/** Such as `Found 3 servers in the group master, and 2 agents in the group node.` */
export function describeRoles(servers: RoleCount, agents: RoleCount): string {
  const describe = (role: string, [hosts, reason]: RoleCount): string =>
    hosts === 0 ? `no ${role}s` : `${count(hosts, role)} ${reason}`;
  return `Found ${describe('server', servers)}, and ${describe('agent', agents)}.`;
}

/** Such as `in the groups node and gpu`. */
export function inGroups(names: readonly string[]): string {
  const last = names.at(-1);
  return names.length === 1 ? `in the group ${last}` : `in the groups ${names.slice(0, -1).join(', ')} and ${last}`;
}
