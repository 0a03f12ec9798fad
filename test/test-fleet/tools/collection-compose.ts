import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { loadNodeImage } from '../engine.js';
import type { Machine } from '../machine.js';
import { hostByHost, takesPartInController, tlsSans } from './collection.js';
import { type Cluster, DOMAIN, file, first, type LeftFile, type Node, type Role, type Tool } from './tool.js';

/** The project directory of the user who provisions. */
export const DIRECTORY = '/home/fleet/.github-runner';
export const CONTAINERS = { server: 'github-runner-k3s', agent: 'github-runner-k3s-agent' } as const;
const BASE = 'docker-compose.yml';
const OVERRIDE = 'docker-compose.fleet-role.yml';
const HOST_NETWORK = 'docker-compose.host-network.yml';
const ETCD_LAN = 'docker-compose.etcd-lan.yml';
const ACTUATOR = 'docker-compose.role-actuator.yml';
const BASE_IMAGE = 'localhost/rancher/k3s';
/** The tag of the base image in `.env`, unless the inventory declares another. */
export const K3S_PIN = 'v1.33.6-k3s1';

const read = (name: string): string => readFileSync(new URL(`collection/${name}`, import.meta.url), 'utf8');

const variables = (values: Readonly<Record<string, string>>): string =>
  Object.entries(values)
    .map(([name, value]) => `${name}=${value}\n`)
    .join('');

/** The LAN is the range from .64 to .127 of the fleet's network. */
export const lanAddress = ({ address }: Pick<Node, 'address'>): string =>
  address.replace(/\d+$/, (last) => String(64 + Number(last)));

/** The collection accepts a LAN address only for a host that may vote. */
const usesLan = ({ hasEtcdLan }: Cluster, { role, isEligible }: Node): boolean =>
  hasEtcdLan === true && (role === 'server' || isEligible === true);

const taintsOf = ({ agentTaints = [] }: Cluster, { role, isNative }: Node): readonly string[] =>
  role === 'agent' && !isNative ? agentTaints : [];

/** Every host gets the override, but only one that takes part in the collection's controller lists it unasked. */
function composeFiles(cluster: Cluster, node: Node): readonly string[] {
  return [
    BASE,
    ...(takesPartInController(cluster, node) ? [OVERRIDE] : []),
    ...(node.composeFiles ?? []),
    ...(usesLan(cluster, node) ? [ETCD_LAN] : []),
    HOST_NETWORK,
  ];
}

/** The playbook rewrites `.env` on every run, with the variables of both roles on every host. */
function environment(cluster: Cluster, node: Node): string {
  const bootstrap = first(cluster);
  const url = node.name === bootstrap.name ? '' : `https://${bootstrap.name}.${DOMAIN}:6443`;
  const taints = taintsOf(cluster, node);
  return variables({
    COMPOSE_FILE: composeFiles(cluster, node)
      .map((name) => resolve(DIRECTORY, name))
      .join(':'),
    COMPOSE_PROJECT_NAME: 'github-runner',
    K3S_CONTAINER_NAME: 'github-runner-k3s',
    K3S_VERSION: node.k3sVersion ?? K3S_PIN,
    K3S_API_PORT: '6443',
    K3S_TOKEN: cluster.token,
    K3S_TLS_SAN_LIST: tlsSans(cluster, node).join(' '),
    // Edits of the file must preserve characters that are special to sed.
    K3S_VPN_AUTH_JOIN_KEY: 'a|secret&more',
    K3S_NODE_NAME: node.name,
    K3S_JOIN_SERVER_URL: url,
    K3S_AGENT_CONTAINER_NAME: 'github-runner-k3s-agent',
    K3S_AGENT_NODE_NAME: node.name,
    K3S_AGENT_SERVER_URL: url,
    ...(usesLan(cluster, node) && { K3S_ETCD_LAN_ADDRESS: lanAddress(node), K3S_ETCD_PEER_ADDRESS: lanAddress(node) }),
    ...(taints.length > 0 && { K3S_NODE_TAINTS: taints.join(' ') }),
    ...cluster.env,
  });
}

function leaves(cluster: Cluster, node: Node) {
  const files: Record<string, LeftFile> = {
    [`${DIRECTORY}/.env`]: file(environment(cluster, node), 0o600),
    [`${DIRECTORY}/k3s/node-entrypoint.sh`]: file(read('node-entrypoint.sh'), 0o755),
    [`${DIRECTORY}/k3s/Dockerfile`]: file(read('Dockerfile')),
  };
  for (const name of [BASE, OVERRIDE, HOST_NETWORK, ETCD_LAN, ACTUATOR])
    files[`${DIRECTORY}/${name}`] = file(read(name));
  return { files, enabled: [] };
}

/** Builds only the image of the host's role, and only if it is missing. */
function startCommand({ role, isEligible }: Node): string {
  const node = `docker compose --profile ${role} up -d`;
  if (role === 'agent' && !isEligible) return node;
  return `${node} && docker compose -f docker-compose.yml -f ${ACTUATOR} up -d role-actuator`;
}

