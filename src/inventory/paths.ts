// The files of a commit, and which of them make up an inventory. All paths are relative to the repository root.

import { option } from '../options.js';
import { listNames } from '../text/lists.js';
import { exportedSource, exportPathOf } from './exports.js';
import { withLineFeeds } from './text.js';

/** The metadata of a file in a commit. */
export interface FileEntry {
  readonly type: 'file' | 'link' | 'module';
  /** Bytes. */
  readonly size: number;
}

export type Entries = ReadonlyMap<string, FileEntry>;

/** Read-only access to one commit's files. */
export interface CommitFiles {
  readonly commit: string;
  readonly entries: Entries;
  read(paths: readonly string[]): Promise<ReadonlyMap<string, Uint8Array>>;
}

/** A candidate inventory: a file, or a directory whose files Ansible merges. */
export interface InventorySource {
  /** Relative to the repository root. */
  readonly path: string;
  /** A plugin or a script is followed by its export. */
  readonly files: readonly string[];
}

/** The search assumes that larger files are not inventories. */
const MAX_FILE_BYTES = 1024 * 1024;
/** The limit per search round. The shallowest paths are kept. */
const MAX_CANDIDATES = 300;

/** Directories that hold no inventory of this fleet. */
export const NOT_SEARCHED = /(?:^|\/)(?:\.[^/]*|node_modules|roles|collections|group_vars|host_vars|vendor|charts?)\//;
const EXAMPLE = /(?:^|[/._-])(?:samples?|examples?|templates?|tests|molecule|vagrant|old|backup|bak|copy)(?:[/._-]|$)/i;
/** A file directly or indirectly under `inventory/`, or one with `hosts` or `inventory` in its name. */
export const HAS_INVENTORY_NAME = /(?:^|\/)inventor(?:y|ies)\/|(?<!known_)(?:hosts|inventory)[^/]*$/i;
/** A file whose own name suggests an inventory, wherever it is. */
const HAS_INVENTORY_FILE_NAME = /(?:^|\/)[^/]*(?:(?<!known_)hosts|inventory)[^/]*$|\.ini$/i;
/** Files that Ansible ignores in an inventory directory. */
const IGNORED_BY_ANSIBLE =
  /(?:^|\/)(?:\.[^/]*|(?:group|host)_vars\/.*|[^/]*(?:\.(?:pyc|pyo|swp|bak|rpm|md|txt|rst|orig|ini|cfg|retry)|~))$/;

/** Whether a path looks like an example, which is used only if there is no other inventory. */
export function isExample(path: string): boolean {
  return EXAMPLE.test(path);
}

export function hasInventoryName(path: string): boolean {
  return HAS_INVENTORY_NAME.test(path) && !NOT_SEARCHED.test(path);
}

export function hasExport(entries: Entries, path: string): boolean {
  return entries.has(exportPathOf(path));
}

/** The paths, each followed by its export if it has one. */
export function withExports(entries: Entries, paths: readonly string[]): readonly string[] {
  return paths.flatMap((path) => (hasExport(entries, path) ? [path, exportPathOf(path)] : path));
}

/** The `ansible.cfg` files that may name an inventory, to be read before the search. */
export function configPaths(entries: Entries): readonly string[] {
  return [...entries.keys()].filter(
    (path) => /(?:^|\/)ansible\.cfg$/.test(path) && !NOT_SEARCHED.test(path) && isSmallFile(entries, path),
  );
}

