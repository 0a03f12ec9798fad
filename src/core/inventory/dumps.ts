// A dump is the whole output of `ansible-inventory --list`, used as an inventory. It has every variable, unlike the
// export that `fleet-role export` writes. This file recognizes dumps, so that a plan can warn about them.

import { exportedSource, isDynamic, isScript } from './exports.js';
import { type CommitFiles, folderOf, hasInventoryName, type InventorySource, isSmallFile } from './paths.js';

export interface Dump {
  readonly file: string;
  /** The plugin or script that it was made from; null unless exactly one fits. */
  readonly origin: string | null;
}

const MAX_ORIGINS = 100;
/** A JSON dump has `_meta`. If that has been removed, it still lists `ungrouped` as a child. */
const JSON_DUMP = /"_meta":\s*\{|"children":\s*\[[^[\]]*"ungrouped"/;
/** Only some versions of Ansible print this. */
const EMPTY_UNGROUPED = /^ {4}ungrouped: \{\}$/m;

export async function readTexts(files: CommitFiles, paths: readonly string[]): Promise<ReadonlyMap<string, string>> {
  return new Map([...(await files.read(paths))].map(([path, bytes]) => [path, new TextDecoder().decode(bytes)]));
}

/**
 * The dumps among an inventory's files. A tidy YAML inventory looks like a dump, so it counts as one only if the commit
 * has a plugin or script that could have produced it.
 */
export async function findDumps(files: CommitFiles, source: InventorySource): Promise<readonly Dump[]> {
  const dumps: Dump[] = [];
  for (const [file, text] of await readTexts(files, source.files)) {
    const isJson = JSON_DUMP.test(text);
    if (exportedSource(file) !== null || isDynamic(text) || !(isJson || hasAnsibleStyle(text))) continue;
    const origins = await possibleOrigins(files, file);
    // A static file that Ansible merges with a plugin adds to it, and so is no copy of it.
    if (isJson || EMPTY_UNGROUPED.test(text) || origins.some((path) => !source.files.includes(path)))
      dumps.push({ file, origin: origins.length === 1 ? (origins[0] as string) : null });
  }
  return dumps;
}

/** Ansible's YAML starts with `all`, sorts hosts and groups, and has neither comments nor empty values. */
function hasAnsibleStyle(text: string): boolean {
  const startsWithAll = /^all:\r?\n {2}children:/;
  const commentOrEmptyValue = /^ {0,4}#|^( *)[^\s:]+:\r?\n(?!\1[ -])/m;
  if (!startsWithAll.test(text) || commentOrEmptyValue.test(text)) return false;
  return hasSortedEntries(text);
}

/** Whether the keys under each `hosts` and `children` are in order, given an indentation of two spaces. */
function hasSortedEntries(text: string): boolean {
  const lastKeyByIndent = new Map<number, string>();
  for (const [, spaces = '', key = ''] of text.matchAll(/^( *)([\w.-]+):/gm)) {
    const indent = spaces.length;
    const parent = lastKeyByIndent.get(indent - 2);
    const previous = lastKeyByIndent.get(indent) ?? '';
    if ((parent === 'hosts' || parent === 'children') && key < previous) return false;
    lastKeyByIndent.set(indent, key);
    lastKeyByIndent.delete(indent + 2);
  }
  return true;
}

/** The plugins and scripts beside a file, or else those with the path of an inventory. */
async function possibleOrigins(files: CommitFiles, file: string): Promise<readonly string[]> {
  const isBeside = (path: string): boolean => folderOf(path) === folderOf(file);
  const candidates = [...files.entries.keys()]
    .filter(
      (path) =>
        (hasInventoryName(path) || (isBeside(path) && /\.ya?ml$/.test(path))) && isSmallFile(files.entries, path),
    )
    .slice(0, MAX_ORIGINS);
  // A script such as update-hosts.sh is no inventory.
  const found = [...(await readTexts(files, candidates))].flatMap(([path, text]) =>
    isDynamic(text) && (!isScript(text) || /inventor/i.test(path) || text.includes('--list')) ? path : [],
  );
  return found.some(isBeside) ? found.filter(isBeside) : found;
}
