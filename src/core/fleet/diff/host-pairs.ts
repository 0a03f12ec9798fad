// Decides which host of the base commit each host of the head commit is.
//
// Neither the name nor the address settles that alone: a host can be renamed, and a machine can get another address.
// For example, if `n1 ansible_host=10.0.0.1` becomes `red ansible_host=10.0.0.1`, then red is n1 under a new name.
// Without that pairing, the plan would remove a server and add another.

import type { Cluster, Host } from '../fleet.js';
import { machineOf } from '../topology/connection.js';
import { addsLostHost } from './lost-hosts.js';

/** Returns null if the host has no such key. */
type Key = (host: Host) => string | null;

/** Pairs two hosts that have the same key. */
interface PairingRule {
  readonly key: Key;
  /** Set if the head's host has another key than the base's. */
  readonly keyAtHead?: Key;
  /** Set if a match can be a coincidence. Such a pair is left to the later rules. */
  readonly isCoincidence?: (former: Host, host: Host) => boolean;
}

export function pairHosts(base: Cluster, head: Cluster): HostPairs {
  const pairs = new Map<string, Host>();
  const paired = new Set<Host>();
  for (const { key, keyAtHead = key, isCoincidence } of listPairingRules(base, head)) {
    const unpaired = new Map(base.hosts.filter((host) => !paired.has(host)).map((host) => [key(host), host]));
    for (const host of head.hosts) {
      if (pairs.has(host.name)) continue;
      const wanted = keyAtHead(host);
      const former = wanted === null ? undefined : unpaired.get(wanted);
      if (former === undefined || paired.has(former) || isCoincidence?.(former, host)) continue;
      pairs.set(host.name, former);
      paired.add(former);
    }
  }
  return pairs;
}

/**
 * Each rule sees only the hosts that the earlier ones left unpaired, so the most reliable comes first. The address
 * outranks the name, because a name can be reused for another machine.
 */
function listPairingRules(base: Cluster, head: Cluster): readonly PairingRule[] {
  const nameOf: Key = ({ name }) => name;
  const baseNames = new Set(base.hosts.map(nameOf));
  const headNames = new Set(head.hosts.map(nameOf));
  // DHCP can give the address of a dead machine to another, which is then not the deleted host under a new name.
  // `takenAddresses` warns about that reading.
  const hasTakenAddress = (former: Host, host: Host): boolean => {
    // If the former owner is still listed, both readings are possible, and `renumberingProblem` rejects the edit.
    if (headNames.has(former.name)) return false;
    const wasAnotherHost = baseNames.has(host.name) && !hasSameKnownNodeName(former, host);
    return addsLostHost(base, head, former.name) || wasAnotherHost;
  };
  return [
    { key: (host) => `${host.name} ${projectOf(host)}` },
    { key: nameOf, keyAtHead: (host) => effectivePreviousName(base, host) },
    { key: projectOf, isCoincidence: hasTakenAddress },
    { key: nameOf },
    { key: ({ nodeName }) => nodeName },
  ];
}

/**
 * The host's `fleet_role_previous_name`; null if it is not set, or is left over from an earlier edit. A value that
 * equals the host's own name always counts, because that reading changes no role.
 */
export function effectivePreviousName(base: Cluster, host: Host): string | null {
  const { name, previousName } = host;
  if (previousName === undefined) return null;
  if (previousName === name) return previousName;
  // The value is left over if this host had it in the base already. There the host has the same inventory name, or the
  // same machine if this edit renames it again.
  const isThisHost = (old: Host): boolean =>
    old.name === name || (old.name !== previousName && projectOf(old) === projectOf(host));
  const isLeftOver = base.hosts.some((old) => old.previousName === previousName && isThisHost(old));
  return isLeftOver ? null : previousName;
}

/** Whether the inventory shows that both are the same Kubernetes node. Two unknown node names show nothing. */
export function hasSameKnownNodeName(former: Host, host: Host): boolean {
  return host.nodeName !== null && host.nodeName === former.nodeName;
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

/** Maps a host's name in the head commit to the same host in the base commit. */
export type HostPairs = ReadonlyMap<string, Host>;
