import { memoize } from '#core/cache/memoize.js';
import type { Host } from '#core/fleet/fleet.js';
import { isOlderThan, oldestOf, parseK3sVersion, versionsDiffer } from '#core/fleet/k3s-version.js';
import { mayGoBackInPlace } from '#core/fleet/upgrade/upgrade-path.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { Trial, Turn } from '#core/operations/step.js';
import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { isDeferred } from '../lost-hosts/absence.js';
import { isAmong, listReleases } from '../observed/last-applied-record.js';
import { currentMaintenance, ownMaintenance, stateBeforeRestart } from '../restart/maintenance-progress.js';
import { ignoresCheck } from '../restart/overridable-checks.js';

// How far the nodes are from the declared k3s version, and whether an upgrade to it has gone wrong.
//
// With `fleet_role_upgrade`, any merge can begin an upgrade, so the cluster remembers one that must not be repeated. An
// upgrade is *halted* once a node has failed in it, or it has been abandoned. Only the command `upgrade` then installs
// that version.

export function upgradesOnApply({ state }: Facts): boolean {
  return state.desired.cluster.settings?.upgradesOnApply === true;
}

/** Only the record of an upgrade has a target. */
export function hasUnfinishedUpgrade(facts: Facts): boolean {
  return (currentMaintenance(facts)?.target ?? null) !== null;
}

/** The declared release, as k3s spells it. Empty if the inventory declares a channel or no version. */
export function targetVersionOf(host: HostFacts): string {
  return parseK3sVersion(host.declaredVersion)?.text ?? '';
}

// The three comparisons below are false unless both versions are exact releases.

export function runsVersion(host: HostFacts, version = targetVersionOf(host)): boolean {
  const areExact = parseK3sVersion(version) !== null && parseK3sVersion(host.nodeVersion) !== null;
  return areExact && !versionsDiffer(version, host.nodeVersion);
}

export function runsOlderVersion(host: HostFacts): boolean {
  return !host.entry.leaving && isOlderThan(host.nodeVersion, host.declaredVersion);
}

export function runsNewerVersion(host: HostFacts): boolean {
  return !host.entry.leaving && isOlderThan(host.declaredVersion, host.nodeVersion);
}

/** The server of a cluster that declares no other. */
export function findOnlyServer(facts: Facts): HostFacts | undefined {
  const [server, ...others] = facts.state.desired.cluster.hosts.filter(({ role }) => role === 'server');
  return others.length === 0 ? facts.host(server?.name ?? '') : undefined;
}

/** Whether k3s keeps exiting on the host, and is seen to have another release there than this one. */
export function exitsOnOtherRelease({ current }: HostFacts, release: string): boolean {
  return versionsDiffer(current?.installedRelease ?? release, release);
}

/** An only server that is down has a later patch release declared, and could go back from that in place. */
export function isLaterPatchDeclared({ current, declaredVersion, isOnSqlite }: HostFacts): boolean {
  const installed = current?.installedRelease ?? '';
  return isOlderThan(installed, declaredVersion) && mayGoBackInPlace(declaredVersion, installed, !isOnSqlite);
}

/** The server that the operator has to upgrade before fleet-role upgrades the other nodes, if there is one. */
export function findManualUpgrade({ hosts }: Facts): HostFacts | undefined {
  return hosts.find((host) => host.needsManualRestart && runsOlderVersion(host));
}

/** The versions that the inventory declares for these hosts, as the cluster stores them. */
export function formatTarget(hosts: readonly Host[]): string {
  return [...new Set(hosts.map(({ k3sVersion }) => k3sVersion?.text))].sort().join(', ');
}

/**
 * The halted versions to store, once those of `failed` have joined them and the operator has taken back those of
 * `resumed`. Earlier ones stay while a node could still get them, because the revert of a failed fix declares the
 * release that failed before it.
 */
export function formatHalted(facts: Facts, failed: string | null = null, resumed: string | null = null): string | null {
  const oldest = oldestOf(new Set(facts.hosts.flatMap(({ node }) => node?.version ?? [])));
  const earlier = listReleases(facts.members.record?.haltedUpgrade).filter(
    (each) => !isOlderThan(each, oldest) && !isAmong(each, failed),
  );
  return [...earlier, ...listReleases(failed)].filter((each) => !isAmong(each, resumed)).join(', ') || null;
}

