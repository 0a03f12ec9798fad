import { checkHostEndStates } from '../diagnosis/views/end-state.js';
import type { Refusal } from '../operations/refusal.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { currentMaintenance } from '../state/restart/maintenance-progress.js';
import { quoteWords } from '../text/quoting.js';
import { findAgentRepairReason } from './apply/agent-repairs.js';
import { planFileUpdates } from './apply/file-updates.js';
import { planHost } from './apply/host-steps.js';
import { batch, type NextSteps, runSteps, stop } from './host-plan.js';
import { nodeOperationBlockers } from './restart/maintenance/checks.js';
import { targetVersionOf } from './restart/maintenance/select-hosts.js';
import { describeUnfinished } from './restart/maintenance/unfinished.js';
import { type RestartAction, verifyRestart } from './restart/node-restart.js';
import { checkRole, refuse, refuseUntilApplied, runsVersion } from './restart/node-restart-checks.js';
import { accessBlocker, hostBlocker, identityBlocker } from './rules/host-blockers.js';

// Plans `fleet-role uncordon HOST`, which is the second half of the node restart that `fleet-role drain` began. It
// removes the taken-out annotation, starts k3s if necessary, verifies the node and uncordons it.
//
// The annotation is removed before the node is verified. For example, a server may come back with an empty disk.
// Without the annotation, it is an ordinary broken node under fleet-role's cordon, so the usual advice repairs it, and
// that repair uncordons it.

const WHY = 'An uncordon was requested.';

export function planUncordon(facts: Facts, host: HostFacts): NextSteps {
  const blockers = checkBeforeAnyStep(facts, host);
  if (blockers.length > 0) return stop(blockers);
  if (host.isTakenOut) return batch(host.name, WHY, { action: 'take-back' });

  const faults = checkFitForService(facts, host);
  if (faults.length > 0) return stop(faults);

  const isRestartOpen = host.isCordonedByUs || host.node?.beforeRestart !== undefined;
  if (isRestartOpen) {
    const next = planReturnToService(facts, host);
    if (next.steps.length > 0 || next.refused.length > 0) return next;
  }
  return stop(checkInService(facts, host));
}

/** The cluster must allow a node operation, and the right machine must answer at the host's address. */
function checkBeforeAnyStep(facts: Facts, host: HostFacts): readonly Refusal[] {
  const blockers = nodeOperationBlockers(facts);
  if (blockers.length > 0) return blockers;
  // The node in progress of an unfinished restart or upgrade has checks of its own, so only that command may uncordon
  // it.
  const record = currentMaintenance(facts);
  if (record?.active?.host === host.name) return [describeUnfinished(facts, record)];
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

/** Applies have skipped the host while it was down, so it first gets what they would have done: files and a start. */
function planReturnToService(facts: Facts, host: HostFacts): NextSteps {
  const files = planFileUpdates(facts, host);
  if (files.length > 0) return runSteps(files);

  const { role } = host.host;
  const needsRepair = !host.isUp(role) || host.hasOtherNodePassword || findAgentRepairReason(facts, host) !== null;
  const verification = needsRepair ? null : verifyReturnedNode(facts, host);
  if (verification !== null) return verification;

  // An apply's planner has the steps for both cases that remain: the repair, and the uncordon of a verified node.
  const { steps, refused } = planHost(facts, host);
  return { steps, refused: refused === null ? [] : [refused] };
}

/** Null once the node is back as expected. */
function verifyReturnedNode(facts: Facts, host: HostFacts): NextSteps | null {
  // If k3s keeps exiting, a wait would only delay the advice.
  if (!host.wasStarted && host.service(host.host.role)?.isCrashLooping) return stop(checkHostEndStates(facts, [host]));
  // The version must be the same as before, unless the operator's playbook has installed the declared release.
  const version = targetVersionOf(host);
  const action: RestartAction =
    version && runsVersion(host, version) ? { action: 'take-out', version } : { action: 'take-out' };
  return verifyRestart(facts, { host, why: WHY, action }, host.node?.beforeRestart ?? {});
}

/** The final check, once no step remains. */
function checkInService(facts: Facts, host: HostFacts): readonly Refusal[] {
  const unhealthy = checkHostEndStates(facts, [host]);
  if (unhealthy.length > 0) return unhealthy;
  // A cordon that is not fleet-role's always stays. That is a refusal only if this run had no restart to finish.
  if (!host.node?.unschedulable || host.did('await-workloads')) return [];
  const message = `${host.name} has a cordon that is not fleet-role's. If no other tool needs it, run ${quoteWords('kubectl', 'uncordon', host.host.nodeName ?? host.name)}.`;
  return refuse('foreign-cordon', host, message);
}
