import { checkEndState } from '../../../diagnosis/views/end-state.js';
import type { Refusal } from '../../../operations/refusal.js';
import type { MaintenanceRecord } from '../../../operations/restart-record.js';
import type { StepAction } from '../../../operations/step.js';
import type { MaintenanceRequest } from '../../../state/cluster-state.js';
import type { Facts } from '../../../state/facts.js';
import type { HostFacts } from '../../../state/host-facts.js';
import { currentMaintenance, openDeadline } from '../../../state/restart/maintenance-progress.js';
import { targetVersionOf } from '../../../state/upgrade/progress.js';
import { batch, type NextSteps, stop } from '../../host-plan.js';
import { refuseVersion } from '../node-restart-checks.js';
import { checkUnattended } from './after-apply.js';
import { anyServerName, planBeginning, planNewTarget } from './beginning.js';
import { nodeOperationBlockers } from './checks.js';
import { planContinuation } from './continuation.js';
import { retargetsRecord } from './match-record.js';
import { planOutOfTurn } from './out-of-turn.js';
import { planRepairInOutage } from './repair.js';
import { listUnfinishedHosts, needsUpgrade, selectHosts } from './select-hosts.js';

// Plans `fleet-role restart` and `fleet-role upgrade`, which restart the selected nodes one at a time. A record in the
// cluster lists the finished nodes, the pending ones and the node in progress (`active`), so the same command continues
// an interrupted run.
//
//   planBeginning      check the whole queue, save a snapshot, write the record
//   planNewTarget      replace the record of an upgrade whose version is no longer declared
//   planContinuation   restart, verify and uncordon each node, then check the whole cluster and delete the record
//
// For example, a run is killed while n2 restarts. The next one finds n2 in progress. If k3s is a new process there, it
// only verifies n2. Otherwise, it restarts n2 first.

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
  const hasBegun = facts.state.observed.done.some(({ restoresApi }) => !restoresApi);
  const needsOperator = request.followsApply && !hasBegun ? checkUnattended(facts) : [];
  if (needsOperator.length > 0) return stop(needsOperator);
  // There is no record either because this run has not begun, or because it has ended.
  if (record === null) return hasBegun ? stop(checkFinished(facts, request)) : planBeginning(facts, contacted, request);
  if (retargetsRecord(facts, request, record)) return planNewTarget(facts, contacted, request, record);
  return planContinuation(facts, request, record);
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
