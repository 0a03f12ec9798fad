import { needsGuardsBeforeInstallation } from '#core/diagnosis/host/installation.js';
import { displacesPods } from '#core/operations/step-properties.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isGivenUp } from '#core/state/lost-hosts/absence.js';
import { isPendingReplacement, listPendingReplacements } from '#core/state/lost-hosts/dead-voters.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { isNodeOperation } from '#core/state/run-kind.js';
import type { PlannedSteps } from './planned-steps.js';

// A failed preflight check protects a working node from a change. It must not block a repair: steps that finish or
// revert a half-done change, restore a stopped node or remove a failed server. Blocking those would protect nothing,
// and would leave the node or its etcd member out of service.
//
// For example, an apply is cancelled after it has fenced n3. The next apply finds a PodDisruptionBudget that forbids an
// eviction. It still finishes the change on n3, but begins no change on another host.
//
// The replacement of a failed server is no repair. Its member is removed only to let another host join, and that cannot
// be undone. So a failed check of that host is never waived, and both hosts stay as they are while any check blocks.

export function waivesChecks(facts: Facts, plan: PlannedSteps, host: HostFacts): boolean {
  return isRepair(facts, plan, host) && !isPendingReplacement(facts, host);
}

export function proceedsWhileBlocked(facts: Facts, plan: PlannedSteps, host: HostFacts): boolean {
  if (isPendingReplacement(facts, host)) return isUnsafeToLeave(facts, plan, host);
  return isRepair(facts, plan, host) && listPendingReplacements(facts, host).length === 0;
}

function isRepair(facts: Facts, plan: PlannedSteps, host: HostFacts): boolean {
  const { intent } = facts.state;
  if (intent.maintenance !== undefined) return resumesNodeRestart(facts, plan, host);
  // The run is a `drain` or an `uncordon`. Only taking a node out is a new disruption.
  if (isNodeOperation(intent)) return !plan.has(host, 'take-out');
  // Nothing can be repaired on an unreachable host, but a lost one can be removed.
  if (host.current === null) return isGivenUp(facts, host);
  return isRepairOfReachedHost(facts, plan, host);
}

/**
 * In a restart or an upgrade, only the node in progress is repaired, unless it still works and has yet to be drained.
 */
function resumesNodeRestart(facts: Facts, plan: PlannedSteps, host: HostFacts): boolean {
  // So is a node that has failed in an earlier upgrade, and now gets another release.
  if (host.entry.isOutOfTurn) return host.keepsExiting;
  const isInProgress = currentMaintenance(facts)?.active?.host === host.name;
  const disruptsWorkingNode = host.isInService && plan.has(host, displacesPods);
  return isInProgress && !disruptsWorkingNode;
}

/** The four phases are in order of precedence. A host often matches several, as the target of a rejoin does. */
function isRepairOfReachedHost(facts: Facts, plan: PlannedSteps, host: HostFacts): boolean {
  // 1. Some states must be dealt with in any run, including a rejoin.
  if (isUnsafeToLeave(facts, plan, host)) return true;
  // 2. Any other rejoin is not a repair. evaluate.ts has a narrower waiver for it.
  if (host.needsRejoin) return false;
  // 3. The host is already out of service.
  if (isFailedMember(host)) return isRepairOfFailedMember(plan, host);
  if (isOutOfService(host)) return true;
  // 4. Nothing shows a fault, so the planned steps decide.
  return onlyReturnsToService(plan, host);
}

function isUnsafeToLeave(facts: Facts, plan: PlannedSteps, host: HostFacts): boolean {
  // A server with a superseded datastore, or a host without k3s, could start a second cluster.
  if (host.isSuperseded || needsGuardsBeforeInstallation(facts, host)) return true;
  // A fenced node is in the middle of a change, and its k3s could not restart.
  if (host.hasFenceFile && !isNewlyInstalled(host) && (host.node !== null || host.isMember)) return true;
  // A second cluster blocks the runs that could clear the check, so it is stopped even if its server cannot join yet.
  return facts.members.servesForeignCluster(host.name) && !plan.has(host, 'await-voter');
}

/**
 * A wiped server is fenced before the playbook installs k3s, so no run has checked that installation. A playbook from a
 * stale clone installs an agent, which the fence holds. An interrupted promotion would have cordoned such an agent.
 */
function isNewlyInstalled(host: HostFacts): boolean {
  if (host.desiredRole !== 'server' || host.hasServerData || host.did('set-datastore-aside')) return false;
  const agent = host.service('agent')?.state;
  return agent === 'absent' || (agent === 'held' && !host.isCordonedByUs);
}

function isFailedMember(host: HostFacts): boolean {
  return host.isMember && !host.isHealthyVoter && host.unknownReadiness === null;
}

/** If k3s still runs steadily, the server has pods and volumes to lose. Only its removal may then displace them. */
function isRepairOfFailedMember(plan: PlannedSteps, host: HostFacts): boolean {
  return host.needsMemberRemoval || !host.isSteady || !plan.has(host, displacesPods);
}

function isOutOfService(host: HostFacts): boolean {
  // An earlier run has cordoned the node, and k3s has not started since.
  const isRunning = host.runningRole !== null && host.service(host.runningRole)?.state === 'running';
  // A crashing agent may have its cordon from an upgrade, though. Its promotion has then never been checked.
  const awaitsPromotion = host.desiredRole === 'server' && host.isUp('agent');
  if (host.isCordonedByUs && !isRunning && !awaitsPromotion) return true;
  if (host.member === 'none') {
    // A promoted host has not joined etcd yet, or a server's member was removed.
    if (host.current?.roleFile === 'server' && host.node !== null) return true;
    // A server that waits to join must stop before an unhealthy member can be removed.
    if (host.isUp('server')) return true;
  }
  return host.desiredRole === 'agent' && host.runningRole === 'agent' && !host.isInService;
}

function onlyReturnsToService(plan: PlannedSteps, host: HostFacts): boolean {
  if (plan.has(host, displacesPods) && host.runningRole !== null) return false;
  if (host.desiredRole === 'agent') return plan.has(host, 'start-service', 'uncordon');
  return !plan.has(host, displacesPods, 'await-voter') && plan.has(host, 'uncordon', 'cancel-removal');
}
