import type { Inventory } from '../../inventory/inventory.js';
import type { Role } from '../fleet.js';

/** What the name of a group says of its hosts' role in a k3s cluster. */
export interface RoleName {
  readonly role: Role;
  /** False for `servers` alone, as many call all their machines, and `control`, where Ansible itself may run. */
  readonly isClear: boolean;
  /** `k3s_init` and `k3s_primary`: a server where others are called servers, and else nobody knows. */
  readonly isFirst: boolean;
  /** What tells it from other groups of its role: `prod` of `k3s_prod_master`; "" where nothing does. */
  readonly which: string;
}

/** They have servers and agents too. */
const OTHER_SYSTEMS = /(?:^|[_-])(?:rke2?|k0s|microk8s|nomad|consul|swarm)/i;
const CLUSTER = /^(?:k3s|k8s|kubernetes|kube)/;
const WORDS: { readonly [R in Role]: RegExp } = {
  server: /^(?:servers?|masters?|controlplanes?|controll?ers?|control|cp)$/,
  agent: /^(?:agents?|nodes?|workers?|minions?)$/,
};
/** Words that say nothing of a role and tell no cluster from another. */
const NEUTRAL = /^(?:ha|clusters?|group|hosts?|others?|additional|extra|main)$/;
/** In `first_master` the other word counts; its hosts are among those of another group. */
const FIRST = /^(?:first|init|initial|bootstrap|primary)$/;

/** Reads `kube_masters`, `control_plane`, `k3sWorkers` and the like; null for `dns_servers` and all other names. */
export function roleName(group: string): RoleName | null {
  const words = group
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/control[^a-z0-9]?plane/, 'controlplane')
    .split(/[^a-z0-9]+/);
  const isOfK3s = words.some((word) => CLUSTER.test(word));
  // `k3smasters` and `master1` are the same words.
  const rest = words.map((word) => word.replace(CLUSTER, '').replace(/\d+$/, '')).filter((word) => word !== '');
  const named = (['server', 'agent'] as const).find((one) => rest.some((word) => WORDS[one].test(word)));
  const isSaid = rest.some((word) => WORDS.server.test(word) || (WORDS.agent.test(word) && !/^nodes?$/.test(word)));
  const isFirst = isOfK3s && !isSaid && rest.some((word) => FIRST.test(word));
  const known = [WORDS.server, WORDS.agent, NEUTRAL, FIRST];
  const others = rest.filter((word) => !known.some((words) => words.test(word)));
  const role = isFirst ? 'server' : named;
  if (role === undefined || (!isOfK3s && others.length > 0)) return null;
  const isClear = isOfK3s || !rest.some((word) => /^(?:servers?|control)$/.test(word));
  return { role, isClear, isFirst, which: others.join(' ') };
}

/** Whether a group's name speaks of k3s at all. */
export function namesK3s(group: string): boolean {
  return /k3s|k8s|kube/i.test(group);
}

/** Whether a group is called like a whole cluster. */
export function isClusterName(group: string): boolean {
  return namesK3s(group) && roleName(group) === null;
}

/** Whether a group's name says that it is the cluster, all of it: `k3s_cluster` or `prod_k3s`, and not `k3s_storage`. */
export function isWholeCluster(group: string): boolean {
  return /(?:^|[_-])(?:k3s|k8s|kubernetes|kube)(?:[_-]?cluster)?$/i.test(group);
}

/** Machines beside a cluster that are often in its group: nobody runs k3s on them. */
const BESIDE =
  /(?:^|[_-])(?:lb|load_?balancers?|ha_?proxy|proxy|nginx|nfs|nas|storage|databases?|db|postgres(?:ql)?|mysql|bastion|jump|dns)(?:[_-]|$)/i;

/** Whether a group is called like machines that a cluster needs and that are no nodes of it. */
export function isBeside(group: string): boolean {
  return BESIDE.test(group) && roleName(group) === null;
}

/** The groups of a role below `scope`; null: anywhere. */
export function roleGroups(inventory: Inventory, role: Role, scope: string | null): readonly string[] {
  const { groups } = inventory;
  const found = groups.named
    .map(({ name }) => name)
    .filter((name) => roleName(name)?.role === role && name !== scope && !isAnsibleItself(inventory, name))
    .filter((name) => ![name, ...groups.above(name)].some((each) => OTHER_SYSTEMS.test(each)))
    .filter((name) => scope === null || groups.above(name).has(scope));
  return found.every((name) => roleName(name)?.isFirst) ? [] : found;
}

