import type { Warning } from '../../problem.js';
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
  return ` If ${host.name} is the machine ${old.name} under a new name, set ansible_host: ${old.connection.host} for it${others}. That makes the edit a rename.`;
}

/** Whether one host is listed by IP address and the other by a name that may resolve to it. */
function mayResolveAlike(one: Host, other: Host): boolean {
  const isBare = ({ name, connection }: Host): boolean => name === connection.host;
  const isAddress = ({ name }: Host): boolean => /^[\d.]+$|:/.test(name);
  return one.role === other.role && isBare(one) && isBare(other) && isAddress(one) !== isAddress(other);
}

/** Warns if an added host may have the address of a removed one, or has its name in another domain. */
export function possibleRenames({ after, kept, removed, inventory }: Edit): readonly Warning[] {
  if (removed.length === 0) return [];
  const known = new Set(kept.map(({ host }) => host));
  const paired = new Set<Host>();
  return after.hosts
    .filter((host) => !known.has(host))
    .flatMap((host): readonly Warning[] => {
      const own = inventory
        .namesOf(host.name)
        .flatMap((name) => inventory.valuesOf(host.name, name)[0] ?? [])
        .filter(({ source }) => source === `host ${host.name}` || source.includes('host_vars/'));
      const values = new Set(own.map(({ written }) => written));
      const old =
        removed.find(
          ({ name, connection }) =>
            connection.host !== host.connection.host &&
            (values.has(connection.host) || host.name.startsWith(`${name}.`) || name.startsWith(`${host.name}.`)),
        ) ?? removed.find((each) => !paired.has(each) && mayResolveAlike(each, host));
      if (old === undefined) return [];
      paired.add(old);
      const message = `This edit removes ${old.name} and adds ${host.name}.${renameHint([old], [host])}`;
      return [{ code: 'possible-rename', message, ...host.location, hosts: [host.name, old.name] }];
    });
}

/** Warns if a host has the address of a deleted one, because it could also be that machine under a new name. */
export function takenAddresses({ before, after, removed }: Edit): readonly Warning[] {
  return removed.flatMap((old) => {
    const host = after.hosts.find((each) => projectOf(each) === projectOf(old));
    if (host === undefined || addsLostHost(before, after, old.name)) return [];
    const message = `${host.name} has the address of the deleted host ${old.name}, which is therefore not contacted. If ${host.name} is that machine under a new name, set ${PREVIOUS_NAME}: ${old.name} for it.`;
    const { file, line } = host.sources.get('ansible_host') ?? host.location;
    return { code: 'possible-rename', message, file, line, hosts: [host.name, old.name] };
  });
}
