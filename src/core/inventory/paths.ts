// The files of a commit, and which of them make up an inventory. All paths are relative to the repository root.

import { normalize } from 'node:path/posix';
import { exportPathOf } from './exports.js';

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

/** Directories that hold no inventory of this fleet. */
export const NOT_SEARCHED = /(?:^|\/)(?:\.[^/]*|node_modules|roles|collections|group_vars|host_vars|vendor|charts?)\//;
const EXAMPLE = /(?:^|[/._-])(?:samples?|examples?|templates?|tests|molecule|vagrant|old|backup|bak|copy)(?:[/._-]|$)/i;
/** A file directly or indirectly under `inventory/`, or one with `hosts` or `inventory` in its name. */
export const HAS_INVENTORY_NAME = /(?:^|\/)inventor(?:y|ies)\/|(?<!known_)(?:hosts|inventory)[^/]*$/i;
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
  const normal = normalize(`${path}/.`);
  if (/^[/~$]/.test(path) || /^\.\.(?:\/|$)/.test(normal)) return null;
  return normal === '.' || normal === '/' ? '' : normal;
}
