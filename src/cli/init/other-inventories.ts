// A repository can list the same machines twice: for the k3s playbook, and for maintenance playbooks that have their own
// ansible.cfg. Nothing shows which list gives the nodes their roles, so the user has to choose. Later commands follow
// that choice, because they prefer the one inventory that enables fleet-role.

import { type Cluster, hasEnabledCluster } from '../../fleet/fleet.js';
import type { Candidate } from '../../fleet/inventory-search/candidates.js';
import { ambiguousInventories } from '../../fleet/inventory-search/not-found.js';
import { listInventories } from '../../fleet/inventory-search/search.js';
import { readFleet } from '../../fleet/read-fleet.js';
import { machineOf } from '../../fleet/topology/connection.js';
import { ENABLED, PINS } from '../../fleet/variables.js';
import { UserError } from '../../messages/errors.js';
import { bareOptionValue } from '../../messages/option-names.js';
import { type Block, textBlocks } from '../../report/block.js';
import { formatList } from '../../text/lists.js';
import type { FileEdit } from '../inventory-editor/checkout.js';
import { Draft } from '../inventory-editor/draft.js';
import { filesWithVariables } from '../inventory-editor/group-all.js';
import { withFile } from '../inventory-editor/ignored-files.js';
import { type Project, readCommitted, withoutGroupOptions } from '../inventory-editor/project.js';
import type { InitSession } from './session.js';

/**
 * The inventories with a k3s cluster besides the project's.
 * @throws UserError if one of them may just as well be this cluster's, and the user has not chosen.
 */
export async function findOtherInventories({ settings }: InitSession, project: Project): Promise<readonly Candidate[]> {
  const { files, inputs, source, fleet, inventory } = project;
  const all = await listInventories(files, { ...withoutGroupOptions(inputs), clusterGroups: [] });
  const others = all.filter(({ location }) => !location.files.some((file) => source.files.includes(file)));
  const isChosen = settings.inventory !== null || hasEnabledCluster(fleet) || inventory.defines(PINS);
  if (isChosen || !others.some((other) => sharesMachines(project, other))) return others;
  const { message, code } = ambiguousInventories([{ location: source, clusters: fleet.clusters }, ...others]);
  throw new UserError(`${message} [${code}]\nUse the one that your k3s playbook reads. Nothing was written.`);
}

function sharesMachines({ fleet }: Project, other: Candidate): boolean {
  const machinesOf = (clusters: readonly Cluster[]): readonly string[] =>
    clusters.flatMap(({ hosts }) => hosts.map(({ connection }) => machineOf(connection)));
  const own = new Set(machinesOf(fleet.clusters));
  return machinesOf(other.clusters).some((machine) => own.has(machine));
}

/** What takes back an earlier init that chose another inventory. */
export interface Correction {
  /** The path of that inventory. */
  readonly inventory: string;
  readonly edits: readonly FileEdit[];
}

/**
 * If an earlier init has enabled another list of the same machines, this one corrects it. Null if that choice has been
 * committed: a workflow may apply that inventory, and would remove the guards once it is disabled.
 */
export async function planCorrection(
  { repository }: InitSession,
  project: Project,
  others: readonly Candidate[],
): Promise<Correction | null> {
  const earlier = others.find((other) => hasEnabledCluster(other) && sharesMachines(project, other));
  if (earlier === undefined || hasEnabledCluster(project.fleet)) return null;
  const { location: source, inventory, clusters } = earlier;
  const inputs = { ...withoutGroupOptions(project.inputs), clusterGroups: [], inventory: source.path };
  const mistaken: Project = { ...project, inputs, source, inventory, fleet: { ...project.fleet, clusters } };
  if ((await readCommitted(mistaken, repository)).inventory?.defines(ENABLED)) return null;

  const draft = await Draft.open(mistaken);
  const host = clusters.flatMap(({ servers }) => servers)[0] ?? '';
  for (const name of [ENABLED, PINS]) {
    const [variable] = draft.after.inventory.valuesOf(host, name);
    if (variable !== undefined) await draft.remove(host, variable);
  }
  const isDisabled = draft.blockers.size === 0 && !hasEnabledCluster(draft.after.fleet);
  return isDisabled ? { inventory: source.path, edits: draft.edits } : null;
}

/** Repeats the search of a later command on the edited files, and warns if that would not select this inventory. */
export async function selectionBlocks(
  { files, inputs, fleet }: Project,
  others: readonly Candidate[],
  edits: readonly FileEdit[],
): Promise<readonly Block[]> {
  if (inputs.inventory === null) return [];
  const edited = edits.reduce((all, { path, after }) => withFile(all, path, after), files);
  const later = await readFleet(edited, { ...withoutGroupOptions(inputs), inventory: null }, null);
  if (later.fleet.inventory === fleet.inventory) return [];
  const option = bareOptionValue('inventory', inputs.inventory);
  const lines = [`Warning: later commands do not select this inventory by themselves. Add "${option}" to each.`];
  for (const other of others.filter(hasEnabledCluster)) {
    const places = filesWithVariables({ fleet: { ...fleet, clusters: other.clusters }, inventory: other.inventory });
    if (places.length === 0 || edits.some(({ path }) => places.includes(path))) continue;
    lines.push(
      `${other.location.path} enables fleet-role too. If that is a mistake and was never applied, remove ${ENABLED} and ${PINS} from ${formatList(places)}, and delete any workflow for that inventory.`,
    );
  }
  return textBlocks(lines);
}
