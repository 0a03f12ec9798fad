import type { Warning } from '../../problem.js';
import type { Host, VersionChange } from '../fleet.js';
import { isOlderThan, minorReleaseOf, OLDEST_SUPPORTED, parseK3sVersion, versionsDiffer } from '../k3s-version.js';
import { exposuresOf, issuesIn, KNOWN_ISSUES_GUIDE } from '../known-issues.js';
import { checkUpgradePath, exposuresByRole } from '../upgrade-path.js';
import type { Edit } from './edit.js';

/** The changes to declared k3s versions, and the warnings about them. */
export function versionEdits({ before, kept }: Edit): {
  readonly changes: readonly VersionChange[];
  readonly warnings: readonly Warning[];
} {
  const changes: VersionChange[] = [];
  const warnings: Warning[] = [];
  for (const pairs of Map.groupBy(
    kept,
    ({ old, host }) => `${old.k3sVersion?.text} ${host.k3sVersion?.text}`,
  ).values()) {
    const [previous, now] = [pairs[0]?.old.k3sVersion, pairs[0]?.host.k3sVersion];
    const [from, to] = [previous?.text ?? null, now?.text ?? null];
    if (!isChanged(from, to)) continue;
    const exposures = exposuresByRole(kept.map(({ host }) => host));
    const hosts = pairs.map(({ host }) => host.name);
    changes.push({ from, to, hosts });
    const place = { file: now?.file ?? null, line: now?.line ?? null, hosts };
    const hasEtcd = before.datastore === 'etcd' && pairs.some(({ old }) => old.role === 'server');
    // The earlier version may never have run, as when the edit follows the advice to take a stepping stone.
    for (const { kind, message } of checkUpgradePath(from ?? '', to ?? '', hasEtcd, exposures)) {
      const offline = `${from} to ${to} is a downgrade, which k3s does not support. That does not matter if no node runs ${from} yet. "fleet-role status" shows the running versions.`;
      warnings.push({ code: 'upgrade-path', message: kind === 'downgrade' ? offline : message, ...place });
    }
    const isBroken = ({ host }: (typeof pairs)[number]): boolean =>
      issuesIn(to ?? '', exposuresOf(host, undefined)).length > 0;
    const next = pairs.some(isBroken)
      ? `${to} has a known issue with vpn-auth, so read ${KNOWN_ISSUES_GUIDE} before you upgrade or run your playbook.`
      : 'After the merge, run "fleet-role upgrade" before your playbook, or after it under Compose: see docs/maintenance.md.';
    const message = `${(now ?? previous)?.variable} changes from ${from ?? 'an unspecified version'} to ${to ?? 'an unspecified version'} on ${hosts.length === 1 ? hosts[0] : `${hosts.length} hosts`}. fleet-role apply does not upgrade k3s. ${next}`;
    warnings.push({ code: 'version-change', message, ...place });
  }
  return { changes, warnings };
}

function isChanged(from: string | null, to: string | null): boolean {
  return from && to && parseK3sVersion(from) && parseK3sVersion(to) ? versionsDiffer(from, to) : from !== to;
}

/** An apply checks the running version. An offline plan has only the declared one. */
export function oldVersion(hosts: readonly Host[]): readonly Warning[] {
  for (const host of hosts) {
    if (host.k3sVersion === null) continue;
    const { text, variable, file, line } = host.k3sVersion;
    const isOldMinor = (minorReleaseOf(text) ?? Infinity) < (minorReleaseOf(OLDEST_SUPPORTED) ?? 0);
    if (!isOldMinor && !isOlderThan(text, OLDEST_SUPPORTED)) continue;
    const message = `${variable} is ${text}, but role changes require k3s ${OLDEST_SUPPORTED} or later. Upgrade k3s first, in a separate commit, or the apply will be refused.`;
    return [{ code: 'old-k3s', message, file, line, hosts: [host.name] }];
  }
  return [];
}

/** An apply installs no release, so a newer one in the edit that changes the roles comes too late. */
export function movesOnOldVersion({ kept }: Edit): readonly Warning[] {
  const moved = kept.filter(({ old, host }) => old.role !== host.role);
  const declared = oldVersion(moved.map(({ host }) => host));
  const late = moved.find(({ old }) => oldVersion([old]).length > 0);
  if (declared.length > 0 || late === undefined) return declared;
  const { old, host } = late;
  const { file, line } = host.k3sVersion ?? host.location;
  const message = `Role changes require k3s ${OLDEST_SUPPORTED} or later, so the apply will be refused if ${host.name} still runs ${old.k3sVersion?.text}. Merge the version change first, as a separate commit, and upgrade k3s.`;
  return [{ code: 'old-k3s', message, file, line, hosts: [host.name], isOfflineOnly: true }];
}
