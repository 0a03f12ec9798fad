import type { Cluster, VersionChange } from '#core/fleet/fleet.js';
import { parseK3sVersion, versionsDiffer } from '#core/fleet/k3s-version.js';
import type { Warning } from '#core/messages/problem.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isDeferred } from '#core/state/lost-hosts/absence.js';
import { listObjects } from '#core/state/pods/workloads.js';
import { adviseDowngradeOf, findUpgradeFaults } from '#core/state/upgrade/faults.js';
import { hasUnfinishedUpgrade, runsHaltedRelease, runsNewerVersion } from '#core/state/upgrade/progress.js';
import { formatList, namesOf } from '#core/text/lists.js';

/**
 * Corrects the cluster's `versionChanges` and version warnings. An edit compares two declared versions, of which the
 * first may never have run and the second may already be running. Where the Nodes were observed or are on record, their
 * versions decide instead.
 */
export function withRunningVersions(cluster: Cluster, facts: Facts): Cluster {
  const otherWarnings = cluster.warnings.filter((each) => !isAboutVersions(each));
  // An upgrade makes the version change, and has a preflight check for the path, so it needs neither warning.
  if (COMMANDS[facts.state.intent.mode].upgrades) return { ...cluster, warnings: otherWarnings };
  if (!facts.hosts.some((host) => host.nodeVersion)) return cluster;

  const edits = new Map(cluster.versionChanges?.flatMap((change) => change.hosts.map((name) => [name, change])));
  const pending = facts.hosts.flatMap((host) => pendingChange(facts, host, edits.get(host.name)) ?? []);
  const outdated = new Set(pending.flatMap(({ hosts }) => hosts));
  const editedAndOutdated = facts.hosts.filter(({ name }) => outdated.has(name) && edits.has(name));
  const changeWarnings = cluster.warnings.filter(
    ({ code, hosts }) => code === 'version-change' && hosts.some((name) => outdated.has(name)),
  );
  return {
    ...cluster,
    versionChanges: mergeChanges(pending),
    warnings: [...otherWarnings, ...upgradePathWarnings(facts, editedAndOutdated), ...changeWarnings],
  };
}

/** Whether the warning says how the nodes get to the declared version. */
export function isAboutVersions({ code }: Warning): boolean {
  return code === 'version-change' || code === 'upgrade-path';
}

/** Combines the changes between the same two versions. */
function mergeChanges(changes: readonly VersionChange[]): readonly VersionChange[] {
  const groups = Map.groupBy(changes, ({ from, to }) => `${from} ${to}`);
  return [...groups.values()].map((group) => ({
    ...(group[0] as VersionChange),
    hosts: group.flatMap(({ hosts }) => hosts),
  }));
}

/** One warning for each distinct fault, located at the version of the first host that has it. */
function upgradePathWarnings(facts: Facts, hosts: readonly HostFacts[]): readonly Warning[] {
  // The note on an unfinished upgrade says how to go back from it.
  const downgrade = hasUnfinishedUpgrade(facts) ? null : describeDowngrade(facts, hosts.filter(runsNewerVersion));
  const faults = hosts.flatMap((host) =>
    findUpgradeFaults(facts, host).flatMap((fault) => {
      const message = fault.kind === 'downgrade' ? downgrade : fault.message;
      return message === null ? [] : { host: host.host, message };
    }),
  );
  return [...Map.groupBy(faults, ({ message }) => message)].map(([message, group]): Warning => {
    const { file = null, line = null } = group[0]?.host.k3sVersion ?? {};
    return { code: 'upgrade-path', message, file, line, hosts: group.map(({ host }) => host.name) };
  });
}

/** Null if no host runs a newer version than the declared one. */
function describeDowngrade(facts: Facts, hosts: readonly HostFacts[]): string | null {
  const advice = adviseDowngradeOf(hosts);
  if (advice === null) return null;
  const running = formatList([...new Set(hosts.flatMap(({ node }) => node?.version ?? []))]);
  const lead = runsHaltedRelease(facts, hosts)
    ? 'To go back there too,'
    : 'Declare that version. To downgrade instead,';
  return `The declared version is older than ${running}, which runs on ${listObjects(namesOf(hosts))}. ${lead} ${advice}`;
}

/** The version change that the host still needs. `edit` is the one that the edit declares for it, if any. */
function pendingChange(facts: Facts, host: HostFacts, edit: VersionChange | undefined): VersionChange | undefined {
  // An agent that the run skips cannot be upgraded, and may never return.
  if (edit === undefined && isDeferred(facts, host)) return undefined;
  const { nodeVersion: from, declaredVersion: to } = host;
  const hosts = [host.name];
  // If the inventory declares a channel, or the host has no Node, there is only the edit to go by.
  if (parseK3sVersion(from) === null || parseK3sVersion(to) === null) return edit && { ...edit, hosts };
  return versionsDiffer(to, from) ? { from, to, hosts } : undefined;
}
