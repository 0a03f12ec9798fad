import type { MaintenanceRequest } from '#core/state/cluster-state.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { type NextSteps, stop } from '../../host-plan.js';
import { checkUnattended } from './after-apply.js';
import { planBeginning, planNewTarget, planRenewal } from './beginning.js';
import { nodeOperationBlockers } from './checks.js';
import { checkFinished, planAbandonment, planContinuation } from './continuation.js';
import { renewsRecord, replacesRestart, retargetsRecord } from './match-record.js';
import { checkSettingsReadable } from './only-outdated.js';
import { planOutOfTurn } from './out-of-turn.js';
import { planRepairInOutage } from './repair.js';

// Plans `fleet-role restart` and `fleet-role upgrade`, which restart the selected nodes one at a time. A record in the
// cluster lists the finished nodes, the pending ones and the node in progress (`active`), so the same command continues
// an interrupted run. beginning.ts writes that record, and continuation.ts works through it.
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
  const unreadable = request.onlyOutdated ? checkSettingsReadable(facts) : [];
  if (unreadable.length > 0) return stop(unreadable);
  const named = facts.host(request.host ?? '');
  if (named?.entry.isOutOfTurn) return planOutOfTurn(facts, request, named);
  // The restart that ends the outage of an only server precedes the work on the record.
  const hasBegun = facts.state.observed.done.some(({ restoresApi }) => !restoresApi);
  const needsOperator = request.followsApply && !hasBegun ? checkUnattended(facts) : [];
  if (needsOperator.length > 0) return stop(needsOperator);
  // There is no record either because this run has not begun, or because it has ended.
  if (record === null) return hasBegun ? stop(checkFinished(facts, request)) : planBeginning(facts, contacted, request);
  if (replacesRestart(facts, request, record)) return planBeginning(facts, contacted, request);
  if (retargetsRecord(facts, request, record)) return planNewTarget(facts, contacted, request, record);
  if (!hasBegun && renewsRecord(facts)) return planRenewal(facts, request, record);
  return planContinuation(facts, request, record);
}
