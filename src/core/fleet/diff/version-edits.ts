import { manualLink } from '#core/messages/manual.js';
import { commandFor } from '#core/messages/option-names.js';
import type { Warning } from '#core/messages/problem.js';
import { listNames, namesOf } from '#core/text/lists.js';
import { NO_LOCATION } from '../discovery/discovered-cluster.js';
import type { Cluster, Host, VersionChange } from '../fleet.js';
import { isOlderThan, minorReleaseOf, OLDEST_SUPPORTED, parseK3sVersion, versionsDiffer } from '../k3s-version.js';
import { adviseOnOldVersion, declareVersion } from '../tools/advice.js';
import { findManuallyRestartedServer } from '../tools/collection-headscale.js';
import { describeUncheckedRelease, issuesIn, KNOWN_ISSUES_GUIDE, listExposures } from '../upgrade/known-issues.js';
import { adviseDowngrade, checkUpgradePath, exposuresByRole, mayGoBackInPlace } from '../upgrade/upgrade-path.js';
import { VariableReader } from '../variable-reader.js';
import { PREFIX, UPGRADE } from '../variables.js';
import type { Edit } from './edit.js';

interface VersionEdits {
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
    const faults = upgradePathWarnings(edit, pairs, change);
    const advice = adviseOnVersion(edit, pairs, to ?? '', faults.length > 0);
    warnings.push(...faults, versionChangeWarning(pairs, change, advice), ...hostAgentWarnings(edit, pairs, change));
  }
  return { changes, warnings: changes.length > 0 ? warnings : newSettingWarnings(edit) };
}

function upgradePathWarnings(
  { before, after, kept }: Edit,
  pairs: Edit['kept'],
  change: VersionChange,
): readonly Warning[] {
  const { from, to, hosts } = change;
  // fleet-role can neither upgrade nor downgrade a release that is too old, which another warning says.
  if (from === null || to === null || (isOlderThan(to, from) && isOlderThan(from, OLDEST_SUPPORTED))) return [];
  const { file, line } = pairs[0]?.host.k3sVersion ?? NO_LOCATION;
  const context = {
    ...exposuresByRole(kept.map(({ host }) => host)),
    upgradesOnApply: after.settings?.upgradesOnApply,
  };
  const datastore = pairs.some(({ old }) => old.role === 'server') ? before.datastore : null;
  const agents =
    datastore === null || mayGoBackInPlace(from, to, datastore === 'etcd')
      ? ''
      : ` If it has failed only on agents, take only those back: see ${manualLink('docs/trouble/upgrade-problems.md#take-the-agents-back')}.`;
  // The base's version may never have run, as when this edit follows the advice to install an intermediate release
  // first. A downgrade is therefore worded with less certainty than `upgrade` words it.
  const downgrade = `${from} to ${to} is a downgrade. If a node runs ${from} already, ${adviseDowngrade(from, to, datastore)}${agents}`;
  return checkUpgradePath(from, to, datastore === 'etcd', context).map((fault) => {
    const message = fault.kind === 'downgrade' ? downgrade : fault.message;
    return { code: 'upgrade-path', message, file, line, hosts };
  });
}

function versionChangeWarning(pairs: Edit['kept'], { from, to, hosts }: VersionChange, advice: string): Warning {
  const declared = pairs[0]?.host.k3sVersion;
  const variable = (declared ?? pairs[0]?.old.k3sVersion)?.variable;
  const where = hosts.length === 1 ? hosts[0] : `${hosts.length} hosts`;
  const message = `${variable} changes from ${from ?? 'an unspecified version'} to ${to ?? 'an unspecified version'} on ${where}. ${advice}`;
  const { file, line } = declared ?? NO_LOCATION;
  return { code: 'version-change', message, file, line, hosts };
}

/** The collection's host agent replaces k3s only on a systemd agent, and only with all of these on. */
const HOST_AGENT_RESTART = `${PREFIX}host_agent_restart`;
const HOST_AGENT_SWITCHES = [`${PREFIX}host_agent`, `${PREFIX}host_agent_apply`, HOST_AGENT_RESTART];

function hostAgentWarnings({ inventory }: Edit, pairs: Edit['kept'], { from, to }: VersionChange): readonly Warning[] {
  const readers = pairs
    .filter(({ host }) => host.runtime === 'native' && host.role === 'agent')
    .map(({ host }) => new VariableReader(inventory, host.name, host.location))
    .filter((reader) => HOST_AGENT_SWITCHES.every((name) => reader.boolean(name, false)));
  if (readers[0] === undefined) return [];
  const hosts = readers.map(({ host }) => host);
  const when =
    minorReleaseOf(from ?? '') === minorReleaseOf(to ?? '') ? 'even before the servers' : 'after the servers';
  const message = `The host agent of exadev.github_runner can install ${to ?? 'another k3s release'} on ${listNames(hosts)} by itself, ${when}. It does not stop if that release fails on another node. To prevent that, set ${HOST_AGENT_RESTART}: false in this edit.`;
  return [
    { code: 'host-agent-upgrades', message, ...readers[0].location(HOST_AGENT_RESTART), hosts, isOfflineOnly: true },
  ];
}

