// Rejects an edit that can be read both as new addresses and as new names. For example, if n1 and n2 swap their
// `ansible_host`, either two machines were renumbered or two machines swapped names. If only one of them is a server,
// the second reading changes both roles. The operator decides with `fleet_role_previous_name`.

import type { Problem } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import type { Cluster, Host } from '../fleet.js';
import { PREVIOUS_NAME } from '../variables.js';
import { effectivePreviousName, type HostPairs, hasSameKnownNodeName, projectOf } from './host-pairs.js';

/** Why it is unclear which host of the base a machine was; null if that is clear. */
export function renumberingProblem(base: Cluster, head: Cluster, pairs: HostPairs): Problem | null {
  return findDuplicatePreviousName(base, head) ?? findReusedAddress(base, head, pairs);
}

/** Several hosts have the same previous name, although only one of them can have been that host. */
function findDuplicatePreviousName(base: Cluster, head: Cluster): Problem | null {
  for (const [name, hostsWithName] of Map.groupBy(head.hosts, (host) => effectivePreviousName(base, host))) {
    if (hostsWithName.length < 2) continue;
    const former = base.hosts.find((host) => host.name === name);
    const renamed = hostsWithName.find((host) => host.name !== name);
    if (former === undefined || renamed === undefined) continue;
    // A host that keeps both its name and its address is paired first, so the duplicates have no effect.
    if (head.hosts.some((host) => host.name === name && projectOf(host) === projectOf(former))) continue;
    const hosts = hostsWithName.map((host) => host.name);
    const message = `${PREVIOUS_NAME} is ${name} for more than one host (${listNames(hosts)}), but only one machine had that name. Set it to the name that each machine had before this edit.`;
    const { file, line } = renamed.sources.get(PREVIOUS_NAME) ?? renamed.location;
    return { code: 'address-reused', message, file, line, hosts };
  }
  return null;
}

/**
 * An edit gives a host the former address of another that is still listed. Either the machines got new addresses, or
 * they kept them and got new names. The second reading moves roles between machines, so it must not be a guess.
 */
function findReusedAddress(base: Cluster, head: Cluster, pairs: HostPairs): Problem | null {
  const listed = new Map(head.hosts.map((host) => [host.name, host]));
  const reuses = head.hosts.flatMap((host) => {
    const former = pairs.get(host.name);
    if (former === undefined || former.name === host.name) return [];
    const withFormerName = listed.get(former.name);
    if (withFormerName === undefined || projectOf(former) !== projectOf(host)) return [];
    const isRenameStated =
      effectivePreviousName(base, host) === former.name ||
      effectivePreviousName(base, withFormerName) === pairs.get(withFormerName.name)?.name;
    return isRenameStated || hasSameKnownNodeName(former, host) ? [] : [{ host, former }];
  });
  const [first] = reuses;
  if (first === undefined) return null;
  const addresses = reuses.map(
    ({ host, former }, index) =>
      `${host.name} ${index === 0 ? 'has the former address' : 'that'} of ${former.name} (${former.connection.host})`,
  );
  const oldNames = reuses.map(({ host, former }) => `${former.name} for ${host.name}`);
  const changesRoles = reuses.some(({ host, former }) => host.role !== former.role);
  const hosts = [...new Set(reuses.flatMap(({ host, former }) => [host.name, former.name]))];
  const message = [
    `${addresses.length === 2 ? addresses.join(', and ') : listNames(addresses)}.`,
    ...describeIgnoredPreviousNames(
      base,
      hosts.flatMap((name) => listed.get(name) ?? []),
    ),
    `If the machines only have new connection settings, set ${PREVIOUS_NAME}: "{{ inventory_hostname }}" for all hosts.`,
    `If they kept their addresses and get new names${changesRoles ? ' and roles' : ''}, set that variable to each old name: ${listNames(oldNames)}.`,
  ].join(' ');
  const { file, line } = first.host.sources.get('ansible_host') ?? first.host.location;
  return { code: 'address-reused', message, file, line, hosts };
}

/** Sentences that say why the `fleet_role_previous_name` of these hosts has no effect. */
function describeIgnoredPreviousNames(base: Cluster, hosts: readonly Host[]): readonly string[] {
  const known = new Set(base.hosts.map(({ name }) => name));
  const stated = hosts.filter(({ name, previousName = name }) => previousName !== name);
  const stale = stated.filter((host) => effectivePreviousName(base, host) === null).map(({ name }) => name);
  const mistyped = stated
    .filter(({ name, previousName = '' }) => !stale.includes(name) && !known.has(previousName))
    .map(({ name, previousName }) => `${previousName} for ${name}`);
  const sentences: string[] = [];
  if (mistyped.length > 0)
    sentences.push(`${PREVIOUS_NAME} is ${listNames(mistyped)}, but the base commit has no such host.`);
  if (stale.length > 0) {
    sentences.push(
      `${PREVIOUS_NAME} of ${listNames(stale)} is left from an earlier edit and is ignored. To use the same value again, first remove it in a separate commit.`,
    );
  }
  return sentences;
}
