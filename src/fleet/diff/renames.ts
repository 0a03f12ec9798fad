import type { Host } from '../fleet.js';

/** How to declare a rename, for an edit that replaces hosts by unknown ones. Empty, or a sentence after a space. */
export function renameHint(removed: readonly Host[], added: readonly Host[]): string {
  const [host] = added;
  const old = removed.find(({ role }) => role === host?.role);
  if (host === undefined || old === undefined) return '';
  const others = Math.min(removed.length, added.length) > 1 ? ', and likewise for each renamed host' : '';
  return ` If ${host.name} is the machine ${old.name} under a new name, set ansible_host: ${old.connection.host} for it${others}. That makes the edit a rename.`;
}
