// Refuses an edit in which a variable or a host may only have moved to a file that Ansible reads, and this run cannot.
//
// For example, `host_vars/mini4.yml` makes mini4 a server, and becomes the encrypted `host_vars/mini4/vault.yml`.
// Without the password, mini4 looks like an agent, and an apply would demote it.
//
// A readable file is searched for what has vanished. The content of a link or of an encrypted file is unknown, so it
// counts if the edit brings or changes it.

import { CommitReader, isEncrypted } from '#core/inventory/commit-reader.js';
import { isDynamic } from '#core/inventory/exports.js';
import { Inventory } from '#core/inventory/inventory.js';
import {
  type CommitFiles,
  folderOf,
  hasInventoryName,
  inventoryAt,
  isExample,
  isSmallFile,
  NOT_SEARCHED,
} from '#core/inventory/paths.js';
import { appliesTo, variablesFolderOf } from '#core/inventory/variables-files.js';
import { bareOptionValue, option, optionNoun } from '#core/messages/option-names.js';
import type { Problem } from '#core/messages/problem.js';
import type { Cluster, Fleet } from '../fleet.js';
import { readInventory } from '../inventory-search/candidates.js';
import { listInventories } from '../inventory-search/search.js';
import type { FindInputs, ReadFleet } from '../read-fleet.js';
import { findBaseCluster } from './continuity.js';
import { changesHosts, listVanished, type Vanished } from './vanished.js';

interface Commits {
  readonly base: ReadFleet & { readonly files: CommitFiles };
  readonly head: ReadFleet & { readonly files: CommitFiles };
  readonly inputs: FindInputs;
  readonly isEdited: (path: string) => boolean;
}

interface Search extends Commits {
  readonly baseInventory: Inventory;
  readonly inventory: Inventory;
  readonly vanished: readonly Vanished[];
  /** The edit adds or changes this file, or makes discovery leave its directory out. */
  readonly isBrought: (path: string) => boolean;
}

/** A file to which `item` may have moved. */
interface Suspect {
  readonly file: string;
  readonly item: Vanished;
  readonly kind: 'locked' | 'link' | 'opaque' | 'text';
}

/** Documents and editors' backups have other extensions. */
const MAY_BE_READ = /(?:^|\/)[^/.~]+$|\.(?:ya?ml|json|ini|toml|cfg|txt|vault|py|sh)$/i;

export async function withUnreadFileProblems(fleet: Fleet, commits: Commits): Promise<Fleet> {
  const { base, head, inputs } = commits;
  // If all servers have vanished, discovery has found no inventory in the head.
  const path = head.fleet.inventory ?? base.fleet.inventory;
  const source = head.inventory === null && path !== null ? inventoryAt(head.files.entries, path) : null;
  const inventory = source === null ? head.inventory : await readInventory(head.files, inputs, source);
  const { inventory: baseInventory } = base;
  if (baseInventory === null || inventory === null) return fleet;

  const isBrought = (path: string): boolean =>
    commits.isEdited(path) || (variablesFolderOf(path) !== null && isPartOf(baseInventory, path));
  const check = async (after: Cluster): Promise<Cluster> => {
    const before = findBaseCluster(after, fleet, base.fleet) ?? (after.readable ? undefined : base.fleet.clusters[0]);
    // What vanishes with a broken file has a known cause.
    const hasBrokenFile = after.problems.some(({ namesFile, code }) => namesFile && code !== 'no-cluster');
    if (before === undefined || hasBrokenFile) return after;
    const vanished = listVanished(before, baseInventory, inventory);
    if (vanished.length === 0 || !changesHosts(before, after)) return after;
    const search = { ...commits, baseInventory, inventory, vanished, isBrought };
    const suspect = findLockedFile(search) ?? (await findUnreadFile(search));
    if (suspect === undefined) return after;
    // The errors of a disabled cluster do not fail every run, so this one must not pass for disabled.
    const isEnabled = before.isEnabled && !after.isEnabled ? null : after.isEnabled;
    // A new directory for a Vault file may hide the file that had the variable.
    const warnings = after.warnings.filter(
      ({ code, file }) => code === 'unread-variables' && file === suspect.item.file && file !== suspect.file,
    );
    return { ...after, isEnabled, valid: false, problems: [describeSuspect(suspect, inputs)], warnings };
  };
  return { ...fleet, clusters: await Promise.all(fleet.clusters.map(check)) };
}

/** A SOPS file is no suspect, because it shows the names of its variables. */
function findLockedFile({ vanished, baseInventory, inventory }: Search): Suspect | undefined {
  for (const item of vanished.filter(({ kind }) => kind === 'variable')) {
    const unchanged = baseInventory.lockedFilesOf(item.host).map(({ text }) => text);
    const locked = inventory.lockedFilesOf(item.host).find(({ names, text }) => !names && !unchanged.includes(text));
    if (locked !== undefined) return { file: locked.file, item, kind: 'locked' };
  }
  return undefined;
}

