import { readFileSync } from 'node:fs';
import { parseEnv } from 'node:util';
import { agents, type Cluster, file, first, type Node, servers, type Tool } from './tool.js';

const DIRECTORY = '/home/fleet/.github-runner';
const EXAMPLE = new URL('../../../examples/node/', import.meta.url);
const read = (name: string): string => readFileSync(new URL(name, EXAMPLE), 'utf8');

function leaves(cluster: Cluster, node: Node) {
  const url = node.name === first(cluster).name ? '' : `https://${first(cluster).address}:6443`;
  const values: Record<string, string> = {
    COMPOSE_FILE: parseEnv(read('.env.example')).COMPOSE_FILE ?? '',
    COMPOSE_PROFILES: node.role,
    K3S_TOKEN: cluster.token,
    K3S_JOIN_SERVER_URL: node.role === 'server' ? url : '',
    K3S_AGENT_SERVER_URL: node.role === 'agent' ? url : '',
    K3S_VPN_AUTH_JOIN_KEY: 'key',
    K3S_TLS_SAN_LIST: servers(cluster)
      .map((each) => each.address)
      .join(' '),
  };
  const environment = Object.entries(values).map(([name, value]) => `${name}=${value}\n`);
  return {
    files: {
      [`${DIRECTORY}/.env`]: file(environment.join(''), 0o600),
      [`${DIRECTORY}/docker-compose.yml`]: file(read('docker-compose.yml')),
      [`${DIRECTORY}/docker-compose.fleet-role.yml`]: file(read('docker-compose.fleet-role.yml')),
    },
    enabled: [],
  };
}

/** Our own `examples/node`, as its README sets it up. */
export const example: Tool = {
  compose: { container: 'github-runner-k3s', images: ['github-runner-node'] },
  inventory: (cluster) => {
    const hosts = (nodes: readonly Node[]) =>
      nodes.map(({ name, address }) => `${name} ansible_host=${address}\n`).join('');
    return `[server]\n${hosts(servers(cluster))}\n[agent]\n${hosts(agents(cluster))}\n[all:vars]\nansible_user=fleet\n`;
  },
  leaves,
  begins: (cluster, node) => ({
    left: leaves(cluster, node),
    run: `cd ${DIRECTORY} && mkdir -p fleet-role.d && chown -R fleet: . && su fleet -c 'docker compose up -d'`,
  }),
};
