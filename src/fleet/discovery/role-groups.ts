import type { Inventory } from '../../inventory/inventory.js';
import { ROLES, type Role } from '../fleet.js';
import { isGlobal } from '../variables.js';

/** The k3s role that a group name implies. */
export interface RoleName {
  readonly role: Role;
  /** False for plain `servers`, which may mean all machines, and `control`, which may be Ansible's control node. */
  readonly isClear: boolean;
  /** True for names such as `k3s_init` and `k3s_primary`, which count only if another server group exists. */
  readonly isFirst: boolean;
  /** Distinguishes groups of the same role, such as `prod` in `k3s_prod_master`. May be empty. */
  readonly qualifier: string;
}

/** Other systems that also have servers and agents. */
const OTHER_SYSTEMS =
  /(?:^|[_-])(?:rke2?|k0s|kubeadm|kubespray|kubevirt|minikube|talos|openshift|okd|microk8s|nomad|consul|swarm)/i;
const CLUSTER = /^(?:k3s|k8s|kubernetes|kube)/;
const WORDS: { readonly [R in Role]: RegExp } = {
  server: /^(?:servers?|masters?|controlplanes?|controll?ers?|control|cp)$/,
  agent: /^(?:agents?|nodes?|workers?|minions?)$/,
};
/** Words that identify neither a role nor a cluster. */
const NEUTRAL = /^(?:ha|clusters?|group|hosts?|others?|additional|extra|main)$/;
/** Words that mark the bootstrap server, as in `first_master`. That host may also be in another server group. */
const FIRST = /^(?:first|init|initial|bootstrap|primary)$/;

/** Parses names such as `kube_masters` and `k3sWorkers`; null for unrelated names such as `dns_servers`. */
export function roleName(group: string): RoleName | null {
  if (OTHER_SYSTEMS.test(group)) return null;
  const words = group
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/control[^a-z0-9]?plane/, 'controlplane')
    .split(/[^a-z0-9]+/);
  const mentionsK3s = words.some((word) => CLUSTER.test(word));
  // Reduce `k3smasters` and `master1` to their role word.
  const rest = words.map((word) => word.replace(CLUSTER, '').replace(/\d+$/, '')).filter((word) => word !== '');
  const named = ROLES.find((one) => rest.some((word) => WORDS[one].test(word)));
  const hasExplicitRole = rest.some(
    (word) => WORDS.server.test(word) || (WORDS.agent.test(word) && !/^nodes?$/.test(word)),
  );
  const isFirst = mentionsK3s && !hasExplicitRole && rest.some((word) => FIRST.test(word));
  const known = [WORDS.server, WORDS.agent, NEUTRAL, FIRST];
  const others = rest.filter((word) => !known.some((words) => words.test(word)));
  const role = isFirst ? 'server' : named;
  if (role === undefined || (!mentionsK3s && others.length > 0)) return null;
  const isClear = mentionsK3s || !rest.some((word) => /^(?:servers?|control)$/.test(word));
  return { role, isClear, isFirst, qualifier: others.join(' ') };
}

export function isK3sName(group: string): boolean {
  return /k3s|k8s|kube/i.test(group) && !OTHER_SYSTEMS.test(group);
}

/** Whether a group name mentions k3s or Kubernetes but no role. */
export function isClusterName(group: string): boolean {
  return isK3sName(group) && roleName(group) === null;
}

/** Whether a group name denotes an entire cluster: `k3s_cluster` or `prod_k3s`, but not `k3s_storage`. */
export function isWholeCluster(group: string): boolean {
  return isK3sName(group) && /(?:^|[_-])(?:k3s|k8s|kubernetes|kube)(?:[_-]?cluster)?$/i.test(group);
}

/** Supporting machines that are often listed in a cluster's group but do not run k3s. */
const AUXILIARY =
  /(?:^|[_-])(?:lb|load_?balancers?|ha_?proxy|proxy|nginx|nfs|nas|backups?|storage|databases?|db|postgres(?:ql)?|mysql|bastion|jump|dns)(?:[_-]|$)/i;

export function isAuxiliaryGroup(group: string): boolean {
  return AUXILIARY.test(group) && roleName(group) === null;
}

/** Words for machines that are out of service, and for software that merely has a role word in its name. */
const NOT_NODES =
  /(?:^|[_ -])(?:old|former|retired?|removed?|delete[d]?|decommission(?:ed)?|disabled|offline|spares?|unused|uninstall(?:ed)?|reset|exporters?)(?:[_ -]|$)/i;
const ENVIRONMENT = /\b(?:prod(?:uction)?|stag(?:e|ing)|dev(?:elopment)?|test(?:ing)?|qa)\b/;

/** Whether a group such as `gpu_workers` or `k3s_gpu` could be meant for k3s nodes. */
export function suggestsNodes(group: string): boolean {
  const isAuxiliary = isAuxiliaryGroup(group) && !/worker|agent/i.test(group);
  return !NOT_NODES.test(group) && !isAuxiliary && (isK3sName(group) || roleName(`k3s_${group}`) !== null);
}

