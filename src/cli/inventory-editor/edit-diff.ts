import { structuredPatch } from 'diff';
import type { Block } from '../../report/block.js';
import type { FileEdit } from './checkout.js';

/** A diff without context, because neighbouring lines may hold the cluster token. `mask` hides parts of a file's lines. */
export function editBlocks(
  { path, before, after }: FileEdit,
  mask = (lines: readonly string[]): readonly string[] => lines,
): readonly Block[] {
  const terminated = (text: string): string => text.replaceAll('\r\n', '\n').replace(/[^\n]$/, '$&\n');
  const read = (text: string | null): Side => sideOf(terminated(text ?? '').split('\n'), mask);
  const [old, current] = [read(before), read(after)];
  const { hunks } = structuredPatch(path, path, old.compared, current.compared, '', '', { context: 0 });
  const ownerOf = ({ owners }: Side, line: number): string => owners[line - 1]?.at(-1) ?? '';
  const lines = hunks.flatMap(({ oldStart, oldLines, newStart, newLines }) => [
    ...(before === null
      ? []
      : [`@@ line ${newStart} @@ ${newLines > 0 ? ownerOf(current, newStart) : ownerOf(old, oldStart)}`.trimEnd()]),
    ...old.shown.slice(oldStart - 1, oldStart - 1 + oldLines).map((line) => `-${line}`),
    ...current.shown.slice(newStart - 1, newStart - 1 + newLines).map((line) => `+${line}`),
  ]);
  return [
    { kind: 'heading', text: `${before === null ? 'Create' : 'Edit'} ${path}` },
    { kind: 'preformatted', isDiff: true, lines },
  ];
}

interface Side {
  readonly shown: readonly string[];
  readonly owners: readonly (readonly string[])[];
  readonly compared: string;
}

/** Lines are equal only under the same owners. Otherwise the shortest diff may move a group's header past a host. */
function sideOf(lines: readonly string[], mask: (lines: readonly string[]) => readonly string[]): Side {
  const owners = ownersOf(lines);
  const compared = lines.map((line, index) => (/^\s*([#;[]|$)/.test(line) ? line : `${owners[index]} ${line}`));
  return { shown: mask(lines), owners, compared: compared.join('\n') };
}

/** For each line, the INI section, or the YAML groups and host, that it belongs to, from the outermost. */
function ownersOf(lines: readonly string[]): readonly (readonly string[])[] {
  let open: readonly { readonly name: string; readonly depth: number }[] = [];
  return lines.map((line) => {
    const depth = line.search(/\S/);
    const above = open.filter((each) => each.depth < depth);
    const [, section, key] = /^(\[[\w.:-]+\])|^ *["']?([\w.-]+)["']?:(?:\s|$)/.exec(line) ?? [];
    if (section !== undefined) open = [{ name: section, depth: -1 }];
    else if (key !== undefined) open = [...above, { name: key, depth }];
    // Any other key, such as a host range, also ends the entry above it. A comment or a list item does not.
    else if (/^\s*[^\s#-]/.test(line)) open = above;
    return above.map(({ name }) => name).filter((name) => name !== 'hosts' && name !== 'vars');
  });
}
