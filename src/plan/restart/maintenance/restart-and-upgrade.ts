import { checkEndState } from '../../../diagnosis/views/end-state.js';
import type { Refusal } from '../../../operations/refusal.js';
import type { ActiveHost, MaintenanceRecord } from '../../../operations/restart-record.js';
import type { Step, StepAction } from '../../../operations/step.js';
import type { MaintenanceRequest } from '../../../state/cluster-state.js';
import type { Facts } from '../../../state/facts.js';
import type { HostFacts } from '../../../state/host-facts.js';
import { currentMaintenance, openDeadline, stateBeforeRestart } from '../../../state/restart/maintenance-progress.js';
import {
  findFailedNode,
  hasUnfinishedUpgrade,
  hasUpgradeFailed,
  runsOlderVersion,
  targetVersionOf,
} from '../../../state/upgrade/progress.js';
import { canGoBackFromNow, nextWayBack, recordedWayBack } from '../../../state/upgrade/way-back.js';
import { namesOf } from '../../../text/lists.js';
import { batch, type NextSteps, runSteps, step, stop } from '../../host-plan.js';
import { accessBlocker } from '../../rules/host-blockers.js';
import { beginRestart, verifyRestart } from '../node-restart.js';
import { checkHealth, checkNoCordonLeft, refuseVersion } from '../node-restart-checks.js';
import { finishRestart } from '../node-restart-finish.js';
import { checkUnattended } from './after-apply.js';
import { buildRestart, describeReason, planSnapshot } from './build-restart.js';
import {
  checkConverged,
  checkOwnMachine,
  checkPreserved,
  checkQueue,
  checkUnchanged,
  isUnchanged,
  nodeOperationBlockers,
} from './checks.js';
import { checkPathOfFailedNode } from './failed-node.js';
import { continuesRecord, findTarget, retargetsRecord } from './match-record.js';
import { planOutOfTurn } from './out-of-turn.js';
import { planRepairInOutage } from './repair.js';
import {
  isLeftForLater,
  listPendingNames,
  listUnfinishedHosts,
  needsMaintenance,
  needsUpgrade,
  selectHosts,
} from './select-hosts.js';
import { describeDeferred, describeUnfinished } from './unfinished.js';

// Plans `fleet-role restart` and `fleet-role upgrade`, which restart the selected nodes one at a time. A record in the
// cluster lists the finished nodes, the pending ones and the node in progress (`active`), so the same command continues
// an interrupted run.
//
//   planBeginning      check the whole queue, save a snapshot, write the record
//   planNewTarget      replace the record of an upgrade whose version is no longer declared
//   planContinuation   for each node: begin its restart, verify it, uncordon it and record it as finished
//   planEnd            check the whole cluster, delete the record
//
// For example, a run is killed while n2 restarts. The next one finds n2 in progress. If k3s is a new process there, it
// only verifies n2. Otherwise, it restarts n2 first.

/** A record in which a node's restart has begun. */
type RecordInProgress = MaintenanceRecord & { readonly active: ActiveHost };

export function planMaintenance(facts: Facts, contacted: readonly HostFacts[], request: MaintenanceRequest): NextSteps {
  const record = currentMaintenance(facts);
  // Giving up comes before the blockers, so that it also works in an unhealthy cluster.
  if (record !== null && request.abandons) return planAbandonment(facts, record);
  const blockers = nodeOperationBlockers(facts);
  if (blockers.length > 0) return planRepairInOutage(facts, stop(blockers)) ?? stop(blockers);
  if (request.abandons) return stop([]);
  const named = facts.host(request.host ?? '');
  if (named?.entry.isOutOfTurn) return planOutOfTurn(facts, request, named);
  // The restart that ends the outage of an only server precedes the work on the record.
  const hasBegun = facts.state.observed.done.some(({ action }) => action !== 'restart-service');
  const needsOperator = request.followsApply && !hasBegun ? checkUnattended(facts) : [];
  if (needsOperator.length > 0) return stop(needsOperator);
  // There is no record either because this run has not begun, or because it has ended.
  if (record === null) return hasBegun ? stop(checkFinished(facts, request)) : planBeginning(facts, contacted, request);
  if (retargetsRecord(facts, request, record)) return planNewTarget(facts, contacted, request, record);
  return planContinuation(facts, request, record);
}

/** The host of the steps that concern the whole cluster. */
function anyServerName({ members }: Facts): string {
  return members.apiServers[0]?.name ?? '';
}

