// What an edit has taken out of the files that fleet-role reads. It may have been deleted, or only moved elsewhere.

import { isDeepStrictEqual } from 'node:util';
import type { Inventory } from '#core/inventory/inventory.js';
import { isTemplate } from '#core/inventory/templates.js';
import { textsIn } from '#core/inventory/value.js';
import type { Cluster, Host } from '../fleet.js';
import { isKnownVariable, isLoginVariable, PREFIX, VERSION_VARIABLES } from '../variables.js';
import { compareClusters } from './compare-clusters.js';

/** A variable that a host has lost, or a group of the cluster that it has left without joining another. */
export interface Vanished {
  readonly kind: 'variable' | 'group';
  readonly host: string;
  readonly name: string;
  /** Where the variable was set. */
  readonly file?: string | null;
}

export function listVanished(before: Cluster, base: Inventory, head: Inventory): readonly Vanished[] {
  const { servers = [], agents = [], hosts = [] } = before.groups ?? {};
  return before.hosts.flatMap(({ name: host }): readonly Vanished[] => {
    const onlyIn = (one: Inventory, other: Inventory): readonly string[] =>
      [...servers, ...agents, ...hosts].filter(
        (group) => one.groups.hostsOf(group).has(host) && !other.groups.hostsOf(group).has(host),
      );
    const groups = onlyIn(head, base).length === 0 ? onlyIn(base, head) : [];
    const variables = head.groups.hosts.has(host) ? listLostVariables(host, base, head) : [];
    return [...groups.map((name) => ({ kind: 'group' as const, host, name })), ...variables];
  });
}

/** The variables on which a plan depends, also through templates, and whose deciding assignment is gone. */
function listLostVariables(host: string, base: Inventory, head: Inventory): readonly Vanished[] {
  const matters = (name: string): boolean =>
    (isKnownVariable(name) && !isLoginVariable(name)) || VERSION_VARIABLES.includes(name);
  const names = new Set(base.namesOf(host).filter(matters));
  const lost: Vanished[] = [];
  for (const name of names) {
    const [was] = base.valuesOf(host, name);
    if (was === undefined) continue;
    for (const template of textsIn(was.written).filter(isTemplate))
      for (const [word] of template.matchAll(/\w+/g)) names.add(word);
    const now = head.valuesOf(host, name);
    const written = now[0]?.written;
    if (isDeepStrictEqual(written, was.written)) continue;
    // A host that moves to another group loses the variables of its former one, which are still there.
    const hasLeftGroup = was.group !== null && head.groups.get(was.group) && !head.groups.hostsOf(was.group).has(host);
    // A new template may fall back to its default, because the variable that it uses was not read.
    const isEditedInPlace =
      now.some(({ source }) => source === was.source) && !textsIn(written ?? null).some(isTemplate);
    if (!hasLeftGroup && !isEditedInPlace) lost.push({ kind: 'variable', host, name, file: was.file });
  }
  return lost;
}

/** Whether an apply would act on the difference. Other connection settings only decide whether it reaches a host. */
export function changesHosts(before: Cluster, after: Cluster): boolean {
  if (!after.valid) return true;
  const { changes, pairs } = compareClusters(before, after);
  const hasOtherSettings = (host: Host): boolean => {
    const old = pairs.get(host.name);
    const hasOtherVersion = host.k3sVersion !== null && host.k3sVersion.text !== old?.k3sVersion?.text;
    return (
      hasOtherVersion ||
      (old?.sources.has(`${PREFIX}tls_sans`) === true && !isDeepStrictEqual(old.tlsSans, host.tlsSans))
    );
  };
  return changes.some(({ kind }) => kind !== 'connection') || after.hosts.some(hasOtherSettings);
}
