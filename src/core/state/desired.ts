import { memoize } from '#core/cache/memoize.js';
import { type HostPairs, projectOf } from '#core/fleet/diff/host-pairs.js';
import type { Cluster, Host } from '#core/fleet/fleet.js';
import type { Unreachable } from './observed/host.js';

// The desired state of one cluster: its hosts as the inventory declares them, before and after the edit that a run
// applies.

/**
 * One host of an edit, which leads from a base commit to a head commit. For example, if the edit promotes n4, then
 * `before.role` is `agent` and `host.role` is `server`. If it deletes n4, then `leaving` is true.
 */
export interface DesiredHost {
  /** Set by `outOfTurnEntry`. `host` then has the role and the version for this run, which may not be the declared ones. */
  readonly isOutOfTurn?: true;
  readonly host: Host;
  /** The host was removed from the inventory. `host`, including its connection, then comes from the base. */
  readonly leaving: boolean;
  /** The same host at the base; null for an added host, and without a base. */
  readonly before: Host | null;
  /** The other cluster's name, if the edit moves this machine between clusters. */
  readonly movedAcross: string | null;
  /**
   * Set for a leaving host that the base does not list either, such as one that was unreachable when an earlier apply
   * removed it. It is a commit that lists the host, from which `host` was read so that its removal can be finished.
   */
  readonly listedAt?: string;
  /** Set for a leaving host whose address a listed host has now: that host's name. The leaving one is not contacted. */
  readonly addressTakenBy?: string | undefined;
}

/** The desired state of one cluster. */
export interface Desired {
  readonly cluster: Cluster;
  /** The cluster at the base; null without a usable base. */
  readonly base: Cluster | null;
  /** The head's hosts in inventory order, then the leaving ones. */
  readonly hosts: readonly DesiredHost[];
  /** The cluster was seen to have no applied commit, so no run has acted on any entry of `fleet_role_lost_hosts`. */
  readonly isFirstApply?: boolean;
}

/**
 * Combines a cluster's head and base. `pairs` has the base's version of each host of the head. `elsewhere` returns the
 * other cluster that lists a machine, if any.
 */
export function desiredState(
  head: Cluster,
  base: Cluster | null,
  pairs: HostPairs,
  leaving: readonly Host[],
  elsewhere: (host: Host) => string | null,
): Desired {
  const declared = head.hosts.map((host): DesiredHost => {
    const before = pairs.get(host.name) ?? null;
    return { host, leaving: false, before, movedAcross: before === null ? elsewhere(host) : null };
  });
  // Most edits remove no host, and then need no index.
  const hostAt = new Map(leaving.length === 0 ? [] : head.hosts.map((host) => [projectOf(host), host.name]));
  const removed = leaving.map((host): DesiredHost => {
    const entry = { host, leaving: true, before: host, movedAcross: elsewhere(host) };
    const addressTakenBy = hostAt.get(projectOf(host));
    return addressTakenBy ? { ...entry, addressTakenBy } : entry;
  });
  return { cluster: head, base, hosts: [...declared, ...removed] };
}

// --- Selecting hosts

const positionsOf = memoize((hosts: readonly DesiredHost[]) => new Map(hosts.map(({ host }, at) => [host.name, at])));

/** The hosts with these names, in inventory order. The cost does not depend on the number of other hosts. */
export function hostsNamed(hosts: readonly DesiredHost[], names: Iterable<string>): readonly DesiredHost[] {
  const positions = positionsOf(hosts);
  return [...names]
    .map((name) => positions.get(name))
    .filter((at) => at !== undefined)
    .sort((a, b) => a - b)
    .map((at) => hosts[at] as DesiredHost);
}

/** The hosts that the head declares as servers. */
export const declaredServers = memoize((hosts: readonly DesiredHost[]) =>
  hosts.filter(({ host, leaving }) => host.role === 'server' && !leaving),
);

/** A server whose demotion is pending still counts. */
export function isOrWasServer({ host, before }: DesiredHost): boolean {
  return host.role === 'server' || before?.role === 'server';
}

// --- Which hosts a run contacts

/** No host is contacted if the cluster is invalid, or if fleet-role is disabled in both commits. */
export function hostsToContact({ cluster, base, hosts }: Desired): readonly DesiredHost[] {
  const wasEnabled = base?.isEnabled === true;
  const isEnabled = cluster.isEnabled === true;
  if (!cluster.valid || !(wasEnabled || isEnabled)) return [];
  return hosts.filter(({ leaving, listedAt }) => {
    if (!leaving) return true;
    // A removed host is contacted only if fleet-role is enabled in both commits, or if an earlier commit lists it.
    return isEnabled && (wasEnabled || listedAt !== undefined);
  });
}

/** The observation of a deleted host whose address another host has taken; null for any other host. */
export function observationIfAddressTaken({ addressTakenBy }: DesiredHost): Unreachable | null {
  if (addressTakenBy === undefined) return null;
  return { kind: 'unreachable', message: `${addressTakenBy} has its address now.` };
}
