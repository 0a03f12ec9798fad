import type { Warning } from '../../messages/problem.js';
import type { Fleet } from '../fleet.js';

const VARIABLES_FILE = /^((?:.*\/)?(?:group|host)_vars\/[^/]+)\.(?:ya?ml|json)$/;

/**
 * Ansible reads a directory such as `group_vars/all/` instead of the file `group_vars/all.yml`. An edit that creates
 * the directory, for example to hold a Vault file, therefore unsets that file's variables. `base` and `head` are the
 * paths of the inventory and variables files in each commit.
 */
export function withHiddenFileWarnings(fleet: Fleet, base: readonly string[], head: readonly string[]): Fleet {
  const directoriesIn = (paths: readonly string[]): ReadonlySet<string> =>
    new Set(paths.flatMap((path) => /^(?:.*\/)?(?:group|host)_vars\/[^/]+(?=\/)/.exec(path)?.[0] ?? []));
  const [before, now] = [directoriesIn(base), directoriesIn(head)];
  const warnings = head.flatMap((file): readonly Warning[] => {
    const directory = VARIABLES_FILE.exec(file)?.[1] ?? '';
    if (!now.has(directory) || before.has(directory)) return [];
    const message = `${file} is no longer read, by Ansible or fleet-role, because the directory ${directory} hides it. Move it into ${directory}/.`;
    return [{ code: 'unread-variables', message, namesFile: true, file, line: null, hosts: [] }];
  });
  if (warnings.length === 0) return fleet;
  return { ...fleet, clusters: fleet.clusters.map((each) => ({ ...each, warnings: [...warnings, ...each.warnings] })) };
}
