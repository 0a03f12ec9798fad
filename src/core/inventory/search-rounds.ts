// Which paths of a commit may be an inventory, when no input names one. They are grouped into rounds, so that a likely
// candidate, such as the one that `ansible.cfg` names, is read before the others.

import { option } from '#core/messages/option-names.js';
import { listNames } from '#core/text/lists.js';
import { parseAnsibleCfg } from './ansible-cfg.js';
import { exportedSource } from './exports.js';
import {
  type CommitFiles,
  type Entries,
  folderOf,
  HAS_INVENTORY_NAME,
  hasExport,
  hasInventoryName,
  type InventorySource,
  inventoryAt,
  isSmallFile,
  joinPath,
  NOT_SEARCHED,
  normalizePath,
  withExports,
} from './paths.js';

/** The limit per search round. The shallowest paths are kept. */
const MAX_CANDIDATES = 300;

/** The `ansible.cfg` files that may name an inventory, to be read before the search. */
export function configPaths(entries: Entries): readonly string[] {
  return [...entries.keys()].filter(
    (path) => /(?:^|\/)ansible\.cfg$/.test(path) && !NOT_SEARCHED.test(path) && isSmallFile(entries, path),
  );
}

/** Candidate inventories in priority order. A round is used only if the earlier ones find nothing. */
export interface SearchRounds {
  readonly configured: readonly InventorySource[];
  /** Configured paths that are missing from the commit, such as files that git ignores. */
  readonly missing: readonly string[];
  /** Files with a typical inventory name, followed by directories that contain several of them. */
  readonly byName: readonly InventorySource[];
  /** All other files that could be inventories. */
  readonly others: readonly InventorySource[];
  /** The files that the size and count limits exclude from each round. */
  readonly skipped: { readonly byName: readonly string[]; readonly others: readonly string[] };
}

/**
 * Lists the files of a commit that may be the inventory, from their paths alone. For example, `inventory/hosts.yml` is
 * searched before `lab.yml`, and nothing under `roles/` is. `configs` has the contents of `configPaths`.
 */
export function searchRounds(entries: Entries, configs: ReadonlyMap<string, Uint8Array>): SearchRounds {
  const { configured, missing } = readConfiguredSources(entries, configs);
  const possible = listPossibleInventories(entries);
  const isLikely = (path: string): boolean => hasInventoryName(path) || hasExport(entries, path);
  const likely = limitCandidates(entries, possible.filter(isLikely));
  const others = limitCandidates(
    entries,
    possible.filter((path) => !isLikely(path)),
  );
  const searched = new Set([...likely, ...others].map(({ path }) => path));
  const skipped = possible.filter((path) => !searched.has(path));
  return {
    configured,
    missing,
    byName: [...likely, ...findInventoryDirectories(entries, likely)],
    others,
    skipped: {
      byName: skipped.filter((path) => HAS_INVENTORY_NAME.test(path)),
      others: skipped.filter((path) => !HAS_INVENTORY_NAME.test(path)),
    },
  };
}

function readConfiguredSources(
  entries: Entries,
  configs: ReadonlyMap<string, Uint8Array>,
): Pick<SearchRounds, 'configured' | 'missing'> {
  const byPath = new Map<string, InventorySource>();
  const missing: string[] = [];
  for (const [config, bytes] of configs) {
    const sources: InventorySource[] = [];
    for (const path of inventoriesIn(config, bytes)) {
      const source = inventoryAt(entries, path);
      if (source !== null) sources.push(source);
      else if (normalizePath(path) !== null) missing.push(path);
    }
    // The sources of one ansible.cfg are one inventory, which is named after the first.
    const path = sources[0]?.path;
    const directories = sources.flatMap((source) => source.directories ?? []);
    if (path !== undefined) byPath.set(path, { path, files: sources.flatMap(({ files }) => files), directories });
  }
  return { configured: [...byPath.values()], missing };
}

/** The sources that an `ansible.cfg` names and the commit lacks, because git ignores them or they are outside it. */
export async function listAbsentSources(files: CommitFiles): Promise<readonly string[]> {
  const { entries } = files;
  const named = [...(await files.read(configPaths(entries)))].flatMap(([config, bytes]) =>
    inventoriesIn(config, bytes),
  );
  return named.filter((path) => inventoryAt(entries, path) === null);
}

/** The regular files with an inventory's extension, with none, or with an export. The shallowest come first. */
function listPossibleInventories(entries: Entries): readonly string[] {
  return [...entries.keys()]
    .filter((path) => /(?:^|\/)[^/.]*$|\.(?:ya?ml|ini|json)$/i.test(path) || hasExport(entries, path))
    .filter((path) => !NOT_SEARCHED.test(path) && exportedSource(path) === null)
    .filter((path) => entries.get(path)?.type === 'file')
    .sort((a, b) => a.split('/').length - b.split('/').length || (a < b ? -1 : 1));
}

function limitCandidates(entries: Entries, paths: readonly string[]): readonly InventorySource[] {
  return paths
    .filter((path) => isSmallFile(entries, path))
    .slice(0, MAX_CANDIDATES)
    .map((path) => ({ path, files: withExports(entries, [path]) }));
}

/** The subdirectories that contain several of these candidates, which Ansible may be meant to merge. */
function findInventoryDirectories(
  entries: Entries,
  candidates: readonly InventorySource[],
): readonly InventorySource[] {
  return [...Map.groupBy(candidates, ({ path }) => folderOf(path))]
    .filter(([folder, contents]) => folder !== '' && contents.length > 1)
    .flatMap(([folder]) => inventoryAt(entries, folder) ?? [])
    .filter(({ files }) => files.every((file) => isSmallFile(entries, file)));
}

/** Says which files a search did not read. */
export function describeSkipped(entries: Entries, skipped: readonly string[]): string {
  const byReason = Map.groupBy(skipped, (path) =>
    isSmallFile(entries, path) ? `after the first ${MAX_CANDIDATES} candidates` : 'over 1 MiB',
  );
  const parts = [...byReason].map(([reason, paths]) => `${listNames(paths, 3)} (${reason})`);
  return `The search skipped ${parts.join(' and ')}. Set the ${option('inventory')} to read an inventory without searching.`;
}

/** A cheap filter that rejects most files: an inventory with a cluster must mention hosts and a server role. */
export function mayBeInventory(content: Uint8Array | undefined): boolean {
  const text = new TextDecoder().decode(content);
  return /(?:^|[\s{,"'])hosts["']?\s*:|^\[[^\]\n]+\]\s*$/m.test(text) && /server|master|control|runner/i.test(text);
}

/** The inventory paths in the `[defaults]` section of an `ansible.cfg`, from the repository root. */
function inventoriesIn(config: string, bytes: Uint8Array): readonly string[] {
  const paths = parseAnsibleCfg(new TextDecoder().decode(bytes))('defaults', 'inventory')?.split(',') ?? [];
  return paths.flatMap((path) => path.trim() || []).map((path) => joinPath(folderOf(config), path));
}