const setUpCommand = (node: Node): string =>
  `cd ${DIRECTORY} && mkdir -p fleet-role.d kubeconfig && chown -R fleet: . && su fleet -c '${startCommand(node)}'`;

/** A later run. It never changes a host's role, and Compose recreates each container whose configuration has changed. */
async function rerunOn(machine: Machine, cluster: Cluster, declared: Node): Promise<void> {
  const recorded = (await machine.read(`${DIRECTORY}/fleet-role.d/role`))?.trim();
  const node = declared.isEligible && recorded ? { ...declared, role: recorded as Role } : declared;
  const names = (await machine.run("docker ps --filter status=running --format '{{.Names}}'")).split('\n');
  const running = (['server', 'agent'] as const).filter((role) => names.includes(CONTAINERS[role]));
  const current = running.length > 0 ? String(running) : recorded;
  if (current && current !== node.role) throw new Error(`${node.name} is to be ${node.role}, but it is ${current}`);
  await machine.provision(leaves(cluster, node));
  await machine.run(setUpCommand(node));
}

/** Makes another pin, such as `v1.35.0-k3s1`, available to a host's builds. Its k3s reports that version. */
export async function publishBaseImage(machine: Machine, pin: string, realImage?: string): Promise<void> {
  if (realImage !== undefined) return loadNodeImage(machine, [`${BASE_IMAGE}:${pin}`], realImage);
  await machine.run(`id=$(docker create ${BASE_IMAGE}:${K3S_PIN}) &&
    docker commit --change 'ENV STAND_IN_VERSION=${pin.replace('-', '+')}' "$id" ${BASE_IMAGE}:${pin} && docker rm -v "$id"`);
}

/** Like `publishBaseImage`, but the image has this program as its k3s. */
export async function publishBaseImageWith(machine: Machine, pin: string, program: string): Promise<void> {
  const replace = `--entrypoint sh ${BASE_IMAGE}:${K3S_PIN} -c 'cat >"$(command -v k3s)"'`;
  await machine.run(
    `docker run --interactive --name release ${replace} && docker commit release ${BASE_IMAGE}:${pin} && docker rm -v release`,
    program,
  );
}

/** Runs `work` while the host cannot build the release that the fleet was installed with. */
export async function withoutBaseImage(machine: Machine, work: () => Promise<unknown>): Promise<void> {
  const rename = (from: string, to: string) => machine.run(`docker tag ${from} ${to} && docker rmi ${from}`);
  await rename(`${BASE_IMAGE}:${K3S_PIN}`, 'withheld');
  await work();
  await rename('withheld', `${BASE_IMAGE}:${K3S_PIN}`);
}

/** The collection rejects a network mode on a native host, so each host has its own. */
function inventory(cluster: Cluster): string {
  const { nodes, hasController = true } = cluster;
  const hosts = nodes.map((node) => {
    const { name, address, role, isEligible, isNative } = node;
    const taints = taintsOf(cluster, node);
    const variables = [
      `ansible_host: ${address}`,
      `github_runner_cluster_node_role: ${role}`,
      isNative ? 'github_runner_cluster_node_mode: native' : 'github_runner_cluster_network_mode: host',
      ...(isEligible ? ['github_runner_cluster_voter_eligible: true'] : []),
      ...(usesLan(cluster, node) ? [`github_runner_cluster_etcd_lan_address: ${lanAddress(node)}`] : []),
      ...(taints.length > 0 ? [`github_runner_cluster_node_taints: ${JSON.stringify(taints)}`] : []),
    ];
    return `        ${name}:\n${variables.map((line) => `          ${line}\n`).join('')}`;
  });
  const lan = `${first(cluster).address.replace(/\d+$/, '64')}/26`;
  const shared = [
    ...(hasController ? ['role_controller: true'] : []),
    ...(cluster.hasEtcdLan ? ['etcd_peers_over_lan: true', `lan_cidr: ${lan}`] : []),
  ];
  return `all:
  children:
    github_runner_cluster:
      vars:
        ansible_user: fleet
        github_runner_cluster_tailnet_domain: ${DOMAIN}
${shared.map((line) => `        github_runner_cluster_${line}\n`).join('')}      hosts:
${hosts.join('')}`;
}

/** The collection exadev.github_runner in Compose. Its default is the bridge network, but these nodes use the host's. */
export const collectionCompose: Tool = {
  compose: { container: 'github-runner-k3s', images: [`${BASE_IMAGE}:${K3S_PIN}`, 'sidecar'] },
  inventory,
  leaves,
  rerun: hostByHost(rerunOn),
  begins(cluster, node) {
    const lan = cluster.hasEtcdLan ? `ip address replace ${lanAddress(node)}/26 dev eth0 && ` : '';
    return { left: leaves(cluster, node), run: lan + setUpCommand(node) };
  },
};
