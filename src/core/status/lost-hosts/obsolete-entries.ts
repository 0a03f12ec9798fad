import { lostHostsLocation } from '#core/fleet/diff/lost-hosts.js';
import { LOST_HOSTS } from '#core/fleet/variables.js';
import { advise, withCause } from '#core/operations/advice.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { listNames } from '#core/text/lists.js';
import { asWarning, errorFromAdvice, type Fault } from '../fault.js';

/**
 * Warns about obsolete names in `fleet_role_lost_hosts`. A name has an effect only in the edit that adds it. The
 * operator is asked to remove it once its host is back in service, or has left the cluster for good.
 */
export function checkLostHostList(facts: Facts): readonly Fault[] {
  const { cluster } = facts.state.desired;
  if (!facts.isAdopted || facts.members.hasUnfinishedApply) return [];
  const names = [...new Set(cluster.lostHosts)];
  const back = names.filter((name) => isBackInService(facts.host(name)));
  const gone = names.filter((name) => hasLeftCluster(facts.host(name)));
  const { file, line } = lostHostsLocation(cluster);
  const variable = file === null ? LOST_HOSTS : `${LOST_HOSTS} (${file}:${line ?? 1})`;

  const warnings: Fault[] = [];
  if (back.length > 0) {
    const fix = `Remove ${listNames(back)} from ${variable}.`;
    warnings.push(buildWarning(back, `${formatNamesWithVerb(back)} back in service.`, fix));
  }
  if (gone.length > 0) {
    const fix = `Unless another cluster needs it, remove ${listNames(gone)} from ${variable}.`;
    warnings.push(buildWarning([], `${formatNamesWithVerb(gone)} no longer in ${cluster.name}.`, fix));
  }
  return warnings;
}

function isBackInService(host: HostFacts | undefined): boolean {
  return host !== undefined && !host.isDeclaredLost && host.isInService && host.runningRole === host.desiredRole;
}

function hasLeftCluster(host: HostFacts | undefined): boolean {
  if (host === undefined) return true;
  const isOnlyInEarlierCommit = host.entry.listedAt !== undefined;
  return isOnlyInEarlierCommit && host.node === null && !host.isMember;
}

function buildWarning(hosts: readonly string[], cause: string, fix: string): Fault {
  return asWarning(errorFromAdvice('lost-host', hosts, withCause(cause, advise(fix))));
}

/** `n1 is`, or `n1, n2 are`. */
function formatNamesWithVerb(names: readonly string[]): string {
  return `${listNames(names)} ${names.length === 1 ? 'is' : 'are'}`;
}
