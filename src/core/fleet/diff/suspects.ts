// Finds a *suspect*: a file that Ansible may read and this run has not, and to which a vanished variable or host may have
// moved. A readable file is searched. The content of a link or of an encrypted file is unknown, so it counts if the edit
// brings or changes it.

import { CommitReader, isEncrypted } from '#core/inventory/commit-reader.js';
import { isDynamic } from '#core/inventory/exports.js';
import { Inventory } from '#core/inventory/inventory.js';
import {
  type CommitFiles,
  folderOf,
  hasInventoryName,
  isExample,
  isSmallFile,
  NOT_SEARCHED,
} from '#core/inventory/paths.js';
import { listAbsentSources } from '#core/inventory/search-rounds.js';
import { appliesTo, variablesFolderOf } from '#core/inventory/variables-files.js';
import { type ReadInputs, scanSources } from '../inventory-search/candidates.js';
import { listInventories } from '../inventory-search/search.js';
import type { Vanished } from './vanished.js';

export interface Side {
  readonly files: CommitFiles;
  readonly inventory: Inventory;
}

export interface Search {
  /** The commit that has the vanished items, and the one that lacks them. */
  readonly from: Side;
  readonly to: Side;
  readonly vanished: readonly Vanished[];
  readonly inputs: ReadInputs;
  readonly isEdited: (path: string) => boolean;
}

export interface Suspect {
  readonly file: string;
  readonly item: Vanished;
  /** `locked` would be read with the password. `opaque` is encrypted or a plugin, and `text` has the item. */
  readonly kind: 'locked' | 'absent' | 'link' | 'opaque' | 'text';
}

