import { manualLink } from '../../messages/manual.js';
import { commandFor } from '../../messages/option-names.js';
import type { Warning } from '../../messages/problem.js';
import { capitalize } from '../../text/sentences.js';
import { NO_LOCATION } from '../discovery/discovered-cluster.js';
import type { Host, VersionChange } from '../fleet.js';
import { isOlderThan, minorReleaseOf, OLDEST_SUPPORTED, parseK3sVersion, versionsDiffer } from '../k3s-version.js';
import { issuesIn, KNOWN_ISSUES_GUIDE, listExposures } from '../upgrade/known-issues.js';
import { checkUpgradePath, exposuresByRole } from '../upgrade/upgrade-path.js';
import type { Edit } from './edit.js';

export interface VersionEdits {
  readonly changes: readonly VersionChange[];
  readonly warnings: readonly Warning[];
}

/** The changes to declared k3s versions, and the warnings about them. Hosts with the same change share an entry. */
export function versionEdits(edit: Edit): VersionEdits {
  const changes: VersionChange[] = [];
  const warnings: Warning[] = [];
  const byVersions = Map.groupBy(edit.kept, ({ old, host }) => `${old.k3sVersion?.text} ${host.k3sVersion?.text}`);
  for (const pairs of byVersions.values()) {
    const from = pairs[0]?.old.k3sVersion?.text ?? null;
    const to = pairs[0]?.host.k3sVersion?.text ?? null;
    if (!isChanged(from, to)) continue;
    const change: VersionChange = { from, to, hosts: pairs.map(({ host }) => host.name) };
    changes.push(change);
    warnings.push(...upgradePathWarnings(edit, pairs, change), versionChangeWarning(pairs, change));
  }
  return { changes, warnings };
}

function upgradePathWarnings({ before, kept }: Edit, pairs: Edit['kept'], change: VersionChange): readonly Warning[] {
  const { from, to, hosts } = change;
  const { file, line } = pairs[0]?.host.k3sVersion ?? NO_LOCATION;
  const exposures = exposuresByRole(kept.map(({ host }) => host));
  const hasEtcd = before.datastore === 'etcd' && pairs.some(({ old }) => old.role === 'server');
  // The base's version may never have run, as when this edit follows the advice to install an intermediate release
  // first. A downgrade is therefore worded with less certainty than `upgrade` words it.
  const downgrade = `${from} to ${to} is a downgrade, which k3s does not support. That does not matter if no node runs ${from} yet. ${capitalize(commandFor('status'))} shows the running versions.`;
  return checkUpgradePath(from ?? '', to ?? '', hasEtcd, exposures).map((fault) => {
    const message = fault.kind === 'downgrade' ? downgrade : fault.message;
    return { code: 'upgrade-path', message, file, line, hosts };
  });
}

function versionChangeWarning(pairs: Edit['kept'], { from, to, hosts }: VersionChange): Warning {
  const declared = pairs[0]?.host.k3sVersion;
  const variable = (declared ?? pairs[0]?.old.k3sVersion)?.variable;
  const hasKnownIssue = pairs.some(({ host }) => issuesIn(to ?? '', listExposures(host, undefined)).length > 0);
  const advice = hasKnownIssue
    ? `${to} has a known issue with vpn-auth, so read ${manualLink(KNOWN_ISSUES_GUIDE)} before you upgrade or run your playbook.`
    : `After the apply, ${describeUpgradeOrder(pairs)} See ${manualLink('docs/upgrade-k3s.md')}.`;
  const where = hosts.length === 1 ? hosts[0] : `${hosts.length} hosts`;
  const message = `${variable} changes from ${from ?? 'an unspecified version'} to ${to ?? 'an unspecified version'} on ${where}. fleet-role apply does not upgrade k3s. ${advice}`;
  const { file, line } = declared ?? NO_LOCATION;
  return { code: 'version-change', message, file, line, hosts };
}

function describeUpgradeOrder(pairs: Edit['kept']): string {
  const onCompose = pairs.filter(({ host }) => host.runtime === 'compose').length;
  if (onCompose === pairs.length) return `run your playbook, and then ${commandFor('upgrade')}.`;
  const exception = onCompose > 0 ? ' On Compose hosts, run the playbook first.' : '';
  return `run ${commandFor('upgrade')} before your playbook.${exception}`;
}

/** Exact releases are compared as versions. A channel such as `stable` is compared as text. */
function isChanged(from: string | null, to: string | null): boolean {
  return from && to && parseK3sVersion(from) && parseK3sVersion(to) ? versionsDiffer(from, to) : from !== to;
}

/**
 * Warns about the first host whose declared k3s version is too old for role changes. An apply checks the running
 * version, but an offline plan has only the declared one.
 */
export function oldVersionWarnings(hosts: readonly Host[]): readonly Warning[] {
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

/**
 * Warns if a host changes role on a k3s version that is too old in either commit. An apply installs no release, so
 * declaring a newer one in the same edit does not help.
 */
export function movesOnOldVersion({ kept }: Edit): readonly Warning[] {
  const moved = kept.filter(({ old, host }) => old.role !== host.role);
  const declared = oldVersionWarnings(moved.map(({ host }) => host));
  const late = moved.find(({ old }) => oldVersionWarnings([old]).length > 0);
  if (declared.length > 0 || late === undefined) return declared;
  const { old, host } = late;
  const { file, line } = host.k3sVersion ?? host.location;
  const message = `Role changes require k3s ${OLDEST_SUPPORTED} or later, so the apply will be refused if ${host.name} still runs ${old.k3sVersion?.text}. Merge the version change first, as a separate commit, and upgrade k3s.`;
  return [{ code: 'old-k3s', message, file, line, hosts: [host.name], isOfflineOnly: true }];
}
