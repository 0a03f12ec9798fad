// The files that the playbook of exadev.github_runner writes to the project directory of a Compose host.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { stringify } from 'yaml';
import { takesPartInController, tlsSans } from './collection.js';
import { type Cluster, DOMAIN, file, first, type Left, type LeftFile, type Node, servers } from './tool.js';

/** The project directory of the user who provisions. */
export const DIRECTORY = '/home/fleet/.github-runner';
export const PROJECT = 'github-runner';
export const CONTAINERS = { server: 'github-runner-k3s', agent: 'github-runner-k3s-agent' } as const;
export const ACTUATOR = 'docker-compose.role-actuator.yml';
/** The tag of the base image in `.env`, unless the inventory declares another. */
export const K3S_PIN = 'v1.33.6-k3s1';
export const TAILSCALE_PIN = 'v1.102.4';
const BASE = 'docker-compose.yml';
const OVERRIDE = 'docker-compose.fleet-role.yml';
const HOST_NETWORK = 'docker-compose.host-network.yml';
const ETCD_LAN = 'docker-compose.etcd-lan.yml';
const NODE_LABELS = 'docker-compose.node-labels.yml';

const BOTH = ['k3s', 'k3s-agent'];
/** The overrides that only pass a variable to these services. No fixture needs any but the first. */
const VARIABLE_OVERRIDES = [
  [NODE_LABELS, 'K3S_NODE_LABELS', BOTH],
  ['docker-compose.api-port.yml', 'K3S_API_PORT', ['k3s']],
  ['docker-compose.kubelet-config.yml', 'K3S_IMAGE_MAXIMUM_GC_AGE', BOTH],
  ['docker-compose.network-policy.yml', 'K3S_NETWORK_POLICY_ENFORCED', BOTH],
  ['docker-compose.cgroup-writable.yml', 'K3S_CGROUP_WRITABLE', BOTH],
] as const;

/** The text of a file in collection/. */
export function collectionFile(name: string): string {
  return readFileSync(new URL(`collection/${name}`, import.meta.url), 'utf8');
}

/** Where the engine of a machine keeps the files of one of the project's volumes. */
export const volumePath = (key: string): string => `/var/lib/docker/volumes/${PROJECT}_${key}/_data`;

/** The LAN is the range from .64 to .127 of the fleet's network. */
export const lanAddress = ({ address }: Pick<Node, 'address'>): string =>
  address.replace(/\d+$/, (last) => String(64 + Number(last)));

/** The collection accepts a LAN address only for a host that may vote. */
export const usesLan = ({ hasEtcdLan }: Cluster, { role, isEligible }: Node): boolean =>
  hasEtcdLan === true && (role === 'server' || isEligible === true);

export const taintsOf = ({ agentTaints = [] }: Cluster, { role, isNative }: Node): readonly string[] =>
  role === 'agent' && !isNative ? agentTaints : [];

/** Every host gets the override, but only one that takes part in the collection's controller lists it unasked. */
export function composeFiles(cluster: Cluster, node: Node): readonly string[] {
  const ofController = cluster.release === 2 ? [OVERRIDE] : [NODE_LABELS, OVERRIDE];
  return [
    BASE,
    ...(takesPartInController(cluster, node) ? ofController : []),
    ...(usesLan(cluster, node) ? [ETCD_LAN] : []),
    ...(node.composeFiles ?? []),
    HOST_NETWORK,
  ];
}

const urlOf = (server?: Node): string => (server === undefined ? '' : `https://${server.name}.${DOMAIN}:6443`);

/** The variables that release 2 lacks, or sets to another value. */
function newerVariables(cluster: Cluster, node: Node): Record<string, string> {
  const variables: Record<string, string> = {
    K3S_LOG_MAX_SIZE: '100m',
    K3S_LOG_MAX_FILE: '3',
    TAILSCALE_VERSION: TAILSCALE_PIN,
    K3S_CPU_WEIGHT: '10000',
    K3S_KUBE_RESERVED_CPU: '300m',
    K3S_KUBE_RESERVED_MEMORY: node.reservedMemory ?? '1613Mi',
  };
  if (node.name === first(cluster).name)
    variables.K3S_AGENT_SERVER_URL = urlOf(servers(cluster).find(({ name }) => name !== node.name));
  if (takesPartInController(cluster, node)) {
    const labels = {
      'voter-eligible': node.isEligible === true,
      'voter-pinned': node.isPinned === true,
      link: 'wired',
    };
    variables.K3S_NODE_LABELS = Object.entries(labels)
      .map(([key, value]) => `github-runner.exadev.com/${key}=${value}`)
      .join(' ');
  }
  return variables;
}

/** The playbook rewrites `.env` on every run, with the variables of both roles on every host. */
function environment(cluster: Cluster, node: Node): string {
  const url = node.name === first(cluster).name ? '' : urlOf(first(cluster));
  const taints = taintsOf(cluster, node);
  const variables = {
    COMPOSE_FILE: composeFiles(cluster, node)
      .map((name) => resolve(DIRECTORY, name))
      .join(':'),
    COMPOSE_PROJECT_NAME: PROJECT,
    K3S_CONTAINER_NAME: CONTAINERS.server,
    K3S_VERSION: node.k3sVersion ?? K3S_PIN,
    K3S_API_PORT: '6443',
    K3S_TOKEN: cluster.token,
    K3S_TLS_SAN_LIST: tlsSans(cluster, node).join(' '),
    // Edits of the file must preserve characters that are special to sed.
    K3S_VPN_AUTH_JOIN_KEY: 'a|secret&more',
    K3S_NODE_NAME: node.name,
    K3S_JOIN_SERVER_URL: url,
    K3S_AGENT_CONTAINER_NAME: CONTAINERS.agent,
    K3S_AGENT_NODE_NAME: node.name,
    K3S_AGENT_SERVER_URL: url,
    ...(cluster.release !== 2 && newerVariables(cluster, node)),
    ...(usesLan(cluster, node) && { K3S_ETCD_LAN_ADDRESS: lanAddress(node), K3S_ETCD_PEER_ADDRESS: lanAddress(node) }),
    ...(taints.length > 0 && { K3S_NODE_TAINTS: taints.join(' ') }),
    ...cluster.env,
  };
  const lines = Object.entries(variables).map(([name, value]) => `${name}=${value}\n`);
  return `# Generated by the exadev.github_runner stand-in.\n${lines.join('')}`;
}

/** The files that every host gets. Since release 3, the entrypoint is in a volume, and few hosts have an actuator. */
export function leaves(cluster: Cluster, node: Node): Left {
  const files: Record<string, LeftFile> = {};
  const add = (name: string, text: string, mode?: number): void => {
    files[`${DIRECTORY}/${name}`] = file(text, mode);
  };
  add('.env', environment(cluster, node), 0o600);
  add('k3s/Dockerfile', collectionFile('Dockerfile'));
  for (const name of [HOST_NETWORK, ETCD_LAN]) add(name, collectionFile(name));
  if (cluster.release === 2) {
    for (const name of [BASE, OVERRIDE, ACTUATOR]) add(name, collectionFile(`release-2/${name}`));
    add('k3s/node-entrypoint.sh', collectionFile('release-2/node-entrypoint.sh'), 0o755);
    return { files, enabled: [] };
  }
  for (const name of [BASE, OVERRIDE]) add(name, collectionFile(name));
  for (const [name, variable, services] of VARIABLE_OVERRIDES) {
    const entries = services.map((service) => [service, { environment: [`${variable}=\${${variable}:-}`] }]);
    add(name, stringify({ services: Object.fromEntries(entries) }));
  }
  return { files, enabled: [] };
}
