// The names of the inventory variables that fleet-role reads.

import type { Variable } from '#core/inventory/inventory.js';
import { show } from '#core/inventory/value.js';
import type { Host, Source } from './fleet.js';
import { TOOLS } from './tools/tools.js';

/** The variable prefix of the exadev.github_runner collection, whose variable names fleet-role reuses. */
export const PREFIX = 'github_runner_cluster_';
export const NODE_NAME = `${PREFIX}node_name`;
export const K3S_SHA256 = `${PREFIX}native_k3s_sha256`;

/** fleet-role's own switch. It defaults to the switch of the collection's role controller. */
export const ENABLED = 'fleet_role_enabled';

/** Makes every apply end with the rollout that it needs. */
export const ROLLOUT = 'fleet_role_rollout';

/** Makes every apply end by upgrading the nodes to the declared k3s version. */
export const UPGRADE = 'fleet_role_upgrade';

/** The machines that the operator promises to keep off, by inventory name. */
export const LOST_HOSTS = 'fleet_role_lost_hosts';

/** Pins each cluster's groups. Discovery then only checks edits. */
export const PINS = 'fleet_role_clusters';

/** Says which host of the base commit a host is, where its address suggests another. */
export const PREVIOUS_NAME = 'fleet_role_previous_name';

/** The key in `Host.sources` for the group that sets the role. It is not a variable name. */
export const ROLE_SOURCE = 'the group';

/** The collection variables that say where a host's Compose project is, without the prefix. */
export const COMPOSE_PROJECT_VARIABLES = [
  'dir',
  'compose_project',
  'compose_files',
  'container_name',
  'agent_container_name',
  'docker_context',
];

/** The collection variables that fleet-role reads, without the prefix. */
export const COLLECTION_VARIABLES = [
  'group',
  'role_controller',
  'max_servers',
  'api_port',
  'datastore',
  'tailnet_domain',
  'node_role',
  'node_mode',
  'bootstrap',
  'server_url',
  'tls_sans',
  'node_name',
  'node_address',
  'voter_eligible',
  'voter_pinned',
  ...COMPOSE_PROJECT_VARIABLES,
];

/** The names of the sudo password, highest precedence first. */
export const PASSWORD_VARIABLES: readonly string[] = [
  'ansible_sudo_pass',
  'ansible_become_pass',
  'ansible_become_password',
];

/** The Ansible connection variables that fleet-role reads. Other `ansible_*` variables are ignored. */
export const CONNECTION_VARIABLES = [
  'ansible_host',
  'ansible_port',
  'ansible_user',
  'ansible_connection',
  'ansible_become',
  'ansible_ssh_private_key_file',
  'ansible_ssh_common_args',
  'ansible_ssh_extra_args',
  // Aliases used by older inventories.
  'ansible_ssh_host',
  'ansible_ssh_port',
  'ansible_ssh_user',
  'ansible_private_key_file',
];

/** Other collections' variables for the shared join endpoint. */
export const ENDPOINT_VARIABLES = [
  'api_endpoint',
  'apiserver_endpoint',
  'k3s_registration_address',
  'k3s_control_node_address',
];

/** The variables that say where nodes reach each other. */
export const ADDRESS_VARIABLES = [
  ...['node_address', 'tailnet_domain', 'server_url', 'tls_sans', 'api_port'].map((short) => PREFIX + short),
  ...ENDPOINT_VARIABLES,
  'ansible_host',
  'api_port',
];

/** Other collections' variables for k3s flags, which may select the datastore. */
export const FLAG_VARIABLES = ['extra_server_args', 'extra_server_init_args', 'server_config_yaml', 'k3s_server'];

/** Other collections' variables for a host's role. */
export const HOST_ROLE_VARIABLES = ['k3s_control_node', 'k3s_role', 'k3s_node_type'];

/** The provisioning tools' variables for the k3s release or channel. */
export const VERSION_VARIABLES = [
  `${PREFIX}k3s_version`,
  'k3s_version',
  'k3s_release_version',
  'k3s_release',
  'install_k3s_version',
  'k3sVersion',
];

/** The variables that a plan can depend on. */
export const KNOWN_VARIABLES = new Set([
  PINS,
  ENABLED,
  ROLLOUT,
  UPGRADE,
  LOST_HOSTS,
  PREVIOUS_NAME,
  ...COLLECTION_VARIABLES.map((short) => PREFIX + short),
  ...CONNECTION_VARIABLES,
  ...ENDPOINT_VARIABLES,
  ...FLAG_VARIABLES,
  ...HOST_ROLE_VARIABLES,
  'api_port',
  'k3s_server_location',
  'k3s_etcd_datastore',
]);

/** Whether a plan can depend on a variable of this name. */
export function isKnownVariable(name: string): boolean {
  return KNOWN_VARIABLES.has(name);
}

/** Whether a plan or a login can depend on a variable of this name. */
export function isReadVariable(name: string): boolean {
  return isKnownVariable(name) || PASSWORD_VARIABLES.includes(name);
}

const LOGIN_VARIABLES = new Set(
  [...CONNECTION_VARIABLES, ...PASSWORD_VARIABLES].filter((name) => !name.endsWith('_host')),
);

/** An offline plan is the same without such a variable. */
export function isLoginVariable(name: string): boolean {
  return LOGIN_VARIABLES.has(name);
}

/** Free-form values that may contain a token or a password. */
const SENSITIVE = new Set([...FLAG_VARIABLES, 'ansible_ssh_common_args', 'ansible_ssh_extra_args']);

export function isFreeForm(name: string): boolean {
  return SENSITIVE.has(name);
}

/** A variable's origin and display value. Free-form and decrypted values are never displayed. */
export function sourceOf({ name, written, source, file, line, isConfidential }: Variable): Source {
  const value = typeof written === 'string' ? written : show(written);
  const isSecret = isFreeForm(name) || isConfidential;
  return { file, line, source, value, shown: isSecret ? null : value };
}

/** The variables that declare the address and the port of a join URL in this host's layout. */
export function joinVariablesOf({ sources, tool }: Host): { readonly address: string; readonly port: string } {
  if (!sources.has(ROLE_SOURCE)) return { address: `${PREFIX}server_url`, port: `${PREFIX}api_port` };
  return {
    address: ENDPOINT_VARIABLES.find((name) => sources.has(name)) ?? TOOLS[tool].endpointVariable,
    port: 'api_port',
  };
}

/** Whether the variable is set for the group `all`. */
export function isGlobal(variable: Variable | undefined): boolean {
  return variable?.group === 'all';
}
