// Shows the edit of a file as a diff. It has no context lines, because neighbouring lines may hold the cluster token.
// Instead, each hunk names the section, group or host that it is in:
//
//   @@ line 4 @@ [server]
//   -n3
//   +n4

import { structuredPatch } from 'diff';
import type { Block } from '#core/report/block.js';
import type { FileEdit } from './checkout.js';

type Mask = (lines: readonly string[]) => readonly string[];

/** A file before or after the edit. */
interface Side {
  /** The lines as they are printed. */
  readonly shown: readonly string[];
  /** For each line, the sections that it is in. */
  readonly sections: readonly (readonly string[])[];
  /** The text that the diff is computed from. */
  readonly compared: string;
}

export function editBlocks({ path, before, after }: FileEdit, mask: Mask = (lines) => lines): readonly Block[] {
  const old = readSide(before ?? '', mask);
  const current = readSide(after, mask);
  const { hunks } = structuredPatch(path, path, old.compared, current.compared, '', '', { context: 0 });
  const lines: string[] = [];
  // The line numbers of a hunk start at 1.
  for (const { oldStart, oldLines, newStart, newLines } of hunks) {
    const sections = newLines > 0 ? current.sections[newStart - 1] : old.sections[oldStart - 1];
    if (before !== null) lines.push(`@@ line ${newStart} @@ ${sections?.at(-1) ?? ''}`.trimEnd());
    for (const line of old.shown.slice(oldStart - 1, oldStart - 1 + oldLines)) lines.push(`-${line}`);
    for (const line of current.shown.slice(newStart - 1, newStart - 1 + newLines)) lines.push(`+${line}`);
  }
  return [
    { kind: 'heading', text: `${before === null ? 'Create' : 'Edit'} ${path}` },
    { kind: 'preformatted', isDiff: true, lines },
  ];
}

function readSide(text: string, mask: Mask): Side {
  const withFinalBreak = text.replaceAll('\r\n', '\n').replace(/[^\n]$/, '$&\n');
  const lines = withFinalBreak.split('\n');
  const sections = listSections(lines);
  // When a host changes groups, the shortest diff may move the group's header past the host instead. To prevent that,
  // each line is compared together with its sections.
  const compared = lines.map((line, index) => {
    const isCommentHeaderOrBlank = /^\s*([#;[]|$)/.test(line);
    return isCommentHeaderOrBlank ? line : `${sections[index]} ${line}`;
  });
  return { shown: mask(lines), sections, compared: compared.join('\n') };
}

const INI_SECTION = /^\[[\w.:-]+\]/;
const YAML_KEY = /^ *["']?([\w.-]+)["']?:(?:\s|$)/;

/** For each line, the INI section, or the YAML groups and host, that it belongs to, from the outermost. */
function listSections(lines: readonly string[]): readonly (readonly string[])[] {
  let open: readonly { readonly name: string; readonly indent: number }[] = [];
  return lines.map((line) => {
    const indent = line.search(/\S/);
    const enclosing = open.filter((each) => each.indent < indent);
    const header = INI_SECTION.exec(line)?.[0];
    const key = YAML_KEY.exec(line)?.[1];
    if (header !== undefined) open = [{ name: header, indent: -1 }];
    else if (key !== undefined) open = [...enclosing, { name: key, indent }];
    // Any other key, such as a host range, also ends the entry above it. A comment or a list item does not.
    else if (/^\s*[^\s#-]/.test(line)) open = enclosing;
    return enclosing.map(({ name }) => name).filter((name) => name !== 'hosts' && name !== 'vars');
  });
}
