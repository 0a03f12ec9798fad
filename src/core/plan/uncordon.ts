import { checkHostEndStates } from '#core/diagnosis/views/end-state.js';
import type { Refusal } from '#core/operations/refusal.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { runsVersion, targetVersionOf } from '#core/state/upgrade/progress.js';
import { quoteWords } from '#core/text/quoting.js';
import { findAgentRepairReason } from './apply/agent-repairs.js';
import { planFileUpdates } from './apply/file-updates.js';
import { planHost } from './apply/host-steps.js';
import { batch, FINISHED, type NextSteps, runSteps, stop } from './host-plan.js';
import { nodeOperationBlockers } from './restart/maintenance/checks.js';
import { describeUnfinished } from './restart/maintenance/unfinished.js';
import { type RestartAction, verifyRestart } from './restart/node-restart.js';
import { checkRole, refuse, refuseUntilApplied } from './restart/node-restart-checks.js';
import { accessBlocker, hostBlocker, identityBlocker } from './rules/host-blockers.js';

// Plans `fleet-role uncordon HOST`. Earlier, `fleet-role drain HOST` has drained the node, recorded its state and
// marked it as "taken out", so that the operator could work on the machine. This command returns the node to service.
//
// fleet-role treats the two commands as the halves of one restart, which the operator carries out between them. The
// node is therefore verified by the same code as after any restart.
//
// `planUncordon` is called again after each round of steps, until it returns none. Each call returns the steps of the
// first of these stages that still has work:
//
//   1. Remove the mark.
//   2. Update the host's files.
//   3. Start or repair k3s.
//   4. Verify the node.
//   5. Uncordon the node, and wait for its workloads.
//
// The mark is removed first, because no run uncordons a marked node. For example, a server may come back with an
// empty disk, and fail its verification. Without the mark, `fleet-role rejoin` can repair it, and then uncordons it.

const WHY = 'An uncordon was requested.';

export function planUncordon(facts: Facts, host: HostFacts): NextSteps {
  const blockers = checkBeforeAnyStep(facts, host);
  if (blockers.length > 0) return stop(blockers);
  // 1. The step `take-back` removes the mark, and leaves the cordon.
  if (host.isTakenOut) return batch(host.name, WHY, { action: 'take-back' });

  const faults = checkFitForService(facts, host);
  if (faults.length > 0) return stop(faults);

  // The drain has left a cordon and a record of the node's state. The last steps of this command remove both.
  const hasRecordFromDrain = host.node?.beforeRestart !== undefined;
  if (host.isCordonedByUs || hasRecordFromDrain) {
    const next = planReturnToService(facts, host);
    const areStagesComplete = next.steps.length === 0 && next.refused.length === 0;
    if (!areStagesComplete) return next;
  }

  return finishOrRefuse(facts, host);
}

/** The cluster must be adopted and respond, and the right machine must answer at the host's address. */
function checkBeforeAnyStep(facts: Facts, host: HostFacts): readonly Refusal[] {
  const blockers = nodeOperationBlockers(facts);
  if (blockers.length > 0) return blockers;
  // If an unfinished `restart` or `upgrade` was working on this host, only that command may uncordon it, because it has
  // checks of its own to make first.
  const maintenance = currentMaintenance(facts);
  if (maintenance?.active?.host === host.name) return [describeUnfinished(facts, maintenance)];
  const blocker = accessBlocker(facts, host) ?? identityBlocker(facts, host);
  return blocker === null ? [] : [blocker];
}

/** An uncordon changes no role, so the host must have no fault and no role change that awaits an apply. */
function checkFitForService(facts: Facts, host: HostFacts): readonly Refusal[] {
  const blocker = hostBlocker(facts, host);
  if (blocker !== null) return [blocker];
  const wrongRole = checkRole(facts, host);
  if (wrongRole.length > 0) return wrongRole;
  const isDemotionUnfinished = host.desiredRole === 'agent' && host.node?.hasServerMetadata;
  return isDemotionUnfinished ? [refuseUntilApplied([host.name])] : [];
}

/** Stages 2 to 5. */
function planReturnToService(facts: Facts, host: HostFacts): NextSteps {
  // 2. Applies have skipped the host while it was down, so files such as its guards or its join URL may be outdated.
  const files = planFileUpdates(facts, host);
  if (files.length > 0) return runSteps(files);

  // 3. Start or repair k3s.
  if (needsStartOrRepair(facts, host)) return planAsInApply(facts, host);

  // If k3s keeps exiting, and this run has not just started it, a wait would only delay the refusal that says so.
  if (host.keepsExiting && !host.wasStarted) return stop(checkHostEndStates(facts, [host]));

  // 4. Verify the node.
  const pendingVerification = planVerification(facts, host);
  if (pendingVerification !== null) return pendingVerification;

  // 5. Uncordon the node, and wait for its workloads.
  return planAsInApply(facts, host);
}

function needsStartOrRepair(facts: Facts, host: HostFacts): boolean {
  if (!host.isUp(host.host.role)) return true;
  // If the machine was replaced, k3s rejects it until the node password of the earlier machine is deleted.
  if (host.hasStaleNodePassword) return true;
  return findAgentRepairReason(facts, host) !== null;
}

/**
 * The next steps that an apply would take on this host. They follow from the host's state, so this serves two stages:
 * an apply starts or repairs a k3s that does not work (stage 3), and uncordons a node that does (stage 5).
 */
function planAsInApply(facts: Facts, host: HostFacts): NextSteps {
  const { steps, refused } = planHost(facts, host);
  return { steps, refused: refused === null ? [] : [refused] };
}

/** Waits until the node is Ready, and then compares it with the drain's record. Null once it has passed. */
function planVerification(facts: Facts, host: HostFacts): NextSteps | null {
  const recordFromDrain = host.node?.beforeRestart ?? {};
  return verifyRestart(facts, { host, why: WHY, action: describePastRestart(host) }, recordFromDrain);
}

/** Tells `verifyRestart` what has happened to the node: it was taken out, and may have been upgraded meanwhile. */
function describePastRestart(host: HostFacts): RestartAction {
  // The operator may have installed the k3s version that the inventory declares.
  if (runsVersion(host)) return { action: 'take-out', version: targetVersionOf(host) };
  // Without a `version`, the node must run the same one as before the drain.
  return { action: 'take-out' };
}

/** Decides the command's result, once no step remains. */
function finishOrRefuse(facts: Facts, host: HostFacts): NextSteps {
  const unhealthy = checkHostEndStates(facts, [host]);
  if (unhealthy.length > 0) return stop(unhealthy);
  const isCordoned = host.node?.unschedulable === true;
  if (!isCordoned) return FINISHED;

  // The remaining cordon is that of a person or another tool, and fleet-role never lifts such a cordon. The command
  // still succeeds if this run has undone a `fleet-role drain`. Stage 5 ends with the step `await-workloads`.
  const hasCompletedLastStage = host.did('await-workloads');
  if (hasCompletedLastStage) return FINISHED;
  // Otherwise the command has had no effect, so it tells the operator why.
  const message = `${host.name} has a cordon that is not fleet-role's. If no other tool needs it, run ${quoteWords('kubectl', 'uncordon', host.host.nodeName ?? host.name)}.`;
  return stop(refuse('foreign-cordon', host, message));
}
