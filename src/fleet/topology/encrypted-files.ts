import type { Inventory } from '../../inventory/inventory.js';
import type { Problem, Warning } from '../../problem.js';
import { HOST_ROLE_VARIABLES, isKnownVariable } from '../variables.js';

/** One warning for each encrypted variables file that applies to these hosts and could not be read. */
export function encryptedFileWarnings(inventory: Inventory, hosts: readonly string[]): readonly Warning[] {
  const uses = hosts.flatMap((host) => inventory.lockedFilesOf(host).map((locked) => ({ host, locked })));
  return [...Map.groupBy(uses, ({ locked }) => locked)].map(([{ file, why, names }, users]) => {
    const needed = names?.filter(isKnownVariable);
    const effect =
      needed === undefined
        ? 'Any roles or addresses in it are ignored.'
        : needed.length === 0
          ? 'It sets no encrypted variable that fleet-role reads directly.'
          : `fleet-role needs these encrypted values: ${needed.join(', ')}.`;
    const message = `${file} ${why}. ${effect}`;
    return { code: 'encrypted-file', message, file, line: null, hosts: users.map(({ host }) => host) };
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
