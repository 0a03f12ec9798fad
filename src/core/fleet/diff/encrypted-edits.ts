import type { Inventory } from '#core/inventory/inventory.js';
import type { Warning } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import type { Edit } from './edit.js';

/**
 * Warns once if the edit changes an encrypted file that applies to a host and that this run cannot decrypt. A file that
 * only moves, and applies to the same hosts, causes no warning. `changed` lists the files that differ.
 */
export function encryptedEdits(
  { after, kept, baseInventory, inventory }: Edit,
  changed: readonly string[],
): readonly Warning[] {
  const previous = new Map(kept.map(({ old, host }) => [host.name, old.name]));
  const edited = new Set(changed);
  const contentsOf = (source: Inventory, host: string): readonly string[] =>
    source.lockedFilesOf(host).map(({ text }) => text);
  const files = after.hosts.flatMap(({ name }) => {
    const oldName = previous.get(name) ?? name;
    const [from, to] = [contentsOf(baseInventory, oldName), contentsOf(inventory, name)];
    if (from.length === to.length && from.every((text, index) => text === to[index])) return [];
    return [...inventory.lockedFilesOf(name), ...baseInventory.lockedFilesOf(oldName)]
      .map(({ file }) => file)
      .filter((file) => edited.has(file));
  });
  if (files[0] === undefined) return [];
  const message = `This edit changes ${listNames([...new Set(files)])}, which could not be decrypted, so it may change roles or addresses that this plan does not show. Plan again with the Vault password or SOPS key.`;
  return [{ code: 'encrypted-edit', message, file: files[0], line: null, hosts: [] }];
}
