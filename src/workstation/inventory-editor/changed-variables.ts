import { isDeepStrictEqual } from 'node:util';
import type { Inventory, Variable } from '#core/inventory/inventory.js';

export interface ChangedVariable {
  readonly host: string;
  readonly name: string;
  /** The assignment that took effect before the edit. Undefined for a variable that the host gains. */
  readonly old: Variable | undefined;
}

/**
 * What an edit does to the variables of all hosts. That includes hosts outside the cluster, which may share a YAML
 * anchor with a node.
 */
export function changedVariables(before: Inventory, after: Inventory): readonly ChangedVariable[] {
  return before.groups.namesOf('all').flatMap((host) => {
    const names = new Set([...before.namesOf(host), ...after.namesOf(host)]);
    return [...names].flatMap((name) => {
      const [old] = before.valuesOf(host, name);
      const [current] = after.valuesOf(host, name);
      return isDeepStrictEqual(old?.written, current?.written) ? [] : { host, name, old };
    });
  });
}
