// Ansible reads a directory such as `group_vars/all/` instead of the file `group_vars/all.yml`. An edit that creates the
// directory, for example to hold a Vault file, therefore unsets that file's variables.

import { findHiddenFiles, type HiddenFile } from '#core/inventory/variables-files.js';
import { warnAboutFile } from '#core/messages/problem.js';
import type { Fleet } from '../fleet.js';

/** Warns about each file that the edit hides. `base` and `head` are the paths of the variables files in each commit. */
export function withHiddenFileWarnings(fleet: Fleet, base: readonly string[], head: readonly string[]): Fleet {
  const hiddenBefore = new Set(findHiddenFiles(base).map(({ file }) => file));
  const warnings = findHiddenFiles(head)
    .filter(({ file }) => !hiddenBefore.has(file))
    .map((hidden) => warnAboutFile(hidden.file, { code: 'unread-variables', message: describeHidden(hidden) }));
  if (warnings.length === 0) return fleet;
  const clusters = fleet.clusters.map((each) => ({ ...each, warnings: [...warnings, ...each.warnings] }));
  return { ...fleet, clusters };
}

function describeHidden({ file, hiddenBy }: HiddenFile): string {
  const fix = hiddenBy.endsWith('/') ? 'Move the file into that directory' : 'Merge the two files';
  return `${file} is not read, by Ansible or fleet-role, because ${hiddenBy} hides it. ${fix}.`;
}
