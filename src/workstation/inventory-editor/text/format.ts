import type { Value } from '#core/inventory/value.js';
import type { HostEntry } from './entries.js';

/**
 * What a variable is assigned to:
 * - `{ group }` is the variables of that group in an inventory file.
 * - `{ host, group }` is the entry of the host in that group.
 * - `null` is the top level of a file in group_vars or host_vars.
 */
export type Owner = { readonly host?: string; readonly group: string } | null;

/** The edits that depend on a file's syntax, INI or YAML. */
export interface Format {
  /** Whether a file can be edited as text. Only here may the text lack its final line break. */
  isEditable(text: string): boolean;
  /** The entries of every group's host list, in the order of the file. */
  hostEntries(text: string): readonly HostEntry[];
  /**
   * Returns the text with a variable set, or removed if `value` is undefined. Of the groups, only `all` can get a new
   * variable. Null if the text has a shape that cannot be edited.
   */
  assign(text: string, owner: Owner, name: string, value: Value | undefined): string | null;
}
