/** What the search needs to know of a file of a commit. */
export interface FileEntry {
  readonly type: 'file' | 'link' | 'module';
  /** Bytes. */
  readonly size: number;
}

export type Entries = ReadonlyMap<string, FileEntry>;

/** Where an inventory may be: a file, or a folder whose files Ansible reads as one. */
export interface InventoryPlace {
  /** From the repository root, as people name it. */
  readonly path: string;
  readonly files: readonly string[];
}

/** Inventories are small; what is larger is something else. */
const MOST_BYTES = 1024 * 1024;
/** Places that one round of the search looks at, the shallowest first. */
const MOST_PLACES = 300;

const NOT_SEARCHED = /(?:^|\/)(?:\.[^/]*|node_modules|roles|collections|group_vars|host_vars|vendor|charts?)\//;
const EXAMPLE = /(?:^|[/._-])(?:samples?|examples?|templates?|tests|molecule|vagrant|old|backup|bak|copy)(?:[/._-]|$)/i;
const HAS_INVENTORY_NAME = /(?:^|\/)inventor(?:y|ies)\/|(?<!known_)(?:hosts|inventory)[^/]*$/i;
/** What Ansible passes over in a folder that is an inventory. */
const PASSED_OVER =
  /(?:^|\/)(?:\.[^/]*|(?:group|host)_vars\/.*|[^/]*(?:\.(?:pyc|swp|bak|rpm|md|txt|rst|orig|ini|cfg|retry)|~))$/;

/** Whether a path says that what lies there is an example: it counts only where there is nothing else. */
export function isExample(path: string): boolean {
  return EXAMPLE.test(path);
}

/** The `ansible.cfg` files that may name an inventory, to be read before the search. */
export function configPaths(entries: Entries): readonly string[] {
  return [...entries.keys()].filter(
    (path) => /(?:^|\/)ansible\.cfg$/.test(path) && !NOT_SEARCHED.test(path) && isSmallFile(entries, path),
  );
}

/** Where to look for the inventory; the next of these counts only where the one before has none. */
export interface SearchRounds {
  /** What `ansible.cfg` names. */
  readonly configured: readonly InventoryPlace[];
  /** What it names and the commit does not have, such as a file that git ignores. */
  readonly missing: readonly string[];
  /** Files that are called like an inventory, and behind them the folders that have several of these. */
  readonly called: readonly InventoryPlace[];
  /** Any other file that could be one. */
  readonly others: readonly InventoryPlace[];
}

export function searchRounds(entries: Entries, configs: ReadonlyMap<string, Uint8Array>): SearchRounds {
  const missing: string[] = [];
  const configured = [...configs].flatMap(([path, bytes]) => {
    const named = inventoriesIn(new TextDecoder().decode(bytes)).map((each) => joinPath(folderOf(path), each));
    const places = named.map((each) => placeAt(entries, each));
    missing.push(...named.filter((each, index) => places[index] === null && normalPath(each) !== null));
    const [first, ...more] = places.filter((place) => place !== null);
    // Several sources in one line are one inventory.
    return first === undefined ? [] : [{ path: first.path, files: [first, ...more].flatMap(({ files }) => files) }];
  });
  const possible = [...entries.keys()]
    .filter((path) => /(?:^|\/)[^/.]*$|\.(?:ya?ml|ini|json)$/i.test(path) && !NOT_SEARCHED.test(path))
    .filter((path) => isSmallFile(entries, path))
    .sort((a, b) => a.split('/').length - b.split('/').length || (a < b ? -1 : 1));
  const places = (paths: readonly string[]): readonly InventoryPlace[] =>
    paths.slice(0, MOST_PLACES).map((path) => ({ path, files: [path] }));
  const called = places(possible.filter((path) => HAS_INVENTORY_NAME.test(path)));
  const folders = [...Map.groupBy(called, ({ path }) => folderOf(path))].flatMap(([folder, { length }]) =>
    folder === '' || length < 2 ? [] : (placeAt(entries, folder) ?? []),
  );
  return {
    configured: [...new Map(configured.map((place) => [place.path, place])).values()],
    missing,
    called: [...called, ...folders],
    others: places(possible.filter((path) => !HAS_INVENTORY_NAME.test(path))),
  };
}

