import type { Host, Role } from '../fleet.js';
import { COLLECTION_VARIABLES, PREFIX, ROLE_SOURCE } from '../variables.js';
import { isCollectionComposeHost } from './collection-override.js';

// The settings that exadev.github_runner derives from the roles and passes to a container as variables. Compose
// recreates a container whose variables have changed, so each of them can make a move restart other nodes.

export const TLS_SANS = `${PREFIX}tls_sans`;
export const DOMAIN = `${PREFIX}tailnet_domain`;

/**
 * A template for the host's own address, derived as the collection's filter cluster_topology does. By default, the TLS
 * SANs of each server list all servers, and so change with every move. A client asks a server only for that server's
 * name, so the own address is enough, and it depends on no other host.
 */
export const OWN_ADDRESS = `{{ ${PREFIX}node_address | default(${PREFIX}node_name | default(inventory_hostname, true) ~ ('.' ~ ${DOMAIN} if ${DOMAIN} | default('') else ''), true) }}`;

/** Whether a move changes the SANs of these hosts' containers, and `OWN_ADDRESS` for all of them would end that. */
export function wouldOwnSansHelp(hosts: readonly Host[]): boolean {
  // The playbook rejects a list that lacks the server's node name.
  const canUseOwn = ({ sources, address, nodeName }: Host): boolean =>
    !sources.has(ROLE_SOURCE) && !sources.has(TLS_SANS) && address.includes(nodeName ?? '');
  // The default list has every eligible host already.
  return hosts.some(isCollectionComposeHost) && hosts.every(canUseOwn) && hosts.some(({ eligible }) => !eligible);
}

/** The collection gives its bootstrap server no URL in .env unless one is declared. The join-url file applies there. */
export function serverUrlInEnv(host: Host, url: string): string {
  return host.bootstrap && !host.serverUrl ? '' : url;
}

/** The join URL that a container of this role gets when it is recreated. */
export function urlForContainer(host: Host, role: Role, joinUrl: string): string {
  return role === 'server' ? serverUrlInEnv(host, joinUrl) : joinUrl;
}

// The collection keeps gaining variables that restart k3s. So a variable counts as one unless it is known not to be.

/** fleet-role acts on an edit of these, or reports it in another way. */
const HANDLED: ReadonlySet<string> = new Set([...COLLECTION_VARIABLES, 'k3s_version', 'node_taints', 'voters']);

/** Variables that k3s never gets: those of the machine, other services, the mesh and the playbook's run. */
const OUTSIDE_K3S: readonly RegExp[] = [
  /^(?:runtime|colima_(?!image_|disk_)|vm_priority|k3s_prerequisites|kernel_|sysctl_|containerd_apparmor_)/,
  /^(?:regrade|role_|host_agent|dns_)/,
  /^(?:headscale_(?!url$|join_key$)|mesh_|(?:may_create_)?join_key|tailscale_oauth_|native_tailscale_|(?:pod|lan)_cidr)/,
  /^(?:allow_|wait_for_|record_|kubeconfig_|native_k3s_|etcdctl_|network_probe_)/,
  /(?<!election)_(?:timeout|retries|delay|window|seconds|minutes)$/,
  // fleet-role once read these, and now asks for them to be renamed.
  /^(?:controller|server_eligible|server_pinned|data_dir)$/,
];

const OF_OTHER_RUNTIME: Readonly<Record<Host['runtime'], RegExp>> = {
  compose: /^native_/,
  native: /^(?:container_|colima_|kubelet_|cgroup_|network_mode|tailscale_version|k3s_cpu_|k3s_kube_reserved_cpu)/,
};

/** Whether the playbook may restart k3s on this host after an edit of the variable. */
export function mayBeK3sSetting(variable: string, { role, runtime }: Host): boolean {
  if (!variable.startsWith(PREFIX)) return false;
  const short = variable.slice(PREFIX.length);
  if (HANDLED.has(short) || OF_OTHER_RUNTIME[runtime].test(short)) return false;
  // Under systemd, an agent reserves memory for the system too.
  const isForServers =
    /^(?:etcd_|server_|k3s_cpu_|k3s_kube_reserved_)/.test(short) ||
    (runtime === 'compose' && short.startsWith('k3s_system_reserved_'));
  if (role === 'agent' ? isForServers : short.startsWith('agent_')) return false;
  return !OUTSIDE_K3S.some((family) => family.test(short));
}
