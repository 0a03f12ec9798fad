// Ansible reads a directory such as `group_vars/all/` instead of the file `group_vars/all.yml`. An edit that creates the
// directory, for example to hold a Vault file, therefore unsets that file's variables. If `fleet_role_enabled` is among
// them, an apply would remove the guards although nobody has turned fleet-role off.

import type { CommitReader } from '#core/inventory/commit-reader.js';
import type { Groups } from '#core/inventory/groups.js';
import { findHiddenFiles, type HiddenFile, hostsOfTarget, variablesFiles } from '#core/inventory/variables-files.js';
import { type Problem, warnAboutFile } from '#core/messages/problem.js';
import { formatList } from '#core/text/lists.js';
import type { Cluster, Fleet } from '../fleet.js';
import { PREFIX } from '../variables.js';

/** Warns about each file that the edit hides. `base` and `head` are the paths of the variables files in each commit. */
export function withHiddenFileWarnings(fleet: Fleet, base: readonly string[], head: readonly string[]): Fleet {
  const hiddenBefore = new Set(findHiddenFiles(base).map(({ file }) => file));
  const warnings = findHiddenFiles(head)
    .filter(({ file }) => !hiddenBefore.has(file))
    .map((hidden) => warnAboutFile(hidden.file, { code: 'unread-variables', message: describeHidden(hidden, []) }));
  if (warnings.length === 0) return fleet;
  const withWarnings = (cluster: Cluster): Cluster => {
    const unreported = warnings.filter(({ file }) => !cluster.problems.some((problem) => problem.file === file));
    return { ...cluster, warnings: [...unreported, ...cluster.warnings] };
  };
  return { ...fleet, clusters: fleet.clusters.map(withWarnings) };
}

/**
 * Invalidates a cluster if a hidden file sets one of fleet-role's variables for it, and the files that are read instead
 * do not. This needs no base commit, so every later commit fails too, until the file is moved.
 * @param reader has the inventory's variables files.
 */
export function withHiddenFileProblems(cluster: Cluster, groups: Groups, reader: CommitReader): Cluster {
  const namesIn = (path: string): readonly string[] => [...reader.variablesIn(path).variables.keys()];
  const problems = findHiddenFiles(reader.paths).flatMap((hidden): readonly Problem[] => {
    const { file, target } = hidden;
    const affected = new Set(hostsOfTarget(target, groups));
    if (!cluster.hosts.some(({ name }) => affected.has(name))) return [];
    const stillSet = variablesFiles(reader.paths).get(target)?.flatMap(namesIn) ?? [];
    const lost = namesIn(file).filter((name) => controlsFleetRole(name) && !stillSet.includes(name));
    if (lost.length === 0) return [];
    const message = describeHidden(hidden, lost);
    return [{ code: 'unread-variables', message, namesFile: true, file, line: null, hosts: [] }];
  });
  if (problems.length === 0) return cluster;
  // The errors of a disabled cluster do not fail every run, so this one must not pass for disabled.
  return { ...cluster, isEnabled: null, valid: false, problems, warnings: [] };
}

/** The switch of the collection's role controller counts, because it is the default of `fleet_role_enabled`. */
function controlsFleetRole(name: string): boolean {
  return name.startsWith('fleet_role_') || name === `${PREFIX}role_controller`;
}

function describeHidden({ file, hiddenBy }: HiddenFile, lost: readonly string[]): string {
  const effect = lost.length === 0 ? '' : ` That unsets ${formatList(lost)}.`;
  const fix = hiddenBy.endsWith('/') ? 'Move the file into that directory' : 'Merge the two files';
  return `${file} is not read, by Ansible or fleet-role, because ${hiddenBy} hides it.${effect} ${fix}.`;
}
