// A source can set more than addresses: Terraform may give one host `k3s_control_node: true`, or all of them an
// `ansible_user`. An export omits those, so the inventory is read with and without them, in memory, and compared.

import { isDeepStrictEqual } from 'node:util';
import { UserError } from '../../errors.js';
import type { FindInputs } from '../../fleet/read-fleet.js';
import { declareClusters } from '../../fleet/topology/clusters.js';
import { isReadVariable, VERSION_VARIABLES } from '../../fleet/variables.js';
import { CommitReader } from '../../inventory/commit-reader.js';
import { Inventory } from '../../inventory/inventory.js';
import { type CommitFiles, filesToRead, normalizePath, withExports } from '../../inventory/paths.js';
import { formatList } from '../../text/lists.js';
import { isRoleVariable } from '../move/role-variables.js';

export function affectsRuns(name: string): boolean {
  return (
    isReadVariable(name) ||
    VERSION_VARIABLES.includes(name) ||
    isRoleVariable(name) ||
    /^extra_agent_args$|^agent_config_yaml$|^k3s_agent$/.test(name)
  );
}

/**
 * Warns about the variables that `complete` has and `exported` lacks.
 * @throws UserError if that would give a host another role than the playbook does.
 */
export async function checkOmitted(
  sources: readonly string[],
  exported: CommitFiles,
  complete: CommitFiles,
  inputs: FindInputs,
): Promise<readonly string[]> {
  const [ours, theirs] = [await read(exported, sources, inputs), await read(complete, sources, inputs)];
  const nodes = nodesOf(theirs, inputs);
  const hosts = nodes.length > 0 ? nodes.map(([name]) => name) : theirs.groups.namesOf('all');
  const differs = (host: string, name: string): boolean =>
    !isDeepStrictEqual(ours.valuesOf(host, name)[0]?.written, theirs.valuesOf(host, name)[0]?.written);
  const names = [...new Set(hosts.flatMap((host) => theirs.namesOf(host).filter((name) => differs(host, name))))];
  if (names.length === 0) return [];
  const advice = `The source sets ${formatList(names, names.length)}, which an export omits. Set the same in group_vars or host_vars`;
  if (!isDeepStrictEqual(nodesOf(ours, inputs), nodes))
    throw new UserError(
      `${advice}, and export again. The roles would otherwise differ from your playbook's, so nothing was written.`,
    );
  return [`Warning: ${advice}, so that fleet-role sees it.`];
}

function nodesOf(inventory: Inventory, inputs: FindInputs): readonly (readonly [name: string, role: string])[] {
  return declareClusters(inventory, inputs).clusters.flatMap(({ hosts }) =>
    hosts.map(({ name, role }) => [name, role] as const),
  );
}

async function read(files: CommitFiles, sources: readonly string[], inputs: FindInputs): Promise<Inventory> {
  const own = withExports(files.entries, sources);
  const playbookDir = inputs.playbookDir == null ? null : normalizePath(inputs.playbookDir);
  const paths = filesToRead(files.entries, [{ path: '', files: own }], playbookDir);
  const reader = new CommitReader(await files.read(paths), inputs.vaultPassword, paths, inputs.sops);
  return new Inventory(own, reader, playbookDir, [...files.entries.keys()]);
}