/** A `controller` of other machines that is not even connected to is where Ansible runs, and no server of k3s. */
function isAnsibleItself(inventory: Inventory, name: string): boolean {
  const hosts = inventory.groups.namesOf(name);
  if (!/control/i.test(name)) return false;
  const isLocal = (host: string): boolean => inventory.valuesOf(host, 'ansible_connection')[0]?.written === 'local';
  return hosts.length > 0 && hosts.every(isLocal) && inventory.groups.hosts.size > hosts.length;
}

/**
 * The groups of agents that go with these of servers: those beside them, and only where there are none any others. A group
 * of all nodes gives way to one within it.
 */
export function agentGroupsOf(
  inventory: Inventory,
  scope: string | null,
  servers: readonly string[],
): readonly string[] {
  const { groups } = inventory;
  const others = roleGroups(inventory, 'server', null).filter((name) => !servers.includes(name));
  const holders = new Set(others.flatMap((name) => [...groups.above(name)]));
  const isOfOthers = (name: string): boolean => [...groups.above(name)].some((above) => holders.has(above));
  const within = roleGroups(inventory, 'agent', scope);
  const found =
    within.length > 0
      ? within
      : roleGroups(inventory, 'agent', null).filter((name) => name !== scope && !isOfOthers(name));
  const kinds = servers.map((name) => roleName(name)?.which);
  const alike = found.filter((name) => kinds.includes(roleName(name)?.which));
  const left = (alike.length > 0 ? alike : found).filter((name) => groups.namesOf(name).length > 0);
  const hasOwn = (name: string): boolean => (groups.get(name)?.hosts.size ?? 0) > 0;
  return left.filter((name) => hasOwn(name) || !left.some((other) => groups.above(other).has(name)));
}

/**
 * Which of the groups that are called like servers are the servers of one cluster. Null where agents could become
 * servers: a group may be the whole fleet (`servers` for all machines) or another cluster, and nothing tells.
 */
export function serverGroupsOf(
  inventory: Inventory,
  candidates: readonly string[],
  agentGroups: readonly string[],
  scope: string | null,
): readonly string[] | null {
  const { groups } = inventory;
  const hostsOf = (name: string): readonly string[] => groups.namesOf(name);
  const agents = new Set(agentGroups.flatMap(hostsOf));
  // A server that was listed among the agents, and left where it was, is in both: only its owner knows what it is to be.
  const isBoth = (name: string): boolean => {
    const alone = hostsOf(name).filter((host) => !agents.has(host));
    const others = candidates.filter((other) => other !== name).flatMap(hostsOf);
    const isMixed = alone.length > 0 && alone.length < hostsOf(name).length;
    return isMixed && roleName(name)?.isClear === true && !alone.every((host) => others.includes(host));
  };
  if (candidates.some((name) => !agentGroups.some((agent) => groups.above(agent).has(name)) && isBoth(name)))
    return null;
  const isWholeFleet = (name: string): boolean => {
    const hosts = hostsOf(name);
    const shared = hosts.filter((host) => agents.has(host)).length;
    if (agentGroups.some((agent) => groups.above(agent).has(name))) return true;
    // Servers may all be in a group of all nodes as well; where both are the same hosts, `servers` tells nothing.
    return shared > 0 && (shared < hosts.length || (agents.size === shared && !roleName(name)?.isClear));
  };
  const found = candidates.filter((name) => hostsOf(name).length > 0 && !isWholeFleet(name));
  const clear = found.filter((name) => roleName(name)?.isClear);
  const chosen = clear.length > 0 ? clear : found;
  if (chosen.length === 0) return null;
  const kinds = new Set(chosen.map((name) => roleName(name)?.which));
  if (scope === null && kinds.size > 1) return null;
  // Where one group has hosts of another and hosts of its own, these may be servers, or the rest of the fleet.
  const counted = chosen.filter((name) => !name.split(/[^A-Za-z]+/).some((word) => FIRST.test(word.toLowerCase())));
  const claims = new Map<string, number>();
  for (const host of counted.flatMap(hostsOf)) claims.set(host, (claims.get(host) ?? 0) + 1);
  const isDoubtful = (name: string): boolean => new Set(hostsOf(name).map((host) => claims.get(host) === 1)).size > 1;
  return counted.some(isDoubtful) ? null : chosen;
}
