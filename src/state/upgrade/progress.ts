import type { Host } from '../../fleet/fleet.js';
import { isOlderThan, parseK3sVersion, versionsDiffer } from '../../fleet/k3s-version.js';
import { COMMANDS } from '../../operations/command-properties.js';
import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { isDeferred } from '../lost-hosts/absence.js';
import { currentMaintenance } from '../restart/maintenance-progress.js';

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

/** False unless both the declared and the running version are exact releases. */
export function runsOlderVersion({ node, host, entry }: HostFacts): boolean {
  return !entry.leaving && isOlderThan(node?.version ?? '', host.k3sVersion?.text ?? '');
}

/** False unless both the declared and the running version are exact releases. */
export function runsNewerVersion({ node, host, entry }: HostFacts): boolean {
  return !entry.leaving && isOlderThan(host.k3sVersion?.text ?? '', node?.version ?? '');
}

/** The server that the operator has to upgrade before fleet-role upgrades the other nodes, if there is one. */
export function findManualUpgrade({ hosts }: Facts): HostFacts | undefined {
  return hosts.find((host) => host.needsManualRestart && runsOlderVersion(host));
}

/** The versions that the inventory declares for these hosts, as the cluster stores them. */
export function formatTarget(hosts: readonly Host[]): string {
  return [...new Set(hosts.map(({ k3sVersion }) => k3sVersion?.text))].sort().join(', ');
}

/** Whether a version is one of those that the cluster has stored, however either is spelt. */
function isAmong(version: string, target: string | null | undefined): boolean {
  const releases = (target?.split(', ') ?? []).filter((each) => parseK3sVersion(each) !== null);
  return releases.some((each) => !versionsDiffer(each, version));
}

/** Whether the unfinished upgrade has stopped at a node, which may have recovered or left the inventory since. */
export function hasUpgradeFailed(facts: Facts): boolean {
  const record = currentMaintenance(facts);
  if (record === null || record.target === null) return false;
  const isHalted = facts.members.record?.haltedUpgrade === record.target;
  return record.active !== null || isHalted || findFailedNode(facts) !== undefined;
}

/** The hosts that lack their declared version because the upgrade to it is halted. */
export function listHaltedHosts(facts: Facts): readonly HostFacts[] {
  const failedTarget = hasUpgradeFailed(facts) ? currentMaintenance(facts)?.target : null;
  const targets = [facts.members.record?.haltedUpgrade, failedTarget];
  return facts.hosts.filter(
    (host) => runsOlderVersion(host) && targets.some((target) => isAmong(host.host.k3sVersion?.text ?? '', target)),
  );
}

/** The release of an upgrade since which k3s keeps exiting on this host, if its Node has never shown that release. */
export function findUnstartedRelease(facts: Facts, host: HostFacts): string | null {
  if (host.runningRole === null || !host.service(host.runningRole)?.isCrashLooping) return null;
  const record = currentMaintenance(facts);
  // An abandoned upgrade leaves a node cordoned if it does not work.
  const halted = host.isCordonedByUs ? facts.members.record?.haltedUpgrade : undefined;
  const abandoned = halted?.split(', ').findLast((each) => isOlderThan(host.node?.version ?? '', each));
  const target = record?.active?.host === host.name ? record.target : (host.node?.beforeRestart?.target ?? abandoned);
  return target?.split(', ').findLast((each) => versionsDiffer(each, host.node?.version ?? '')) ?? null;
}

/** By upgrading the whole cluster, the operator takes back the halt of an earlier upgrade. */
export function resumesHaltedUpgrade({ members, state }: Facts): boolean {
  const request = state.intent.maintenance;
  const isOwnUpgrade = request?.host === null && COMMANDS[request.mode].upgrades && !request.followsApply;
  return isOwnUpgrade && members.record?.haltedUpgrade !== undefined;
}

/**
 * The node on which the unfinished upgrade has not succeeded: the one in progress, or a finished one that has stopped
 * working or has been given its old release back. Between two runs, an interrupted restart cannot be told from a failed
 * one.
 */
export function findFailedNode(facts: Facts): HostFacts | undefined {
  const record = currentMaintenance(facts);
  if (record === null || record.target === null) return undefined;
  if (record.active !== null) return facts.host(record.active.host);
  return record.finished
    .flatMap((name) => facts.host(name) ?? [])
    .filter((host) => host.current !== null && !host.isTakenOut && !isDeferred(facts, host))
    .find(({ isInService, node }) => !isInService || !isAmong(node?.version ?? '', record.target));
}
