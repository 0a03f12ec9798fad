// `fleet_role_lost_hosts` lists the machines that the operator promises to keep powered off. Each entry is a promise
// about one outage, so a host that is lost a second time is listed a second time.

import { show } from '#core/inventory/value.js';
import type { Problem, SourceLocation, Warning } from '#core/messages/problem.js';
import type { Cluster } from '../fleet.js';
import { LOST_HOSTS } from '../variables.js';
import type { Edit } from './edit.js';

export function countInLostHosts({ lostHosts = [] }: Cluster, name: string): number {
  return lostHosts.filter((each) => each === name).length;
}

/**
 * Whether this edit declares the host lost. An entry that the base has too is about an earlier outage, unless the base
 * is invalid and so was never applied.
 */
export function addsLostHost(base: Cluster, head: Cluster, name: string): boolean {
  if (!head.lostHosts?.includes(name)) return false;
  return !(base.valid && countInLostHosts(base, name) >= countInLostHosts(head, name));
}

/** Rejects an edit that declares a host lost and also makes or keeps it a server. */
export function lostServerProblems(base: Cluster, head: Cluster): readonly Problem[] {
  return head.servers
    .filter((name) => countInLostHosts(head, name) > countInLostHosts(base, name))
    .map((name) => ({
      code: 'lost-server',
      message: `${name} is in ${LOST_HOSTS}, but would be a server. If it is lost, make another host a server in its place. If it is back, remove it from that list.`,
      ...lostHostsLocation(head),
      hosts: [name],
    }));
}

/**
 * Warns about a new entry that names no host. It is no error, because an earlier commit, whose apply was refused, may
 * have deleted the host.
 */
export function unknownLostHosts({ before, after }: Edit): readonly Warning[] {
  const known = [...before.hosts, ...after.hosts].map(({ name }) => name).concat(before.lostHosts ?? []);
  return (after.lostHosts ?? [])
    .filter((name) => !known.includes(name))
    .map((name) => ({
      code: 'lost-host',
      message: `${LOST_HOSTS} names ${show(name)}, which is not a host of ${after.name} in either commit. Unless it was deleted earlier or belongs to another cluster, use the inventory name.`,
      ...lostHostsLocation(after),
      hosts: [],
    }));
}

export function lostHostsLocation({ hosts }: Cluster): SourceLocation {
  const source = hosts.map(({ sources }) => sources.get(LOST_HOSTS)).find((each) => each !== undefined);
  return { file: source?.file ?? null, line: source?.line ?? null };
}
