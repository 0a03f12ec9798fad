import type { Inventory } from '#core/inventory/inventory.js';
import { Vaulted } from '#core/inventory/value.js';
import { commandFor } from '#core/messages/option-names.js';
import type { Warning } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import { ADDRESS_VARIABLES } from '../variables.js';
import type { Edit } from './edit.js';

/**
 * Warns once if the edit changes a host's encrypted file or address, and this run cannot decrypt it. A file that only
 * moves, and applies to the same hosts, causes no warning. `changed` lists the files that differ.
 */
export function encryptedEdits(
  { after, kept, baseInventory, inventory }: Edit,
  changed: readonly string[],
): readonly Warning[] {
  const previous = new Map(kept.map(({ old, host }) => [host.name, old.name]));
  const edited = new Set(changed);
  const files = after.hosts.flatMap(({ name }) => {
    const [from, to] = [listLocked(baseInventory, previous.get(name) ?? name), listLocked(inventory, name)];
    if (hasSameTexts(from, to)) return [];
    return [...to, ...from].map(({ file }) => file).filter((file) => edited.has(file));
  });
  if (files[0] === undefined) return [];
  const message = `This edit changes ${listNames([...new Set(files)])}, which could not be decrypted, so it may change roles or addresses that this plan does not show. To see them, run ${commandFor('plan')} with the Vault password or SOPS key.`;
  return [{ code: 'encrypted-edit', message, file: files[0], line: null, hosts: [] }];
}

/**
 * An edit that encrypts or decrypts an address would seem to change it, because only one commit shows the value. This
 * returns the address variables that differ for each such host, so that both commits can be read without them.
 */
export function findUnknownAddresses(base: Inventory, head: Inventory): ReadonlyMap<string, readonly string[]> {
  const unknown = new Map<string, readonly string[]>();
  for (const host of head.groups.namesOf('all')) {
    if (!base.groups.hosts.has(host) || hasSameTexts(listLocked(base, host), listLocked(head, host))) continue;
    const valuesOf = (name: string): readonly (string | null)[] =>
      [base, head]
        .map((inventory) => inventory.resolve(host, name))
        .map((each) => (each?.kind === 'known' ? JSON.stringify(each.value) : null));
    const differing = ADDRESS_VARIABLES.filter((name) => new Set(valuesOf(name)).size > 1);
    if (differing.some((name) => valuesOf(name).includes(null))) unknown.set(host, differing);
  }
  return unknown;
}

type Ciphertexts = readonly { readonly file: string; readonly text: string }[];

function hasSameTexts(from: Ciphertexts, to: Ciphertexts): boolean {
  return from.length === to.length && from.every(({ text }, index) => text === to[index]?.text);
}

/** The ciphertexts that this run cannot decrypt: the host's files, and its addresses that are inline Vault values. */
function listLocked(inventory: Inventory, host: string): Ciphertexts {
  const inline = ADDRESS_VARIABLES.flatMap((name) => {
    const origin = inventory.isLocked(host, name) ? inventory.inlineVaultOf(host, name) : null;
    return origin?.file && origin.written instanceof Vaulted
      ? { file: origin.file, text: origin.written.envelope }
      : [];
  });
  return [...inventory.lockedFilesOf(host), ...inline];
}
