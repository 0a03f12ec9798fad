// Which `group_vars` and `host_vars` files Ansible would read for an inventory. It looks beside the inventory and beside
// the playbook, so the playbook's directory has to be found too.

import type { Groups } from './groups.js';
import {
  compareAsAnsible,
  directoryOf,
  type Entries,
  folderOf,
  type InventorySource,
  isExample,
  joinPath,
  NOT_SEARCHED,
} from './paths.js';

/** A file whose own name suggests an inventory, wherever it is. */
const HAS_INVENTORY_FILE_NAME = /(?:^|\/)[^/]*(?:(?<!known_)hosts|inventory)[^/]*$|\.ini$/i;

/** The files of these inventories, including their `group_vars` and `host_vars`. */
export function filesToRead(
  entries: Entries,
  places: readonly InventorySource[],
  playbookDir: string | null = null,
): string[] {
  const paths = places.flatMap(({ files }) => files);
  const all = [...entries.keys()];
  const folders = new Set<string | null>(places.flatMap((source) => variablesFolders(source, all, playbookDir)));
  return [...new Set([...paths, ...all.filter((path) => folders.has(variablesFolderOf(path)))])];
}

/** The directory whose `group_vars` or `host_vars` contain this path. Null for any other path. */
export function variablesFolderOf(path: string): string | null {
  return /^(.*?)(?:^|\/)(?:group|host)_vars\//.exec(path)?.[1] ?? null;
}

/** The directories with variables that are not read, except those of another inventory, an example or a role. */
export function otherVariablesFolders(entries: Entries, source: InventorySource): readonly string[] {
  const all = [...entries.keys()];
  const read = variablesFolders(source, all, null);
  const isOtherInventory = (path: string): boolean =>
    HAS_INVENTORY_FILE_NAME.test(path) && !source.files.includes(path);
  const besideInventories = new Set(all.filter(isOtherInventory).map(folderOf));
  return [...foldersWithVariables(all)].filter(
    (folder) =>
      !read.includes(folder) &&
      !besideInventories.has(folder) &&
      !isExample(folder) &&
      !NOT_SEARCHED.test(`${folder}/`),
  );
}

function foldersWithVariables(all: readonly string[]): ReadonlySet<string> {
  return new Set(all.flatMap((path) => variablesFolderOf(path) ?? []));
}

/** The `group_vars` and `host_vars` entries that are symbolic links or submodules, and so cannot be read. */
export function linkedVariables(
  entries: Entries,
  source: InventorySource,
  playbookDir: string | null = null,
): readonly string[] {
  const folders = new Set([...inventoryFolders(source), playbookDir]);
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

/** Ansible looks for variables in an inventory directory itself, and not in its subdirectories. */
export function inventoryFolders(source: InventorySource): readonly string[] {
  return [...new Set(source.files.map((file) => directoryOf(source, file) ?? folderOf(file)))];
}

/**
 * The directories whose `group_vars/` and `host_vars/` apply, lowest precedence first: the inventory directories, then
 * the playbook directory. `all` lists the files of the commit.
 */
export function variablesFolders(
  source: InventorySource,
  all: readonly string[],
  playbookDir: string | null,
): readonly string[] {
  const own = inventoryFolders(source);
  if (playbookDir !== null) return [...own.filter((folder) => folder !== playbookDir), playbookDir];
  const withVariables = foldersWithVariables(all);
  const detected = own.flatMap((folder) => detectPlaybookFolder(folder, withVariables, all, source.files) ?? []);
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
  return new Map([...groupByTarget(paths)].map(([target, own]) => [target, selectReadFiles(own)]));
}

/** A variables file that Ansible does not read, because it finds another one for the same target first. */
export interface HiddenFile {
  readonly file: string;
  readonly target: string;
  /** The file that hides it, or the directory with a final slash. */
  readonly hiddenBy: string;
}

/** For example, `group_vars/all.yml` is hidden as soon as the directory `group_vars/all/` has any file. */
export function findHiddenFiles(paths: Iterable<string>): readonly HiddenFile[] {
  return [...groupByTarget(paths)].flatMap(([target, own]) => {
    const [first, ...others] = EXTENSIONS.flatMap((each) => own.find(({ extension }) => extension === each) ?? []);
    if (first === undefined) return [];
    const hiddenBy = first.within === '' ? first.path : `${target}${first.extension}/`;
    return others.map(({ path }) => ({ file: path, target, hiddenBy }));
  });
}

/** Whether a file in `group_vars` or `host_vars` is for this host. Null for any other path. */
export function appliesTo(path: string, host: string, groups: Groups): boolean | null {
  const [kind, name] = VARIABLES_FILE.exec(path)?.[1]?.split('/').slice(-2) ?? [];
  if (name === undefined) return null;
  return kind === 'host_vars' ? name === host : groups.hostsOf(name).has(host);
}

/** The hosts that get the variables of a target, such as `prod/group_vars/server`. */
function hostsOfTarget(target: string, groups: Groups): readonly string[] {
  const [kind, name = ''] = target.split('/').slice(-2);
  if (kind === 'host_vars') return groups.hosts.has(name) ? [name] : [];
  return groups.get(name) === undefined ? [] : groups.namesOf(name);
}

/**
 * Drops the files in `group_vars` and `host_vars` that change no host's variables, such as Finder's `.DS_Store`, an
 * editor's backup or a README. Even such a file counts if its directory hides another file.
 */
export function withoutIgnoredFiles(paths: readonly string[], groups: Groups): readonly string[] {
  const applying = [...variablesFiles(paths)].filter(([target]) => hostsOfTarget(target, groups).length > 0);
  const read = new Set(applying.flatMap(([, files]) => files));
  const contested = new Set(findHiddenFiles(paths).map(({ target }) => target));
  return paths.filter((path) => {
    const target = VARIABLES_FILE.exec(path)?.[1];
    return target === undefined || read.has(path) || contested.has(target);
  });
}

function groupByTarget(paths: Iterable<string>): ReadonlyMap<string, readonly VariablesPath[]> {
  const files = [...paths].sort(compareAsAnsible).flatMap((path) => {
    const [, target, extension = '', within = ''] = VARIABLES_FILE.exec(path) ?? [];
    return target === undefined || path.endsWith('~') ? [] : [{ path, target, extension, within }];
  });
  return Map.groupBy(files, ({ target }) => target);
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
  const builtIn = withFirstExtension(EXTENSIONS);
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
/** In the order in which Ansible tries them. */
export const EXTENSIONS = ['', '.yml', '.yaml', '.json'];
const SOPS_EXTENSIONS = ['.sops.yaml', '.sops.yml', '.sops.json'];

export function hasSopsName(path: string): boolean {
  return SOPS_EXTENSIONS.some((extension) => path.endsWith(extension));
}

/** Whether Ansible ignores a variables file only because its extension is not in lower case. */
export function hasUpperCaseExtension(path: string): boolean {
  return VARIABLES_FILE.test(path) && /\.(?:ya?ml|json)$/i.test(path) && !/\.(?:ya?ml|json)$/.test(path);
}
