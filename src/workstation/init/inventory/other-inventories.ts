// A repository can list the same machines twice: for the k3s playbook, and for maintenance playbooks that have their own
// ansible.cfg. Nothing shows which list gives the nodes their roles, so the user has to choose. Later commands follow
// that choice, because they prefer the one inventory that enables fleet-role.

import { type Cluster, hasEnabledCluster } from '#core/fleet/fleet.js';
import type { Candidate } from '#core/fleet/inventory-search/candidates.js';
import { ambiguousInventories } from '#core/fleet/inventory-search/not-found.js';
import { listInventories } from '#core/fleet/inventory-search/search.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { machineOf } from '#core/fleet/topology/connection.js';
import { PINS } from '#core/fleet/variables.js';
import { inventoryAt, isExample } from '#core/inventory/paths.js';
import { UserError } from '#core/messages/errors.js';
import { bareOptionValue } from '#core/messages/option-names.js';
import { type Block, textBlocks } from '#core/report/block.js';
import { formatList } from '#core/text/lists.js';
import type { FileEdit } from '#workstation/inventory-editor/checkout.js';
import { filesWithVariables } from '#workstation/inventory-editor/group-all.js';
import { withEdits } from '#workstation/inventory-editor/ignored-files.js';
import { type Project, withoutGroupOptions } from '#workstation/inventory-editor/project.js';
import type { InitSession } from '../session.js';

/**
 * The inventories with a k3s cluster besides the project's.
 * @throws UserError if one of them may just as well be this cluster's, and the user has not chosen.
 */
export async function findOtherInventories({ settings }: InitSession, project: Project): Promise<readonly Candidate[]> {
  const { files, inputs, source, fleet, inventory } = project;
  const all = await listInventories(files, { ...withoutGroupOptions(inputs), clusterGroups: [] });
  const others = all.filter(({ location }) => !location.files.some((file) => source.files.includes(file)));
  const isChosen = settings.inventory !== null || hasEnabledCluster(fleet) || inventory.defines(PINS);
  if (isChosen || !others.some((other) => isRival(project, other))) return others;
  const { message, code } = ambiguousInventories([{ location: source, clusters: fleet.clusters }, ...others]);
  throw new UserError(`${message} [${code}]\nUse the one that your k3s playbook reads. Nothing was written.`);
}

/** Whether another inventory may be the one that gives the project's machines their roles. */
function isRival(project: Project, other: Candidate): boolean {
  return !isExample(other.location.path) && sharesMachines(project, other);
}

export function sharesMachines({ fleet }: Project, other: Candidate): boolean {
  const machinesOf = (clusters: readonly Cluster[]): readonly string[] =>
    clusters.flatMap(({ hosts }) => hosts.map(({ connection }) => machineOf(connection)));
  const own = new Set(machinesOf(fleet.clusters));
  return machinesOf(other.clusters).some((machine) => own.has(machine));
}

/**
 * Repeats the search of a later command on the edited files. Warns if that would not select this inventory, or if a
 * rival stays enabled.
 */
export async function selectionBlocks(
  project: Project,
  others: readonly Candidate[],
  edits: readonly FileEdit[],
): Promise<readonly Block[]> {
  const { files, inputs, fleet, source } = project;
  if (inputs.inventory === null) return [];
  const edited = withEdits(files, edits);
  const later = await readFleet(edited, { ...withoutGroupOptions(inputs), inventory: null }, null);
  const selected = later.fleet.inventory === null ? null : inventoryAt(edited.entries, later.fleet.inventory);
  const isSelected = selected?.files.join() === source.files.join();
  const option = bareOptionValue('inventory', inputs.inventory);
  const lines = isSelected
    ? []
    : [`Warning: later commands do not select this inventory by themselves. Add "${option}" to each.`];
  for (const other of others.filter(hasEnabledCluster)) {
    const places = filesWithVariables({ fleet: { ...fleet, clusters: other.clusters }, inventory: other.inventory });
    if (places.length === 0 || edits.some(({ path }) => places.includes(path))) continue;
    if (isSelected && !isRival(project, other)) continue;
    const overlap = isRival(project, other) ? ', for hosts with the same addresses' : '';
    lines.push(
      `${other.location.path} enables fleet-role too${overlap}. If that is a mistake and was never applied, remove the variables that init added to ${formatList(places)}, delete any workflow for that inventory, and commit that too.`,
    );
  }
  return textBlocks(lines);
}