/** `failed` is the node at which an upgrade to another release has stopped, if it is to wait for its turn in this one. */
function planBeginning(
  facts: Facts,
  contacted: readonly HostFacts[],
  request: MaintenanceRequest,
  failed?: HostFacts,
): NextSteps {
  const cordoned = failed?.isInService && failed.isCordonedByUs ? failed : undefined;
  // The operator may have named a host in order to cure it, so it need not be healthy. `checkQueue` checks its role.
  const otherHosts = contacted.filter((host) => host.name !== request.host && host !== cordoned);
  const unconverged = checkConverged(facts, otherHosts);
  if (unconverged.length > 0) return stop(unconverged);

  const queue = selectHosts(facts, request);
  const available = queue.filter((host) => !isLeftForLater(facts, host));
  const [first] = available;
  // If no selected host is available, their checks say why.
  if (first === undefined) return stop(checkQueue(facts, request, queue));
  const refused = checkQueue(facts, request, available);
  if (refused.length > 0) return stop(refused);

  // The new release may be what its workloads need, so the run does not wait for them.
  const uncordon = cordoned ? [step(cordoned, { action: 'uncordon' }, 'The node runs pods until its next turn.')] : [];
  return runSteps([...uncordon, ...writeRecord(facts, request, first, buildRecord(facts, request, queue))]);
}

/** Saves the snapshot that the pending hosts need, and then the record, in which the executor names that snapshot. */
function writeRecord(
  facts: Facts,
  request: MaintenanceRequest,
  first: HostFacts,
  record: MaintenanceRecord,
): readonly Step[] {
  const queue = listUnfinishedHosts(facts, record);
  const snapshot = planSnapshot(facts, request, queue);
  const host = snapshot[0]?.host ?? first.name;
  // The edit that takes only the agents back begins no new upgrade of the servers.
  const keepsServers = hasUnfinishedUpgrade(facts) && queue.every(({ desiredRole }) => desiredRole !== 'server');
  const wayBack = keepsServers ? recordedWayBack(facts) : nextWayBack(facts);
  const earlier = currentMaintenance(facts)?.target;
  const halts = earlier !== record.target && hasUpgradeFailed(facts) ? earlier : null;
  return [
    ...snapshot,
    { action: 'record-maintenance', record, wayBack, halts, host, why: describeReason(first, request) },
  ];
}

function buildRecord(facts: Facts, request: MaintenanceRequest, queue: readonly HostFacts[]): MaintenanceRecord {
  const { mode, host, usesCommand } = request;
  return {
    mode,
    host,
    usesCommand,
    target: findTarget(facts, request),
    ...(request.allowsUnchanged && { allowsUnchanged: true }),
    clusters: request.clusters,
    snapshot: null,
    finished: [],
    pending: queue.map(({ name }) => name),
    active: null,
  };
}

/**
 * The version of an unfinished upgrade changes if a release has failed and is reverted or followed by a fix, and if an
 * agent sleeps until the next release is merged. The upgrade then starts over. The node that failed goes first only
 * if it is down or gets no newer release, because an agent would otherwise overtake the servers.
 */
function planNewTarget(
  facts: Facts,
  contacted: readonly HostFacts[],
  request: MaintenanceRequest,
  earlier: MaintenanceRecord,
): NextSteps {
  const waiting = awaitDeadline(facts, earlier);
  if (waiting !== null) return waiting;
  const failed = findFailedNode(facts);
  const outdated = selectHosts(facts, request);
  if (failed === undefined || failed.desiredRole === 'nobody' || isLeftForLater(facts, failed)) {
    if (outdated.some((host) => !isLeftForLater(facts, host))) return planBeginning(facts, contacted, request);
    const record = buildRecord(facts, request, outdated);
    return batch(anyServerName(facts), 'The declared k3s version has changed.', {
      action: 'record-maintenance',
      record,
    });
  }

  // A host that cannot be inspected may only be asleep.
  const unseen = accessBlocker(facts, failed);
  if (unseen !== null) return stop([unseen]);
  if (failed.isInService && runsOlderVersion(failed)) return planBeginning(facts, contacted, request, failed);

  const queue = [failed, ...outdated.filter((host) => host !== failed)];
  const refused = checkPathOfFailedNode(facts, failed);
  if (refused.length > 0) return stop(refused);
  // The Node of a host on which k3s does not start still shows the old version, which says nothing about its binary.
  const needsRestart = !failed.isInService || needsUpgrade(failed, request);
  const active = { ...(earlier.active ?? stateBeforeRestart(facts, failed)), failed: needsRestart, isLate: false };
  return runSteps(writeRecord(facts, request, failed, { ...buildRecord(facts, request, queue), active }));
}

