// A plan never runs an inventory plugin or script. It reads the export that `fleet-role export` left beside it:
//
//   inventory/lab.proxmox.yml                Ansible runs this.
//   inventory/.lab.proxmox.yml.export.json   fleet-role reads this in its place. Ansible skips hidden files.

import { quote } from 'shlex';
import { describeCommand } from '#core/messages/workflow-form.js';
import { withLineFeeds } from './line-endings.js';

export function exportPathOf(source: string): string {
  return source.replace(/[^/]*$/, '.$&.export.json');
}

/** The plugin or script that an export stands for; null if the path is not that of an export. */
export function exportedSource(path: string): string | null {
  const [, folder, name] = /^((?:.*\/)?)\.([^/]+)\.export\.json$/.exec(path) ?? [];
  return name === undefined ? null : folder + name;
}

export function exportCommand(source: string): string {
  return `fleet-role export -i ${quote(source)}`;
}

/** The command as a part of a sentence. */
export function quoteExportCommand(source: string): string {
  return describeCommand(['fleet-role', 'export'], `"${exportCommand(source)}"`);
}

export function isScript(text: string): boolean {
  return text.startsWith('#!');
}

/**
 * Whether a file is a script, or has the top-level key `plugin` with a word as its value. A group of that name has no
 * such value.
 */
export function isDynamic(text: string): boolean {
  const topLevelIndent = /^( *)[^\s#%-]/m.exec(text)?.[1] ?? '';
  const isJson = /^\s*\{/.test(text);
  // What precedes a top-level key.
  const start = isJson ? String.raw`^\s*\{(?:[^{}]*,)?\s*` : `(?:^|\n) {${topLevelIndent.length}}`;
  return isScript(text) || new RegExp(String.raw`${start}["']?plugin["']? *:(?: +["']?|")\w`).test(text);
}

/** FNV-1a of the sources of an export, which tells whether they were edited after it. */
export function computeExportChecksum(sources: readonly string[]): string {
  const text = sources.map((each) => withLineFeeds(each).trim()).join('\0');
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(text)) hash = Math.imul(hash ^ byte, 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, '0');
}
