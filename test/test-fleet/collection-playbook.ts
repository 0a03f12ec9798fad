import { readFile, rm } from 'node:fs/promises';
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
  'composeFiles': [] + github_runner_cluster_compose_files | default([]) }`;

async function readCluster(fleet: Fleet, inventory: string): Promise<Cluster> {
  const folder = await temporaryFolder('playbook');
  try {
    const args = JSON.stringify({ msg: `{{ ${SETTINGS} }}` });
    const task = ['all', '--inventory', inventory, '--module-name', 'debug', '--args', args, '--tree', folder];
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
    const nodes = await Promise.all(fleet.cluster.nodes.map(read));
    const declared = nodes.filter(({ isBootstrap }) => isBootstrap);
    if (declared.length > 1 || declared[0]?.role === 'agent') throw new Error('Only one server may set bootstrap.');
    return { ...fleet.cluster, nodes, hasController: nodes[0].hasController };
  } finally {
    await rm(folder, { recursive: true });
  }
}

/** Runs the playbook on the hosts in `limit`, one at a time. Throws where the collection fails. */
export async function runCollectionPlaybook(
  fleet: Fleet,
  inventory: string,
  limit: readonly string[] = [...fleet.machines.keys()],
): Promise<void> {
  const cluster = await readCluster(fleet, inventory);
  for (const name of limit) await fleet.toolOf(name).rerun?.(runOn(fleet.machines, cluster, name, 'site.yml'));
}