function awaitDeadline(facts: Facts, { active }: MaintenanceRecord): NextSteps | null {
  const deadline = openDeadline(facts);
  if (deadline === null) return null;
  const host = facts.host(active?.host ?? '')?.name ?? anyServerName(facts);
  return batch(host, 'Work on a host can outlive the run that began it.', { action: 'await-deadline', deadline });
}

function planContinuation(facts: Facts, request: MaintenanceRequest, record: MaintenanceRecord): NextSteps {
  if (!continuesRecord(facts, request, record)) return stop([describeUnfinished(facts, record, request)]);
  const extension = planExtension(facts, request, record);
  if (extension !== null) return extension;
  const unfinished = listUnfinishedHosts(facts, record);
  const queue = unfinished.filter((each) => !isLeftForLater(facts, each));
  const [host] = queue;
  if (host === undefined) return planEnd(facts, record, unfinished);

  const waiting = awaitDeadline(facts, record);
  if (waiting !== null) return waiting;

  const { active } = record;
  if (active?.host === host.name) {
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
  return batch(missing[0], 'The node lacks the declared k3s version.', {
    action: 'record-maintenance',
    record: extended,
  });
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
  const { role } = host.host;
  // A command that need not restart k3s has other work too. If it was cut short, a new k3s process does not show that
  // this work is done.
  const wasCutShort = active.deadline !== null || active.isLate;
  if (record.allowsUnchanged && wasCutShort) return true;
  if (active.failed || isUnchanged(host, active)) return true;
  if (!host.isUp(role) || host.keepsExiting) return true;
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
  const { active, finished, unchanged = [] } = record;
  const pending = listPendingNames(facts, record).filter((name) => name !== host.name);
  let updated: MaintenanceRecord = { ...record, pending, finished: [...finished, host.name], active: null };
  const keptRunning = active?.host === host.name && !active.hasRestarted && isUnchanged(host, active);
  if (keptRunning) updated = { ...updated, unchanged: [...unchanged, host.name] };
  const why = describeReason(host, request);
  // A playbook may have upgraded a node that is taken out. Only `uncordon` returns such a node to service.
  const finish = host.isTakenOut ? [] : finishRestart(facts, host);
  return batch(host.name, why, ...finish, { action: 'record-maintenance', record: updated });
}

/**
 * Without the record, the next run would restart every node again. It therefore stays until the whole cluster is
 * healthy, and no host is `deferred` to a later run.
 */
function planEnd(facts: Facts, record: MaintenanceRecord, deferred: readonly HostFacts[]): NextSteps {
  const unhealthy = checkHealth(facts);
  if (unhealthy.length > 0) return stop(unhealthy);
  const cordons = checkNoCordonLeft(facts.hosts);
  if (cordons.length > 0) return stop(cordons);
  if (deferred.length > 0) return stop([describeDeferred(record, deferred)]);
  return batch(anyServerName(facts), 'No node remains.', { action: 'end-maintenance' });
}

/** The final check, once the record is gone. */
function checkFinished(facts: Facts, request: MaintenanceRequest): readonly Refusal[] {
  if (!facts.hosts.some((host) => host.did('end-maintenance'))) {
    const message = `The record of this ${request.mode} has disappeared from the ConfigMap kube-system/fleet-role. Find out what removed it, then run this again.`;
    return [{ code: 'not-verified', message, hosts: [] }];
  }
  const outdated = selectHosts(facts, request).filter((host) => needsUpgrade(host, request));
  return [...checkEndState(facts), ...outdated.flatMap((host) => refuseVersion(host, targetVersionOf(host)))];
}

/** Deletes the record of a restart or an upgrade that the operator gives up. */
function planAbandonment(facts: Facts, record: MaintenanceRecord): NextSteps {
  const [host] = listUnfinishedHosts(facts, record);
  const actions: StepAction[] = [];
  if (host?.isCordonedByUs) {
    // A node that is down, or that a command may still be changing, stays cordoned until an apply has seen it work.
    if (host.isInService && openDeadline(facts) === null) actions.push({ action: 'uncordon' });
  } else if (host?.node?.hasBaseline) {
    // This step waits for nothing, and only discards the baseline.
    actions.push({ action: 'await-workloads', ifUnready: 'skips' });
  }
  actions.push({ action: 'end-maintenance', halts: record.target });
  return batch(host?.name ?? anyServerName(facts), `The ${record.mode} is abandoned.`, ...actions);
}
