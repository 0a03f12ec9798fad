// Adds variables for the group all, such as the pinned groups of `init` and the lost hosts of `move`. They can go into
// the inventory or its group_vars, and either may be encrypted, generated or shared with another inventory. So each
// place is tried in memory, and the first one at which the inventory gains the variables and changes in no other way is
// used.

import { allHosts, type Cluster } from '#core/fleet/fleet.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { ENABLED, PINS } from '#core/fleet/variables.js';
import { readTexts } from '#core/inventory/dumps.js';
import { exportPathOf, isDynamic } from '#core/inventory/exports.js';
import { folderOf, isExample, joinPath } from '#core/inventory/paths.js';
import { searchRounds } from '#core/inventory/search-rounds.js';
import type { ValueMap } from '#core/inventory/value.js';
import { changedVariables } from './changed-variables.js';
import type { Draft } from './draft.js';
import type { Project } from './project.js';
import type { Format } from './text/format.js';
import { findExistingVariables } from './variables-files.js';

/** Returns false if no file can take the variables. `isAcceptable` is the caller's own check of the result. */
export async function setForAll(
  draft: Draft,
  variables: ValueMap,
  isAcceptable: (edited: Project) => Promise<boolean> = async () => true,
): Promise<boolean> {
  const current = draft.after;
  const isRight = async (edited: Project): Promise<boolean> =>
    addsOnly(current, edited, Object.keys(variables)) && isAcceptable(edited);
  for (const path of await candidateFiles(draft)) {
    const owner = current.source.files.includes(path) ? { group: 'all' } : null;
    const addVariables = (text: string, { assign }: Format): string | null => {
      let edited: string | null = text;
      for (const [name, value] of Object.entries(variables))
        if (edited !== null) edited = assign(edited, owner, name, value);
      return edited;
    };
    if (await draft.editIf(path, addVariables, isRight)) return true;
  }
  return false;
}

/** Whether every node has gained the variables, and no host or other variable has changed. */
function addsOnly(before: Project, { inventory }: Project, names: readonly string[]): boolean {
  const isSet = (host: string): boolean => names.every((name) => inventory.valuesOf(host, name).length > 0);
  return (
    inventory.groups.namesOf('all').join() === before.inventory.groups.namesOf('all').join() &&
    allHosts(before.fleet).every(({ name }) => isSet(name)) &&
    changedVariables(before.inventory, inventory).every(({ name, old }) => old === undefined && names.includes(name))
  );
}

/** The files that already set fleet-role's variables. */
export function filesWithVariables(project: Pick<Project, 'fleet' | 'inventory'>): readonly string[] {
  const assignments = allHosts(project.fleet).flatMap(({ name: host }) =>
    [ENABLED, PINS].flatMap((name) => project.inventory.valuesOf(host, name)),
  );
  return [...new Set(assignments.flatMap(({ file }) => file ?? []))];
}

/** The files that could take variables for the group all, best first. None of them is generated. */
async function candidateFiles({ before: project, whyGenerated }: Draft): Promise<readonly string[]> {
  const { source } = project;
  const groupVars = groupVarsOf(project);
  const allDirectory = joinPath(folderOfInventory(project), 'group_vars/all/');
  const usedAlready = filesWithVariables(project).filter(
    (path) => source.files.includes(path) || path.startsWith(allDirectory),
  );
  // Variables in group_vars also reach any other inventory in the same directory. They must not enable another cluster.
  const placesBySharing: Readonly<Record<GroupVarsSharing, readonly string[]>> = {
    none: [...usedAlready, groupVars, ...source.files],
    hosts: [...source.files, ...usedAlready, groupVars],
    cluster: source.files,
  };
  const places = placesBySharing[await findGroupVarsSharing(project)];
  return [...new Set(places)].filter((path) => whyGenerated(path) === null);
}

function folderOfInventory({ source }: Project): string {
  return source.files.includes(source.path) ? folderOf(source.path) : source.path;
}

/** The file in the inventory's group_vars that would take new variables for the group all. It may not exist yet. */
export function groupVarsOf(project: Project): string {
  const { checkout } = project;
  const all = joinPath(folderOfInventory(project), 'group_vars/all');
  if (checkout.stat(all)?.isDirectory()) return `${all}/fleet-role.yml`;
  return findExistingVariables(checkout, all) ?? `${all}.yml`;
}

/** What else an inventory's group_vars reach: nothing, another inventory without a cluster, or one with a cluster. */
type GroupVarsSharing = 'none' | 'hosts' | 'cluster';

/** Runs discovery on the other files in the inventory's directory. An unreadable inventory counts as a cluster. */
export async function findGroupVarsSharing(project: Project): Promise<GroupVarsSharing> {
  const { files, source, inputs } = project;
  const directory = joinPath(folderOfInventory(project), '');
  const isOther = (path: string): boolean =>
    path.startsWith(directory) && !source.files.includes(path) && !isExample(path) && !path.endsWith('.cfg');
  const entries = new Map([...files.entries].filter(([path]) => isOther(path)));

  // A plugin without an export does not count, because no run can adopt its hosts. It is usually where this inventory
  // comes from.
  const inventoryFiles = searchRounds(entries, new Map()).byName.flatMap((each) => each.files);
  for (const [path, text] of await readTexts(files, [...new Set(inventoryFiles)]))
    if (isDynamic(text) && !entries.has(exportPathOf(path))) entries.delete(path);

  const { fleet } = await readFleet({ ...files, entries }, { ...inputs, inventory: null, playbookDir: null }, null);
  const hasProblem = ({ problems }: Cluster, ...codes: readonly string[]): boolean =>
    problems.some(({ code }) => codes.includes(code));
  if (fleet.clusters.some((each) => hasProblem(each, 'no-inventory'))) return 'none';
  return fleet.clusters.every((each) => hasProblem(each, 'no-cluster', 'no-such-group')) ? 'hosts' : 'cluster';
}
