// Sets and removes variables in a YAML or JSON file. The text is edited rather than serialised again, so that comments,
// quoting and line endings stay as they are. A variable can be in one of three places:
//
//   all:
//     vars:
//       x: 1       for a group
//     hosts:
//       n3:
//         x: 1     in the entry of a host
//
//   x: 1           at the top level of a file in group_vars or host_vars

import { isMap, isNode, visit } from 'yaml';
import type { Value } from '#core/inventory/value.js';
import { isEntryOf, removeEntry } from './entries.js';
import type { Format, Owner } from './format.js';
import { findPair, listGroupEntries, listPairs, type Pair, parseRoot } from './yaml-entries.js';
import { addKey, withoutEmptyAllVars } from './yaml-keys.js';
import { replaceValue } from './yaml-values.js';

export const YAML: Format = { isEditable, hostEntries: (text) => listGroupEntries(text, 'hosts'), assign };

function isEditable(text: string): boolean {
  const root = parseRoot(text);
  // An edit would invalidate the checksum of a SOPS file.
  if (isMap(root) && root.has('sops')) return false;
  // An edit adds a missing final line break. After a block scalar (`|` or `>`), Ansible would take that as part of the
  // value. Our parser does not show the difference, so reading the edit back would not reveal it.
  return text.endsWith('\n') || !endsInBlockScalar(text, root);
}

function endsInBlockScalar(text: string, root: unknown): boolean {
  if (!isNode(root)) return false;
  let isFound = false;
  visit(root, {
    Scalar(_, { type, range }) {
      if (type?.startsWith('BLOCK') && range?.[1] === text.length) isFound = true;
    },
  });
  return isFound;
}

/** Each case returns the new text, or null if the edit is not possible. An undefined value removes the variable. */
function assign(text: string, owner: Owner, name: string, value: Value | undefined): string | null {
  if (owner === null) return assignInMapping(text, null, name, value);
  if (owner.host === undefined) return assignForGroup(text, owner.group, name, value);
  const { host, group } = owner;
  const entry = listGroupEntries(text, 'hosts').findLast((each) => each.group === group && isEntryOf(each, host));
  return entry === undefined ? null : assignInMapping(text, entry, name, value);
}

/** `parent` is the entry of a host, or null for the top level of a variables file. */
function assignInMapping(text: string, parent: Pair | null, name: string, value: Value | undefined): string | null {
  const variables = listPairs(text, parent === null ? parseRoot(text) : parent.value);
  const existing = findPair(variables, name);
  if (existing === undefined) return value === undefined ? null : addKey(text, parent, [name], value);
  return value === undefined ? removeEntry(text, existing) : replaceValue(text, existing, value);
}

function assignForGroup(text: string, group: string, name: string, value: Value | undefined): string | null {
  const variables = listGroupEntries(text, 'vars').filter((each) => each.group === group);
  const existing = findPair(variables, name);
  if (existing === undefined) {
    // Only the group `all` can get a new variable.
    if (value === undefined || group !== 'all') return null;
    return addKey(text, null, ['all', 'vars', name], value);
  }
  if (value !== undefined) return replaceValue(text, existing, value);
  const remaining = removeEntry(text, existing);
  return group === 'all' ? withoutEmptyAllVars(remaining) : remaining;
}