/** Documents and editors' backups have other extensions. */
const MAY_BE_READ = /(?:^|\/)[^/.~]+$|\.(?:ya?ml|json|ini|toml|cfg|txt|vault|py|sh)$/i;
const MAY_LIST_HOSTS = /^\[|hosts|children|^\$ANSIBLE_VAULT/m;
const IS_PLAYBOOK = /^- /m;
const VARIABLES = /(?:^|\/)(?:group|host)_vars(?:\/|$)/;

export async function findSuspect(search: Search): Promise<Suspect | undefined> {
  const { from, to, vanished } = search;
  // A SOPS file is no suspect, because it shows the names of its variables.
  for (const item of vanished.filter(({ kind }) => kind === 'variable')) {
    const unchanged = from.inventory.lockedFilesOf(item.host).map(({ text }) => text);
    const locked = to.inventory.lockedFilesOf(item.host).find(({ names, text }) => !names && !unchanged.includes(text));
    if (locked !== undefined) return { file: locked.file, item, kind: 'locked' };
  }
  const wasAbsent = await listAbsentSources(from.files);
  const absent = (await listAbsentSources(to.files)).find((path) => !wasAbsent.includes(path));
  if (absent !== undefined && vanished[0] !== undefined) return { file: absent, item: vanished[0], kind: 'absent' };

  const isSample = (path: string): boolean => isExample(folderOf(path)) && !to.inventory.paths.some(isExample);
  const unread = [...to.files.entries.keys()].filter((path) => !isPartOf(to.inventory, path) && !isSample(path));
  const files = await withoutOtherClusters(await searchFiles(unread, search), search);
  // Ansible may reach such a file through a link, which is then what has to change.
  return findLink(unread, files.length > 0, search) ?? files[0];
}

function findLink(
  unread: readonly string[],
  hasTarget: boolean,
  { from, to, vanished, isEdited }: Search,
): Suspect | undefined {
  for (const file of unread.filter((path) => to.files.entries.get(path)?.type !== 'file' && isOwnFile(path))) {
    const isInPlace =
      VARIABLES.test(file) || hasInventoryName(file) || (folderOf(file) !== '' && isBesideInventory(file, to));
    const isNew = isEdited(file) && !from.files.entries.has(file) && MAY_BE_READ.test(file);
    const item = vanished.find(({ kind }) => kind === 'variable' || !VARIABLES.test(file));
    if (item !== undefined && (isNew || (isInPlace && (hasTarget || isEdited(file)))))
      return { file, item, kind: 'link' };
  }
  return undefined;
}

async function searchFiles(unread: readonly string[], search: Search): Promise<readonly Suspect[]> {
  const { from, to, inputs, isEdited } = search;
  // An edit may also make discovery choose the variables of another directory.
  const isBrought = (path: string): boolean =>
    isEdited(path) || (VARIABLES.test(path) && isPartOf(from.inventory, path));
  // An owner may copy the lines in one commit, and delete them in the next. `playbook-dir` rules other variables out.
  const mayBeCopy = (path: string): boolean =>
    VARIABLES.test(path)
      ? inputs.playbookDir == null && isOwnFile(path)
      : (hasInventoryName(path) || isBesideInventory(path, to)) && !isExample(path);
  const paths = unread.filter(
    (path) => (isBrought(path) || mayBeCopy(path)) && MAY_BE_READ.test(path) && isSmallFile(to.files.entries, path),
  );
  const contents = await to.files.read([...to.inventory.paths, ...paths]);

  return paths.flatMap((file): Suspect | [] => {
    const text = new TextDecoder().decode(contents.get(file));
    const possible = search.vanished.filter(({ kind, host }) =>
      kind === 'group' ? !VARIABLES.test(file) : (appliesTo(file, host, to.inventory.groups) ?? isEdited(file)),
    );
    const assigned = new Set(
      text
        .replace(/^\s*#.*/gm, '')
        .matchAll(/\b(\w+)["']?\s*[:=]/g)
        .map(([, name]) => name),
    );
    // Reading the file after the inventory's own shows whether it would bring a host back into its group.
    const mayList =
      possible.some(({ kind }) => kind === 'group') && MAY_LIST_HOSTS.test(text) && !IS_PLAYBOOK.test(text);
    const merged = mayList
      ? new Inventory([...to.inventory.paths, file], new CommitReader(contents, inputs.vaultPassword), [])
      : null;
    const isListed = ({ host, name }: Vanished): boolean =>
      file.endsWith('.toml') ? text.includes(host) : merged?.groups.hostsOf(name).has(host) === true;
    const held = possible.find((item) => (item.kind === 'group' ? isListed(item) : assigned.has(item.name)));
    if (held !== undefined) return { file, item: held, kind: 'text' };

    const isOpaque = isEncrypted(text) || (isDynamic(text) && hasInventoryName(file));
    // A removal often deletes the host's password from such a file too.
    const holdsOnlySecrets = /vault|secret/.test(file) && !hasInventoryName(file);
    const item = possible.find(({ kind }) => kind === 'variable' || !holdsOnlySecrets);
    return isOpaque && isBrought(file) && item !== undefined ? { file, item, kind: 'opaque' } : [];
  });
}

/** A complete inventory of its own, such as that of another cluster, has the same variables and may list the same host. */
async function withoutOtherClusters(
  suspects: readonly Suspect[],
  { from, inputs, vanished }: Search,
): Promise<readonly Suspect[]> {
  if (suspects.length === 0) return [];
  const anyCluster = { ...inputs, clusterGroups: [] };
  const existing = suspects
    .map(({ file }) => file)
    .filter((path) => from.files.entries.has(path) && !VARIABLES.test(path));
  const { found } = await scanSources(
    from.files,
    anyCluster,
    existing.map((path) => ({ path, files: [path] })),
  );
  // Where the order of the hosts gives the roles, a file with only the vanished hosts has a server too.
  const moved = vanished.flatMap(({ kind, host }) => (kind === 'group' ? host : []));
  const others = [...(await listInventories(from.files, anyCluster)), ...found].filter(({ clusters, inventory }) => {
    const hasOwnServer = clusters.some(({ servers }) => servers.some((name) => !moved.includes(name)));
    return hasOwnServer && !inventory.paths.some((path) => isPartOf(from.inventory, path));
  });
  return suspects.filter(
    ({ file }) => isPartOf(from.inventory, file) || !others.some(({ inventory }) => isPartOf(inventory, file)),
  );
}

function isPartOf({ paths, folders }: Inventory, path: string): boolean {
  const folder = variablesFolderOf(path);
  return folder === null ? paths.includes(path) : folders.includes(folder);
}

function isBesideInventory(path: string, { inventory }: Side): boolean {
  return inventory.paths.some((each) => folderOf(each) === folderOf(path));
}

/** False in a role, a collection or a hidden directory. */
function isOwnFile(path: string): boolean {
  return !NOT_SEARCHED.test(`${variablesFolderOf(path) ?? folderOf(path)}/`);
}
