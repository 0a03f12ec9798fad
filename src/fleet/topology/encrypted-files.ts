import type { Inventory } from '../../inventory/inventory.js';
import { listNames, type Problem, type Warning } from '../../problem.js';
import { HOST_ROLE_VARIABLES, isKnownVariable } from '../variables.js';

/** Warns about the encrypted variables files of these hosts that could not be read, once for each cause. */
export function encryptedFileWarnings(inventory: Inventory, hosts: readonly string[]): readonly Warning[] {
  const uses = hosts.flatMap((host) => inventory.lockedFilesOf(host).map((locked) => ({ host, locked })));
  return [...Map.groupBy(uses, ({ locked }) => locked.why)].map(([why, users]) => {
    const files = [...new Set(users.map(({ locked }) => locked))];
    const needed = files.some(({ names }) => names === null)
      ? undefined
      : [...new Set(files.flatMap(({ names }) => names ?? []).filter(isKnownVariable))];
    const paths = files.map(({ file }) => file);
    const effect =
      needed === undefined
        ? 'Any roles or addresses in it are ignored.'
        : needed.length === 0
          ? 'It sets no encrypted variable that fleet-role reads directly.'
          : `fleet-role needs these encrypted values: ${needed.join(', ')}.`;
    const message = `${paths.length > 1 ? 'Each of ' : ''}${listNames(paths)} ${why}. ${effect}`;
    return {
      code: 'encrypted-file',
      message,
      file: paths[0] ?? null,
      line: null,
      hosts: [...new Set(users.map(({ host }) => host))],
    };
  });
}

/** An encrypted role variable could put any host of the inventory into the cluster, in either role. */
export function encryptedRoleProblems(inventory: Inventory): readonly Problem[] {
  // Discovery itself reports k3s_control_node.
  const names = HOST_ROLE_VARIABLES.filter((name) => name !== 'k3s_control_node' && inventory.defines(name));
  return inventory.groups.namesOf('all').flatMap((host) =>
    names.flatMap((name): readonly Problem[] => {
      const resolved = inventory.resolve(host, name);
      if (resolved?.kind !== 'unresolved' || resolved.code !== 'vault-locked') return [];
      const { code, why, file, line } = resolved;
      return [{ code, message: `${name} of ${host} ${why}.`, file, line, hosts: [host] }];
    }),
  );
}
