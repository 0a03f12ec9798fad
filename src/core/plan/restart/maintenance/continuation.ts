import { checkEndState } from '#core/diagnosis/views/end-state.js';
import type { Refusal } from '#core/operations/refusal.js';
import type { MaintenanceRecord } from '#core/operations/restart-record.js';
import type { StepAction } from '#core/operations/step.js';
import type { MaintenanceRequest } from '#core/state/cluster-state.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { findEarlierAttempt, openDeadline } from '#core/state/restart/maintenance-progress.js';
import { isHeldBack, runsOlderVersion, targetVersionOf } from '#core/state/upgrade/progress.js';
import { canGoBackFromNow, recordedWayBack } from '#core/state/upgrade/way-back.js';
import { namesOf } from '#core/text/lists.js';
import { batch, type NextSteps, runSteps, stop } from '../../host-plan.js';
import { beginRestart, finishRestart, liftCordon, verifyRestart } from '../node-restart.js';
import { checkHealth, checkNoCordonLeft, refuseVersion } from '../node-restart-checks.js';
import { anyServerName, awaitDeadline, writeRecord } from './beginning.js';
import { buildRestart, describeReason, planSnapshot } from './build-restart.js';
import {
  checkOwnMachine,
  checkPreserved,
  checkQueue,
  checkUnchanged,
  isUnchanged,
  type RecordInProgress,
} from './checks.js';
import { continuesRecord } from './match-record.js';
import { checkSettingsArrived } from './only-outdated.js';
import {
  catchesUpLater,
  isLeftForLater,
  listPendingNames,
  listUnfinishedHosts,
  needsMaintenance,
  needsUpgrade,
  selectHosts,
} from './select-hosts.js';
import { describeDeferred, describeUnfinished } from './unfinished.js';

// Works through the record of a restart or an upgrade, one node at a time, until it ends or is abandoned.

export function planContinuation(facts: Facts, request: MaintenanceRequest, record: MaintenanceRecord): NextSteps {
  if (!continuesRecord(facts, request, record)) return stop([describeUnfinished(facts, record, request)]);
  const extension = planExtension(facts, request, record);
  if (extension !== null) return extension;
  const unfinished = listUnfinishedHosts(facts, record);
  const queue = unfinished.filter((each) => !isLeftForLater(facts, each));
  const [host] = queue;
  if (host === undefined) return planEnd(facts, request, record, unfinished);
  // The node works without its settings, so the run returns it to service and ends. Nothing is left to continue.
  if (request.onlyOutdated && record.active === null && checkSettingsArrived(facts).length > 0)
    return planEnd(facts, request, record, []);

  const waiting = awaitDeadline(facts, record);
  if (waiting !== null) return waiting;

  const active = findEarlierAttempt(facts, host);
  if (active !== undefined) {
    const inProgress = { ...record, active };
    if (!needsRepeat(host, request, inProgress)) return planVerification(facts, request, host, inProgress);
  } else if (!needsMaintenance(host, request) && host.isInService) {
    // The node has reached the target version by other means.
    return finishHost(facts, request, host, record);
  }

  const refused = recheckQueue(facts, request, host, queue);
  if (refused.length > 0) return stop(refused);
  // The upgrade may have begun weeks ago, and the server with its snapshot may have been replaced since.
  const mayNeedSnapshot = record.target !== null && planSnapshot(facts, request, [host]).length > 0;
  if (mayNeedSnapshot && (canGoBackFromNow(facts) || recordedWayBack(facts).backup === null))
    return runSteps(writeRecord(facts, request, host, record));
  return beginRestart(facts, buildRestart(host, request));
}

/** Since the upgrade began, a host may have joined with an older release, or have been given its old one back. */
function planExtension(facts: Facts, request: MaintenanceRequest, record: MaintenanceRecord): NextSteps | null {
  if (record.target === null || facts.state.observed.done.length > 0) return null;
  const missing = namesOf(selectHosts(facts, request).filter(runsOlderVersion)).filter(
    (name) => !record.pending.includes(name),
  );
  if (missing[0] === undefined) return null;
  const finished = record.finished.filter((name) => !missing.includes(name));
  const extended = { ...record, finished, pending: [...record.pending, ...missing] };
  const why = 'The node lacks the declared k3s version.';
  return batch(missing[0], why, { action: 'record-maintenance', record: extended });
}

/**
 * The runner and the inventory may differ from those of the run that began, so the whole queue is checked again until
 * this run has restarted a second node. `next` is the first host of the queue.
 */
function recheckQueue(
  facts: Facts,
  request: MaintenanceRequest,
  next: HostFacts,
  queue: readonly HostFacts[],
): readonly Refusal[] {
  const isEarlyInRun = facts.hosts.filter((each) => each.wasStarted).length <= 1;
  const refused = isEarlyInRun ? checkQueue(facts, request, queue) : checkOwnMachine(request, next);
  // A node that is down is restarted whatever blocks the others.
  return next.isInService ? refused : refused.filter(({ hosts }) => hosts.includes(next.name));
}