/** Candidate inventories in priority order. A round is used only if the earlier ones find nothing. */
export interface SearchRounds {
  /** Inventories configured in `ansible.cfg`. */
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
    for (const written of inventoriesIn(withLineFeeds(new TextDecoder().decode(bytes)))) {
      const path = joinPath(folderOf(config), written);
      const source = inventoryAt(entries, path);
      if (source !== null) sources.push(source);
      else if (normalizePath(path) !== null) missing.push(path);
    }
    // The sources of one ansible.cfg are one inventory, which is named after the first.
    const path = sources[0]?.path;
    if (path !== undefined) byPath.set(path, { path, files: sources.flatMap(({ files }) => files) });
  }
  return { configured: [...byPath.values()], missing };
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
  const text = new TextDecoder('latin1').decode(content);
  return /(?:^|[\s{,"'])hosts["']?\s*:|^\[[^\]\n]+\]\s*$/m.test(text) && /server|master|control|runner/i.test(text);
}

/** The inventory at an explicit path; null if the path is missing or outside the repository. */
export function inventoryAt(entries: Entries, path: string): InventorySource | null {
  const normal = normalizePath(path);
  if (normal === null) return null;
  if (entries.has(normal)) return { path: normal, files: withExports(entries, [normal]) };
  const within = normal === '' ? '' : `${normal}/`;
  const files = [...entries.keys()].filter((each) => each.startsWith(within)).sort();
  const read = files.filter(
    (file) => !IGNORED_BY_ANSIBLE.test(file.slice(within.length)) && entries.get(file)?.type === 'file',
  );
  return read.length === 0 ? null : { path: normal, files: withExports(entries, read) };
}

/** The files of these inventories, including their `group_vars` and `host_vars`. */
export function filesToRead(
  entries: Entries,
  places: readonly InventorySource[],
  playbookDir: string | null = null,
): string[] {
  const paths = places.flatMap(({ files }) => files);
  const all = [...entries.keys()];
  const folders = new Set(places.flatMap(({ files }) => variablesFolders(files, all, playbookDir)));
  const isVariables = (path: string): boolean => {
    const parts = /^(.*?)(?:^|\/)(?:group|host)_vars\//.exec(path);
    return parts !== null && folders.has(parts[1] ?? '');
  };
  return [...new Set([...paths, ...all.filter(isVariables)])];
}

/** The directories with variables that are not read, except those of another inventory, an example or a role. */
export function otherVariablesFolders(entries: Entries, source: InventorySource): readonly string[] {
  const all = [...entries.keys()];
  const read = variablesFolders(source.files, all, null);
  const besideInventories = new Set(all.filter((path) => HAS_INVENTORY_FILE_NAME.test(path)).map(folderOf));
  return [...foldersWithVariables(all)].filter(
    (folder) =>
      !read.includes(folder) &&
      !besideInventories.has(folder) &&
      !isExample(folder) &&
      !NOT_SEARCHED.test(`${folder}/`),
  );
}

/** The `.ini` files in an inventory directory. ansible-core ignores them up to 2.18, and reads them from 2.19. */
export function iniFilesIn(entries: Entries, { path, files }: InventorySource): readonly string[] {
  if (entries.has(path)) return [];
  const within = joinPath(path, '');
  const isRead = (name: string): boolean => !IGNORED_BY_ANSIBLE.test(name) && !/(?:^|\/)\./.test(name);
  return [...entries.keys()].filter(
    (file) =>
      file.startsWith(within) &&
      file.endsWith('.ini') &&
      !files.includes(file) &&
      isRead(file.slice(within.length, -4)),
  );
}

function foldersWithVariables(all: readonly string[]): ReadonlySet<string> {
  return new Set(all.flatMap((path) => /^(.*?)(?:^|\/)(?:group|host)_vars\//.exec(path)?.[1] ?? []));
}

/** The `group_vars` and `host_vars` entries that are symbolic links or submodules, and so cannot be read. */
export function linkedVariables(
  entries: Entries,
  inventory: readonly string[],
  playbookDir: string | null = null,
): readonly string[] {
  const folders = new Set([...inventory.map(folderOf), playbookDir]);
  return [...entries.keys()].filter((path) => /(?:^|\/)(?:group|host)_vars$/.test(path) && folders.has(folderOf(path)));
}

/** YAML files that are no playbooks, such as `requirements.yml`. */
const NOT_PLAYBOOK = /(?:^|\/)(?:inventor(?:y|ies)\/|\.|requirements|galaxy|hosts|inventory)[^/]*$/;

function containsPlaybook(folder: string, all: readonly string[], inventory: readonly string[]): boolean {
  return all.some(
    (path) =>
      folderOf(path) === folder && /\.ya?ml$/.test(path) && !inventory.includes(path) && !NOT_PLAYBOOK.test(path),
  );
}

/** Each ancestor and its `playbooks` subdirectory, nearest first. */
function playbookFoldersAbove(folder: string): readonly string[] {
  const names = folder === '' ? [] : folder.split('/');
  const parents = names.map((_, depth) => names.slice(0, depth).join('/')).reverse();
  return parents.flatMap((parent) => [joinPath(parent, 'playbooks'), parent]);
}

/** This directory, or else the nearest above it, that seems to contain a playbook; null if none does. */
export function nearestPlaybookFolder(entries: Entries, folder: string, source: InventorySource): string | null {
  const all = [...entries.keys()];
  return [folder, ...playbookFoldersAbove(folder)].find((each) => containsPlaybook(each, all, source.files)) ?? null;
}

/**
 * The directories whose `group_vars/` and `host_vars/` apply, lowest precedence first: the inventory directories, then
 * the playbook directory. `inventory` lists the inventory's files, and `all` those of the commit.
 */
export function variablesFolders(
  inventory: readonly string[],
  all: readonly string[],
  playbookDir: string | null,
): readonly string[] {
  const own = [...new Set(inventory.map(folderOf))];
  if (playbookDir !== null) return [...own.filter((folder) => folder !== playbookDir), playbookDir];
  const withVariables = foldersWithVariables(all);
  const detected = own.flatMap((folder) => detectPlaybookFolder(folder, withVariables, all, inventory) ?? []);
  return [...new Set([...own, ...detected])];
}

/**
 * Ansible also reads the variables beside the playbook, but fleet-role does not know which playbook is run. It assumes
 * the nearest ancestor of the inventory's `folder`, or that ancestor's `playbooks` subdirectory, that has variables.
 * For example, `inventory/prod/hosts.yml` gets the `group_vars` beside a `site.yml` in the repository root.
 */
function detectPlaybookFolder(
  folder: string,
  withVariables: ReadonlySet<string>,
  all: readonly string[],
  inventory: readonly string[],
): string | undefined {
  const hasPlaybook = (each: string): boolean => containsPlaybook(each, all, inventory);
  const hasPlaybooksFolder = (each: string): boolean =>
    all.some((path) => path.startsWith(`${joinPath(each, 'playbooks')}/`));
  const hasOtherYaml = (each: string): boolean =>
    all.some((path) => folderOf(path) === each && /\.ya?ml$/.test(path) && !inventory.includes(path));
  const candidates = playbookFoldersAbove(folder);
  return candidates.find((candidate, index) => {
    if (!withVariables.has(candidate)) return false;
    // Ansible reads variables in the parent of `playbooks/` only if the parent also contains a playbook.
    if (hasPlaybooksFolder(candidate) && !hasOtherYaml(candidate)) return false;
    // With `inventory/prod`, the directory `inventory` does not count if the playbooks are further up.
    return hasPlaybook(candidate) || !candidates.slice(index + 1).some(hasPlaybook);
  });
}

/**
 * Groups variables files by target, such as `prod/group_vars/all`, lowest precedence first. Ansible reads only the
 * first that exists of NAME, NAME.yml, NAME.yaml and NAME.json. The community.sops plugin then adds NAME.sops.yaml,
 * NAME.sops.yml or NAME.sops.json, and files with those endings in the directory NAME.
 */
export function variablesFiles(paths: Iterable<string>): ReadonlyMap<string, readonly string[]> {
  const files = [...paths].sort().flatMap((path) => {
    const [, target, extension = '', within = ''] = VARIABLES_FILE.exec(path) ?? [];
    return target === undefined || path.endsWith('~') ? [] : [{ path, target, extension, within }];
  });
  const byTarget = Map.groupBy(files, ({ target }) => target);
  return new Map([...byTarget].map(([target, own]) => [target, selectReadFiles(own)]));
}

/** A path below `group_vars` or `host_vars`, as `VARIABLES_FILE` splits it. */
interface VariablesPath {
  readonly path: string;
  readonly extension: string;
  readonly within: string;
}

/** The files of one target that are read, lowest precedence first. */
function selectReadFiles(files: readonly VariablesPath[]): readonly string[] {
  const withFirstExtension = (extensions: readonly string[]): readonly string[] => {
    const first = extensions.find((each) => files.some(({ extension }) => extension === each));
    return files
      .filter(({ extension, within }) => extension === first && READ_IN_DIRECTORY.test(within))
      .map(({ path }) => path);
  };
  const builtIn = withFirstExtension(['', '.yml', '.yaml', '.json']);
  return [
    ...builtIn.filter((path) => !hasSopsName(path)),
    ...withFirstExtension(SOPS_EXTENSIONS),
    ...builtIn.filter(hasSopsName),
  ];
}

/** Captures the target, such as `prod/group_vars/all`, its extension, and the rest if the target is a directory. */
const VARIABLES_FILE = /^((?:.*?\/)?(?:group|host)_vars\/[^/]+?)((?:\.sops)?\.(?:ya?ml|json))?(\/.*)?$/;
/** Ansible skips hidden files, other extensions, and subdirectories that have an extension. */
const READ_IN_DIRECTORY = /^(?:\/[^/.]+)*(?:\/[^/.][^/]*\.(?:ya?ml|json))?$/;
const SOPS_EXTENSIONS = ['.sops.yaml', '.sops.yml', '.sops.json'];

export function hasSopsName(path: string): boolean {
  return SOPS_EXTENSIONS.some((extension) => path.endsWith(extension));
}

/** Whether Ansible ignores a variables file only because its extension is not in lower case. */
export function hasUpperCaseExtension(path: string): boolean {
  return VARIABLES_FILE.test(path) && /\.(?:ya?ml|json)$/i.test(path) && !/\.(?:ya?ml|json)$/.test(path);
}

/** The inventory paths in the `[defaults]` section of an `ansible.cfg`. */
function inventoriesIn(config: string): readonly string[] {
  const defaults = /^\[defaults\]\s*$([\s\S]*?)(?=^\[|$(?![\s\S]))/m.exec(config)?.[1] ?? '';
  // A value continues on lines that are indented further than its key.
  const value = /^([ \t]*)inventory\s*[=:](.*(?:\n\1[ \t]+\S.*)*)/m.exec(defaults)?.[2] ?? '';
  const paths = value.replace(/[ \t][;#].*$/gm, '').split(/[,\n]/);
  return paths.flatMap((path) => path.trim() || []);
}

export function isSmallFile(entries: Entries, path: string): boolean {
  const entry = entries.get(path);
  return entry?.type === 'file' && entry.size <= MAX_FILE_BYTES;
}

export function joinPath(folder: string, name: string): string {
  return folder === '' ? name : `${folder}/${name}`;
}

export function folderOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}

/** Resolves `.` and `..`; null if the path is outside the repository. */
export function normalizePath(path: string): string | null {
  if (/^[/~$]/.test(path)) return null;
  const names: string[] = [];
  for (const name of path.split('/')) {
    if (name === '' || name === '.') continue;
    if (name !== '..') names.push(name);
    else if (names.pop() === undefined) return null;
  }
  return names.join('/');
}
