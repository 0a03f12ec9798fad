import { isOlderThan, versionsDiffer } from '../../fleet/k3s-version.js';
import { COMMANDS } from '../../operations/command-properties.js';
import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { isDeferred } from '../lost-hosts/absence.js';
import { currentMaintenance } from '../restart/maintenance-progress.js';

// How far the nodes are from the declared k3s version, and whether an upgrade to it has gone wrong.
//
// With `fleet_role_upgrade`, any merge can begin an upgrade, so the cluster remembers one that must not be repeated. An
// upgrade is *halted* once it has been abandoned, or a node has failed after it was finished. Only the command
// `upgrade` then installs that version.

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

/** The versions that the inventory declares for these hosts, as the cluster stores them. */
export function formatTarget(hosts: readonly HostFacts[]): string {
  return [...new Set(hosts.map(({ host }) => host.k3sVersion?.text))].sort().join(', ');
}

/** Whether the inventory declares one of the stored versions for the host. */
export function declaresTarget({ host }: HostFacts, target: string | null | undefined): boolean {
  return target?.split(', ').includes(host.k3sVersion?.text ?? '') === true;
}

/** The hosts that lack their declared version because the upgrade to it is halted. */
export function listHaltedHosts({ hosts, members }: Facts): readonly HostFacts[] {
  return hosts.filter((host) => runsOlderVersion(host) && declaresTarget(host, members.record?.haltedUpgrade));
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
  const targets = record.target.split(', ');
  return record.finished
    .flatMap((name) => facts.host(name) ?? [])
    .filter((host) => host.current !== null && !host.isTakenOut && !isDeferred(facts, host))
    .find(
      ({ isInService, node }) => !isInService || targets.every((each) => versionsDiffer(each, node?.version ?? '')),
    );
}