/** Whether an earlier run's attempt to restart the node in progress fell short. */
function needsRepeat(host: HostFacts, request: MaintenanceRequest, record: RecordInProgress): boolean {
  // A run makes one attempt for each host.
  if (host.wasStarted) return false;
  const { active } = record;
  // A command that need not restart k3s has other work too. If it was cut short, a new k3s process does not show that
  // this work is done.
  const wasCutShort = active.deadline !== null || active.isLate;
  if (record.allowsUnchanged && wasCutShort) return true;
  if (active.failed || isUnchanged(host, active)) return true;
  if (!host.isUp(host.host.role) || host.keepsExiting) return true;
  // The Node shows the old version until the new kubelet has reported, so the version counts only after the wait.
  if (host.did('await-ready')) return needsUpgrade(host, request);
  return active.isLate === true && !host.isInService;
}

function planVerification(
  facts: Facts,
  request: MaintenanceRequest,
  host: HostFacts,
  record: RecordInProgress,
): NextSteps {
  // Whether k3s has restarted is checked before the wait, or the wait could accept a heartbeat of the old process.
  const notRestarted = isUnchanged(host, record.active) ? checkUnchanged(host, request, record) : [];
  if (notRestarted.length > 0) return stop(notRestarted);
  // A playbook can cut a node off without restarting it, so an unchanged node must show a new heartbeat too.
  const verification = verifyRestart(facts, buildRestart(host, request), record.active);
  if (verification !== null) return verification;
  const refused = checkPreserved(facts, host, record);
  return refused.length > 0 ? stop(refused) : finishHost(facts, request, host, record);
}

/** Uncordons the node, waits for its workloads and records it as finished. */
function finishHost(facts: Facts, request: MaintenanceRequest, host: HostFacts, record: MaintenanceRecord): NextSteps {
  const { active } = record;
  const others = (names: readonly string[] = []): readonly string[] => names.filter((name) => name !== host.name);
  const pending = others(listPendingNames(facts, record));
  let updated: MaintenanceRecord = {
    ...record,
    pending,
    finished: [...others(record.finished), host.name],
    active: null,
  };
  const keptRunning = active?.host === host.name && !active.hasRestarted && isUnchanged(host, active);
  if (keptRunning || record.unchanged)
    updated = { ...updated, unchanged: [...others(record.unchanged), ...(keptRunning ? [host.name] : [])] };
  const why = describeReason(host, request);
  // A playbook may have upgraded a node that is taken out. Only `uncordon` returns such a node to service.
  const finish = host.isTakenOut ? [] : finishRestart(facts, host);
  return batch(host.name, why, ...finish, { action: 'record-maintenance', record: updated });
}

/**
 * Without the record, the next run would restart every node again. It therefore stays until the whole cluster is
 * healthy, and none of the `unfinished` hosts needs it in a later run.
 */
function planEnd(
  facts: Facts,
  request: MaintenanceRequest,
  record: MaintenanceRecord,
  unfinished: readonly HostFacts[],
): NextSteps {
  const unhealthy = checkHealth(facts);
  if (unhealthy.length > 0) return stop(unhealthy);
  const cordons = checkNoCordonLeft(facts);
  if (cordons.length > 0) return stop(cordons);
  const deferred = unfinished.filter((host) => !catchesUpLater(facts, request, host));
  if (deferred.length > 0) return stop([describeDeferred(record, deferred)]);
  // A laptop that has fallen asleep after its drain would otherwise take no pods until the next apply.
  const drained = unfinished.find((host) => host.isCordonedByUs && !isHeldBack(facts, host));
  if (drained) return batch(drained.name, 'The node gets its turn in a later run.', { action: 'uncordon' });
  return batch(anyServerName(facts), 'No node remains.', { action: 'end-maintenance' });
}

/** The final check, once the record is gone. */
export function checkFinished(facts: Facts, request: MaintenanceRequest): readonly Refusal[] {
  if (!facts.hosts.some((host) => host.did('end-maintenance'))) {
    const message = `The record of this ${request.mode} has disappeared from the ConfigMap kube-system/fleet-role. Find out what removed it, then run this again.`;
    return [{ code: 'not-verified', message, hosts: [] }];
  }
  if (request.onlyOutdated) return [...checkEndState(facts), ...checkSettingsArrived(facts)];
  // The run may have ended without a sleeping agent, which may have woken since.
  const isSkipped = (host: HostFacts): boolean => host.desiredRole === 'agent' && !host.wasStarted;
  const outdated = selectHosts(facts, request).filter((host) => needsUpgrade(host, request) && !isSkipped(host));
  return [...checkEndState(facts), ...outdated.flatMap((host) => refuseVersion(host, targetVersionOf(host)))];
}

/** Deletes the record of a restart or an upgrade that the operator gives up. */
export function planAbandonment(facts: Facts, record: MaintenanceRecord): NextSteps {
  const [host] = listUnfinishedHosts(facts, record);
  const actions: StepAction[] = [];
  if (host?.isCordonedByUs) {
    // A node that is down, or that a command may still be changing, stays cordoned until an apply has seen it work.
    if (host.isInService && openDeadline(facts) === null) actions.push(...liftCordon(facts, host));
  } else if (host?.node?.hasBaseline && !isHeldBack(facts, host)) {
    // This step waits for nothing, and only discards the baseline.
    actions.push({ action: 'await-workloads', ifUnready: 'skips', nodeOutcome: 'returns' });
  }
  actions.push({ action: 'end-maintenance', halts: record.target });
  return batch(host?.name ?? anyServerName(facts), `The ${record.mode} is abandoned.`, ...actions);
}
