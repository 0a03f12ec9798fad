import { findDumps } from '#core/inventory/dumps.js';
import type { Inventory } from '#core/inventory/inventory.js';
import { type CommitFiles, folderOf, type InventorySource, joinPath, listDirectory } from '#core/inventory/paths.js';
import {
  filesToRead,
  hasUpperCaseExtension,
  linkedVariables,
  otherVariablesFolders,
  variablesFiles,
} from '#core/inventory/variables-files.js';
import { bareOptionValue, optionNoun } from '#core/messages/option-names.js';
import type { Warning } from '#core/messages/problem.js';
import { warnAboutFile } from '#core/messages/problem.js';
import type { Cluster } from '../fleet.js';
import { isKnownVariable, VERSION_VARIABLES } from '../variables.js';
import { exportWarnings } from './export-warnings.js';

/** Warnings about files that look like part of an inventory, but are not read. */
export async function unreadFiles(
  files: CommitFiles,
  source: InventorySource,
  playbookDir: string | null,
  inventory: Inventory,
  clusters: readonly Cluster[],
): Promise<readonly Warning[]> {
  const { entries } = files;
  const linkedSources = (source.directories ?? [])
    .flatMap((directory) => listDirectory(entries, directory))
    .filter((path) => entries.get(path)?.type !== 'file');
  const links = [...linkedSources, ...linkedVariables(entries, source, playbookDir)].map((file) =>
    warnAboutFile(file, {
      code: 'not-followed',
      message: `${file} is a symbolic link or a submodule, so it is not read. Replace it with a regular file or directory.`,
    }),
  );
  const upperCase = filesToRead(entries, [source], playbookDir)
    .filter(hasUpperCaseExtension)
    .map((file) =>
      warnAboutFile(file, {
        code: 'unread-variables',
        message: `${file} is not read, because Ansible accepts only lower-case extensions. Rename the file.`,
      }),
    );
  const dumps = await findDumps(files, source);
  const unreadFolders = playbookDir === null ? await variablesElsewhere(files, source, inventory, clusters) : [];
  // The playbook does read the variables beside a dump's plugin, and the dump's own warning says so.
  const elsewhere = unreadFolders
    .filter(({ folder }) => !dumps.some(({ origin }) => origin !== null && folderOf(origin) === folder))
    .map(({ folder, file }) => unreadFolderWarning(folder, file));
  const nodes = clusters.flatMap(({ hosts }) => hosts.map(({ name }) => name));
  const aboutExports = await exportWarnings(files, source, inventory, nodes, dumps);
  return [...links, ...upperCase, ...elsewhere, ...aboutExports];
}

/**
 * A play can load the variables of any directory, with `vars_files` or through a link, so the place of the playbooks
 * does not show whether these apply. Naming any other directory ends the warning and leaves them unread.
 */
function unreadFolderWarning(folder: string, file: string): Warning {
  const [kind = ''] = file.slice(folder.length).match(/(?:group|host)_vars/) ?? [];
  const message = `The variables in ${joinPath(folder, kind)} are not read. If your k3s playbook uses them, set the ${optionNoun()} "${bareOptionValue('playbook-dir', folder || '.')}". Otherwise set it to the directory of that playbook.`;
  return { code: 'unread-variables', message, file, line: null, hosts: [] };
}

/** For each directory that is not read, one file that would apply to a node and sets a variable that matters. */
async function variablesElsewhere(
  files: CommitFiles,
  source: InventorySource,
  { groups }: Inventory,
  clusters: readonly Cluster[],
): Promise<readonly { readonly folder: string; readonly file: string }[]> {
  const folders = otherVariablesFolders(files.entries, source);
  if (folders.length === 0) return [];
  const hosts = clusters.flatMap((cluster) => cluster.hosts.map(({ name }) => name));
  const names = new Set(['all', ...hosts.flatMap((host) => groups.chainOf(host).map(({ name }) => name))]);
  const targets = [...[...names].map((name) => `group_vars/${name}`), ...hosts.map((name) => `host_vars/${name}`)];
  const byTarget = variablesFiles(files.entries.keys());
  const filesIn = (folder: string): readonly string[] =>
    targets.flatMap((target) => byTarget.get(joinPath(folder, target)) ?? []);
  const contents = await files.read(folders.flatMap(filesIn));
  const matters = (file: string): boolean =>
    [...new TextDecoder().decode(contents.get(file)).matchAll(/^[ {]*["']?(\w+)["']?\s*:/gm)].some(
      ([, name = '']) => isKnownVariable(name) || VERSION_VARIABLES.includes(name),
    );
  // The playbooks next to an inventory are almost certainly its own, and their variables may be encrypted.
  const sibling = joinPath(folderOf(source.path), 'playbooks');
  return folders.flatMap((folder) => {
    const file = filesIn(folder).find((each) => folder === sibling || matters(each));
    return file === undefined ? [] : [{ folder, file }];
  });
}
