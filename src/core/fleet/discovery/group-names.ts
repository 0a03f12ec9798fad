// What the name of an inventory group says about its hosts. For example, `k3s_prod_masters` means servers with the
// qualifier `prod`, `k3s_cluster` means a whole cluster, and `dns_servers` means nothing.

import { ROLES, type Role } from '../fleet.js';

/** The k3s role that a group name implies. */
interface RoleName {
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
/** The start of a word that names k3s or Kubernetes. */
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
export function parseRoleGroupName(group: string): RoleName | null {
  if (OTHER_SYSTEMS.test(group)) return null;
  const written = splitWords(group);
  const mentionsK3s = written.some((word) => CLUSTER.test(word));
  // Reduce `k3smasters` and `master1` to their role word.
  const words = written.map((word) => word.replace(CLUSTER, '').replace(/\d+$/, '')).filter((word) => word !== '');
  // `node` does not rule out a server, as in `k3s_first_node`.
  const hasExplicitRole = words.some(
    (word) => WORDS.server.test(word) || (WORDS.agent.test(word) && !/^nodes?$/.test(word)),
  );
  const isFirst = mentionsK3s && !hasExplicitRole && words.some((word) => FIRST.test(word));
  const role = isFirst ? 'server' : ROLES.find((each) => words.some((word) => WORDS[each].test(word)));
  if (role === undefined) return null;

  const known = [WORDS.server, WORDS.agent, NEUTRAL, FIRST];
  const qualifiers = words.filter((word) => !known.some((pattern) => pattern.test(word)));
  // Without a mention of k3s, another word says what else the hosts serve, as in `dns_servers`.
  if (!mentionsK3s && qualifiers.length > 0) return null;
  const isClear = mentionsK3s || !words.some((word) => /^(?:servers?|control)$/.test(word));
  return { role, isClear, isFirst, qualifier: qualifiers.join(' ') };
}

/** In lower case. `control plane` is one word. */
function splitWords(group: string): readonly string[] {
  return group
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/control[^a-z0-9]?plane/, 'controlplane')
    .split(/[^a-z0-9]+/);
}

export function isForOtherSystem(group: string): boolean {
  return OTHER_SYSTEMS.test(group);
}

export function isK3sName(group: string): boolean {
  return /k3s|k8s|kube/i.test(group) && !OTHER_SYSTEMS.test(group);
}

/** Whether a group name mentions k3s or Kubernetes but no role. */
export function isClusterName(group: string): boolean {
  return isK3sName(group) && parseRoleGroupName(group) === null;
}

/** Whether a group name denotes an entire cluster: `k3s_cluster` or `prod_k3s`, but not `k3s_storage`. */
export function isWholeCluster(group: string): boolean {
  return isK3sName(group) && /(?:^|[_-])(?:k3s|k8s|kubernetes|kube)(?:[_-]?cluster)?$/i.test(group);
}

/** Supporting machines that are often listed in a cluster's group but do not run k3s. */
const AUXILIARY =
  /(?:^|[_-])(?:lb|load_?balancers?|ha_?proxy|proxy|nginx|nfs|nas|backups?|storage|databases?|db|postgres(?:ql)?|mysql|bastion|jump|dns)(?:[_-]|$)/i;

/** Also true for a name with a role word, such as `k3s_nfs_server`. */
export function hasAuxiliaryWord(group: string): boolean {
  return AUXILIARY.test(group);
}

export function isAuxiliaryGroup(group: string): boolean {
  return AUXILIARY.test(group) && parseRoleGroupName(group) === null;
}

/** Words for machines that are out of service, and for software that merely has a role word in its name. */
const NOT_NODES =
  /(?:^|[_ -])(?:old|former|retired?|removed?|delete[d]?|decommission(?:ed)?|disabled|offline|spares?|unused|uninstall(?:ed)?|reset|exporters?)(?:[_ -]|$)/i;
export function isOutOfService(group: string): boolean {
  return NOT_NODES.test(group);
}

/** Whether a group such as `gpu_workers` or `k3s_gpu` could be meant for k3s nodes. */
export function suggestsNodes(group: string): boolean {
  const isAuxiliary = isAuxiliaryGroup(group) && !/worker|agent/i.test(group);
  return !NOT_NODES.test(group) && !isAuxiliary && (isK3sName(group) || parseRoleGroupName(`k3s_${group}`) !== null);
}

/** Whether a name has a word such as `first` or `init`. */
export function marksFirst(group: string): boolean {
  return group.split(/[^A-Za-z]+/).some((word) => FIRST.test(word.toLowerCase()));
}

/**
 * Whether the name of a group or a flag means the first k3s server, as `k3s_init` and `is_first_master` do, but not
 * `dns_primary`. `qualifiers` are those of the cluster's own server groups, such as `prod`.
 */
export function meansFirstServer(name: string, qualifiers: readonly string[] = []): boolean {
  const parsed = parseRoleGroupName(`k3s_${name}`.replace('_is_', '_').replace('etcd', 'server'));
  return marksFirst(name) && parsed?.role === 'server' && ['', ...qualifiers].includes(parsed.qualifier);
}