/** Whether the unfinished upgrade has stopped at a node, which may have recovered or left the inventory since. */
export function hasUpgradeFailed(facts: Facts): boolean {
  const record = currentMaintenance(facts);
  if (record === null || record.target === null) return false;
  const isTargetHalted = record.target.split(', ').every((each) => isAmong(each, facts.members.record?.haltedUpgrade));
  return record.active !== null || isTargetHalted || findFailedNode(facts) !== undefined;
}

/** Whether an upgrade to this version has failed or was abandoned. */
export function isHalted(facts: Facts, version: string): boolean {
  if (isAmong(version, facts.members.record?.haltedUpgrade)) return true;
  return isAmong(version, currentMaintenance(facts)?.target) && hasUpgradeFailed(facts);
}

/** Whether the hosts have got a release that has failed on another node, so that it should not be declared again. */
export function runsHaltedRelease(facts: Facts, hosts: readonly HostFacts[]): boolean {
  return hosts.every((host) => isHalted(facts, host.nodeVersion));
}

/** The hosts that lack their declared version because the upgrade to it is halted. */
export function listHaltedHosts(facts: Facts): readonly HostFacts[] {
  return facts.hosts.filter((host) => runsOlderVersion(host) && isHalted(facts, host.declaredVersion));
}

/** The releases that an unverified upgrade may have installed on the host. Empty if there is no such upgrade. */
export function listTriedReleases(facts: Facts, host: HostFacts): readonly string[] {
  const own = listReleases(host.node?.beforeRestart?.target);
  if (findFailedNode(facts) === host) return [...listReleases(currentMaintenance(facts)?.target), ...own];
  // An abandoned upgrade leaves a node cordoned if it does not work.
  const halted = listReleases(host.isCordonedByUs && own.length === 0 ? facts.members.record?.haltedUpgrade : null);
  return [...halted.filter((each) => !isOlderThan(each, host.nodeVersion)), ...own];
}

/** The release of an upgrade since which k3s keeps exiting on this host, if its Node has never shown that release. */
export function findUnstartedRelease(facts: Facts, host: HostFacts): string | null {
  if (host.runningRole === null || !host.service(host.runningRole)?.isCrashLooping) return null;
  if (currentMaintenance(facts)?.finished.includes(host.name) && !host.isCordonedByUs) return null;
  const installed = listTriedReleases(facts, host).filter((each) => !exitsOnOtherRelease(host, each));
  return installed.findLast((each) => versionsDiffer(each, host.nodeVersion)) ?? null;
}

/** Whether k3s is seen not to work on the host. A slow API server, or a broken kubectl, leaves that unknown. */
export function isDown({ state }: Facts, host: HostFacts): boolean {
  if (host.current === null || host.unknownState !== null) return false;
  if (!host.isSteady || host.node?.ready === false) return true;
  const isUnknown = host.unknownReadiness !== null || state.observed.servers.get(host.name)?.kubectlError !== undefined;
  return host.runningRole === 'server' && !host.isApiReady && !isUnknown;
}

/** Whether the operator has asked to upgrade the whole cluster. Only such a run may install a halted release. */
export function isOperatorsUpgrade({ state }: Facts): boolean {
  const { maintenance: request, revertsUpgrade } = state.intent;
  if (revertsUpgrade !== undefined) return false;
  return request?.host === null && COMMANDS[request.mode].upgrades && !request.followsApply;
}

/**
 * The node on which the unfinished upgrade has not succeeded: the one in progress, or a finished one that has stopped
 * working or has been given its old release back. Between two runs, an interrupted restart cannot be told from a failed
 * one.
 */
export const findFailedNode = memoize((facts: Facts): HostFacts | undefined => {
  const record = currentMaintenance(facts);
  if (record === null || record.target === null) return undefined;
  if (record.active !== null) return facts.host(record.active.host);
  return record.finished
    .flatMap((name) => facts.host(name) ?? [])
    .filter((host) => host.current !== null && !host.isTakenOut && !isDeferred(facts, host))
    .find((host) => !host.isInService || !isAmong(host.nodeVersion, record.target));
});

/**
 * The node at which an upgrade has stopped only because its workloads were slow, as during a long image pull. If it
 * is a laptop, it may have fallen asleep since.
 */
export function findNodeAwaitingWorkloads(facts: Facts): HostFacts | undefined {
  const host = currentMaintenance(facts)?.active?.awaitsWorkloads ? findFailedNode(facts) : undefined;
  return host && (host.isInService || isDeferred(facts, host)) ? host : undefined;
}

