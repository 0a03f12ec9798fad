import { checkHostEndStates } from '#core/diagnosis/views/end-state.js';
import { ROLES, type Role } from '#core/fleet/fleet.js';
import type { Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { hasTurn } from '#core/state/restart/maintenance-progress.js';
import { isDriftCheck, runOf } from '#core/state/run-kind.js';
import { hasFailedTrial, isHeldBack } from '#core/state/upgrade/progress.js';
import { completesMigration } from '../etcd/sqlite-migration.js';
import { type HostPlan, NO_STEPS, proceed, refuseHost, step } from '../host-plan.js';
import { checkFailedUpgrade } from '../restart/maintenance/repair.js';
import { awaitsWorkloads, finishRestart } from '../restart/node-restart.js';
import { checkActivated, isRolloutDue, planRepair, planRollout, verifyRollout } from '../restart/rollout.js';
import { labelsAfterStart } from '../role-change/node-metadata.js';
import { nextTaintAction } from '../role-change/taints.js';
import { findAgentRepairReason } from './agent-repairs.js';

// What remains to be done on a host that runs its declared role. The first stage that has work supplies the round's
// steps. The uncordon comes last, so that pods return only to a node that works and has the taints of its role.
//
// For example, a server that has just been promoted first records the cluster's identity, then gets the servers'
// taints, and is then uncordoned.

export function planCompletion(facts: Facts, host: HostFacts): HostPlan {
  const { current, desiredRole } = host;
  if (current === null || desiredRole === 'nobody') return NO_STEPS;

  const corrections = planCorrections(facts, host, current, desiredRole);
  if (corrections.length > 0) return proceed(corrections);

  const failedUpgrade = checkFailedUpgrade(facts, host);
  if (failedUpgrade !== null) return refuseHost(failedUpgrade);

  const repairReason = findAgentRepairReason(facts, host);
  if (repairReason !== null) return planRepair(facts, host, repairReason);

  // The run that continues a restart or an upgrade, or repeats a failed trial, lifts the cordon, so that is no drift.
  const { kind } = runOf(facts.state);
  const isExpected = hasFailedTrial(host) || (host.isCordonedByUs && hasTurn(facts, host));
  const keepsCordon = isHeldBack(facts, host) ? kind !== 'uncordon' : kind === 'drift' && isExpected;
  if (host.isInService && keepsCordon) return NO_STEPS;

  const verification = planVerification(facts, host, desiredRole);
  if (verification !== null) return verification;

  const taintAction = nextTaintAction(facts, host);
  if (taintAction !== null) return proceed([step(host, taintAction, "The Node's taints must match its role.")]);

  if (isRolloutDue(facts, host)) return planRollout(facts, host);

  const canReturnToService = (host.isCordonedByUs && host.isInService) || awaitsWorkloads(facts, host);
  if (canReturnToService) {
    return proceed(finishRestart(facts, host).map((action) => step(host, action, 'The node can run pods again.')));
  }
  return checkActivated(host);
}

/** Updates the files and the Node of the host to match its role. None of these steps interrupts k3s. */
function planCorrections(facts: Facts, host: HostFacts, current: ReachedHost, role: Role): readonly Step[] {
  const steps: Step[] = [];
  const { identity } = facts.members;
  const isRecordOutdated = current.clusterId !== identity || current.hasAgentBackup || completesMigration(facts, host);
  if (host.member === 'voter' && identity !== null && isRecordOutdated) {
    steps.push(step(host, { action: 'write-identity', identity }, 'The host is a confirmed member of this cluster.'));
  }
  if (host.node?.removalRequested) steps.push(step(host, { action: 'cancel-removal' }, 'The host remains a server.'));
  // The collection's role controller can swap the role of an eligible host, and an edit can accept that. `write-role`
  // then updates the role that fleet-role applied last. Otherwise, a swap back would look like fleet-role's own change.
  const isSwapAccepted = host.host.eligible === true && (current.appliedRole ?? role) !== role;
  if (current.roleFile !== role || isSwapAccepted) steps.push(step(host, { action: 'write-role', role }));
  // A container whose guards hold k3s back is still up, and the collection's playbook refuses a host with two.
  const idleContainers = ROLES.filter((each) => host.service(each)?.state === 'held' && !host.runsUnderSystemd);
  for (const idle of idleContainers) steps.push(step(host, { action: 'stop-service', role: idle, isIdle: true }));
  steps.push(...planTlsSans(facts, host));
  steps.push(...labelsAfterStart(facts, host, role).map((action) => step(host, action)));
  return steps;
}

/** Null unless the node has been changed or restarted, and has not been seen to work since. */
function planVerification(facts: Facts, host: HostFacts, role: Role): HostPlan | null {
  // If the rollout is about to restart the node again, the node is verified after that restart.
  const afterRollout = isRolloutDue(facts, host) ? null : verifyRollout(facts, host);
  if (afterRollout !== null) return afterRollout;
  if (!needsVerification(facts, host)) return null;
  // If k3s keeps exiting and this run has changed nothing there, a wait would only delay the refusal that says so. A
  // role change does wait, because the failure of that wait is what rolls it back.
  const isWaitFutile = host.keepsExiting && host.doneSteps.length === 0 && !host.getsNewRole;
  const [crashLoop] = isWaitFutile ? checkHostEndStates(facts, [host]) : [];
  if (crashLoop !== undefined) return refuseHost(crashLoop);
  const why = 'The node has not passed a health check since it was changed.';
  return proceed([step(host, { action: 'await-ready', role }, why)]);
}

/** A Node stays Ready for a while after its kubelet has stopped, so a resumed change waits for a new heartbeat. */
function needsVerification(facts: Facts, host: HostFacts): boolean {
  const { intent } = facts.state;
  if (host.wasStarted || host.did('await-ready') || intent.recovery !== undefined || isDriftCheck(intent)) return false;
  return host.isUnverified || (host.isAffected && !host.isInService);
}

/**
 * The collection lists every server and standby in each server's TLS SANs, and restarts a systemd server whose file it
 * has to change. After a move, fleet-role therefore updates that file before the next playbook run. A server needs only
 * its own name in its certificate, so it keeps running.
 */
function planTlsSans({ hosts, state }: Facts, host: HostFacts): readonly Step[] {
  const { address, tlsSans: desired } = host.host;
  const written = host.current?.tlsSans;
  if (written === undefined || host.desiredRole !== 'server' || String(written) === String(desired)) return [];
  // A list with other names, or without the host itself, was set outside the inventory.
  const isKnown = (name: string): boolean => desired.includes(name) || hosts.some((each) => each.host.address === name);
  const isFromInventory = written.includes(address) && written.every(isKnown);
  const { rollsBack, recovery } = state.intent;
  if (!isFromInventory || rollsBack !== undefined || recovery !== undefined) return [];
  const why = 'The next playbook run would otherwise restart k3s to update the TLS SANs.';
  return [step(host, { action: 'write-tls-sans' }, why)];
}
