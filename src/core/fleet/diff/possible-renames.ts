// Warnings for an edit that removes a host, and that may be meant as a rename. For example, replacing the line
// `10.0.0.5` by `n5 node_ip=10.0.0.5` removes one node and adds another, because the two have neither a name nor an SSH
// address in common.

import type { Inventory } from '#core/inventory/inventory.js';
import type { Value } from '#core/inventory/value.js';
import type { Warning } from '#core/messages/problem.js';
import type { Host } from '../fleet.js';
import { PREVIOUS_NAME } from '../variables.js';
import type { Edit } from './edit.js';
import { projectOf } from './host-pairs.js';
import { addsLostHost } from './lost-hosts.js';

/** How to declare a rename, for an edit that replaces hosts by unknown ones. Empty, or a sentence after a space. */
export function renameHint(removed: readonly Host[], added: readonly Host[]): string {
  const [host] = added;
  const old = removed.find(({ role }) => role === host?.role) ?? removed[0];
  if (host === undefined || old === undefined) return '';
  const others = Math.min(removed.length, added.length) > 1 ? ', and likewise for each renamed host' : '';
  return ` If ${host.name} is the machine ${old.name} under a new name, set ${PREVIOUS_NAME}: ${old.name} for it${others}. That makes the edit a rename.`;
}

/** Warns if an added host may have the address of a removed one, or has its name in another domain. */
export function possibleRenames({ after, kept, removed, inventory }: Edit): readonly Warning[] {
  if (removed.length === 0) return [];
  const keptHosts = new Set(kept.map(({ host }) => host));
  const added = after.hosts.filter((host) => !keptHosts.has(host));
  const suggested = new Set<Host>();
  const warnings: Warning[] = [];
  for (const host of added) {
    const ownValues = listOwnValues(inventory, host.name);
    // Direct evidence comes first. The weaker guess is not made for a removed host that is suggested already.
    const old =
      removed.find((each) => refersToRemovedHost(host, ownValues, each)) ??
      removed.find((each) => !suggested.has(each) && mayResolveAlike(each, host));
    if (old === undefined) continue;
    suggested.add(old);
    const message = `This edit removes ${old.name} and adds ${host.name}.${renameHint([old], [host])}`;
    warnings.push({ code: 'possible-rename', message, ...host.location, hosts: [host.name, old.name] });
  }
  return warnings;
}

/** The values that are set for this host itself, and not for one of its groups. */
function listOwnValues(inventory: Inventory, host: string): ReadonlySet<Value> {
  const own = inventory
    .namesOf(host)
    .flatMap((name) => inventory.valuesOf(host, name)[0] ?? [])
    .filter(({ group }) => group === null);
  return new Set(own.map(({ written }) => written));
}

/** Whether an added host has the removed one's SSH address in another variable, or its name as in `n1` and `n1.lan`. */
function refersToRemovedHost(added: Host, ownValues: ReadonlySet<Value>, removed: Host): boolean {
  if (removed.connection.host === added.connection.host) return false;
  const differsByDomain = added.name.startsWith(`${removed.name}.`) || removed.name.startsWith(`${added.name}.`);
  return ownValues.has(removed.connection.host) || differsByDomain;
}

/** Whether both have the same role, and one is listed by IP address and the other by a name that may resolve to it. */
function mayResolveAlike(one: Host, other: Host): boolean {
  const connectsByName = ({ name, connection }: Host): boolean => name === connection.host;
  const isIpAddress = ({ name }: Host): boolean => /^[\d.]+$|:/.test(name);
  if (one.role !== other.role || !connectsByName(one) || !connectsByName(other)) return false;
  return isIpAddress(one) !== isIpAddress(other);
}

/**
 * Warns if a host has the address of a deleted one. `pairHosts` has taken them for two machines, but the host could
 * also be the deleted one under a new name. If the edit declares the deleted host lost, there is no such doubt.
 */
export function takenAddresses({ before, after, removed }: Edit): readonly Warning[] {
  return removed.flatMap((old) => {
    const host = after.hosts.find((each) => projectOf(each) === projectOf(old));
    if (host === undefined || addsLostHost(before, after, old.name)) return [];
    const message = `${host.name} has the address of the deleted host ${old.name}, which is therefore not contacted. If ${host.name} is that machine under a new name, set ${PREVIOUS_NAME}: ${old.name} for it.`;
    const { file, line } = host.sources.get('ansible_host') ?? host.location;
    return { code: 'possible-rename', message, file, line, hosts: [host.name, old.name] };
  });
}
