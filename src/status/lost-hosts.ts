import { lostHostsLocation } from '../fleet/diff/lost-hosts.js';
import { LOST_HOSTS } from '../fleet/variables.js';
import { advise, withCause } from '../operations/remedy.js';
import type { Facts } from '../state/facts.js';
import { listNames } from '../text/lists.js';
import type { Fault } from './status.js';

/** A name counts only in the edit that adds it. It is mentioned once its host is back, or is gone for good. */
export function obsoleteLostHosts(facts: Facts): readonly Fault[] {
  const { cluster } = facts.state.desired;
  if (!facts.isAdopted || facts.members.hasUnfinishedApply) return [];
  const names = [...new Set(cluster.lostHosts)];
  const back = names.filter((name) => {
    const host = facts.host(name);
    return host !== undefined && !host.isDeclaredLost && host.isInService && host.runningRole === host.desiredRole;
  });
  const gone = names.filter((name) => {
    const host = facts.host(name);
    return host === undefined || (host.entry.listedAt !== undefined && host.node === null && !host.isMember);
  });
  const { file, line } = lostHostsLocation(cluster);
  const list = `${LOST_HOSTS}${file === null ? '' : ` (${file}:${line ?? 1})`}`;
  const warn = (hosts: readonly string[], cause: string, fix: string): Fault => ({
    code: 'lost-host',
    severity: 'warning',
    hosts,
    advice: withCause(cause, advise(fix)),
  });
  const is = (hosts: readonly string[]): string => `${listNames(hosts)} ${hosts.length === 1 ? 'is' : 'are'}`;
  const warnings: Fault[] = [];
  if (back.length > 0)
    warnings.push(warn(back, `${is(back)} back in service.`, `Remove ${listNames(back)} from ${list}.`));
  if (gone.length > 0) {
    const fix = `Unless another cluster needs it, remove ${listNames(gone)} from ${list}.`;
    warnings.push(warn([], `${is(gone)} no longer in ${cluster.name}.`, fix));
  }
  return warnings;
}