const rankedGroups = new WeakMap<Inventory, readonly string[]>();

/** The groups for a role under `scope`, or in the whole inventory if it is null. */
export function findRoleGroups(inventory: Inventory, role: Role, scope: string | null): readonly string[] {
  const ranked = rankedGroups.get(inventory) ?? rankRoleGroups(inventory);
  rankedGroups.set(inventory, ranked);
  const found = ranked
    .filter((name) => name !== scope && (scope === null || inventory.groups.ancestorsOf(name).has(scope)))
    .filter((name) => roleName(name)?.role === role);
  return found.every((name) => roleName(name)?.isFirst) ? [] : found;
}

/** The groups that are named after a role, without the generic ones that a k3s group of the same role outranks. */
function rankRoleGroups(inventory: Inventory): readonly string[] {
  const { groups } = inventory;
  const lineOf = (name: string): readonly string[] => [name, ...groups.ancestorsOf(name)];
  const all = groups.named
    .map(({ name }) => name)
    .filter((name) => roleName(name) !== null && !isAnsibleControlNode(inventory, name))
    .filter((name) => !lineOf(name).some((each) => OTHER_SYSTEMS.test(each)));
  const isServer = (name: string): boolean => roleName(name)?.role === 'server';
  const specific = all.filter((name) => lineOf(name).some(isK3sName));
  // `k3s_first_master` and `k3s_nfs_server` do not replace `masters`.
  const servers = specific.filter(
    (name) => isServer(name) && groups.namesOf(name).length > 0 && !marksFirst(name) && !AUXILIARY.test(name),
  );
  if (servers.length === 0) return all;
  const kinds = servers.map((name) => roleName(name)?.qualifier);
  const serverHosts = new Set(servers.flatMap((name) => groups.namesOf(name)));
  // Nor do `k3s_gpu_workers`, or a `k3s_nodes` that lists the servers too, replace `workers`.
  const hasAgents = specific.some(
    (name) =>
      !isServer(name) &&
      kinds.includes(roleName(name)?.qualifier) &&
      !groups.namesOf(name).some((host) => serverHosts.has(host)),
  );
  const nodes = new Set(
    groups.named.filter(({ name }) => isWholeCluster(name)).flatMap(({ name }) => groups.namesOf(name)),
  );
  // The variables of a second cluster show that it runs k3s.
  const runsK3s = (host: string): boolean =>
    nodes.has(host) ||
    inventory
      .namesOf(host)
      .some(
        (name) =>
          /^(?:k3s_|fleet_role_|api(?:server)?_endpoint$)/.test(name) && !isGlobal(inventory.valuesOf(host, name)[0]),
      );
  // Next to a `master` with one of its hosts, `k3s_servers` may mean all machines.
  const overlaps = (name: string): boolean =>
    isServer(name) && groups.namesOf(name).some((host) => serverHosts.has(host));
  const generic = all.filter(
    (name) => !specific.includes(name) && !overlaps(name) && !groups.namesOf(name).every(runsK3s),
  );
  const parentsOf = (names: readonly string[]): ReadonlySet<string> =>
    new Set(names.flatMap((name) => [...groups.ancestorsOf(name)]));
  const [own, foreign] = [parentsOf(servers), parentsOf(generic.filter(isServer))];
  const second = parentsOf(all.filter((name) => isServer(name) && !generic.includes(name)));
  const isBelow = (name: string, parents: ReadonlySet<string>): boolean =>
    lineOf(name).some((above) => parents.has(above) && !own.has(above));
  const outranked = generic.filter(
    (name) => isServer(name) || (!isBelow(name, second) && (hasAgents || isBelow(name, foreign))),
  );
  return all.filter((name) => !outranked.includes(name));
}

export function marksFirst(group: string): boolean {
  return group.split(/[^A-Za-z]+/).some((word) => FIRST.test(word.toLowerCase()));
}

/**
 * Whether the name of a group or a flag means the first k3s server, as `k3s_init` and `is_first_master` do, but not
 * `dns_primary`. `qualifiers` are those of the cluster's own server groups, such as `prod`.
 */
export function meansFirstServer(name: string, qualifiers: readonly string[] = []): boolean {
  const parsed = roleName(`k3s_${name}`.replace('_is_', '_').replace('etcd', 'server'));
  return marksFirst(name) && parsed?.role === 'server' && ['', ...qualifiers].includes(parsed.qualifier);
}

/** A `controller` group with only local connections is Ansible's control node, unless there are no other hosts. */
function isAnsibleControlNode(inventory: Inventory, name: string): boolean {
  const hosts = inventory.groups.namesOf(name);
  if (!/control/i.test(name)) return false;
  const isLocal = (host: string): boolean => inventory.valuesOf(host, 'ansible_connection')[0]?.written === 'local';
  return hosts.length > 0 && hosts.every(isLocal) && inventory.groups.hosts.size > hosts.length;
}

