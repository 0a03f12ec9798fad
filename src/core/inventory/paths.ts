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
  /** The directories that were named instead of their files. */
  readonly directories?: readonly string[];
}

/** The search assumes that larger files are not inventories. */
const MAX_FILE_BYTES = 1024 * 1024;

/** Directories that hold no inventory of this fleet. */
export const NOT_SEARCHED = /(?:^|\/)(?:\.[^/]*|node_modules|roles|collections|group_vars|host_vars|vendor|charts?)\//;
const EXAMPLE = /(?:^|[/._-])(?:samples?|examples?|templates?|tests|molecule|vagrant|old|backup|bak|copy)(?:[/._-]|$)/i;
/** A file directly or indirectly under `inventory/`, or one with `hosts` or `inventory` in its name. */
export const HAS_INVENTORY_NAME = /(?:^|\/)inventor(?:y|ies)\/|(?<!known_)(?:hosts|inventory)[^/]*$/i;
/** The files and subdirectories that ansible-core 2.22 ignores in an inventory directory. */
const IGNORED_BY_ANSIBLE =
  /(?:^|\/)(?:\.[^/]*|(?:group|host)_vars|vars_plugins|[^/]*(?:\.(?:pyc|pyo|swp|bak|rpm|md|txt|rst|orig|cfg|retry)|~))(?:\/|$)/;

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
  const read = listDirectory(entries, normal).filter((file) => entries.get(file)?.type === 'file');
  return read.length === 0 ? null : { path: normal, files: withExports(entries, read), directories: [normal] };
}

/** What Ansible reads in an inventory directory, in its order. That includes symbolic links and submodules. */
export function listDirectory(entries: Entries, directory: string): readonly string[] {
  const within = joinPath(directory, '');
  return [...entries.keys()]
    .filter((path) => path.startsWith(within) && !IGNORED_BY_ANSIBLE.test(path.slice(within.length)))
    .sort(compareAsAnsible);
}

/** Ansible sorts each directory by itself, so `a/z.yml` precedes `a.yml`. */
export function compareAsAnsible(one: string, other: string): number {
  return one.replaceAll('/', '\0') < other.replaceAll('/', '\0') ? -1 : 1;
}

/** The inventory directory through which Ansible finds this file. Undefined if the file was named itself. */
export function directoryOf({ directories }: InventorySource, file: string): string | undefined {
  return directories?.find((directory) => file.startsWith(joinPath(directory, '')));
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
