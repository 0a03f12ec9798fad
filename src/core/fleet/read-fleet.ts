// The entry point of this module: turns the files of one commit into a `Fleet`. It locates the inventory, parses it,
// discovers its clusters and assigns their roles.

import type { Inventory } from '#core/inventory/inventory.js';
import { type CommitFiles, normalizePath } from '#core/inventory/paths.js';
import { option } from '#core/messages/option-names.js';
import type { Fleet } from './fleet.js';
import type { Candidate } from './inventory-search/candidates.js';
import { isNotFound, type NotFound } from './inventory-search/not-found.js';
import { readInventoryAt, type SearchInputs, searchForInventory } from './inventory-search/search.js';
import { unreadableFleet } from './topology/clusters.js';

/** The inputs that locate and decode the inventory. */
export interface FindInputs extends SearchInputs {
  /** The inventory's path. Null: detected automatically. */
  readonly inventory: string | null;
}

export interface ReadFleet {
  readonly fleet: Fleet;
  /** Null if no inventory was found. */
  readonly inventory: Inventory | null;
  /** The files that the result depends on. If no inventory was selected, all files that could be one. */
  readonly paths: readonly string[];
}

/**
 * Finds and reads one commit's inventory. `previousPath` is its location in another commit, and is tried before
 * searching by file name. Files for which `isEdited` is true are also checked for a second inventory. Failures are
 * returned as problems of a placeholder cluster.
 */
export async function readFleet(
  files: CommitFiles,
  inputs: FindInputs,
  previousPath: string | null,
  isEdited: (path: string) => boolean = () => false,
): Promise<ReadFleet> {
  const { commit } = files;
  const found = await locateInventory(files, inputs, previousPath, isEdited);
  if (isNotFound(found)) {
    const { paths = [], ...problem } = found;
    const problems = [{ ...problem, line: null, hosts: [] }];
    return { fleet: unreadableFleet(commit, found.file, inputs.clusterGroups, problems), inventory: null, paths };
  }
  const { location, inventory, clusters, paths } = found;
  const fleet =
    clusters.length > 0
      ? { commit, inventory: location.path, clusters }
      : unreadableFleet(commit, location.path, inputs.clusterGroups, inventory.problems);
  return { fleet, inventory, paths };
}

async function locateInventory(
  files: CommitFiles,
  inputs: FindInputs,
  previousPath: string | null,
  isEdited: (path: string) => boolean,
): Promise<Candidate | NotFound> {
  const problem = checkPlaybookDir(files, inputs);
  if (problem !== null) return problem;
  if (inputs.inventory !== null) return readInventoryAt(files, inputs, inputs.inventory);
  return searchForInventory(files, inputs, previousPath, isEdited);
}

/** A missing playbook directory is an error: without its variables, hosts could get other roles. */
function checkPlaybookDir({ entries }: CommitFiles, { playbookDir }: FindInputs): NotFound | null {
  const folder = normalizePath(playbookDir ?? '');
  if (folder === '' || (folder !== null && [...entries.keys()].some((path) => path.startsWith(`${folder}/`))))
    return null;
  const message = `The ${option('playbook-dir')} is "${playbookDir}", which is not a directory in this commit. Use a path relative to the repository root.`;
  return { code: 'unreadable-file', message, file: null };
}
