import { readFileSync } from 'node:fs';
import { type Cluster, DOMAIN, file, first, type LeftFile, type Node, servers, type Tool } from './tool.js';

/** The project directory of the user who provisions. */
export const DIRECTORY = '/home/fleet/.github-runner';
const FILES = ['docker-compose.yml', 'docker-compose.host-network.yml', 'docker-compose.fleet-role.yml'];

const read = (name: string): string => readFileSync(new URL(`collection/${name}`, import.meta.url), 'utf8');

const variables = (values: Readonly<Record<string, string>>): string =>
  Object.entries(values)
    .map(([name, value]) => `${name}=${value}\n`)
    .join('');

/** The playbook rewrites `.env` on every run, with the variables of both roles on every host. */
function environment(cluster: Cluster, node: Node): string {
  const bootstrap = first(cluster);
  const url = node.name === bootstrap.name ? '' : `https://${bootstrap.name}.${DOMAIN}:6443`;
  return variables({
    COMPOSE_FILE: FILES.map((name) => `${DIRECTORY}/${name}`).join(':'),
    COMPOSE_PROJECT_NAME: 'github-runner',
    K3S_CONTAINER_NAME: 'github-runner-k3s',
    K3S_API_PORT: '6443',
    K3S_TOKEN: cluster.token,
    K3S_TLS_SAN_LIST: servers(cluster)
      .map((each) => `${each.name}.${DOMAIN}`)
      .join(' '),
    // Edits of the file must preserve characters that are special to sed.
    K3S_VPN_AUTH_JOIN_KEY: 'a|secret&more',
    K3S_NODE_NAME: node.name,
    K3S_JOIN_SERVER_URL: url,
    K3S_AGENT_CONTAINER_NAME: 'github-runner-k3s-agent',
    K3S_AGENT_NODE_NAME: node.name,
    K3S_AGENT_SERVER_URL: url,
  });
}

function leaves(cluster: Cluster, node: Node) {
  const files: Record<string, LeftFile> = {
    [`${DIRECTORY}/.env`]: file(environment(cluster, node), 0o600),
    [`${DIRECTORY}/k3s/node-entrypoint.sh`]: file(read('node-entrypoint.sh'), 0o755),
  };
  for (const name of FILES) files[`${DIRECTORY}/${name}`] = file(read(name));
  return { files, enabled: [] };
}

/** The collection exadev.github_runner as it is without further settings: two services in Compose, on the host's network. */
export const collectionCompose: Tool = {
  compose: { container: 'github-runner-k3s', images: ['github-runner-k3s', 'github-runner-k3s-agent', 'sidecar'] },
  inventory: (cluster) => `all:
  children:
    github_runner_cluster:
      vars:
        ansible_user: fleet
        github_runner_cluster_tailnet_domain: ${DOMAIN}
        github_runner_cluster_network_mode: host
        github_runner_cluster_role_controller: true
      hosts:
${cluster.nodes
  .map(({ name, address, role }) => {
    return `        ${name}:\n          ansible_host: ${address}\n          github_runner_cluster_node_role: ${role}\n`;
  })
  .join('')}`,
  leaves,
  begins: (cluster, node) => ({
    left: leaves(cluster, node),
    run: `cd ${DIRECTORY} && mkdir -p fleet-role.d kubeconfig && chown -R fleet: . &&
      su fleet -c 'docker compose --profile ${node.role} up -d'`,
  }),
};
