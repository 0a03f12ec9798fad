import { loadNodeImage } from '../engine.js';
import type { Machine } from '../machine.js';
import {
  ACTUATOR,
  CONTAINERS,
  DIRECTORY,
  K3S_PIN,
  lanAddress,
  leaves,
  TAILSCALE_PIN,
  taintsOf,
  usesLan,
} from './collection-project.js';
import { prepareScript, runSite, startScript, withRole } from './collection-site.js';
import { type Cluster, DOMAIN, first, type Node, type Run, type Tool } from './tool.js';

export { CONTAINERS, DIRECTORY, K3S_PIN, lanAddress };

const BASE_IMAGE = 'localhost/rancher/k3s';
const TAILSCALE_IMAGE = `localhost/tailscale/tailscale:${TAILSCALE_PIN}`;

function release2Script({ role, isEligible }: Node): string {
  const commands = [`docker compose --profile ${role} up -d`];
  if (role === 'server' || isEligible)
    commands.push(`docker compose -f docker-compose.yml -f ${ACTUATOR} up -d role-actuator`);
  return `cd ${DIRECTORY} && mkdir -p fleet-role.d kubeconfig && chown -R fleet: . && su fleet -c '${commands.join(' && ')}'`;
}

/** Release 2 takes no Lease, and Compose recreates each container whose configuration has changed. */
async function runRelease2({ cluster, machineOf }: Run, declared: Node): Promise<void> {
  const machine = machineOf(declared);
  const node = await withRole(machine, declared, (await machine.read(`${DIRECTORY}/fleet-role.d/role`))?.trim());
  await machine.provision(leaves(cluster, node));
  await machine.run(release2Script(node));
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
  compose: { container: CONTAINERS.server, images: [`${BASE_IMAGE}:${K3S_PIN}`, TAILSCALE_IMAGE, 'sidecar'] },
  inventory,
  leaves,
  async rerun(run) {
    for (const node of run.nodes) await (run.cluster.release === 2 ? runRelease2 : runSite)(run, node);
  },
  begins(cluster, node) {
    const lan = cluster.hasEtcdLan ? `ip address replace ${lanAddress(node)}/26 dev eth0 || exit\n` : '';
    const setUp = cluster.release === 2 ? release2Script(node) : prepareScript(node) + startScript(cluster, node);
    return { left: leaves(cluster, node), run: lan + setUp };
  },
};
