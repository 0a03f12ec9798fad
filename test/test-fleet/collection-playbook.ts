import { readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { command } from '../helpers/command.js';
import { temporaryFolder } from '../helpers/temporary.js';
import type { Fleet } from './fleet.js';
import { runOn } from './run.js';
import type { Cluster, Node } from './tools/tool.js';

// A run of the exadev.github_runner playbook from a checkout. Ansible itself evaluates the inventory, so a template
// that only fleet-role understands does not pass.

const flag = (name: string): string => `github_runner_cluster_${name} | default(false) | bool`;
/** The role concatenates `compose_files` with other lists, which fails for a string. It reads `tls_sans` from `hostvars`. */
const SETTINGS = `{
  'role': github_runner_cluster_node_role,
  'hasController': ${flag('role_controller')},
  'isEligible': ${flag('voter_eligible')},
  'isBootstrap': ${flag('bootstrap')},
  'isPinned': ${flag('voter_pinned')},
  'tlsSans': hostvars[inventory_hostname].github_runner_cluster_tls_sans | default([]) | list,
  'k3sVersion': github_runner_cluster_k3s_version | default(none),
  'reservedMemory': github_runner_cluster_k3s_kube_reserved_memory | default(none),
  'stabilityWindow': github_runner_cluster_server_stability_window | default(none),
  'composeFiles': [] + github_runner_cluster_compose_files | default([]) }`;

async function readCluster(fleet: Fleet, inventory: string, variables: readonly string[]): Promise<Cluster> {
  const folder = await temporaryFolder('playbook');
  try {
    const args = JSON.stringify({ msg: `{{ ${SETTINGS} }}` });
    const task = ['all', '--inventory', inventory, '--module-name', 'debug', '--args', args, '--tree', folder];
    task.push(...variables.flatMap((assignment) => ['--extra-vars', assignment]));
    // Ansible refuses a non-blocking standard input, output or error, which Node's pipes are.
    await command(
      'sh',
      ['-c', 'ansible "$@" </dev/null >"$HOME/log" 2>&1 || { cat "$HOME/log" >&2; exit 1; }', 'sh', ...task],
      {
        env: { HOME: folder, LC_ALL: 'C.UTF-8' },
        timeout: 180_000,
      },
    );
    const read = async (node: Node) => ({
      ...node,
      ...JSON.parse(await readFile(join(folder, node.name), 'utf8')).msg,
    });
    const listed = await readdir(folder);
    const nodes = await Promise.all(fleet.cluster.nodes.filter(({ name }) => listed.includes(name)).map(read));
    const declared = nodes.filter(({ isBootstrap }) => isBootstrap);
    if (declared.length > 1 || declared[0]?.role === 'agent') throw new Error('Only one server may set bootstrap.');
    const [{ hasController, stabilityWindow }] = nodes;
    return { ...fleet.cluster, nodes, hasController, stabilityWindow: stabilityWindow && Number(stabilityWindow) };
  } finally {
    await rm(folder, { recursive: true });
  }
}

/** The extra variable with which the playbook recreates a server although another has just started. */
export const SHORT_WINDOW = 'github_runner_cluster_server_stability_window=1';

/**
 * Runs the playbook on one host at a time: on those in `limit`, or on all of the inventory. `variables` are the values
 * of `-e`. Throws where the collection fails.
 */
export async function runCollectionPlaybook(
  fleet: Fleet,
  inventory: string,
  limit?: readonly string[],
  variables: readonly string[] = [],
): Promise<void> {
  const startedAt = Date.now();
  const cluster = await readCluster(fleet, inventory, variables);
  for (const name of limit ?? cluster.nodes.map((node) => node.name))
    await fleet.toolOf(name).rerun?.({ ...runOn(fleet.machines, cluster, name, 'site.yml'), startedAt });
}

/** Updates a fleet of release 2 as its owner would. The new playbook recreates every node. */
export function updateCollection(fleet: Fleet, inventory: string): Promise<void> {
  fleet.cluster = { ...fleet.cluster, release: 4 };
  return runCollectionPlaybook(fleet, inventory, undefined, [SHORT_WINDOW]);
}
