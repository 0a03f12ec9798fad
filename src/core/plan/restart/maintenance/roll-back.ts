import { isOlderThan, versionsDiffer } from '#core/fleet/k3s-version.js';
import { mayGoBackInPlace } from '#core/fleet/upgrade/upgrade-path.js';
import type { StepAction } from '#core/operations/step.js';
import type { NodeUpgrade } from '#core/state/cluster-state.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { currentMaintenance, stateBeforeRestart } from '#core/state/restart/maintenance-progress.js';
import { serverVersions } from '#core/state/upgrade/out-of-turn.js';
import { exitsOnOtherRelease, findFailedNode } from '#core/state/upgrade/progress.js';
import { recordedWayBack } from '#core/state/upgrade/way-back.js';
import { batch, type NextSteps, stop } from '../../host-plan.js';
import type { PlannedStep } from '../../planned-step.js';
import { clusterBlockers } from '../../rules/blockers.js';
import { finishRestart, type RestartAction, verifyRestart } from '../node-restart.js';
import { checkQuorumKept } from '../node-restart-checks.js';

// If k3s does not come up on a new release, the same run puts the node's previous release back. The upgrade then ends
// as an abandoned one does, so no later apply installs that release.
//
// For example, v1.35.6 keeps exiting on the only server. The API is down, so the run restarts it with v1.35.5 without
// the lock. Once the API responds, it verifies the node, halts the release and lifts the cordon.

/** The node at which the run's upgrade has stopped. `start` is the state before the started `steps`. */
export function findUnfinishedUpgrade(start: Facts, now: Facts, steps: readonly PlannedStep[]): NodeUpgrade | null {
  const begun = steps.filter(({ isRollback }) => !isRollback);
  const index = begun.findLastIndex((step) => 'version' in step && step.version !== undefined);
  const last = begun[index];
  const host = start.host(last?.host ?? '');
  // Only the operator knows whether their command can install an older release.
  if (!last || !('version' in last) || !last.version || !host || start.state.intent.maintenance?.usesCommand)
    return null;
  if (failedBeforeStart(start, now, last)) return null;
  if (begun.slice(index).some(({ action, state }) => action === 'await-workloads' && state === 'done')) return null;
  // If an earlier attempt has left the node down or on this very release, the record has what it ran before that.
  const running = host.isInService ? host.node?.version : null;
  const recorded = stateBeforeRestart(start, host);
  const before = running && versionsDiffer(running, last.version) ? { ...recorded, version: running } : recorded;
  return { host: host.name, release: last.version, before, doneCount: now.state.observed.done.length };
}

/** Whether an upgrade's restart has failed before k3s could start with its release, which is then not at fault. */
export function failedBeforeStart(start: Facts, now: Facts, step: PlannedStep): boolean {
  const host = now.host(step.host);
  if (step.action !== 'restart-service' || step.state !== 'failed' || !step.version || !host) return false;
  if (host.keepsExiting) return exitsOnOtherRelease(host, step.version);
  const service = host.service(step.role);
  return service?.state === 'running' && service.instance === start.host(step.host)?.service(step.role)?.instance;
}

/** Whether the run has failed on the upgrade's node because of the release. `start` is the state before that run. */
export function hasReleaseFailed(start: Facts, upgrade: NodeUpgrade, failedHosts: readonly string[]): boolean {
  const previous = upgrade.before.version ?? start.host(upgrade.host)?.current?.installedRelease ?? '';
  // An apply may repair a node with an earlier release. If that one does not start either, the host is at fault.
  const isRepairBackwards = start.state.intent.maintenance === undefined && !isOlderThan(previous, upgrade.release);
  return failedHosts.includes(upgrade.host) && !isRepairBackwards;
}

/** A new minor release of Kubernetes or etcd may have converted a server's datastore before it exited. */
export function isSafeToRollBack(host: HostFacts, upgrade: Pick<NodeUpgrade, 'release' | 'before'>): boolean {
  const [release, version] = [upgrade.release, upgrade.before.version ?? ''];
  if (!versionsDiffer(version, release)) return false;
  return host.host.role === 'agent' || mayGoBackInPlace(release, version, !host.isOnSqlite);
}

/** Whether the run puts the node's previous release back. `start` is the state before that run. */
export function shouldRollBack(start: Facts, host: HostFacts, upgrade: NodeUpgrade): boolean {
  // A node that was down on a newer release would be no better off on that one again.
  if (!start.host(host.name)?.isInService && isOlderThan(upgrade.release, upgrade.before.version ?? '')) return false;
  return isSafeToRollBack(host, upgrade);
}

export function planUpgradeRollback(facts: Facts, upgrade: NodeUpgrade): NextSteps {
  const { release, before } = upgrade;
  const host = facts.host(upgrade.host);
  const done = facts.state.observed.done.slice(upgrade.doneCount).map(({ action }) => action);
  if (host === undefined || done.includes('await-workloads')) return stop([]);
  const why = `k3s ${release} has not come up, so the node returns to ${before.version}.`;
  const action = replaceRelease(host, before.version ?? '');
  if (!done.includes('restart-service')) {
    const refused = checkQuorumKept(facts, host);
    return refused.length > 0 ? stop(refused) : batch(host.name, why, action);
  }
  const blockers = clusterBlockers(facts);
  if (blockers.length > 0) return stop(blockers.map((each) => ({ ...each, retryable: true })));
  // A server may have returned to a release that was never verified either. The record then keeps the way back.
  const isVerified =
    host.host.role === 'agent' || [...serverVersions(facts).values()].includes(recordedWayBack(facts).release);
  const endsRecord = findFailedNode(facts) === host && isVerified;
  const end = endsRecord ? ({ action: 'end-maintenance', halts: release } as const) : halt(facts, release);
  return (
    verifyRestart(facts, { host, why, action }, before) ?? batch(host.name, why, end, ...finishRestart(facts, host))
  );
}

/** The restart that replaces a release on which k3s does not come up. Without a kubelet, the node cannot be drained. */
export function replaceRelease({ host }: HostFacts, version: string): RestartAction & { action: 'restart-service' } {
  return { action: 'restart-service', role: host.role, version, replacesFailed: true };
}

/** Halts these versions, and leaves any record as it is. */
export function halt(facts: Facts, halts: string): StepAction {
  const record = currentMaintenance(facts);
  return record === null ? { action: 'end-maintenance', halts } : { action: 'record-maintenance', record, halts };
}