/**
 * The agent groups that belong to these server groups. Groups under `scope` are preferred. A parent group with no hosts
 * of its own is dropped in favour of its children, if it contains servers or adds no agents.
 */
export function selectAgentGroups(
  inventory: Inventory,
  scope: string | null,
  servers: readonly string[],
): readonly string[] {
  const { groups } = inventory;
  const others = findRoleGroups(inventory, 'server', null).filter((name) => !servers.includes(name));
  const parents = new Set(others.flatMap((name) => [...groups.ancestorsOf(name)]));
  const isInOtherCluster = (name: string): boolean => [...groups.ancestorsOf(name)].some((above) => parents.has(above));
  const within = findRoleGroups(inventory, 'agent', scope);
  const found =
    within.length > 0
      ? within
      : findRoleGroups(inventory, 'agent', null).filter((name) => name !== scope && !isInOtherCluster(name));
  const kinds = servers.map((name) => roleName(name)?.qualifier);
  const matching = found.filter((name) => kinds.includes(roleName(name)?.qualifier));
  const otherKinds = others.map((name) => roleName(name)?.qualifier);
  const serverHosts = new Set(servers.flatMap((name) => groups.namesOf(name)));
  const hasServers = (name: string): boolean => groups.namesOf(name).some((host) => serverHosts.has(host));
  // `k3s_gpu_workers` adds to `k3s_workers`, but `k3s_staging_workers` and `k3s_old_workers` do not.
  const isAdditional = (name: string): boolean => {
    const qualifier = roleName(name)?.qualifier ?? '';
    if (matching.some((each) => each === name || groups.ancestorsOf(name).has(each)) || hasServers(name)) return false;
    if (NOT_NODES.test(name) || otherKinds.includes(qualifier) || (AUXILIARY.test(name) && !/worker|agent/i.test(name)))
      return false;
    const words = qualifier.split(' ');
    return kinds.some((kind = '') => {
      const shared = kind.split(' ').filter((word) => word !== '');
      return (
        shared.every((word) => words.includes(word)) &&
        !words.some((word) => !shared.includes(word) && ENVIRONMENT.test(word))
      );
    });
  };
  const left = (matching.length > 0 ? [...matching, ...found.filter(isAdditional)] : found).filter(
    (name) => groups.namesOf(name).length > 0,
  );
  const isOnlyParent = (name: string): boolean => {
    const children = left.filter((other) => groups.ancestorsOf(other).has(name));
    if (children.length === 0 || (groups.get(name)?.hosts.size ?? 0) > 0) return false;
    return (
      hasServers(name) ||
      groups.namesOf(name).every((host) => children.some((child) => groups.hostsOf(child).has(host)))
    );
  };
  return left.filter((name) => !isOnlyParent(name));
}

/**
 * Selects one cluster's server groups from the candidates. Returns null if a candidate could also be the whole fleet or
 * another cluster, because a wrong choice would promote agents.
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
  // A host that was added to an agent group but left in its server group has an ambiguous role.
  const overlapsAgents = (name: string): boolean => {
    const alone = hostsOf(name).filter((host) => !agents.has(host));
    const others = new Set(candidates.filter((other) => other !== name).flatMap(hostsOf));
    const isMixed = alone.length > 0 && alone.length < hostsOf(name).length;
    return isMixed && roleName(name)?.isClear === true && !alone.every((host) => others.has(host));
  };
  if (
    candidates.some((name) => !agentGroups.some((agent) => groups.ancestorsOf(agent).has(name)) && overlapsAgents(name))
  )
    return null;
  const isWholeFleet = (name: string): boolean => {
    const hosts = hostsOf(name);
    const shared = hosts.filter((host) => agents.has(host)).length;
    if (agentGroups.some((agent) => groups.ancestorsOf(agent).has(name))) return true;
    // Servers may also be in a group of all nodes. If both groups have the same hosts, `servers` is ambiguous.
    return shared > 0 && (shared < hosts.length || (agents.size === shared && !roleName(name)?.isClear));
  };
  const plausible = candidates.filter((name) => hostsOf(name).length > 0 && !isWholeFleet(name));
  const clearlyNamed = plausible.filter((name) => roleName(name)?.isClear);
  const serverGroups = clearlyNamed.length > 0 ? clearlyNamed : plausible;
  if (serverGroups.length === 0) return null;
  const kinds = new Set(serverGroups.map((name) => roleName(name)?.qualifier));
  if (scope === null && kinds.size > 1) return null;
  // When server groups partly overlap, the extra hosts could be either servers or the rest of the fleet.
  const withoutBootstrap = serverGroups.filter((name) => !marksFirst(name));
  const groupsPerHost = new Map<string, number>();
  for (const host of withoutBootstrap.flatMap(hostsOf)) groupsPerHost.set(host, (groupsPerHost.get(host) ?? 0) + 1);
  const isAmbiguous = (name: string): boolean =>
    new Set(hostsOf(name).map((host) => groupsPerHost.get(host) === 1)).size > 1;
  return withoutBootstrap.some(isAmbiguous) ? null : serverGroups;
}
