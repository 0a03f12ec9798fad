// A source can set more than addresses: Terraform may give one host `k3s_control_node: true`, or all of them an
// `ansible_user`. An export omits those, so the inventory is read with and without them, in memory, and compared.

import { isDeepStrictEqual } from 'node:util';
import { readInventory } from '#core/fleet/inventory-search/candidates.js';
import type { FindInputs } from '#core/fleet/read-fleet.js';
import { declareClusters } from '#core/fleet/topology/clusters.js';
import { isReadVariable, VERSION_VARIABLES } from '#core/fleet/variables.js';
import type { Inventory } from '#core/inventory/inventory.js';
import { type CommitFiles, withExports } from '#core/inventory/paths.js';
import { UserError } from '#core/messages/errors.js';
import { formatList } from '#core/text/lists.js';
import { withEdits } from '#workstation/inventory-editor/ignored-files.js';
import { isRoleVariable } from '#workstation/move/role-variables.js';
import type { Export } from './draft-export.js';
import { EXPORTED, formatExport } from './listing.js';

/** Whether a variable can change what fleet-role does. */
function affectsRuns(name: string): boolean {
  return (
    isReadVariable(name) ||
    VERSION_VARIABLES.includes(name) ||
    isRoleVariable(name) ||
    /^extra_agent_args$|^agent_config_yaml$|^k3s_agent$/.test(name)
  );
}

/**
 * Returns warnings about the variables that affect fleet-role, and that the exports omit.
 * @throws UserError if a host would get another role than the playbook gives it.
 */
export async function checkOmitted(
  sources: readonly string[],
  files: CommitFiles,
  exports: readonly Export[],
  inputs: FindInputs,
): Promise<readonly string[]> {
  const isRelevant = (name: string): boolean => EXPORTED.includes(name) || affectsRuns(name);
  const withOmitted = exports.map(({ path, listing }) => ({ path, after: formatExport(listing, '', isRelevant) }));
  const read = (edited: CommitFiles): Promise<Inventory> =>
    readInventory(edited, inputs, { path: '', files: withExports(edited.entries, sources) });
  const exported = await read(withEdits(files, exports));
  const complete = await read(withEdits(files, withOmitted));

  const roles = listRoles(complete, inputs);
  const hosts = roles.length > 0 ? roles.map(([name]) => name) : complete.groups.namesOf('all');
  const differs = (host: string, name: string): boolean =>
    !isDeepStrictEqual(exported.valuesOf(host, name)[0]?.written, complete.valuesOf(host, name)[0]?.written);
  const names = [...new Set(hosts.flatMap((host) => complete.namesOf(host).filter((name) => differs(host, name))))];
  if (names.length === 0) return [];
  const advice = `The source sets ${formatList(names, names.length)}, which an export omits. Set the same values in group_vars or host_vars`;
  if (!isDeepStrictEqual(listRoles(exported, inputs), roles))
    throw new UserError(
      `${advice}, and export again. The roles would otherwise differ from your playbook's, so nothing was written.`,
    );
  return [`Warning: ${advice}, so that fleet-role sees it.`];
}

function listRoles(inventory: Inventory, inputs: FindInputs): readonly (readonly [name: string, role: string])[] {
  return declareClusters(inventory, inputs).clusters.flatMap(({ hosts }) =>
    hosts.map(({ name, role }) => [name, role] as const),
  );
}
