// A variable also vanishes when its file is overwritten, hidden, encrypted or taken out of git. If that turned
// fleet-role off, a green apply would remove every guard. So only an edit that writes `false` does that.

import { variablesFiles } from '#core/inventory/variables-files.js';
import type { Problem } from '#core/messages/problem.js';
import { ENABLED, PREFIX } from '../variables.js';
import type { Edit } from './edit.js';

/** Null unless the edit loses the assignment that has enabled fleet-role. `paths` are the files of the head. */
export function findLostSwitch(edit: Edit, paths: readonly string[]): Problem | null {
  const { before, after, baseInventory, inventory } = edit;
  const [old, host] = [before.hosts[0], after.hosts[0]];
  if (before.isEnabled !== true || old === undefined || host === undefined) return null;
  const isBlank = (value: unknown): boolean => (value ?? '') === '';
  const name = isBlank(baseInventory.valuesOf(old.name, ENABLED)[0]?.written) ? `${PREFIX}role_controller` : ENABLED;
  const [was, ...overridden] = baseInventory.valuesOf(old.name, name);
  const [now] = inventory.valuesOf(host.name, name);
  // A `false` that was there already, such as one for all hosts, says nothing about this edit.
  const isOldFalse = overridden.some(({ source, written }) => source === now?.source && written === now.written);
  if (was === undefined || !(isBlank(now?.written) || (isOldFalse && !after.isEnabled))) return null;

  // Deleting the line of its switch is a usual way to turn the role controller off. Losing the whole file is not.
  const isFileRead = [...inventory.paths, ...variablesFiles(paths).values()].flat().includes(was.file ?? '');
  if (name !== ENABLED && (after.isEnabled || isFileRead)) return null;
  const cause = isFileRead
    ? `This file no longer sets ${name}`
    : `This file is gone or no longer read, and had ${name}`;
  const message = `${cause}. Restore it. To turn fleet-role off and remove the guards, set the variable to false instead.`;
  return { code: 'bad-value', message, file: was.file, line: null, hosts: [] };
}
