import { folderOf, joinPath, normalizePath } from '#core/inventory/paths.js';
import { configPaths } from '#core/inventory/search-rounds.js';
import { inventoryFolders } from '#core/inventory/variables-files.js';
import type { Project } from '#workstation/inventory-editor/project.js';

/** The workflow's `on.push.paths`: filter patterns for every path that can affect a plan. */
export function triggerPaths(project: Project, workflow: string): readonly string[] {
  const { files, directories } = listInventoryPaths(project);
  const directoryPatterns = [...directories, ...listVariablesDirectories(project)].map((path) =>
    joinPath(escapePattern(path), '**'),
  );
  return [...new Set([...files.map(escapePattern), ...directoryPatterns, workflow])];
}

function listInventoryPaths({ source, inputs, files }: Project): Record<'files' | 'directories', readonly string[]> {
  // An ansible.cfg merges several sources, any of which may be a directory that gains a file.
  if (inputs.inventory === null) {
    const directories = source.files.map(folderOf).filter((folder) => folder !== '');
    return { files: [...source.files, ...configPaths(files.entries)], directories };
  }
  const isDirectory = !source.files.includes(source.path);
  return isDirectory ? { files: [], directories: [source.path] } : { files: source.files, directories: [] };
}

/** group_vars and host_vars beside the inventory and beside the playbook, including those that do not exist yet. */
function listVariablesDirectories({ source, inputs }: Project): readonly string[] {
  const own = inventoryFolders(source);
  // Unless its directory is given, the playbook may be in any folder above the inventory, or in `playbooks` there.
  const playbookFolders =
    inputs.playbookDir == null
      ? own.flatMap(listAncestors).flatMap((folder) => [folder, joinPath(folder, 'playbooks')])
      : [normalizePath(inputs.playbookDir) ?? ''];
  return [...own, ...playbookFolders].flatMap((folder) => [
    joinPath(folder, 'group_vars'),
    joinPath(folder, 'host_vars'),
  ]);
}

/** For `a/b`, the root (which is the empty path) and `a`. */
function listAncestors(folder: string): readonly string[] {
  if (folder === '') return [];
  const names = folder.split('/');
  return names.map((_, depth) => names.slice(0, depth).join('/'));
}

/** Escapes the characters that are special in GitHub's filter patterns. */
export function escapePattern(text: string): string {
  return text.replace(/[*?+[\\]|^!/g, '\\$&');
}
