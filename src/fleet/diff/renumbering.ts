import { listNames, type Problem } from '../../problem.js';
import type { Cluster } from '../fleet.js';
import { PREVIOUS_NAME } from '../variables.js';
import type { HostPairs } from './causes.js';
import { previousNameOf, projectOf } from './host-pairs.js';

/**
 * An edit gives a host the former address of another that is still listed. Either the machines got new addresses, or
 * they kept them and got new names. The second reading moves roles between machines, so it must not be a guess.
 */
export function renumberingProblem(base: Cluster, head: Cluster, pairs: HostPairs): Problem | null {
  const listed = new Map(head.hosts.map((host) => [host.name, host]));
  const takers = head.hosts.flatMap((host) => {
    const former = pairs.get(host.name);
    const other = former === undefined || former.name === host.name ? undefined : listed.get(former.name);
    if (former === undefined || other === undefined || projectOf(former) !== projectOf(host)) return [];
    const isStated =
      previousNameOf(base, host) === former.name || previousNameOf(base, other) === pairs.get(other.name)?.name;
    const isSameNode = host.nodeName !== null && host.nodeName === former.nodeName;
    return isStated || isSameNode ? [] : [{ host, former }];
  });
  const [first] = takers;
  if (first === undefined) return null;
  const { host, former } = first;
  const more =
    takers.length === 1
      ? ''
      : `, as ${takers.length === 2 ? 'does' : 'do'} ${listNames(takers.slice(1).map((each) => each.host.name))}`;
  const readings = (describe: (taker: (typeof takers)[number]) => string): string => listNames(takers.map(describe));
  const changesRoles = takers.some((each) => each.host.role !== each.former.role);
  const message = [
    `${host.name} takes the former address of another listed host (${former.name}, ${former.connection.host})${more}.`,
    `If the machines got new addresses and only need new connection settings, set ${PREVIOUS_NAME} to ${readings((each) => `${each.former.name} for ${each.former.name}`)}.`,
    `If they kept their addresses and get new names${changesRoles ? ' and roles' : ''}, set it to ${readings((each) => `${each.former.name} for ${each.host.name}`)}.`,
  ].join(' ');
  const { file, line } = host.sources.get('ansible_host') ?? host.location;
  const hosts = [...new Set(takers.flatMap((each) => [each.host.name, each.former.name]))];
  return { code: 'address-reused', message, file, line, hosts };
}
