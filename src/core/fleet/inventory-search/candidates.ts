// Reads the files that may be the inventory, and ranks those that contain a k3s cluster. `InventorySearch` decides
// which files to read.

import { CommitReader } from '#core/inventory/commit-reader.js';
import { Inventory } from '#core/inventory/inventory.js';
import { type CommitFiles, type InventorySource, isExample, normalizePath } from '#core/inventory/paths.js';
import { mayBeInventory } from '#core/inventory/search-rounds.js';
import type { SopsDecrypter } from '#core/inventory/sops.js';
import { filesToRead, variablesFolders } from '#core/inventory/variables-files.js';
import { isK3sName } from '../discovery/group-names.js';
import type { Cluster } from '../fleet.js';
import { type ClusterInputs, declareClusters } from '../topology/clusters.js';
import { readAsAnyVersion } from './ini-files.js';
import { unreadFiles } from './unread-files.js';

/** The inputs that decide how an inventory is read. */
export interface ReadInputs extends ClusterInputs {
  /** Null or absent: detected above the inventory. */
  readonly playbookDir?: string | null;
  readonly vaultPassword: string | null;
  /** Absent if this run cannot decrypt SOPS files. Their values then stay locked. */
  readonly sops?: SopsDecrypter | undefined;
}

export function playbookDirOf({ playbookDir }: ReadInputs): string | null {
  return playbookDir == null ? null : normalizePath(playbookDir);
}

/** A parsed inventory and its clusters. */
export interface Candidate {
  readonly location: InventorySource;
  readonly inventory: Inventory;
  readonly clusters: readonly Cluster[];
  /** False if only generic group names suggest that these are k3s clusters. */
  readonly isCertain: boolean;
  /** The files that were read to find it. */
  readonly paths: readonly string[];
}

export interface ScanResult {
  /** The inventories with a cluster. */
  readonly found: readonly Candidate[];
  /** The first of the others that has errors. It is reported if nothing better is found. */
  readonly broken: Candidate | null;
  /** One that has hosts and no errors, but no recognized cluster. It is reported likewise. */
  readonly unclear: Candidate | null;
  /** The files of everything that looks like an inventory. */
  readonly paths: readonly string[];
}

/**
 * Reads inventories and their variables files. `areGuesses` is for files whose names do not suggest an inventory. Such
 * a file is skipped unless its content looks like one.
 */
export async function scanSources(
  files: CommitFiles,
  inputs: ReadInputs,
  places: readonly InventorySource[],
  areGuesses = false,
): Promise<ScanResult> {
  const playbookDir = playbookDirOf(inputs);
  const paths = filesToRead(files.entries, places, playbookDir);
  const contents = await files.read(paths);
  const reader = new CommitReader(contents, inputs.vaultPassword, paths, inputs.sops);
  const tree = [...files.entries.keys()];
  const plausible: InventorySource[] = [];
  const found: Candidate[] = [];
  let broken: Candidate | null = null;
  let unclear: Candidate | null = null;
  for (const location of places) {
    if (areGuesses && !mayBeInventory(contents.get(location.path))) continue;
    const folders = variablesFolders(location, tree, playbookDir);
    const { inventory, ...declared } = readAsAnyVersion(location, (inventoryFiles) => {
      const parsed = new Inventory(inventoryFiles, reader, folders);
      return { inventory: parsed, ...declareClusters(parsed, inputs) };
    });
    const hasHosts = inventory.groups.hosts.size > 0;
    if (!areGuesses || hasHosts) plausible.push(location);
    const hasClusters = declared.clusters.length > 0;
    const unread = hasClusters ? await unreadFiles(files, location, playbookDir, inventory, declared.clusters) : [];
    const clusters = declared.clusters.map((each) => ({ ...each, warnings: [...each.warnings, ...unread] }));
    const candidate: Candidate = { location, inventory, paths, clusters, isCertain: declared.isCertain };
    if (hasClusters && !(areGuesses && isOtherYaml(candidate))) found.push(candidate);
    else if (inventory.problems.length > 0) broken ??= candidate;
    else if (hasHosts && (unclear === null || (hasK3sGroup(candidate) && !hasK3sGroup(unclear)))) unclear = candidate;
  }
  return { found, broken, unclear, paths: filesToRead(files.entries, plausible, playbookDir) };
}

/** Reads one inventory and its variables files, without looking for clusters. */
export async function readInventory(
  files: CommitFiles,
  inputs: ReadInputs,
  source: InventorySource,
): Promise<Inventory> {
  const playbookDir = playbookDirOf(inputs);
  const paths = filesToRead(files.entries, [source], playbookDir);
  const reader = new CommitReader(await files.read(paths), inputs.vaultPassword, paths, inputs.sops);
  return new Inventory(source.files, reader, variablesFolders(source, [...files.entries.keys()], playbookDir));
}

/** Other YAML files, such as Helm values, also have keys like `server` and `hosts`. */
function isOtherYaml(candidate: Candidate): boolean {
  const { inventory, clusters } = candidate;
  return inventory.skipped.length > 0 && !clusters.some(({ valid }) => valid) && !hasK3sGroup(candidate);
}

function hasK3sGroup({ inventory }: Candidate): boolean {
  return inventory.groups.named.some(({ name }) => isK3sName(name));
}

/** Whether the inventory lacks a group that a pin or an input names. */
export function lacksGroup({ problems }: Cluster): boolean {
  return problems.some(({ code }) => code === 'no-such-group');
}

export function hasReadableCluster({ clusters }: Candidate): boolean {
  return clusters.some(({ readable }) => readable);
}

/** The candidates that remain after each preference in turn. More than one means that the choice is ambiguous. */
export function bestCandidates(candidates: readonly Candidate[]): readonly Candidate[] {
  const complete = prefer(candidates, ({ clusters }) => !clusters.some(lacksGroup));
  const distinct = chooseDirectoryOrFiles(complete);
  const real = prefer(distinct, ({ location }) => !isExample(location.path));
  return prefer(real, ({ isCertain }) => isCertain);
}

/** The candidates that pass the test, or all of them if none does. */
function prefer(candidates: readonly Candidate[], test: (candidate: Candidate) => boolean): readonly Candidate[] {
  const preferred = candidates.filter(test);
  return preferred.length > 0 ? preferred : candidates;
}

/**
 * A directory and each file in it can all be candidates. The directory replaces its files only if it has both servers
 * and agents, and no single file does.
 */
export function chooseDirectoryOrFiles(candidates: readonly Candidate[]): readonly Candidate[] {
  const hasAgents = ({ clusters, isCertain }: Candidate): boolean =>
    isCertain && clusters.some(({ hosts }) => hosts.some(({ role }) => role === 'agent'));
  const filesIn = ({ location }: Candidate): readonly Candidate[] =>
    candidates.filter((other) => other.location !== location && location.files.includes(other.location.path));
  const replacesItsFiles = (directory: Candidate): boolean =>
    hasAgents(directory) && !filesIn(directory).some(hasAgents);
  const replaced = new Set(candidates.filter(replacesItsFiles).flatMap(filesIn));
  return candidates.filter((each) => !replaced.has(each) && (filesIn(each).length === 0 || replacesItsFiles(each)));
}
