import { configPaths, folderOf, joinPath, normalizePath } from '../../inventory/paths.js';
import type { Project } from '../inventory-editor/project.js';
import { DEFAULT_NAMES } from './names.js';

/** Every path that can affect a plan, including variables directories that do not exist yet. */
export function triggerPaths(
  { source, inputs, files }: Project,
  workflow: string = DEFAULT_NAMES.path,
): readonly string[] {
  const own = source.files.map(folderOf);
  const parents = own.flatMap((folder) =>
    folder === '' ? [] : folder.split('/').map((_, depth, names) => names.slice(0, depth).join('/')),
  );
  const playbooks =
    inputs.playbookDir == null
      ? parents.flatMap((parent) => [parent, joinPath(parent, 'playbooks')])
      : [normalizePath(inputs.playbookDir) ?? ''];
  const variables = [...own, ...playbooks].flatMap((folder) =>
    ['group_vars', 'host_vars'].map((name) => joinPath(folder, name)),
  );
  const isMerged = inputs.inventory === null;
  const isDirectory = !isMerged && !source.files.includes(source.path);
  const named = isDirectory ? [] : [...source.files, ...(isMerged ? configPaths(files.entries) : [])];
  const directories = isDirectory ? [source.path] : isMerged ? own.filter((folder) => folder !== '') : [];
  return [
    ...new Set([
      ...named.map(literal),
      ...[...directories, ...variables].map((path) => joinPath(literal(path), '**')),
      workflow,
    ]),
  ];
}

/** Escapes the characters that are special in GitHub's filter patterns. */
export function literal(text: string): string {
  return text.replace(/[*?+[\\]|^!/g, '\\$&');
}
