// A host that changes groups gains and loses the variables files of those groups. A file that was not read may set the
// host's login, so the read-back cannot show that the host is still reachable.

import { ENDPOINT_VARIABLES } from '#core/fleet/variables.js';
import type { LockedFile } from '#core/inventory/commit-reader.js';
import type { Inventory } from '#core/inventory/inventory.js';
import { UserError } from '#core/messages/errors.js';
import { locationOf } from '#core/messages/problem.js';
import { formatList } from '#core/text/lists.js';
import type { Draft } from '#workstation/inventory-editor/draft.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import type { Move } from './request.js';
import { groupOfFile, groupsOf } from './role-groups.js';

/** @throws UserError if a moved host would gain or lose a file that could not be decrypted. */
export function requireDecrypted({ before, after }: Draft, moved: readonly string[]): void {
  const onlyIn = (one: Inventory, other: Inventory, host: string): readonly LockedFile[] =>
    one.lockedFilesOf(host).filter(({ file }) => !other.lockedFilesOf(host).some((each) => each.file === file));
  const locked = moved.flatMap((host) => [
    ...onlyIn(before.inventory, after.inventory, host),
    ...onlyIn(after.inventory, before.inventory, host),
  ]);
  if (locked[0] === undefined) return;
  const files = formatList([...new Set(locked.map(({ file }) => file))]);
  const cause = `Nothing was written. This move changes which hosts get the variables in ${files}, which may include a login.`;
  // Only a SOPS file has readable variable names. A Vault password would not help with it, so its own reason is shown.
  const sops = locked.find(({ names }) => names !== null);
  if (sops !== undefined) throw new UserError(`${cause} ${sops.file} ${sops.why}.`);
  throw new MissingVaultPassword(cause);
}

/** @throws UserError if the join address, which may be that of the old server, is encrypted and could not be read. */
export function requireJoinAddress({ inventory, inputs }: Project, { from, first }: Move): void {
  for (const name of ENDPOINT_VARIABLES) {
    const variable = inventory.resolve(first, name);
    if (variable?.kind !== 'unresolved' || variable.code !== 'vault-locked') continue;
    const cause = `Nothing was written. ${name} (${locationOf(variable)}) may name ${from}, but it`;
    const lacksPassword = inputs.vaultPassword === null && inventory.inlineVaultOf(first, name) !== null;
    throw lacksPassword
      ? new MissingVaultPassword(`${cause} is encrypted.`)
      : new UserError(`${cause} ${variable.why}.`);
  }
}

/** The operator has to repeat the command with the Vault password. */
export class MissingVaultPassword extends UserError {}

/** The variables files that git ignores, and that apply to a host only before the edit, or only after it. */
export function changedIgnoredFiles({ before, after }: Draft, host: string): readonly string[] {
  const [earlier, later] = [groupsOf(before.inventory, host), groupsOf(after.inventory, host)];
  return before.ignored.filter((file) => {
    const group = groupOfFile(file) ?? '';
    return earlier.includes(group) !== later.includes(group);
  });
}