/** Whether the next apply takes up an upgrade that has stopped at such a node. */
export function continuesOnApply(facts: Facts): boolean {
  const { host, usesCommand } = currentMaintenance(facts) ?? {};
  return host === null && !usesCommand && upgradesOnApply(facts) && findNodeAwaitingWorkloads(facts) !== undefined;
}

/** The working nodes that run the release of an upgrade which has stopped, or has yet to reach another working node. */
export function listSuspectHosts(facts: Facts): readonly HostFacts[] {
  const working = facts.hosts.filter((host) => host.isInService);
  const oldest = oldestOf(working.filter(runsOlderVersion).map((host) => host.nodeVersion));
  const isUnfinished = (version: string): boolean =>
    isHalted(facts, version) || isAmong(version, currentMaintenance(facts)?.target) || isOlderThan(oldest, version);
  return working.filter((host) => !host.isCordonedByUs && (runsNewerVersion(host) || isUnfinished(host.nodeVersion)));
}

/** Whether the node has yet to get its declared release. */
export function runsOtherVersion(host: HostFacts): boolean {
  return runsOlderVersion(host) || runsNewerVersion(host);
}

/** Whether the node runs a later release than before its unfinished restart. */
export function hasNewRelease(facts: Facts, host: HostFacts): boolean {
  return isOlderThan(stateBeforeRestart(facts, host).version ?? '', host.nodeVersion);
}

/** Undefined if the node need not start a pod before it takes others. An abandoned upgrade leaves its release halted. */
export function decideTrial(facts: Facts, host: HostFacts): Trial | undefined {
  // If a trial is mistaken, the operator lifts the cordon and adds the override.
  if (!host.node?.unschedulable && !host.wasStarted && ignoresCheck(facts.state.intent, 'workloads')) return undefined;
  if (hasFailedTrial(host)) return 'repeated';
  const isAbandoned = host.isCordonedByUs && isAmong(host.nodeVersion, facts.members.record?.haltedUpgrade);
  return isAbandoned || hasNewRelease(facts, host) ? 'first' : undefined;
}

export function hasFailedTrial(host: HostFacts): boolean {
  return (host.isInService || host.isTakenOut) && runsVersion(host, host.node?.beforeRestart?.failedTrial ?? '');
}

/** The node has not proved itself on a release, and stays as it is until an upgrade tries that again or replaces it. */
export function isHeldBack(facts: Facts, host: HostFacts): boolean {
  if (host.wasStarted || !runsVersion(host, host.node?.beforeRestart?.target ?? '')) return false;
  const { active, target } = currentMaintenance(facts) ?? {};
  return runsOtherVersion(host) || (active?.host === host.name && isAmong(host.nodeVersion, target));
}

/** Undefined outside a restart or an upgrade. Without a `host`, it describes the end of the one that is on record. */
export function describeTurn(facts: Facts, host?: HostFacts): Turn | undefined {
  const { intent } = facts.state;
  const record = ownMaintenance(facts);
  if (record === null && !host?.entry.isOutOfTurn) return undefined;
  const { upgrades } = COMMANDS[intent.mode];
  const [finished, pending] = [new Set(record?.finished), new Set(upgrades ? (record?.pending ?? [host?.name]) : [])];
  const working = facts.hosts.filter((each) => each.isInService);
  const nodesOf = (hosts: readonly HostFacts[]): readonly string[] => hosts.flatMap((each) => each.host.nodeName ?? []);
  const releasesOf = (hosts: readonly HostFacts[]): readonly string[] => [
    ...new Set(hosts.map((each) => each.nodeVersion)),
  ];
  const isGivenUp = (each: HostFacts): boolean =>
    runsNewerVersion(each) || (runsOlderVersion(each) && isHalted(facts, each.nodeVersion));
  const target = host ? targetVersionOf(host) : listReleases(record?.target).at(-1);
  return {
    finished: nodesOf(facts.hosts.filter(({ name }) => finished.has(name))),
    unrepaired: nodesOf(working.filter((each) => pending.has(each.name) && !each.isTakenOut && isGivenUp(each))),
    upgradedRole: host && hasNewRelease(facts, host) ? host.host.role : null,
    release: (upgrades && target) || '',
    isDowngrade: host !== undefined && runsNewerVersion(host),
    releases: releasesOf(working),
    outgoingReleases: releasesOf(working.filter(runsOtherVersion)),
    isOverridden: ignoresCheck(intent, 'workloads'),
  };
}
