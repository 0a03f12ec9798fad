// Refuses an edit in which a variable or a host may just have moved to a file that Ansible reads, and this run cannot.
//
// For example, `host_vars/mini4.yml` makes mini4 a server, and becomes the encrypted `host_vars/mini4/vault.yml`.
// Without the password, mini4 looks like an agent, and an apply would demote it.

import { type CommitFiles, inventoryAt } from '#core/inventory/paths.js';
import { variablesFolderOf } from '#core/inventory/variables-files.js';
import { adviseOnVaultPassword, bareOptionValue, option, optionNoun } from '#core/messages/option-names.js';
import type { Problem } from '#core/messages/problem.js';
import type { Cluster, Fleet } from '../fleet.js';
import { readInventory } from '../inventory-search/candidates.js';
import type { FindInputs, ReadFleet } from '../read-fleet.js';
import { ENABLED } from '../variables.js';
import { findBaseCluster } from './continuity.js';
import { findSuspect, type Search, type Side, type Suspect } from './suspects.js';
import { differsForApply, listVanished } from './vanished.js';

export interface EditedCommits {
  readonly base: ReadFleet & { readonly files: CommitFiles };
  readonly head: ReadFleet & { readonly files: CommitFiles };
  readonly inputs: FindInputs;
  readonly isEdited: (path: string) => boolean;
}

export async function withUnreadFileProblems(
  fleet: Fleet,
  { base, head, inputs, isEdited }: EditedCommits,
): Promise<Fleet> {
  // If all servers have vanished, discovery has found no inventory in the head.
  const path = head.fleet.inventory ?? base.fleet.inventory;
  const source = head.inventory === null && path !== null ? inventoryAt(head.files.entries, path) : null;
  const inventory = source === null ? head.inventory : await readInventory(head.files, inputs, source);
  if (base.inventory === null || inventory === null) return fleet;
  const sides = { from: { ...base, inventory: base.inventory }, to: { ...head, inventory }, inputs, isEdited };

  const check = async (after: Cluster): Promise<Cluster> => {
    const before = findBaseCluster(after, fleet, base.fleet) ?? (after.readable ? undefined : base.fleet.clusters[0]);
    // What vanishes with a broken file has a known cause.
    const hasBrokenFile = after.problems.some(({ namesFile, code }) => namesFile && code !== 'no-cluster');
    if (before === undefined || hasBrokenFile) return after;
    const suspect = await examineEdit(before, after, sides);
    if (suspect === undefined) return after;
    // The errors of a disabled cluster do not fail every run, so this one must not pass for disabled.
    const isEnabled = before.isEnabled && !after.isEnabled ? null : after.isEnabled;
    // A new directory for a Vault file may hide the file that had the variable.
    const warnings = after.warnings.filter(
      ({ code, file }) => code === 'unread-variables' && file === suspect.item.file && file !== suspect.file,
    );
    return { ...after, isEnabled, valid: false, problems: [describeSuspect(suspect, sides.to, inputs)], warnings };
  };
  return { ...fleet, clusters: await Promise.all(fleet.clusters.map(check)) };
}

/**
 * The opposite edit takes a variable or a host out of such a file, as when an owner follows the advice and replaces a
 * link. The head is then known, but not what it changes. Returns that file of the base, if there is one.
 */
export async function findUnreadFileOfBase(
  after: Cluster,
  { base, head, inputs, isEdited }: EditedCommits,
): Promise<string | undefined> {
  const before = findBaseCluster(after, head.fleet, base.fleet);
  if (before === null || !after.valid || base.inventory === null || head.inventory === null) return undefined;
  const sides = {
    from: { ...head, inventory: head.inventory },
    to: { ...base, inventory: base.inventory },
    inputs,
    isEdited,
  };
  const { file, kind } = (await examineEdit(after, before, sides)) ?? {};
  // An edit that sets a role often changes a secret too.
  const staysEncrypted =
    kind === 'locked' ? head.inventory.locked.has(file ?? '') : kind === 'opaque' && head.files.entries.has(file ?? '');
  return file !== undefined && isEdited(file) && !staysEncrypted ? file : undefined;
}

async function examineEdit(from: Cluster, to: Cluster, sides: Omit<Search, 'vanished'>): Promise<Suspect | undefined> {
  const vanished = listVanished(from, sides.from.inventory, sides.to.inventory).filter(
    ({ host, name }) => !sides.inputs.unknownAddresses?.get(host)?.includes(name),
  );
  return vanished.length > 0 && differsForApply(from, to) ? findSuspect({ ...sides, vanished }) : undefined;
}

function describeSuspect(suspect: Suspect, head: Side, inputs: FindInputs): Problem {
  const { file, item, kind } = suspect;
  const isHost = item.kind === 'group';
  const gone = isHost
    ? `${item.host} is gone from the group ${item.name}`
    : `${item.name} is no longer set for ${item.host}`;
  let wayOut = kind === 'text' ? 'delete it there too' : 'do that in a later commit, once the rest is applied';
  if (item.name === ENABLED) wayOut = 'set it to false instead';
  const message = `${gone}, but may just have moved to ${file}, ${explain(suspect, head, inputs)} If you mean to delete it, ${wayOut}.`;
  const unread = isHost ? 'unread-inventory' : 'unread-variables';
  const place = { file: kind === 'absent' ? null : file, line: null };
  return { code: kind === 'locked' ? 'vault-locked' : unread, message, namesFile: true, ...place, hosts: [item.host] };
}

/** Why the file is not read, and how to have it read. */
function explain({ file, item, kind }: Suspect, { inventory }: Side, inputs: FindInputs): string {
  if (kind === 'locked') return `which is encrypted. ${adviseOnVaultPassword()}, or keep the variable unencrypted.`;
  if (kind === 'link') return 'which is a symbolic link or a submodule. Replace it with a regular file or directory.';
  if (kind === 'absent') return 'which ansible.cfg names and this commit lacks. Commit that file in this repository.';
  const unread = 'which fleet-role does not read.';
  const folder = variablesFolderOf(file);
  if (folder !== null)
    return `${unread} If your playbook uses that file, set the ${optionNoun()} "${bareOptionValue('playbook-dir', folder || '.')}".`;
  if (item.kind === 'variable')
    return `${unread} Move the variable into the inventory, or into its group_vars or host_vars.`;
  if (/\.(?:toml|cfg|txt)$/.test(file)) return `${unread} Move the host into ${inventory.paths[0]}.`;
  if (inputs.inventory === null) return `${unread} List all of the inventory's files under inventory in ansible.cfg.`;
  return `${unread} Set the ${option('inventory')} to a directory that has all of the inventory's files.`;
}
