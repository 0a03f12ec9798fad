import type { Cluster, Host } from '../fleet.js';
import { machineOf } from '../topology/connection.js';
import type { HostPairs } from './causes.js';
import { addsLostHost } from './lost-hosts.js';

// Which host of the base commit each host of the head is.

type Key = (host: Host) => string | null;

/**
 * The host's `fleet_role_previous_name`, if it counts for this edit. A line that is left from an earlier edit counts only
 * if it keeps the host under its name, because that reading changes no role.
 */
export function effectivePreviousName(base: Cluster, host: Host): string | null {
  const { name, previousName } = host;
  if (previousName === undefined || previousName === name) return previousName ?? null;
  // The line stays with the inventory name, or with the machine if the host is renamed again.
  const isSame = (old: Host): boolean =>
    old.name === name || (old.name !== previousName && projectOf(old) === projectOf(host));
  const isLeftOver = base.hosts.some((old) => old.previousName === previousName && isSame(old));
  return isLeftOver ? null : previousName;
}

export function pairHosts(base: Cluster, head: Cluster): HostPairs {
  const nameOf: Key = ({ name }) => name;
  // Most reliable first. A name can be reused for another machine. A second key is the one for the head.
  const keys: readonly (readonly [Key, Key?])[] = [
    [(host) => `${host.name} ${projectOf(host)}`],
    [nameOf, (host) => effectivePreviousName(base, host)],
    [projectOf],
    [nameOf],
    [({ nodeName }) => nodeName],
  ];
  const [baseNames, headNames] = [new Set(base.hosts.map(nameOf)), new Set(head.hosts.map(nameOf))];
  // DHCP gives the address of a dead machine to another, which is then not the deleted host under a new name. If the
  // former owner of the address is still listed, both readings are possible, and renumbering.ts rejects the edit.
  const hasTakenAddress = (former: Host, host: Host): boolean => {
    if (headNames.has(former.name)) return false;
    const isSameNode = host.nodeName !== null && host.nodeName === former.nodeName;
    return addsLostHost(base, head, former.name) || (baseNames.has(host.name) && !isSameNode);
  };
  const pairs = new Map<string, Host>();
  const kept = new Set<Host>();
  for (const [keyAtBase, keyAtHead = keyAtBase] of keys) {
    const left = new Map(base.hosts.filter((host) => !kept.has(host)).map((host) => [keyAtBase(host), host]));
    for (const host of head.hosts) {
      const key = pairs.has(host.name) ? null : keyAtHead(host);
      const same = key === null ? undefined : left.get(key);
      if (same === undefined || kept.has(same)) continue;
      if (keyAtBase === projectOf && hasTakenAddress(same, host)) continue;
      pairs.set(host.name, same);
      kept.add(same);
    }
  }
  return pairs;
}

export function removedHosts(base: Cluster, pairs: HostPairs): readonly Host[] {
  if (pairs.size === base.hosts.length) return [];
  const kept = new Set(pairs.values());
  return base.hosts.filter((host) => !kept.has(host));
}

/**
 * Whether a host keeps its node name. An unknown name counts as unchanged: the host was matched by inventory name or
 * machine, and its node name is read when the host is observed.
 */
export function keepsNodeName(before: Host, after: Host): boolean {
  return before.nodeName === null || after.nodeName === null || before.nodeName === after.nodeName;
}

/** Identifies a project directory on a machine, independently of the inventory name. */
export function projectOf({ connection, directory }: Host): string {
  return JSON.stringify([machineOf(connection), directory]);
}
