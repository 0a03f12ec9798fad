import { isUpgradeSettingInEffect } from '#core/fleet/diff/version-edits.js';
import type { Refusal } from '#core/operations/refusal.js';
import { quoteCommands, remedyOf } from '#core/operations/remedy.js';
import type { Intent, MaintenanceRequest } from '#core/state/cluster-state.js';
import type { Facts } from '#core/state/facts.js';
import { isAmong } from '#core/state/observed/last-applied-record.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { explainNeedOfRestore } from '#core/state/upgrade/faults.js';
import {
  findFailedNode,
  findManualUpgrade,
  findNodeAwaitingWorkloads,
  formatTarget,
  hasUnfinishedUpgrade,
  listHaltedHosts,
  runsNewerVersion,
  runsOlderVersion,
} from '#core/state/upgrade/progress.js';
import { namesOf } from '#core/text/lists.js';
import { refuse } from '../node-restart-checks.js';
import { adviseOnHalted, findServerNeedingRestore } from './go-back-advice.js';
import { retargetsRecord } from './match-record.js';
import { isLeftForLater, listUnfinishedHosts } from './select-hosts.js';
import { describeUnfinished } from './unfinished.js';

// When an apply ends with an upgrade. That upgrade is the one that `fleet-role upgrade` makes, with one difference: any
// merge can start it, so it never takes a decision that belongs to the operator. It does not try a release again that
// has failed on a node, and it does not follow a revert by downgrading.
//
// For example, v1.34.2 crashes on n2, and the operator repairs n2 by hand. The next merge only adds an SSH option. Its
// apply must not take v1.34.2 to n3.

const UPGRADE = { kind: 'maintenance', mode: 'upgrade' } as const;

/**
 * Whether `fleet_role_upgrade` is set, and an upgrade has a node to begin with, a record to finish or a version to
 * refuse.
 */
export function isUpgradeDue(facts: Facts): boolean {
  if (!isUpgradeSettingInEffect(facts.state.desired.cluster)) return false;
  if (hasUnfinishedUpgrade(facts) || checkRevert(facts).length > 0) return true;
  if (findManualUpgrade(facts) !== undefined) return false;
  return facts.hosts.some((host) => runsOlderVersion(host) && !isLeftForLater(facts, host));
}

/**
 * After the revert of a finished minor upgrade, no run can install the declared release. The next playbook run would
 * install it, although it may be unable to read the datastore. A merge is unattended, so it fails, and so does its
 * offline plan. An apply from a terminal succeeds, because the operator reads its report.
 */
function checkRevert(facts: Facts): readonly Refusal[] {
  const { observed, intent } = facts.state;
  const server = observed.isLive && intent.workflow === undefined ? undefined : findServerNeedingRestore(facts);
  const fault = server && explainNeedOfRestore(server, server.declaredVersion);
  return fault ? refuse('preflight', server, `The preflight check upgrade-path failed. ${fault}`) : [];
}

/** The intent of the upgrade of these clusters, from that of the apply which precedes it. */
export function asUpgradeAfterApply(intent: Intent, clusters: readonly string[]): Intent {
  const maintenance: MaintenanceRequest = {
    mode: 'upgrade',
    host: null,
    clusters,
    followsApply: true,
    usesCommand: false,
    allowsUnchanged: false,
    abandons: false,
    timeoutSeconds: 0,
    ansibleRun: null,
  };
  return { ...intent, mode: 'upgrade', maintenance, rollout: 'declared', forceUnreachable: false };
}

/** Why only the operator may begin or continue this upgrade; empty if an apply may. */
export function checkUnattended(facts: Facts): readonly Refusal[] {
  const record = currentMaintenance(facts);
  // Slow workloads are no failure of the release. The upgrade waits for them again before it goes on.
  const slow = findNodeAwaitingWorkloads(facts);
  const halted = listHaltedHosts(facts).filter(
    (host) => slow === undefined || isAmong(host.declaredVersion, facts.members.record?.haltedUpgrade),
  );
  if (record !== null) {
    // A node that failed last has its version already, so it is not among the halted hosts.
    const failed = findFailedNode(facts);
    const isStillFailed =
      failed !== slow && failed !== undefined && (!failed.isInService || !retargetsRecord(facts, record, record));
    const unfinished = [...listUnfinishedHosts(facts, record), ...(failed ? [failed] : [])];
    const needsDowngrade = unfinished.some(runsNewerVersion) || findServerNeedingRestore(facts) !== undefined;
    const needsOperator = isStillFailed || halted.length > 0 || record.usesCommand || needsDowngrade;
    return needsOperator ? [describeUnfinished(facts, record)] : [];
  }
  const revert = checkRevert(facts);
  if (revert.length > 0) return revert;
  const [first, ...others] = halted;
  if (first === undefined) return [];
  const cause = `The upgrade to ${formatTarget(halted.map(({ host }) => host))} has failed or was abandoned, so an apply does not install that release.`;
  const message = `${cause} ${adviseOnHalted(facts, [first, ...others])} To try it again instead, run ${quoteCommands(UPGRADE)}.`;
  return [{ code: 'maintenance-pending', message, hosts: namesOf(halted), remedy: remedyOf(UPGRADE) }];
}
