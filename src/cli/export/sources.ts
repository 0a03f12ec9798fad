import { join, relative } from 'node:path';
import { UserError } from '../../errors.js';
import { CommitReader, isEncrypted } from '../../inventory/commit-reader.js';
import { findDumps, readTexts } from '../../inventory/dumps.js';
import { exportedSource, isDynamic } from '../../inventory/exports.js';
import {
  type CommitFiles,
  configPaths,
  folderOf,
  type InventorySource,
  inventoryAt,
  searchRounds,
} from '../../inventory/paths.js';
import type { Checkout } from '../inventory-editor/checkout.js';

/** What Ansible reads as one inventory. */
export interface Sources {
  /** In Ansible's order, without exports and dumps. */
  readonly files: readonly string[];
  /** The decrypted text of each plugin and script, by path. */
  readonly dynamic: ReadonlyMap<string, string>;
  /** The absolute directory in which to run Ansible. */
  readonly directory: string;
  /** The path that selects this inventory; null if ansible.cfg does. */
  readonly named: string | null;
}

/**
 * The sources are about to be run, so they are never searched for: the operator or ansible.cfg names them, or they have
 * been exported before. A file that is part of a configured inventory selects all of it.
 */
export async function findSources(
  checkout: Checkout,
  files: CommitFiles,
  path: string | null,
  password: string | null,
): Promise<Sources> {
  const { entries } = files;
  const given = path === null ? null : inventoryAt(entries, path);
  if (path !== null && given === null) throw new UserError(`The inventory ${path} does not exist. Correct the path.`);
  const configured = [...(await files.read(configPaths(entries)))]
    .flatMap(([config, bytes]) =>
      searchRounds(entries, new Map([[config, bytes]])).configured.map((source) => ({ config, source })),
    )
    .filter(({ source }) => given?.files.every((file) => source.files.includes(file)) ?? true);
  const exported = [...entries.keys()]
    .flatMap((each) => exportedSource(each) ?? [])
    .flatMap((each) => inventoryAt(entries, each) ?? []);
  const own = configured.length === 1 ? configured[0] : undefined;
  const source = own?.source ?? given ?? (exported.length === 1 ? exported[0] : undefined);
  if (source === undefined) throw new UserError('Name the inventory plugin or script, or its directory, with -i.');
  const dynamic = await dynamicIn(files, source, password);
  if (dynamic.size === 0)
    throw new UserError(
      `${source.path || '.'} has no inventory plugin or script, so there is nothing to export. Name one with -i.`,
    );
  const dumps = (await findDumps(files, source)).map(({ file }) => file);
  const config = own?.config ?? nearestConfig(files, source);
  const current = relative(checkout.root, process.cwd());
  return {
    files: source.files.filter((file) => exportedSource(file) === null && !dumps.includes(file)),
    dynamic,
    directory: join(checkout.root, config === undefined ? (current.startsWith('..') ? '' : current) : folderOf(config)),
    named: own === undefined ? source.path || '.' : null,
  };
}

function nearestConfig({ entries }: CommitFiles, { path }: InventorySource): string | undefined {
  return configPaths(entries)
    .filter((config) => `${path}/`.startsWith(config.replace(/[^/]*$/, '')))
    .sort((a, b) => b.length - a.length)[0];
}

async function dynamicIn(
  files: CommitFiles,
  source: InventorySource,
  password: string | null,
): Promise<ReadonlyMap<string, string>> {
  const reader = new CommitReader(await files.read(source.files), password);
  const texts = new Map(await readTexts(files, source.files));
  for (const [path, text] of texts) {
    const problem = isEncrypted(text)
      ? reader.read(path, () => texts.set(path, reader.decryptedFile(path, text)))
      : null;
    if (problem !== null) throw new UserError(problem.message);
  }
  return new Map([...texts].filter(([, text]) => isDynamic(text)));
}