async function findUnreadFile(search: Search): Promise<Suspect | undefined> {
  const { head, inputs, inventory, vanished, isBrought } = search;
  const { entries } = head.files;
  const isSample = (path: string): boolean => isExample(folderOf(path)) && !inventory.paths.some(isExample);
  const unread = [...entries.keys()].filter((path) => !isPartOf(inventory, path) && !isSample(path));
  // An owner may copy the lines in one commit, and delete them in the next. `playbook-dir` rules other variables out.
  const mayBeCopy = (path: string): boolean =>
    variablesFolderOf(path) === null
      ? hasInventoryName(path) && !isExample(path)
      : inputs.playbookDir == null && isOwnFile(path);
  const texts = unread.filter(
    (path) => (isBrought(path) || mayBeCopy(path)) && MAY_BE_READ.test(path) && isSmallFile(entries, path),
  );
  const contents = await head.files.read([...inventory.paths, ...texts]);

  const links = unread.filter((path) => entries.get(path)?.type !== 'file' && isBrought(path) && isOwnFile(path));
  const suspects = [
    ...links.flatMap((file): Suspect | [] => {
      const item = vanished.find(({ kind }) => kind === 'variable' || !/(?:group|host)_vars/.test(file));
      return item === undefined ? [] : { file, item, kind: 'link' };
    }),
    ...texts.flatMap((file) => examine(file, contents, search) ?? []),
  ];
  if (suspects.length === 0) return undefined;
  const others = await listOtherInventories(search);
  const isOfOtherCluster = (file: string): boolean =>
    !isPartOf(search.baseInventory, file) && others.some((other) => isPartOf(other, file));
  return suspects.find(({ file }) => !isOfOtherCluster(file));
}

/** The inventory of another cluster has the same variables, and may take a host over. */
async function listOtherInventories({ base, baseInventory, inputs }: Search): Promise<readonly Inventory[]> {
  const all = await listInventories(base.files, { ...inputs, clusterGroups: [] });
  return all
    .map(({ inventory }) => inventory)
    .filter(({ paths }) => !paths.some((path) => isPartOf(baseInventory, path)));
}

function isPartOf({ paths, folders }: Inventory, path: string): boolean {
  const folder = variablesFolderOf(path);
  return folder === null ? paths.includes(path) : folders.includes(folder);
}

/** False in a role, a collection or a hidden directory. */
function isOwnFile(path: string): boolean {
  return !NOT_SEARCHED.test(`${variablesFolderOf(path) ?? path.replace(/[^/]*$/, '')}/`);
}

function examine(file: string, contents: ReadonlyMap<string, Uint8Array>, search: Search): Suspect | undefined {
  const { inventory, inputs, vanished, isBrought } = search;
  const text = new TextDecoder().decode(contents.get(file));
  const isOpaque = isBrought(file) && (isEncrypted(text) || (isDynamic(text) && hasInventoryName(file)));
  const assigned = new Set(
    text
      .replace(/^\s*#.*/gm, '')
      .matchAll(/\b(\w+)["']?\s*[:=]/g)
      .map(([, name]) => name),
  );
  // Reading the file after the inventory's own shows whether it would bring a host back into its group.
  const mayList = variablesFolderOf(file) === null && vanished.some(({ kind }) => kind === 'group');
  const reader = new CommitReader(contents, inputs.vaultPassword);
  const merged =
    mayList && /^\[|hosts|children|^\$ANSIBLE/m.test(text)
      ? new Inventory([...inventory.paths, file], reader, [])
      : null;

  const holds = ({ kind, host, name }: Vanished): boolean => {
    if (kind === 'group') return merged?.groups.hostsOf(name).has(host) === true;
    return assigned.has(name) && appliesTo(file, host, inventory.groups) !== false;
  };
  const mayHold = ({ kind, host }: Vanished): boolean =>
    kind === 'group' ? hasInventoryName(file) : appliesTo(file, host, inventory.groups) !== false;
  const held = vanished.find(holds);
  const item = held ?? (isOpaque ? vanished.find(mayHold) : undefined);
  return item && { file, item, kind: held ? 'text' : 'opaque' };
}

function describeSuspect(suspect: Suspect, inputs: FindInputs): Problem {
  const { file, item, kind } = suspect;
  const gone =
    item.kind === 'group' ? `${item.host} is gone from the group ${item.name}` : `${item.name} of ${item.host} is gone`;
  const wayOut = kind === 'text' ? 'delete it there too' : 'make it in a later commit, once the rest is applied';
  const message = `${gone}, but may only have moved to ${file}, ${explain(suspect, inputs)} If you mean that change, ${wayOut}.`;
  const code = item.kind === 'group' ? 'unread-inventory' : 'unread-variables';
  return {
    code: kind === 'locked' ? 'vault-locked' : code,
    message,
    namesFile: true,
    file,
    line: null,
    hosts: [item.host],
  };
}

/** Why the file is not read, and how to have it read. */
function explain({ file, item, kind }: Suspect, inputs: FindInputs): string {
  if (kind === 'locked')
    return `which is encrypted. Set the ${option('vault-password')}, or keep the variable unencrypted.`;
  if (kind === 'link') return 'which is a symbolic link or a submodule. Replace it with a regular file or directory.';
  const folder = variablesFolderOf(file);
  let fix = 'Move the variable into the inventory, or into its group_vars or host_vars.';
  if (folder !== null)
    fix = `If your playbook uses that file, set the ${optionNoun()} "${bareOptionValue('playbook-dir', folder || '.')}".`;
  else if (item.kind === 'group' && inputs.inventory === null)
    fix = "List all of the inventory's files, or their directory, under inventory in ansible.cfg.";
  else if (item.kind === 'group')
    fix = `Set the ${option('inventory')} to a directory that has all of the inventory's files.`;
  return `which fleet-role does not read. ${fix}`;
}