/** `hasFault` says that another warning explains why the nodes cannot simply be upgraded to this version. */
function adviseOnVersion({ after }: Edit, pairs: Edit['kept'], version: string, hasFault: boolean): string {
  if (parseK3sVersion(version) === null)
    return 'fleet-role upgrades only to an exact release, and your playbook may install another one without a drain. Declare the release that the nodes should run.';
  const tooOld = pairs.find(({ old }) => declaresOldVersion(old));
  if (tooOld !== undefined) return adviseOnOldVersion(tooOld.host);
  if (hasFault)
    return 'Do not run your playbook until the nodes run that version, because it would skip the checks and the drains.';
  let order = after.settings?.upgradesOnApply
    ? `An apply ends by upgrading the nodes that run an older release.${describeOutage(after)} Do not run your playbook until then.`
    : `fleet-role apply does not upgrade k3s. After the apply, run ${commandFor('upgrade')} before your playbook.`;
  const manual = pairs.some(({ host }) => host.hostsHeadscale) ? findManuallyRestartedServer(after) : undefined;
  if (manual !== undefined) order = `Until the nodes run that version, run your playbook only for ${manual.name}.`;
  if (after.isEnabled === false) order = 'fleet-role upgrades no node while fleet_role_enabled is not true.';
  const unchecked = describeUncheckedRelease(version);
  if (unchecked !== null) return `${order} ${unchecked.cause} ${unchecked.fix}`;
  const hasKnownIssue = pairs.some(({ host }) => issuesIn(version, listExposures(host, undefined)).length > 0);
  if (!hasKnownIssue) return `${order} See ${manualLink('docs/guide/upgrade-k3s.md')}.`;
  return `${order} ${version} has a known issue with vpn-auth, so read ${manualLink(KNOWN_ISSUES_GUIDE)} first.`;
}

/** `fleet_role_upgrade` has no effect while fleet-role is turned off. */
export function isUpgradeSettingInEffect({ isEnabled, settings }: Cluster): boolean {
  return isEnabled === true && settings?.upgradesOnApply === true;
}

/**
 * The edit that sets `fleet_role_upgrade`, or turns fleet-role on with it, changes no version. But the nodes may be
 * behind the one that is declared.
 */
function newSettingWarnings({ before, after }: Edit): readonly Warning[] {
  const [first] = after.hosts;
  if (first === undefined || isUpgradeSettingInEffect(before) || !isUpgradeSettingInEffect(after)) return [];
  const { file, line } = first.sources.get(UPGRADE) ?? NO_LOCATION;
  const unpinned = after.hosts.find(({ k3sVersion }) => parseK3sVersion(k3sVersion?.text ?? '') === null);
  if (unpinned !== undefined) {
    const message = `${UPGRADE} has no effect, because the inventory declares no exact release for ${unpinned.name}. ${declareVersion(unpinned, 'v1.34.1+k3s1')}`;
    return [{ code: 'no-target-version', message, file, line, hosts: [unpinned.name] }];
  }
  const message = `${UPGRADE} now takes effect, so the apply upgrades any node that runs an older release than ${first.k3sVersion?.text}.${describeOutage(after)} To see the running versions, run ${commandFor('status')}.`;
  return [{ code: 'version-change', message, file, line, hosts: namesOf(after.hosts), isOfflineOnly: true }];
}

/** A sentence to append where the plan cannot show the steps of an upgrade. */
function describeOutage({ servers }: Edit['after']): string {
  return servers.length < 3 ? ' Each upgrade of a server makes the API unavailable for about a minute.' : '';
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
  const host = hosts.find(declaresOldVersion);
  if (!host?.k3sVersion) return [];
  const { text, variable, file, line } = host.k3sVersion;
  const message = `${variable} is ${text}, but role changes require k3s ${OLDEST_SUPPORTED} or later. Upgrade k3s first, in a separate commit, or the apply will be refused.`;
  return [{ code: 'old-k3s', message, file, line, hosts: [host.name] }];
}

function declaresOldVersion({ k3sVersion }: Host): boolean {
  const text = k3sVersion?.text ?? '';
  const isOldMinor = (minorReleaseOf(text) ?? Infinity) < (minorReleaseOf(OLDEST_SUPPORTED) ?? 0);
  return isOldMinor || isOlderThan(text, OLDEST_SUPPORTED);
}

/**
 * Warns if a host changes role on a k3s version that is too old in either commit. Role changes come before any
 * upgrade, so declaring a newer version in the same edit does not help.
 */
export function movesOnOldVersion({ kept }: Edit): readonly Warning[] {
  const moved = kept.filter(({ old, host }) => old.role !== host.role);
  const declared = oldVersionWarnings(moved.map(({ host }) => host));
  const late = moved.find(({ old }) => declaresOldVersion(old));
  if (declared.length > 0 || late === undefined) return declared;
  const { old, host } = late;
  const { file, line } = host.k3sVersion ?? host.location;
  const message = `Role changes require k3s ${OLDEST_SUPPORTED} or later, so the apply will be refused if ${host.name} still runs ${old.k3sVersion?.text}. Merge the version change first, as a separate commit, and upgrade k3s.`;
  return [{ code: 'old-k3s', message, file, line, hosts: [host.name], isOfflineOnly: true }];
}
