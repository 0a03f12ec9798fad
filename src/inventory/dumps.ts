import { exportedSource, isDump, isDynamic, isScript } from './exports.js';
import { type CommitFiles, folderOf, hasInventoryName, type InventorySource, isSmallFile } from './paths.js';

export interface Dump {
  readonly file: string;
  /** The plugin or script beside it; null unless there is exactly one. */
  readonly origin: string | null;
}

const MAX_NEIGHBOURS = 50;

export async function readTexts(files: CommitFiles, paths: readonly string[]): Promise<ReadonlyMap<string, string>> {
  return new Map([...(await files.read(paths))].map(([path, bytes]) => [path, new TextDecoder().decode(bytes)]));
}

/** The files of an inventory that are the output of `ansible-inventory --list`. */
export async function findDumps(files: CommitFiles, source: InventorySource): Promise<readonly Dump[]> {
  const dumps: Dump[] = [];
  for (const [file, text] of await readTexts(files, source.files)) {
    if (exportedSource(file) !== null || isDynamic(text) || !isDump(text, true)) continue;
    const origins = await dynamicBeside(files, file);
    // A static file that Ansible merges with a plugin adds to it, and so is no copy of it.
    if (
      isDump(
        text,
        origins.some((path) => !source.files.includes(path)),
      )
    )
      dumps.push({ file, origin: origins.length === 1 ? (origins[0] as string) : null });
  }
  return dumps;
}

async function dynamicBeside(files: CommitFiles, file: string): Promise<readonly string[]> {
  const neighbours = [...files.entries.keys()]
    .filter((path) => folderOf(path) === folderOf(file) && isSmallFile(files.entries, path))
    .filter((path) => /\.ya?ml$/.test(path) || hasInventoryName(path))
    .slice(0, MAX_NEIGHBOURS);
  return [...(await readTexts(files, neighbours))].flatMap(([path, text]) =>
    (isScript(text) ? hasInventoryName(path) : isDynamic(text)) ? path : [],
  );
}
