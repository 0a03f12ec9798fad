import { memoize } from '#core/cache/memoize.js';
import { isMeshAddress } from '#core/fleet/addresses.js';
import { minorReleaseOf, oldestOf } from '#core/fleet/k3s-version.js';
import { spellForInventory } from '#core/fleet/tools/advice.js';
import {
  issuesIn,
  KNOWN_ISSUES_GUIDE,
  listExposures,
  nodeIpAdvice,
  type Vpn,
} from '#core/fleet/upgrade/known-issues.js';
import {
  adviseDowngrade,
  adviseManualUpgrade,
  checkUpgradePath,
  exposuresByRole,
  type PathContext,
  type UpgradeFault,
} from '#core/fleet/upgrade/upgrade-path.js';
import { manualLink } from '#core/messages/manual.js';
import { commandFor } from '#core/messages/option-names.js';
import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { serverVersions } from './out-of-turn.js';
import { upgradesOnApply } from './progress.js';

// Applies the rules for upgrade paths and the known issues of k3s releases to the observed cluster. An issue affects
// only hosts with certain settings, its exposures. For example, some releases break a node that uses k3s's `vpn-auth`.

/** How the node uses k3s's VPN integration: null if it does not, and undefined if no observed Node shows that. */
function vpnOf({ members, state }: Facts, host: HostFacts | undefined): Vpn {
  if (!host?.node || !state.observed.isLive) return undefined;
  if (host.node.vpn === undefined) return null;
  const addresses = members.memberOf(host.host)?.addresses ?? [];
  return { ...host.node.vpn, hasEtcdOnLan: addresses.length > 0 && !addresses.some(isMeshAddress) };
}

/** The exposures come from the VPN settings that the Nodes show. */
const pathContext = memoize((facts: Facts): PathContext => {
  const version = oldestOf(serverVersions(facts).values());
  return {
    ...exposuresByRole(
      facts.hosts.map(({ host }) => host),
      ({ name }) => vpnOf(facts, facts.host(name)),
    ),
    upgradesOnApply: upgradesOnApply(facts),
    start: version === '' ? undefined : { version, hasEtcd: !facts.members.isSqlite },
  };
});

/** Why the host cannot go from the version that it runs to the declared one. Empty if either is unknown. */
export function findUpgradeFaults(facts: Facts, host: HostFacts): readonly UpgradeFault[] {
  const { nodeVersion, declaredVersion: target } = host;
  const faults = checkUpgradePath(nodeVersion, target, host.isMember, pathContext(facts));
  if (host.host.role === 'server') return faults;
  if (faults[0]?.kind === 'downgrade')
    return [{ kind: 'downgrade', message: `${nodeVersion} to ${target} is a downgrade.` }];
  // An agent may sleep through several upgrades of the servers. Only the control plane has to take each minor release,
  // and declaring an earlier one for the agent's sake would downgrade the servers.
  const lead = (minorReleaseOf(target) ?? 0) - (minorReleaseOf(oldestOf(serverVersions(facts).values())) ?? 0);
  return lead <= 1 ? faults.filter(({ kind }) => kind !== 'skipped-minor') : faults;
}

/** A server must not get two steps ahead of another, as it could alone or after an unfinished upgrade. */
export function findPeerFaults(facts: Facts, { declaredVersion, isMember }: HostFacts): readonly UpgradeFault[] {
  return [...(isMember ? serverVersions(facts).values() : [])]
    .flatMap((version) => checkUpgradePath(version, declaredVersion, true, pathContext(facts)))
    .filter(({ kind }) => kind !== 'downgrade');
}

/** Why the host's datastore forbids it to start `version`, with the way out. Null if it does not. */
export function explainNeedOfRestore({ nodeVersion, isMember, isOnSqlite }: HostFacts, version: string): string | null {
  const [fault] = isMember || isOnSqlite ? checkUpgradePath(nodeVersion, version, isMember) : [];
  return fault?.needsRestore ? fault.message : null;
}

/** How hosts that run a newer version get the declared one, as an imperative clause; null without a host. */
export function adviseDowngradeOf(hosts: readonly HostFacts[]): string | null {
  const server = hosts.find(({ isMember, isOnSqlite }) => isMember || isOnSqlite);
  const example = server ?? hosts[0];
  if (example === undefined) return null;
  const datastore = server?.isMember ? 'etcd' : 'sqlite';
  return adviseDowngrade(example.nodeVersion, example.declaredVersion, server ? datastore : null);
}

interface UpgradeIssue {
  readonly cause: string;
  readonly fix: string;
  /** The issue probably affects this release, but that is not confirmed. */
  readonly isInferred: boolean;
}

/** The known issues that the declared version would bring to the host. One that it has already is no reason to stay. */
export function findUpgradeIssues(facts: Facts, host: HostFacts): readonly UpgradeIssue[] {
  const exposures = listExposures(host.host, vpnOf(facts, host));
  const target = host.declaredVersion;
  const present = issuesIn(host.nodeVersion, exposures).map(({ issue }) => issue);
  return issuesIn(target, exposures)
    .filter(({ issue }) => !present.includes(issue))
    .map(({ effect, isInferred, fixedIn }) => ({
      cause: `k3s ${target} ${isInferred ? 'probably ' : ''}${effect}.`,
      fix: describeFix(facts, host, fixedIn),
      isInferred,
    }));
}

const memberVersions = memoize((facts: Facts): readonly string[] =>
  facts.hosts.filter(({ isMember }) => isMember).map((host) => host.nodeVersion),
);

/**
 * `fixedIn` is the next patch release without the issue. The servers may be unable to go there directly, because etcd
 * must pass through 3.5.26, and every release with that version has the issue `vpn-auth`.
 */
function describeFix(facts: Facts, host: HostFacts, fixedIn: string | null): string {
  if (fixedIn === null) return `Choose another release: see ${manualLink(KNOWN_ISSUES_GUIDE)}.`;
  const fixed = spellForInventory(host.host, `${fixedIn}+k3s1`);
  const faults = memberVersions(facts).flatMap((version) => checkUpgradePath(version, fixed, true));
  if (!faults.some(({ kind }) => kind === 'etcd-stepping-stone')) return `Declare ${fixed} instead.`;
  if (!host.isMember)
    return `Upgrade only the servers, with ${commandFor('upgrade', 'HOST')}, and then declare ${fixed}.${adviseManualUpgrade(pathContext(facts))}`;
  const advice = nodeIpAdvice(pathContext(facts).server) ?? `See ${manualLink(KNOWN_ISSUES_GUIDE)}.`;
  return `The servers cannot skip to ${fixed}. ${advice}`;
}
