import { checkHostEndStates } from '../diagnosis/views/end-state.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { currentMaintenance } from '../state/restart/maintenance-progress.js';
import { batch, type NextSteps, stop } from './host-plan.js';
import { nodeOperationBlockers } from './restart/maintenance/checks.js';
import { describeUnfinished } from './restart/maintenance/unfinished.js';
import { beginRestart, recordNode } from './restart/node-restart.js';
import { checkBeforeRestart, checkRestartable } from './restart/node-restart-checks.js';

// Plans `fleet-role drain HOST`, which is the first half of a node restart. It runs the restart checks, drains the
// node, marks the Node as taken out and leaves the machine to the operator. `fleet-role uncordon` is the second half.
//
// For example, a healthy server takes three rounds: the checks and the drain; the checks, the mark and a wait for the
// evicted pods; and the checks alone.

const WHY = 'A drain was requested.';

export function planDrain(facts: Facts, host: HostFacts): NextSteps {
  const blockers = nodeOperationBlockers(facts);
  if (blockers.length > 0) return stop(blockers);
  // An unfinished restart or upgrade has a node in progress. That node has checks of its own, so only the same command
  // may return it to service, and no other node is drained before that.
  const record = currentMaintenance(facts);
  if (record?.active) return stop([describeUnfinished(facts, record)]);

  // A broken agent is out of service already, so it does not wait for the other nodes to be healthy. If it did, two
  // broken agents would block each other.
  const isRepair = host.desiredRole === 'agent' && !host.isInService;
  const refused = isRepair ? checkRestartable(facts, host) : checkBeforeRestart(facts, host);
  if (refused.length > 0) return stop(refused);

  // The operator turns the machine off when this run succeeds, so it ends only after the checks have passed once more.
  const isFinished = host.isTakenOut && host.did('take-out');
  if (isFinished) return stop([]);
  if (host.node === null) return stop(checkHostEndStates(facts, [host]));
  return planTakeOut(facts, host, isRepair);
}

function planTakeOut(facts: Facts, host: HostFacts, isRepair: boolean): NextSteps {
  const preparation = recordNode(host);
  const next = beginRestart(facts, { host, why: WHY, isRepair, action: { action: 'take-out' }, preparation });
  const marksDrainedNode = next.steps.at(-1)?.action === 'take-out' && host.did('drain');
  if (!marksDrainedNode) return next;
  // The evicted pods get time to start elsewhere. Otherwise, the drain of the next machine could evict the last ready
  // replica of a workload.
  return batch(host.name, WHY, ...next.steps, { action: 'await-workloads', ifUnready: 'warns', takenOut: 'this' });
}
