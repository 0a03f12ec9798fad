// What an edit has taken out of the files that fleet-role reads. It may have been deleted, or only moved elsewhere.

import { isDeepStrictEqual } from 'node:util';
import type { Inventory, Variable } from '#core/inventory/inventory.js';
import { isTemplate } from '#core/inventory/templates.js';
import { textsIn } from '#core/inventory/value.js';
import type { Cluster, Host } from '../fleet.js';
import { isKnownVariable, isLoginVariable, PREFIX, VERSION_VARIABLES } from '../variables.js';
import { compareClusters } from './compare-clusters.js';

/** A variable that a host has lost, or a group that it has left without joining another of the cluster's. */
export interface Vanished {
  readonly kind: 'variable' | 'group';
  readonly host: string;
  readonly name: string;
  /** Where the variable was set. */
  readonly file?: string | null;
}

export function listVanished(before: Cluster, base: Inventory, head: Inventory): readonly Vanished[] {
  const { servers = [], agents = [], hosts = [] } = before.groups ?? {};
  const own = [...servers, ...agents, ...hosts];
  return before.hosts.flatMap(({ name: host }): readonly Vanished[] => {
    const isIn = ({ groups }: Inventory, group: string): boolean => groups.hostsOf(group).has(host);
    const lost = head.groups.hosts.has(host) ? listLostVariables(host, base, head) : [];
    const hasNewGroup = own.some((group) => isIn(head, group) && !isIn(base, group));
    const needed = hasNewGroup ? [] : new Set([...own, ...lost.flatMap(({ group }) => group ?? [])]);
    const left = [...needed].filter((group) => isIn(base, group) && !isIn(head, group));
    // A host that leaves a group loses that group's variables, which are still there.
    const variables = lost.filter(({ group }) => group === null || !head.groups.get(group) || isIn(head, group));
    return [
      ...left.map((name) => ({ kind: 'group' as const, host, name })),
      ...variables.map(({ name, file }) => ({ kind: 'variable' as const, host, name, file })),
    ];
  });
}

/** The variables on which a plan depends, also through templates, and whose deciding assignment is gone. */
function listLostVariables(host: string, base: Inventory, head: Inventory): readonly Variable[] {
  const matters = (name: string): boolean =>
    (isKnownVariable(name) && !isLoginVariable(name)) || VERSION_VARIABLES.includes(name);
  const names = new Set(base.namesOf(host).filter(matters));
  const lost: Variable[] = [];
  for (const name of names) {
    const [was] = base.valuesOf(host, name);
    if (was === undefined) continue;
    for (const template of textsIn(was.written).filter(isTemplate))
      for (const [word] of template.matchAll(/\w+/g)) names.add(word);
    const now = head.valuesOf(host, name);
    const written = now[0]?.written;
    if (isDeepStrictEqual(written, was.written)) continue;
    // A new template may fall back to its default, because the variable that it uses was not read.
    const isEditedInPlace =
      now.some(({ source }) => source === was.source) && !textsIn(written ?? null).some(isTemplate);
    if (!isEditedInPlace) lost.push(was);
  }
  return lost;
}

/** Whether an apply would act on the difference. Other connection settings only decide whether it reaches a host. */
export function differsForApply(before: Cluster, after: Cluster): boolean {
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
