// Reports what a run cannot know because it lacks the Vault password or the SOPS key. A pull request's job often lacks
// them on purpose, so only an encrypted role is a problem, and the rest are warnings.

import type { Inventory } from '#core/inventory/inventory.js';
import type { Problem, VariableProblem, Warning } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import { HOST_ROLE_VARIABLES, isLoginVariable, isReadVariable } from '../variables.js';
import type { DeclaredHost } from './declared-host.js';

/** The host's settings that are encrypted, directly or through a template. */
function lockedSettings({ read }: DeclaredHost): readonly VariableProblem[] {
  return read.connectionReader.locked;
}

/**
 * Warns about the encrypted variables files that could not be read, once for each cause. A SOPS file shows the names of
 * its variables, so it gets no warning in a run that needs none of them.
 */
export function encryptedFileWarnings(inventory: Inventory, hosts: readonly DeclaredHost[]): readonly Warning[] {
  const uses = hosts.flatMap((host) => inventory.lockedFilesOf(host.name).map((locked) => ({ host, locked })));
  return [...Map.groupBy(uses, ({ locked }) => locked.why)].flatMap(([why, users]): Warning | [] => {
    const files = [...new Set(users.map(({ locked }) => locked))];
    const affected = [...new Set(users.map(({ host }) => host))];
    const direct = files.flatMap(({ names }) => names ?? []).filter(isReadVariable);
    const indirect = affected.flatMap(lockedSettings).map(({ variable }) => variable);
    const needed = [...new Set([...direct, ...indirect])];
    const hidesNames = files.some(({ names }) => names === null);
    if (!hidesNames && needed.length === 0) return [];
    const paths = files.map(({ file }) => file);
    const cause = `${paths.length > 1 ? 'Each of ' : ''}${listNames(paths)} ${why}.`;
    const warn = (effect: string): Warning => ({
      code: 'encrypted-file',
      message: `${cause} ${effect}`,
      namesFile: true,
      file: paths[0] ?? null,
      line: null,
      hosts: affected.map(({ name }) => name),
    });
    if (hidesNames) return warn('Any roles, addresses or logins in it are ignored.');
    if (!needed.every(isLoginVariable)) return warn(`fleet-role needs these encrypted values: ${needed.join(', ')}.`);
    return { ...warn(`Only a run that logs in needs the key, for ${needed.join(', ')}.`), isLiveOnly: true };
  });
}

/** Warns once about connection settings that are inline Vault values. A file that was not read has its own warning. */
export function encryptedConnectionWarnings(
  inventory: Inventory,
  declared: readonly DeclaredHost[],
): readonly Warning[] {
  const problems = declared
    .filter(({ name }) => inventory.lockedFilesOf(name).length === 0)
    .flatMap((host) => lockedSettings(host));
  if (problems[0] === undefined) return [];
  const hosts = [...new Set(problems.flatMap((each) => each.hosts))];
  const isLiveOnly = problems.every(({ variable }) => isLoginVariable(variable));
  const message = `The connection settings of ${listNames(hosts)} are encrypted, so this run did not check them. A run that logs in needs the Vault password.`;
  const warning: Warning = { ...problems[0], code: 'encrypted-file', message, hosts };
  return [isLiveOnly ? { ...warning, isLiveOnly } : warning];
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
