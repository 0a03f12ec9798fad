import { adviseRejoinBefore } from '#core/diagnosis/host/service.js';
import { isOlderThan, oldestOf } from '#core/fleet/k3s-version.js';
import { BACKUPS, PUT_BACK_GUIDE } from '#core/fleet/upgrade/upgrade-path.js';
import { manualLink } from '#core/messages/manual.js';
import { byFrontEnd } from '#core/messages/option-names.js';
import type { Note } from '#core/operations/refusal.js';
import { MANUAL, type MaintenanceCommand, quoteCommands, uncordon } from '#core/operations/remedy.js';
import type { WayBack } from '#core/operations/restart-record.js';
import type { NodeUpgrade } from '#core/state/cluster-state.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { listReleases } from '#core/state/observed/last-applied-record.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { runOf } from '#core/state/run-kind.js';
import { continuesOnApply, isHalted, runsOlderVersion, runsVersion } from '#core/state/upgrade/progress.js';
import { nextWayBack, recordedWayBack } from '#core/state/upgrade/way-back.js';
import { isStoppedByTaint } from '../../notes/taints.js';
import type { ClusterPlan } from '../../plan.js';
import {
  declareAgain,
  declareAgainFor,
  describeApplyAfterEdit,
  describeFaultOfHost,
  describeRestore,
  describeTakingAgentsBack,
  describeTakingAllBack,
  describeWayBack,
} from './go-back-advice.js';
import { isSafeToRollBack } from './roll-back.js';

// The two choices after a run has failed on the node that it was upgrading: to try again, or to give the release up.

/** `start` and `end` are the states before and after the run. `saved` is the run's own backup for the way back. */
export function withFailedUpgrade(
  plan: ClusterPlan,
  upgrade: NodeUpgrade,
  start: Facts,
  end: Facts,
  saved: Omit<WayBack, 'release'> | undefined,
): ClusterPlan {
  const host = end.host(upgrade.host);
  if (host === undefined) return plan;
  const isBack = plan.steps.some(
    (step) => step.isRollback && step.action === 'await-workloads' && step.state === 'done',
  );
  const previous = upgrade.before.version ?? null;
  const restored = isBack ? previous : null;

  const { host: named, ignorePreflight = [] } = start.state.intent;
  let command: MaintenanceCommand = { kind: 'maintenance', mode: 'upgrade', ...(named !== null && { host: named }) };
  if (ignorePreflight.length > 0) command = { ...command, ignorePreflight };
  const retry = continuesOnApply(end)
    ? `Once the workloads are ready, the next apply continues. To continue sooner, run ${quoteCommands(command)}.`
    : `To retry, fix that and run ${quoteCommands(runOf(start.state).kind === 'uncordon' ? uncordon(host.name) : command)}.`;

  // A run that has taken the API down cannot read the record again, nor add its backup.
  const { isApiUp } = end.members;
  const restore = describeRestore(end, { ...nextWayBack(start), ...saved });
  const needsHands = !isApiUp && !isSafeToRollBack(host, upgrade) && previous !== null;
  const wayBack = needsHands
    ? adviseOnOnlyServer(host, previous, restore)
    : `To give this release up, ${adviseGivingUp(end, host, upgrade, command, restored !== null)}`;
  const fault = describeFaultOfHost(host, upgrade.release, previous);
  const kind = isOlderThan(upgrade.release, previous ?? '') ? ('downgrade' as const) : ('upgrade' as const);
  let choices = fault === null ? [retry, wayBack] : [`${fault} ${retry}`];
  if (host.hasStaleMember) choices = [adviseRejoinBefore(command, host)];
  if (isStoppedByTaint(plan)) choices = [retry];
  // The older release is the way back itself, and no apply continues a downgrade.
  if (kind === 'downgrade') choices = [`To retry, fix that and run ${quoteCommands(command)}.`];
  const notes: Note[] = isApiUp
    ? []
    : [{ code: 'maintenance-pending', message: fault ?? wayBack, hosts: [host.name], remedy: MANUAL }];
  const failedUpgrade = { kind, host: host.name, release: upgrade.release, restored, choices };
  return { ...plan, failedUpgrade, notes: [...plan.notes, ...notes] };
}

/** An imperative clause. */
function adviseGivingUp(
  facts: Facts,
  host: HostFacts,
  { release, before: { version: own } }: NodeUpgrade,
  command: MaintenanceCommand,
  isRestored: boolean,
): string {
  const record = currentMaintenance(facts);
  if (record?.active?.host === host.name) return describeWayBack(facts, record, command);
  // No Node could be read before the run, because an earlier release had taken the API down.
  if (own === undefined) return `declare the last one that worked, and ${describeApplyAfterEdit()}`;
  // This server may have got a release that then failed on the next one.
  const previous = host.hasServer && isHalted(facts, own) ? oldestOf([own, recordedWayBack(facts).release]) : own;
  const then = isRestored ? '.' : `, and ${describeApplyAfterEdit()}`;
  // After a revert, the next playbook run would downgrade the servers.
  const hasNewerServer = facts.hosts.some((each) => each.hasServer && isOlderThan(previous, each.nodeVersion));
  if (!host.hasServer && hasNewerServer) {
    const waiting = facts.hosts.filter(
      (each) => each !== host && runsOlderVersion(each) && runsVersion(each, previous),
    );
    // An apply does not take back an agent on which k3s works.
    if (host.isInService && !isRestored)
      return describeTakingAgentsBack(facts, command, [host, ...waiting], () => previous);
    return `${declareAgainFor([host, ...waiting], previous)}${then}`;
  }
  // An apply does not take back the nodes on which the release works.
  if (hasNewerServer) return describeTakingAllBack(facts, command, host, previous);
  // If this release was to fix another, its revert would declare that one again.
  const halted = listReleases(facts.members.record?.haltedUpgrade);
  const isOnlyFailure = halted.every((each) => each === release || !isOlderThan(previous, each));
  return isOnlyFailure ? `revert its commit${then}` : `${declareAgain(host, previous)}${then}`;
}

/** A new minor release has taken the API down. `restore` is the advice on the recorded backup, if that is known. */
export function adviseOnOnlyServer({ name, isOnSqlite }: HostFacts, previous: string, restore: string | null): string {
  const backup = BACKUPS[isOnSqlite ? 'sqlite' : 'etcd'];
  const fallback = restore ?? `restore the ${backup.name} from before the upgrade: see ${manualLink(backup.guide)}.`;
  const forward = `${byFrontEnd({ action: 'merge', cli: 'upgrade to' })} a later patch of it`;
  return `If the new release is at fault, ${forward}, or put ${previous} back on ${name} by hand: see ${manualLink(PUT_BACK_GUIDE)}. If that release no longer starts, ${fallback}`;
}
