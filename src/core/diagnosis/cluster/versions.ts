import { memoize } from '#core/cache/memoize.js';
import {
  isNewerMinor,
  isOlderThan,
  minorReleaseOf,
  OLDEST_SUPPORTED,
  oldestOf,
  versionsDiffer,
} from '#core/fleet/k3s-version.js';
import { adviseOnOldVersion, spellForInventory } from '#core/fleet/tools/advice.js';
import { adviseManualRestart, explainManualRestart } from '#core/fleet/tools/collection-headscale.js';
import { commandFor } from '#core/messages/option-names.js';
import { APPLY } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isDeferred } from '#core/state/lost-hosts/absence.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { adviseDowngradeOf, findUpgradeFaults, findUpgradeIssues } from '#core/state/upgrade/faults.js';
import { serverVersions } from '#core/state/upgrade/out-of-turn.js';
import {
  findManualUpgrade,
  listHaltedHosts,
  runsHaltedRelease,
  targetVersionOf,
  upgradesOnApply,
} from '#core/state/upgrade/progress.js';
import { listOf, namesOf } from '#core/text/lists.js';
import { type ClusterFinding, finding } from '../finding.js';

/** The hosts that run another k3s than the declared one. `versions` stands in for Nodes that could not be read. */
export function findVersionDifferences(
  facts: Facts,
  versions?: ReadonlyMap<string, string | null>,
): readonly ClusterFinding[] {
  // An unfinished upgrade explains the differences, and has a report of its own.
  if (currentMaintenance(facts)?.target) return [];
  // A sleeping agent cannot be upgraded, and may never return.
  const hosts = facts.hosts.filter((host) => !isDeferred(facts, host) && !isAhead(facts, host));
  const differences = hosts.flatMap((host) => {
    const declared = host.host.k3sVersion;
    const running = host.node?.version ?? versions?.get(host.name);
    if (!declared || !running || !versionsDiffer(declared.text, running)) return [];
    return { host, cause: `${declared.variable} is ${declared.text}, but k3s ${running} is installed` };
  });
  // Hosts with the same difference share one finding.
  return [...Map.groupBy(differences, ({ cause }) => cause)].map(([cause, entries]) => {
    const group = entries.map(({ host }) => host);
    return { ...finding(`${cause} on ${listOf(group)}.`, describeFix(facts, group)), hosts: namesOf(group) };
  });
}

const findOldestServerVersion = memoize((facts: Facts): string => oldestOf(serverVersions(facts).values()));

function isAhead(facts: Facts, host: HostFacts): boolean {
  const isAgent = host.isUp('agent') && !host.entry.leaving;
  return isAgent && isNewerMinor(host.nodeVersion, findOldestServerVersion(facts));
}

/** The agents that run a newer minor release than a server, as after a playbook has installed the latest release. */
export function findAgentsAhead(facts: Facts): readonly ClusterFinding[] {
  const oldest = findOldestServerVersion(facts);
  const agents = facts.hosts.filter((host) => isAhead(facts, host));
  return [...Map.groupBy(agents, ({ nodeVersion }) => nodeVersion)].map(([version, group]) => {
    const cause = `Kubernetes does not support an agent that is newer than a server, but ${listOf(group)} ${group.length === 1 ? 'runs' : 'run'} k3s ${version} and a server ${oldest}.`;
    const [hosts, upgrade] = [namesOf(group), { kind: 'maintenance', mode: 'upgrade' } as const];
    // No upgrade begins before the adoption.
    const adoption = facts.isKnownUnadopted ? [APPLY] : [];
    // The servers cannot skip a minor release, and the upgrade to one in between would have to downgrade the agent.
    const isWithinReach = minorReleaseOf(version) === (minorReleaseOf(oldest) ?? 0) + 1;
    if (
      isWithinReach &&
      facts.hosts.some((host) => host.hasServer && isNewerMinor(host.declaredVersion, host.nodeVersion))
    )
      return { ...finding(cause, 'To upgrade the servers, run:', ...adoption, upgrade), hosts };
    const other = group.find((host) => minorReleaseOf(targetVersionOf(host)) !== minorReleaseOf(oldest));
    const edit = other ? `declare ${spellForInventory(other.host, oldest)} for ${listOf(group)}, and ` : '';
    const downgrades = hosts.map((host) => ({ ...upgrade, host, ignorePreflight: ['upgrade-path'] }));
    return { ...finding(cause, `To downgrade, ${edit}run:`, ...adoption, ...downgrades), hosts };
  });
}

/** An upgrade is advised only if its preflight checks would accept the declared version. */
function describeFix(facts: Facts, hosts: readonly HostFacts[]): string {
  const faults = hosts.flatMap((host) => findUpgradeFaults(facts, host));
  const isDowngrade = faults.some(({ kind }) => kind === 'downgrade');
  if (isDowngrade && runsHaltedRelease(facts, hosts))
    return `That release has failed or was abandoned. To go back, ${adviseDowngradeOf(hosts)}`;
  if (isDowngrade) return `Declare the version that runs. To downgrade k3s instead, ${adviseDowngradeOf(hosts)}`;
  const tooOld = hosts.find((host) => isOlderThan(host.nodeVersion, OLDEST_SUPPORTED));
  if (tooOld !== undefined) return adviseOnOldVersion(tooOld.host);
  if (faults[0] !== undefined) return faults[0].message;
  // The servers are upgraded first, so their issue is the next one to deal with.
  const issue = hosts
    .toSorted((a, b) => Number(b.isMember) - Number(a.isMember))
    .flatMap((host) => findUpgradeIssues(facts, host))
    .find(({ isInferred }) => !isInferred);
  if (issue !== undefined) return `${issue.cause} ${issue.fix}`;
  const manual = findManualUpgrade(facts);
  if (manual !== undefined) return `${explainManualRestart(manual)} ${adviseManualRestart('upgrade')}`;
  if (listHaltedHosts(facts).some((host) => hosts.includes(host))) {
    // The next playbook run would downgrade the servers if the version were reverted for them too.
    const scope = hosts.some(({ desiredRole }) => desiredRole === 'server') ? '' : ' as a host variable of each';
    return `That upgrade has failed or was abandoned. Declare the version that runs${scope}, or try again with ${commandFor('upgrade')}.`;
  }
  if (!upgradesOnApply(facts))
    return `An apply does not upgrade k3s. Once the cluster is healthy, run ${commandFor('upgrade')}.`;
  return `Once the cluster is healthy, run ${commandFor('apply')}, which upgrades k3s.`;
}
