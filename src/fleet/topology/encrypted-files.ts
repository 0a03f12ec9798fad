import type { Inventory } from '../../inventory/inventory.js';
import { listNames, type Problem, type Warning } from '../../problem.js';
import { CONNECTION_VARIABLES, HOST_ROLE_VARIABLES, isReadVariable, PASSWORD_VARIABLES } from '../variables.js';
import type { DeclaredHost } from './declared-host.js';

/** An offline plan is the same without these. */
const LOGIN_VARIABLES: ReadonlySet<string> = new Set(
  [...CONNECTION_VARIABLES, ...PASSWORD_VARIABLES].filter((name) => !name.endsWith('_host')),
);

/** Warns about the encrypted variables files of these hosts that could not be read, once for each cause. */
export function encryptedFileWarnings(inventory: Inventory, hosts: readonly string[]): readonly Warning[] {
  const uses = hosts.flatMap((host) => inventory.lockedFilesOf(host).map((locked) => ({ host, locked })));
  return [...Map.groupBy(uses, ({ locked }) => locked.why)].map(([why, users]) => {
    const files = [...new Set(users.map(({ locked }) => locked))];
    const needed = files.some(({ names }) => names === null)
      ? undefined
      : [...new Set(files.flatMap(({ names }) => names ?? []).filter(isReadVariable))];
    const paths = files.map(({ file }) => file);
    const effect =
      needed === undefined
        ? 'Any roles, addresses or logins in it are ignored.'
        : needed.length === 0
          ? 'It sets no encrypted variable that fleet-role reads directly.'
          : `fleet-role needs these encrypted values: ${needed.join(', ')}.`;
    const subject = `${paths.length > 1 ? 'Each of ' : ''}${listNames(paths)}`;
    const message =
      needed?.length && needed.every((name) => LOGIN_VARIABLES.has(name))
        ? `${subject} is encrypted with SOPS, so this run did not check ${needed.join(', ')}. Only a run that logs in needs the key.`
        : `${subject} ${why}. ${effect}`;
    return {
      code: 'encrypted-file',
      message,
      namesFile: true,
      file: paths[0] ?? null,
      line: null,
      hosts: [...new Set(users.map(({ host }) => host))],
    };
  });
}

/** Warns once about connection settings that are inline Vault values. A file that was not read has its own warning. */
export function encryptedConnectionWarnings(
  inventory: Inventory,
  declared: readonly DeclaredHost[],
): readonly Warning[] {
  const problems = declared.flatMap(
    ({
      name,
      read: {
        connectionReader: { locked },
      },
    }) => (locked.length === 0 || inventory.lockedFilesOf(name).length > 0 ? [] : locked.slice(0, 1)),
  );
  if (problems[0] === undefined) return [];
  const hosts = problems.flatMap((each) => each.hosts);
  const message = `The connection settings of ${listNames(hosts)} are encrypted, so this run did not check them. A run that logs in needs the Vault password.`;
  return [{ ...problems[0], code: 'encrypted-file', message, hosts }];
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
