import { COMMANDS } from '#core/operations/command-properties.js';
import type { MaintenanceRecord } from '#core/operations/restart-record.js';
import type { Step } from '#core/operations/step.js';
import type { MaintenanceRequest } from '#core/state/cluster-state.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { currentMaintenance, openDeadline, stateBeforeRestart } from '#core/state/restart/maintenance-progress.js';
import {
  findFailedNode,
  hasUnfinishedUpgrade,
  hasUpgradeFailed,
  runsOlderVersion,
} from '#core/state/upgrade/progress.js';
import { nextWayBack, recordedWayBack } from '#core/state/upgrade/way-back.js';
import { namesOf } from '#core/text/lists.js';
import { batch, type NextSteps, runSteps, step, stop } from '../../host-plan.js';
import { accessBlocker } from '../../rules/host-blockers.js';
import { liftCordon } from '../node-restart.js';
import { describeReason, planSnapshot } from './build-restart.js';
import { checkConverged, checkQueue } from './checks.js';
import { checkPathOfFailedNode } from './failed-node.js';
import { findTarget } from './match-record.js';
import { catchesUpLater, isLeftForLater, listUnfinishedHosts, needsUpgrade, selectHosts } from './select-hosts.js';

// The beginning of a restart or an upgrade: it checks every selected host, saves a snapshot and writes the record.

/** The host of the steps that concern the whole cluster. */
export function anyServerName({ members }: Facts): string {
  return members.apiServers[0]?.name ?? '';
}

/** `failed` is the node at which an upgrade to another release has stopped, if it is to wait for its turn in this one. */
export function planBeginning(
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
  if (first === undefined) {
    // No selected host is available. The checks say why, unless the host can catch up later.
    const required = queue.filter((host) => !catchesUpLater(facts, request, host));
    return stop(checkQueue(facts, request, required));
  }
  const refused = checkQueue(facts, request, available);
  if (refused.length > 0) return stop(refused);

  // The new release may be what its workloads need, so the run does not wait for them.
  const why = 'The node runs pods until its next turn.';
  const uncordon = cordoned ? liftCordon(facts, cordoned).map((action) => step(cordoned, action, why)) : [];
  return runSteps([...uncordon, ...writeRecord(facts, request, first, buildRecord(facts, request, queue))]);
}

/** Saves the snapshot that the pending hosts need, and then the record, in which the executor names that snapshot. */
export function writeRecord(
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
    ...(request.onlyOutdated && { onlyOutdated: true }),
    ...(usesCommand && !COMMANDS[mode].upgrades && { commit: facts.state.intent.head }),
    clusters: request.clusters,
    snapshot: null,
    finished: [],
    pending: namesOf(queue),
    active: null,
  };
}

/**
 * The version of an unfinished upgrade changes if a release has failed and is reverted or followed by a fix, and if an
 * agent sleeps until the next release is merged. The upgrade then starts over. The node that failed goes first only
 * if it is down or gets no newer release, because an agent would otherwise overtake the servers.
 */
export function planNewTarget(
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
    const why = 'The declared k3s version has changed.';
    return batch(anyServerName(facts), why, { action: 'record-maintenance', record });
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

/**
 * Selects the nodes of an unfinished restart again. A node that has finished in another commit gets another turn even
 * if it is not outdated, because it may have got a flag that has been removed since. It stays among the finished nodes
 * too, which keeps that turn if the run stops again.
 */
export function planRenewal(facts: Facts, request: MaintenanceRequest, earlier: MaintenanceRecord): NextSteps {
  const { finished, unchanged = [] } = earlier;
  const isOtherCommit = request.usesCommand && earlier.commit !== facts.state.intent.head;
  const hasBegun = ({ name, isCordonedByUs }: HostFacts): boolean =>
    isCordonedByUs || name === earlier.active?.host || finished.includes(name);
  const selected = selectHosts(facts, request);
  const unfinished = listUnfinishedHosts(facts, earlier).filter((host) => !request.onlyOutdated || hasBegun(host));
  const repeated = isOtherCommit ? facts.hosts.filter(({ name }) => finished.includes(name)) : [];
  const queue = [...new Set([...selected, ...unfinished, ...repeated])];
  // An attempt that has succeeded would otherwise only be verified.
  const needsRepeat = isOtherCommit || selected.some(({ name }) => name === earlier.active?.host);
  const active = earlier.active && { ...earlier.active, failed: earlier.active.failed || needsRepeat };
  const record = { ...buildRecord(facts, request, queue), snapshot: earlier.snapshot, finished, unchanged, active };
  const snapshot = earlier.snapshot === null ? planSnapshot(facts, request, queue) : [];
  const why = 'The nodes may need other settings than when the restart began.';
  return runSteps([...snapshot, { action: 'record-maintenance', record, host: anyServerName(facts), why }]);
}

export function awaitDeadline(facts: Facts, { active }: MaintenanceRecord): NextSteps | null {
  const deadline = openDeadline(facts);
  if (deadline === null) return null;
  const host = facts.host(active?.host ?? '')?.name ?? anyServerName(facts);
  return batch(host, 'Work on a host can outlive the run that began it.', { action: 'await-deadline', deadline });
}
