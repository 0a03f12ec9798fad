// Ansible reads files that git ignores, and a workflow cannot. techno-tim's README, for example, leaves both
// ansible.cfg and the real inventory ignored, next to a committed sample. The editing commands therefore read an
// ignored ansible.cfg to find the real inventory, and stop if that is ignored too.

import { join } from 'shlex';
import { type CommitFiles, type Entries, type InventorySource, normalizePath } from '#core/inventory/paths.js';
import { configPaths, searchRounds } from '#core/inventory/search-rounds.js';
import { filesToRead } from '#core/inventory/variables-files.js';
import { UserError } from '#core/messages/errors.js';
import type { Checkout, FileEdit } from './checkout.js';
import { plainSecretWarnings } from './unpublished.js';

/** A view of the tree in which these files are added or replaced. */
export function withEdits(files: CommitFiles, edits: readonly Pick<FileEdit, 'path' | 'after'>[]): CommitFiles {
  const edited = new Map(edits.map(({ path, after }) => [path, Buffer.from(after)]));
  const entries = new Map(files.entries);
  for (const [path, bytes] of edited) {
    // Two trees are compared by their object IDs, so this one must differ from that of any committed file.
    const entry = { type: 'file', size: bytes.length, oid: `edited ${path}` } as const;
    entries.set(path, entry);
  }
  return {
    commit: files.commit,
    entries,
    async read(paths) {
      const unedited = await files.read(paths.filter((path) => !edited.has(path)));
      return new Map([...unedited, ...[...edited].filter(([path]) => paths.includes(path))]);
    },
  };
}

function entriesOf(paths: readonly string[]): Entries {
  return new Map(paths.map((path) => [path, { type: 'file', size: 0 }]));
}

/** The ignored variables files that apply to an inventory. */
export function ignoredVariables(
  { entries }: CommitFiles,
  source: InventorySource,
  playbookDir: string | null,
  ignored: readonly string[],
): readonly string[] {
  const applying = filesToRead(new Map([...entriesOf(ignored), ...entries]), [source], playbookDir);
  const isHiddenOrBackup = (path: string): boolean => /\/\.[^/]*$|~$/.test(path);
  return ignored.filter((path) => applying.includes(path) && !entries.has(path) && !isHiddenOrBackup(path));
}

/**
 * Returns the tree with every ansible.cfg, and the ignored files that Ansible may read: its configuration, and variables.
 * @throws UserError if the inventory that is named, or else configured, is on disk but ignored.
 */
export async function readIgnoredFiles(
  checkout: Checkout,
  visible: CommitFiles,
  named: string | null,
): Promise<{ readonly files: CommitFiles; readonly ignored: readonly string[] }> {
  const patterns = ['**/ansible.cfg', '**/group_vars/**', '**/host_vars/**'].map((each) => `:(glob)${each}`);
  const ignored = checkout.listPaths('ls-files', '--others', '--ignored', '--exclude-standard', '--', ...patterns);
  const configs = configPaths(entriesOf(ignored)).map((path) => ({ path, after: checkout.read(path) ?? '' }));
  const files = withEdits(visible, configs);
  const path = await findIgnoredInventory(checkout, files, named);
  if (path === undefined) return { files, ignored };
  const source = { path, files: [checkout.stat(path)?.isDirectory() ? `${path}/hosts` : path] };
  const paths = [path, ...ignoredVariables(files, source, null, ignored)];
  const withoutSecrets = paths.filter((each) => plainSecretWarnings(checkout, [each]).length === 0);
  const lines = [
    `Your inventory is ${path}, but git ignores it, and fleet-role applies only commits. Nothing was written.`,
    `If it must stay out of this repository, keep it with its group_vars and host_vars in a private or local git repository, and run ${checkout.command} there.`,
    ...plainSecretWarnings(checkout, paths),
  ];
  if (withoutSecrets.includes(path)) {
    const what = withoutSecrets.length < paths.length ? 'the files without a secret' : 'it';
    lines.push(`Otherwise add ${what}, and run ${checkout.command} again:`);
    lines.push(`  ${join(['git', '-C', checkout.root, 'add', '--force', '--', ...withoutSecrets])}`);
  } else {
    lines.push(`Then run ${checkout.command} again.`);
  }
  throw new UserError(lines.join('\n'));
}

async function findIgnoredInventory(
  checkout: Checkout,
  files: CommitFiles,
  named: string | null,
): Promise<string | undefined> {
  // `missing` are the inventories that an ansible.cfg names, but that git does not show.
  const { configured, missing } = searchRounds(files.entries, await files.read(configPaths(files.entries)));
  if (named === null && configured.length > 0) return undefined;
  const candidates = named === null ? missing : [named];
  const isTracked = (path: string): boolean =>
    [...files.entries.keys()].some((each) => `${each}/`.startsWith(`${path}/`));
  return candidates
    .flatMap((each) => normalizePath(each) || [])
    .find((each) => !isTracked(each) && checkout.stat(each) !== undefined && checkout.isIgnored(each));
}
