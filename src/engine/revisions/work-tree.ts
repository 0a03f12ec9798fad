import type { CommitFiles, Repository } from '#adapters/git/repository.js';
import { inventoryAt, joinPath, normalizePath } from '#core/inventory/paths.js';
import type { Settings } from '#core/settings/settings.js';

export interface WorkTree {
  readonly files: CommitFiles;
  /** The path in the `inventory` input, if git ignores it. */
  readonly ignoredInventory: string | null;
}

/**
 * Lists the working tree. Ignored variables files are included only with an ignored inventory, because the plan of a
 * tracked inventory must match what an apply reads from the commit.
 */
export async function readWorkTree(
  repository: Repository,
  { inventory, playbookDir }: Pick<Settings, 'inventory' | 'playbookDir'>,
): Promise<WorkTree> {
  const visible = { files: await repository.workTree(), ignoredInventory: null };
  const path = normalizePath(inventory ?? '');
  if (!path || inventoryAt(visible.files.entries, path) !== null) return visible;

  // Git ignores the inventory, or it does not exist. Look again, with each directory that may hold its variables.
  const parents = path.split('/').map((_, depth, names) => names.slice(0, depth).join('/'));
  const directories = [
    ...parents.flatMap((parent) => [parent, joinPath(parent, 'playbooks')]),
    normalizePath(playbookDir ?? '') ?? '',
  ];
  const variables = directories.flatMap((each) => [joinPath(each, 'group_vars'), joinPath(each, 'host_vars')]);
  const files = await repository.workTree([path, ...variables]);
  return inventoryAt(files.entries, path) === null ? visible : { files, ignoredInventory: path };
}

/** Drops the changed paths that differ only in line endings, which git may convert on checkout. */
export async function withoutLineEndingChanges(
  changed: readonly string[],
  commit: CommitFiles,
  workTree: CommitFiles,
): Promise<readonly string[]> {
  const [before, after] = [await commit.read(changed), await workTree.read(changed)];
  const textOf = (content: Uint8Array | undefined): string | undefined =>
    content && Buffer.from(content).toString('latin1').replaceAll('\r\n', '\n');
  return changed.filter((path) => !before.has(path) || textOf(before.get(path)) !== textOf(after.get(path)));
}
