import { checkHostEndStates } from '#core/diagnosis/views/end-state.js';
import { isOlderThan, versionsDiffer } from '#core/fleet/k3s-version.js';
import { mayGoBackInPlace } from '#core/fleet/upgrade/upgrade-path.js';
import type { Refusal } from '#core/operations/refusal.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { currentMaintenance, stateBeforeRestart } from '#core/state/restart/maintenance-progress.js';
import { runOf } from '#core/state/run-kind.js';
import {
  exitsOnOtherRelease,
  findFailedNode,
  findOnlyServer,
  isHalted,
  isLaterPatchDeclared,
  isOperatorsUpgrade,
  listTriedReleases,
  runsNewerVersion,
  targetVersionOf,
} from '#core/state/upgrade/progress.js';
import { batch, type NextSteps, runSteps, stop } from '../../host-plan.js';
import { finishRestart, verifyRestart } from '../node-restart.js';
import { refuse } from '../node-restart-checks.js';
import { planSnapshot } from './build-restart.js';
import { checkPathOfFailedNode } from './failed-node.js';
import { adviseOnOnlyServer } from './failed-upgrade.js';
import { awaitsRepair, findServerNeedingRestore } from './go-back-advice.js';
import { halt, replaceRelease } from './roll-back.js';
import { describeUnfinished, findNewTarget } from './unfinished.js';

// If an upgrade has left a node down and another version has since been declared for it, an apply installs that version
// before anything else. It does so without `fleet_role_upgrade` too, because the apply could not succeed otherwise.
//
// For example, v1.36.2 keeps exiting on the server n2, and the operator merges the revert. Its apply gives n2 v1.35.6,
// verifies the node, and deletes the record of the upgrade.

/** Null if no node needs such a repair. */
export function planRepairOfFailedNode(facts: Facts): NextSteps | null {
  if (runOf(facts.state).kind !== 'apply') return null;
  const repaired = facts.hosts.find((host) => host.node?.beforeRestart?.target && host.did('record-node'));
  const host =
    repaired ?? facts.hosts.find((each) => hasOtherRelease(facts, each) && checkPath(facts, each).length === 0);
  const version = host && targetVersionOf(host);
  if (!host || !version) return null;
  const why = `An upgrade has left the node down, and the inventory now declares k3s ${version}.`;
  const action = replaceRelease(host, version);
  if (repaired === undefined) {
    const snapshot = planSnapshot(facts, { mode: 'upgrade' }, [host]);
    if (snapshot.length > 0) return runSteps(snapshot);
    // The annotation keeps a later apply from trying this release again.
    const { version: previous, address } = stateBeforeRestart(facts, host);
    const record = { action: 'record-node', before: { version: previous, address, target: version } } as const;
    const failed = listTriedReleases(facts, host).filter((each) => versionsDiffer(each, version));
    return batch(host.name, why, halt(facts, failed.join(', ')), record, action);
  }
  const end = findFailedNode(facts) === host ? [{ action: 'end-maintenance' } as const] : [];
  const verification = verifyRestart(facts, { host, why, action }, host.node?.beforeRestart ?? {});
  return verification ?? batch(host.name, why, ...finishRestart(facts, host), ...end);
}

/** Whether the node is down since an upgrade, and is declared with a release that has not failed. */
function hasOtherRelease(facts: Facts, host: HostFacts): boolean {
  const declared = targetVersionOf(host);
  if (declared === '' || host.wasStarted || !awaitsRepair(facts, host)) return false;
  if (facts.state.intent.failedHosts !== undefined) return false;
  const tried = listTriedReleases(facts, host);
  // A run may be killed on its way back, so the node's previous release can be installed any number of times.
  const previous = stateBeforeRestart(facts, host).version ?? '';
  if (!versionsDiffer(declared, previous)) return tried.some((each) => versionsDiffer(each, declared));
  // The annotation names a release before its restart, which may then have failed to install it.
  const isUntried = exitsOnOtherRelease(host, declared) || tried.every((each) => versionsDiffer(each, declared));
  return isUntried && !isHalted(facts, declared);
}

/** Why the node may not get its declared release. Going back is safe unless a datastore has to be restored. */
function checkPath(facts: Facts, host: HostFacts): readonly Refusal[] {
  const record = currentMaintenance(facts);
  // An agent has no datastore. Its repair waits only if it would end the record, whose advice the servers still need.
  const server = record === null && !host.hasServer ? undefined : findServerNeedingRestore(facts);
  if (server === undefined) return runsNewerVersion(host) ? [] : checkPathOfFailedNode(facts, host);
  if (record !== null) return [{ ...describeUnfinished(facts, record), hosts: [host.name] }];
  return checkHostEndStates(facts, [host]);
}

/**
 * Refuses any other repair of a node on which k3s keeps exiting since its upgrade. A restart would load the same
 * release, and a wait would only delay the advice.
 */
export function checkFailedUpgrade(facts: Facts, host: HostFacts): Refusal | null {
  const record = currentMaintenance(facts);
  if (record === null || host.wasStarted || !host.keepsExiting || findFailedNode(facts) !== host) return null;
  const [obstacle] = hasOtherRelease(facts, host) ? checkPath(facts, host) : [];
  if (obstacle !== undefined) return obstacle;
  // Once another version is declared, the log of the one that failed no longer matters.
  const isTried = listTriedReleases(facts, host).some((each) => !versionsDiffer(each, targetVersionOf(host)));
  // An offline plan has no log to show.
  if ((findNewTarget(facts, record) !== null && !isTried) || !facts.state.observed.isLive)
    return { ...describeUnfinished(facts, record), hosts: [host.name] };
  return checkHostEndStates(facts, [host])[0] ?? null;
}

/**
 * While the only server is down, no record shows which releases have failed. It therefore gets an older patch release
 * than it has, but a newer one only from `upgrade` or the merge that declares it. `blocked` is the plan otherwise.
 */
export function planRepairInOutage(facts: Facts, blocked: NextSteps): NextSteps | null {
  const host = findOnlyServer(facts);
  const [installed, version] = [host?.current?.installedRelease, host && targetVersionOf(host)];
  const request = facts.state.intent.maintenance;
  const isUpgrade = isOperatorsUpgrade(facts) && !request?.usesCommand && !request?.abandons;
  if (!host || !installed || !version || host.wasStarted) return null;
  if (!isUpgrade && runOf(facts.state).kind !== 'apply') return null;
  if (blocked.refused.some(({ code }) => code !== 'no-majority') || !host.hasRecordedDatastore) return null;
  const isOlder = isOlderThan(version, installed);
  if (isOlder && !mayGoBackInPlace(installed, version, !host.isOnSqlite)) {
    const cause = `k3s ${installed} keeps exiting on ${host.name}. fleet-role does not install ${version}, which may no longer read the datastore.`;
    return stop(refuse('no-majority', host, `${cause} ${adviseOnOnlyServer(host, version, null)}`));
  }
  const isRequested = isUpgrade || isOlderThan(host.entry.before?.k3sVersion?.text ?? '', version);
  if (!isOlder && !(isRequested && isLaterPatchDeclared(host))) return null;
  const why = `k3s ${installed} keeps exiting, and the inventory declares ${version}.`;
  return batch(host.name, why, { ...replaceRelease(host, version), restoresApi: true });
}
