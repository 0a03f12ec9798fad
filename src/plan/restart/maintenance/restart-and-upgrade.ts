import { checkEndState } from '../../../diagnosis/views/end-state.js';
import { COMMANDS } from '../../../operations/command-properties.js';
import type { Refusal } from '../../../operations/refusal.js';
import type { ActiveHost, MaintenanceRecord } from '../../../operations/restart-record.js';
import type { StepAction } from '../../../operations/step.js';
import type { MaintenanceRequest } from '../../../state/cluster-state.js';
import type { Facts } from '../../../state/facts.js';
import type { HostFacts } from '../../../state/host-facts.js';
import { currentMaintenance, openDeadline, stateBeforeRestart } from '../../../state/restart/maintenance-progress.js';
import { findFailedNode } from '../../../state/upgrade/progress.js';
import { batch, type NextSteps, stop } from '../../host-plan.js';
import { beginRestart, type NodeRestart, type RestartAction, verifyRestart } from '../node-restart.js';
import { checkHealth, checkNoCordonLeft, refuseVersion, runsVersion } from '../node-restart-checks.js';
import { finishRestart } from '../node-restart-finish.js';
import { checkUnattended } from './after-apply.js';
import {
  checkConverged,
  checkOwnMachine,
  checkPathOfFailedNode,
  checkPreserved,
  checkQueue,
  checkUnchanged,
  isUnchanged,
  nodeOperationBlockers,
} from './checks.js';
import {
  buildInvocation,
  continuesRecord,
  isLeftForLater,
  listUnfinishedHosts,
  needsMaintenance,
  needsUpgrade,
  retargetsRecord,
  selectHosts,
  stillListed,
  targetVersionOf,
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
  if (blockers.length > 0) return stop(blockers);
  if (request.abandons) return stop([]);
  const hasBegun = facts.state.observed.done.length > 0;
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

function describeReason(host: HostFacts, { mode }: MaintenanceRequest): string {
  if (!COMMANDS[mode].upgrades) return 'A restart was requested.';
  const target = targetVersionOf(host);
  const running = host.node?.version;
  const isOther = running && !runsVersion(host, target);
  return `The inventory declares k3s ${target}${isOther ? `, and the node runs ${running}` : ''}.`;
}

function planBeginning(facts: Facts, contacted: readonly HostFacts[], request: MaintenanceRequest): NextSteps {
  // The operator may have named a host in order to cure it, so it need not be healthy. `checkQueue` checks its role.
  const otherHosts = contacted.filter(({ name }) => name !== request.host);
  const unconverged = checkConverged(facts, otherHosts);
  if (unconverged.length > 0) return stop(unconverged);

  const queue = selectHosts(facts, request);
  const available = queue.filter((host) => !isLeftForLater(facts, host));
  const [first] = available;
  // If no selected host is available, their checks say why.
  if (first === undefined) return stop(checkQueue(facts, request, queue));
  const refused = checkQueue(facts, request, available);
  if (refused.length > 0) return stop(refused);

  const why = describeReason(first, request);
  const writeRecord = { action: 'record-maintenance', record: buildRecord(facts, request, queue) } as const;
  // Only five snapshots are kept. So that the one from before an upgrade is not displaced, a snapshot is saved neither
  // when a run is continued nor when only agents restart.
  const snapshotServer = first.isMember ? [first, ...facts.hosts].find((host) => host.isHealthyVoter) : undefined;
  if (snapshotServer === undefined) return batch(first.name, why, writeRecord);
  return batch(snapshotServer.name, why, { action: 'snapshot' }, writeRecord);
}

function buildRecord(facts: Facts, request: MaintenanceRequest, queue: readonly HostFacts[]): MaintenanceRecord {
  return {
    ...buildInvocation(facts, request),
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
 * agent sleeps until the next release is merged. The upgrade then starts over, beginning with the node that failed.
 */
function planNewTarget(
  facts: Facts,
  contacted: readonly HostFacts[],
  request: MaintenanceRequest,
  earlier: MaintenanceRecord,
): NextSteps {
  const failed = findFailedNode(facts);
  const outdated = selectHosts(facts, request);
  if (failed === undefined || failed.desiredRole === 'nobody') {
    if (outdated.some((host) => !isLeftForLater(facts, host))) return planBeginning(facts, contacted, request);
    const record = buildRecord(facts, request, outdated);
    return batch(anyServerName(facts), 'The declared k3s version has changed.', {
      action: 'record-maintenance',
      record,
    });
  }

  const queue = [failed, ...outdated.filter((host) => host !== failed)];
  const refused = checkPathOfFailedNode(facts, failed);
  if (refused.length > 0) return stop(refused);
  // The Node of a host on which k3s does not start still shows the old version, which says nothing about its binary.
  const needsRestart = !failed.isInService || needsUpgrade(failed, request);
  const active = { ...(earlier.active ?? stateBeforeRestart(facts, failed)), failed: needsRestart, isLate: false };
  // The cluster is degraded, so the snapshot from before the first attempt stays the one to go back to.
  const record = { ...buildRecord(facts, request, queue), snapshot: earlier.snapshot, active };
  return batch(failed.name, describeReason(failed, request), { action: 'record-maintenance', record });
}

function planContinuation(facts: Facts, request: MaintenanceRequest, record: MaintenanceRecord): NextSteps {
  if (!continuesRecord(facts, request, record)) return stop([describeUnfinished(facts, record, request)]);
  const unfinished = listUnfinishedHosts(facts, record);
  const queue = unfinished.filter((each) => !isLeftForLater(facts, each));
  const [host] = queue;
  if (host === undefined) return planEnd(facts, record, unfinished);

  const deadline = openDeadline(facts);
  if (deadline !== null) {
    const why = 'Work on a host can outlive the run that began it.';
    return batch(host.name, why, { action: 'await-deadline', deadline });
  }

  const { active } = record;
  if (active?.host === host.name) {
    const inProgress = { ...record, active };
    if (!needsRepeat(host, request, inProgress)) return planVerification(facts, request, host, inProgress);
  } else if (!needsMaintenance(host, request) && host.isInService) {
    // The node has reached the target version by other means.
    return finishHost(facts, request, host, record);
  }

  const refused = recheckQueue(facts, request, host, queue);
  return refused.length > 0 ? stop(refused) : beginRestart(facts, buildRestart(host, request));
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

function buildRestart(host: HostFacts, request: MaintenanceRequest): NodeRestart {
  const { mode, usesCommand, timeoutSeconds } = request;
  const { role } = host.host;
  const version = COMMANDS[mode].upgrades ? targetVersionOf(host) : null;
  const service = version === null ? { role } : { role, version };
  const action: RestartAction = usesCommand
    ? { action: 'run-command', ...service, timeoutSeconds }
    : { action: 'restart-service', ...service };
  // A node whose new release does not start gets another one even while a role change is pending, because the apply of
  // that change would be refused until the node works.
  const isRepair = version !== null && !usesCommand && host.keepsExiting;
  const backsUp = host.isOnSqlite && needsUpgrade(host, request);
  return { host, why: describeReason(host, request), action, isRepair, backsUp };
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
  const pending = stillListed(facts, record.pending).filter((name) => name !== host.name);
  let updated: MaintenanceRecord = { ...record, pending, finished: [...finished, host.name], active: null };
  const keptRunning = active?.host === host.name && !active.hasRestarted && isUnchanged(host, active);
  if (keptRunning) updated = { ...updated, unchanged: [...unchanged, host.name] };
  const why = describeReason(host, request);
  return batch(host.name, why, ...finishRestart(facts, host), { action: 'record-maintenance', record: updated });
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
  actions.push({ action: 'end-maintenance', halts: record.target ?? undefined });
  return batch(host?.name ?? anyServerName(facts), `The ${record.mode} is abandoned.`, ...actions);
}
