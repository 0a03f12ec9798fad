// Describes the files of a commit and those of a working tree in one form, so that the two can be compared.

import { createHash } from 'node:crypto';
import { existsSync, lstatSync, readFileSync, readlinkSync, realpathSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';

export interface FileEntry {
  /** Neither a symbolic link nor a submodule (`module`) is followed. */
  readonly type: 'file' | 'link' | 'module';
  /** The git object ID. Equal IDs mean equal content. */
  readonly oid: string;
  /** Bytes. */
  readonly size: number;
}

/** Splits on line feeds only, because paths may contain other line separators. */
export function linesOf(output: Buffer): string[] {
  return output.toString().split('\n').slice(0, -1);
}

/** Parses `git ls-tree -r -l` lines: `MODE TYPE ID SIZE\tPATH`. A submodule's size is `-`. */
export function parseTree(listing: Buffer): Map<string, FileEntry> {
  const entries = new Map<string, FileEntry>();
  for (const line of linesOf(listing)) {
    const tab = line.indexOf('\t');
    const [mode, , oid = '', size] = line.slice(0, tab).split(/ +/);
    entries.set(line.slice(tab + 1), { type: typeOfMode(mode), oid, size: Number(size) || 0 });
  }
  return entries;
}

function typeOfMode(mode: string | undefined): FileEntry['type'] {
  if (mode === '120000') return 'link';
  if (mode === '160000') return 'module';
  return 'file';
}

/** Returns null if the path does not exist or one of its parent directories is a symbolic link. */
export function readWorkTreeEntry(path: string): FileEntry | null {
  // A directory may have been replaced by a file since the last commit, or the reverse.
  if (!existsSync(dirname(path)) || realpathSync(dirname(path)) !== dirname(path)) return null;
  const found = statSync(dirname(path)).isDirectory() ? lstatSync(path, { throwIfNoEntry: false }) : undefined;
  if (found === undefined) return null;
  if (found.isDirectory()) return existsSync(join(path, '.git')) ? { type: 'module', oid: '', size: 0 } : null;
  // Reading a named pipe would block.
  if (!found.isFile() && !found.isSymbolicLink()) return null;
  return {
    type: found.isSymbolicLink() ? 'link' : 'file',
    size: found.size,
    // Computed lazily because a repository may contain gigabytes of unrelated files.
    get oid() {
      const content = found.isSymbolicLink() ? readlinkSync(path, 'buffer') : readFileSync(path);
      return createHash('sha1').update(`blob ${content.length}\0`).update(content).digest('hex');
    },
  };
}