/** Whether a text has hosts and a word for servers in it, as an inventory with a cluster does; most files have not. */
export function mayBeInventory(content: Uint8Array | undefined): boolean {
  const text = new TextDecoder('latin1').decode(content);
  return /(?:^|[\s{,"'])hosts["']?\s*:|^\[[^\]\n]+\]\s*$/m.test(text) && /server|master|control|runner/i.test(text);
}

/** A file or folder that somebody named; null where the commit has neither, and for a path that leads out of it. */
export function placeAt(entries: Entries, path: string): InventoryPlace | null {
  const normal = normalPath(path);
  if (normal === null) return null;
  if (entries.has(normal)) return { path: normal, files: [normal] };
  const within = normal === '' ? '' : `${normal}/`;
  const files = [...entries.keys()].filter((each) => each.startsWith(within)).sort();
  const read = files.filter((file) => !PASSED_OVER.test(file.slice(within.length)) && isSmallFile(entries, file));
  return read.length === 0 ? null : { path: normal, files: read };
}

/** What is to be read for these places: their files, and the variables that Ansible reads beside them. */
export function filesToRead(
  entries: Entries,
  places: readonly InventoryPlace[],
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

/** Links and submodules in the place of `group_vars` or `host_vars` beside an inventory, which git has no files below. */
export function linkedVariables(
  entries: Entries,
  inventory: readonly string[],
  playbookDir: string | null = null,
): readonly string[] {
  const folders = new Set([...inventory.map(folderOf), playbookDir]);
  return [...entries.keys()].filter((path) => /(?:^|\/)(?:group|host)_vars$/.test(path) && folders.has(folderOf(path)));
}

/**
 * The folders whose `group_vars/` and `host_vars/` count, the weaker first: those of the inventory's files, and that of the
 * playbooks: `playbookDir`, else the nearest one above that has any, or a folder `playbooks` there.
 */
export function variablesFolders(
  inventory: readonly string[],
  all: readonly string[],
  playbookDir: string | null,
): readonly string[] {
  const holders = new Set(all.flatMap((path) => /^(.*?)(?:^|\/)(?:group|host)_vars\//.exec(path)?.[1] ?? []));
  const own = [...new Set(inventory.map(folderOf))];
  if (playbookDir !== null) return [...own.filter((folder) => folder !== playbookDir), playbookDir];
  // Beside a folder `playbooks` Ansible reads no variables, unless there is a playbook too.
  const isPlaybook = (path: string): boolean => /\.ya?ml$/.test(path) && !inventory.includes(path);
  const isOfPlaybooks = (folder: string): boolean =>
    holders.has(folder) &&
    (!all.some((path) => path.startsWith(`${joinPath(folder, 'playbooks')}/`)) ||
      all.some((path) => folderOf(path) === folder && isPlaybook(path)));
  const above = own.flatMap((folder) => {
    const names = folder === '' ? [] : folder.split('/');
    const parents = names.map((_, depth) => names.slice(0, depth).join('/')).reverse();
    return parents.flatMap((parent) => [joinPath(parent, 'playbooks'), parent]).find(isOfPlaybooks) ?? [];
  });
  return [...new Set([...own, ...above])];
}

/**
 * The variables files by what they are for, such as `prod/group_vars/all`; of one group or host the weaker first. Of a
 * folder NAME, NAME.yml, NAME.yaml and NAME.json Ansible reads the first that is there.
 */
export function variablesFiles(paths: Iterable<string>): ReadonlyMap<string, readonly string[]> {
  const found = new Map<string, { readonly rank: number; readonly files: string[] }>();
  for (const path of [...paths].sort()) {
    const parts = /^((?:.*?\/)?(?:group|host)_vars\/[^/]+?)(\.ya?ml|\.json)?(\/.*)?$/i.exec(path);
    if (parts === null || /(?:^|\/)\.|~$/.test(path)) continue;
    const [, base = '', ending = '', within = ''] = parts;
    if (within !== '' && !/\/[^/.]+$|\.(?:ya?ml|json)$/i.test(within)) continue;
    const rank = ['', '.yml', '.yaml', '.json'].indexOf(ending.toLowerCase());
    const known = found.get(base);
    if (known?.rank === rank) known.files.push(path);
    else if (known === undefined || rank < known.rank) found.set(base, { rank, files: [path] });
  }
  return new Map([...found].map(([base, { files }]) => [base, files]));
}

/** The inventories that an `ansible.cfg` names in its section `defaults`. */
function inventoriesIn(config: string): readonly string[] {
  const defaults = /^\[defaults\]\s*$([\s\S]*?)(?=^\[|$(?![\s\S]))/m.exec(config)?.[1] ?? '';
  // A value goes on in lines that are indented further than its name.
  const value = /^([ \t]*)inventory\s*[=:](.*(?:\n\1[ \t]+\S.*)*)/m.exec(defaults)?.[2] ?? '';
  const paths = value.replace(/[ \t][;#].*$/gm, '').split(/[,\n]/);
  return paths.flatMap((path) => path.trim() || []);
}

function isSmallFile(entries: Entries, path: string): boolean {
  const entry = entries.get(path);
  return entry?.type === 'file' && entry.size <= MOST_BYTES;
}

export function joinPath(folder: string, name: string): string {
  return folder === '' ? name : `${folder}/${name}`;
}

export function folderOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}

/** Without `.` and `..`; null when it leads out of the repository. */
export function normalPath(path: string): string | null {
  if (/^[/~$]/.test(path)) return null;
  const names: string[] = [];
  for (const name of path.split('/')) {
    if (name === '' || name === '.') continue;
    if (name !== '..') names.push(name);
    else if (names.pop() === undefined) return null;
  }
  return names.join('/');
}
