import { join } from 'node:path';
import { CommitReader, isEncrypted } from '#core/inventory/commit-reader.js';
import { findDumps, readTexts } from '#core/inventory/dumps.js';
import { exportedSource, isDynamic } from '#core/inventory/exports.js';
import { type CommitFiles, folderOf, type InventorySource, inventoryAt } from '#core/inventory/paths.js';
import { configPaths, searchRounds } from '#core/inventory/search-rounds.js';
import { UserError } from '#core/messages/errors.js';
import type { Checkout } from '#workstation/inventory-editor/checkout.js';

/** What Ansible reads as one inventory. */
export interface Sources {
  /** In Ansible's order, without our exports and without dumps, which are saved output of `ansible-inventory`. */
  readonly files: readonly string[];
  /** The decrypted text of each plugin and script, by path. */
  readonly dynamic: ReadonlyMap<string, string>;
  /** The absolute directory in which to run Ansible. */
  readonly directory: string;
  /** The path that selects this inventory; null if ansible.cfg does. */
  readonly named: string | null;
}

/** An inventory that an ansible.cfg names. */
interface ConfiguredInventory {
  /** The path of that ansible.cfg. */
  readonly config: string;
  readonly source: InventorySource;
}

/**
 * Finds the inventory to export. Its plugins and scripts are about to be run, so they are never searched for: the
 * operator or ansible.cfg names them, or they have been exported before.
 * @param path the value of `-i`. A file that is part of a configured inventory selects all of it.
 */
export async function findSources(
  checkout: Checkout,
  files: CommitFiles,
  path: string | null,
  password: string | null,
): Promise<Sources> {
  const given = path === null ? null : inventoryAt(files.entries, path);
  if (path !== null && given === null) throw new UserError(`The inventory ${path} does not exist. Correct the path.`);
  const configured = await findConfiguredInventory(files, given);
  const source = configured?.source ?? given ?? findExportedSource(files);
  if (source === undefined) throw new UserError('Name the inventory plugin or script, or its directory, with -i.');

  const shownPath = source.path || '.';
  const dynamic = await readDynamicSources(files, source, password);
  if (dynamic.size === 0)
    throw new UserError(
      `${shownPath} has no inventory plugin or script, so there is nothing to export. Name one with -i.`,
    );
  const dumps = (await findDumps(files, source)).map(({ file }) => file);
  return {
    files: source.files.filter((file) => exportedSource(file) === null && !dumps.includes(file)),
    dynamic,
    directory: chooseDirectory(checkout, configured?.config ?? findNearestConfig(files, source)),
    named: configured === undefined ? shownPath : null,
  };
}

/** The configured inventory that includes the `given` one, if any. Undefined unless there is exactly one. */
async function findConfiguredInventory(
  files: CommitFiles,
  given: InventorySource | null,
): Promise<ConfiguredInventory | undefined> {
  const matches: ConfiguredInventory[] = [];
  for (const [config, bytes] of await files.read(configPaths(files.entries))) {
    for (const source of searchRounds(files.entries, new Map([[config, bytes]])).configured) {
      if (given === null || given.files.every((file) => source.files.includes(file))) matches.push({ config, source });
    }
  }
  return matches.length === 1 ? matches[0] : undefined;
}

/** The plugin or script that has an export already. Undefined unless there is exactly one. */
function findExportedSource({ entries }: CommitFiles): InventorySource | undefined {
  const exported = [...entries.keys()]
    .flatMap((path) => exportedSource(path) ?? [])
    .flatMap((path) => inventoryAt(entries, path) ?? []);
  return exported.length === 1 ? exported[0] : undefined;
}

/** The ansible.cfg in the deepest directory that contains the inventory. */
function findNearestConfig({ entries }: CommitFiles, { path }: InventorySource): string | undefined {
  return configPaths(entries)
    .filter((config) => `${path}/`.startsWith(config.replace(/[^/]*$/, '')))
    .sort((a, b) => b.length - a.length)[0];
}

/** Ansible runs beside its ansible.cfg, or else in the current directory, or else in the repository's root. */
function chooseDirectory(checkout: Checkout, config: string | undefined): string {
  if (config !== undefined) return join(checkout.root, folderOf(config));
  return checkout.containsWorkingDirectory ? process.cwd() : checkout.root;
}

/** The text of each plugin and script, by path. A plugin's file may be encrypted with Vault. */
async function readDynamicSources(
  files: CommitFiles,
  source: InventorySource,
  password: string | null,
): Promise<ReadonlyMap<string, string>> {
  const reader = new CommitReader(await files.read(source.files), password);
  const texts = new Map(await readTexts(files, source.files));
  for (const [path, text] of texts) {
    if (!isEncrypted(text)) continue;
    const problem = reader.read(path, () => texts.set(path, reader.decryptedFile(path, text)));
    if (problem !== null) throw new UserError(problem.message);
  }
  return new Map([...texts].filter(([, text]) => isDynamic(text)));
}
