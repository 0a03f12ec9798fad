import { checkHostEndStates } from '#core/diagnosis/views/end-state.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { batch, FINISHED, type NextSteps, stop } from './host-plan.js';
import { nodeOperationBlockers } from './restart/maintenance/checks.js';
import { describeUnfinished } from './restart/maintenance/unfinished.js';
import { beginRestart, recordNode } from './restart/node-restart.js';
import { checkBeforeRestart, checkRestartable } from './restart/node-restart-checks.js';

// Plans `fleet-role drain HOST`. It checks that the cluster can spare the node, drains it, and marks its Node as "taken
// out": the operator may then turn the machine off, and only `fleet-role uncordon` returns the node to service.
//
// fleet-role treats the two commands as the halves of one restart, which the operator carries out between them. This
// file therefore uses the checks and the first steps of a restart, although it restarts nothing.
//
// `planDrain` is called again after each round of steps, and repeats its checks each time. A healthy node takes three:
//
//   1. Drain the node, and record its state for `fleet-role uncordon` to compare with.
//   2. Mark the Node with the step `take-out`, and wait for the evicted pods.
//   3. No step remains, and the command succeeds.

const WHY = 'A drain was requested.';

export function planDrain(facts: Facts, host: HostFacts): NextSteps {
  const blockers = nodeOperationBlockers(facts);
  if (blockers.length > 0) return stop(blockers);

  // An unfinished `restart` or `upgrade` may have left a node out of service. That command has to verify and return its
  // node before any node is drained.
  const maintenance = currentMaintenance(facts);
  if (maintenance?.active) return stop([describeUnfinished(facts, maintenance)]);

  // `checkRestartable` examines only this host. `checkBeforeRestart` also requires the other nodes to be healthy. A
  // broken agent is exempt from that, because two broken agents would otherwise block each other.
  const isBrokenAgent = host.desiredRole === 'agent' && !host.isInService;
  const refused = isBrokenAgent ? checkRestartable(facts, host) : checkBeforeRestart(facts, host);
  if (refused.length > 0) return stop(refused);

  // The operator turns the machine off when this run succeeds, so the run ends only here, after the checks. The Node
  // must show the mark, and this run must have set it: repeating the command on a marked node drains it again.
  if (host.isTakenOut && host.did('take-out')) return FINISHED;

  // Without a Node, there is nothing to drain or mark. The check of the host's health supplies the refusal.
  if (host.node === null) return stop(checkHostEndStates(facts, [host]));

  return planTakeOut(facts, host, isBrokenAgent);
}

/** Plans rounds 1 and 2. */
function planTakeOut(facts: Facts, host: HostFacts, isBrokenAgent: boolean): NextSteps {
  // `beginRestart` returns the drain and the `preparation` as long as either is due. After that, it returns `action`.
  const next = beginRestart(facts, {
    host,
    why: WHY,
    isRepair: isBrokenAgent,
    preparation: recordNode(host),
    action: { action: 'take-out' },
  });
  const isMarkingRound = next.steps.at(-1)?.action === 'take-out';
  if (!isMarkingRound) return next;

  // The drain is skipped if k3s does not work on the node, or with `--drain none`. No pod was evicted in that case.
  if (!host.did('drain')) return next;

  // The evicted pods get time to start elsewhere. Otherwise, the drain of the next machine could evict the last ready
  // replica of a workload. This node stays out, so pods that fit no other node are not awaited.
  const wait = { action: 'await-workloads', ifUnready: 'warns', nodeOutcome: 'taken-out' } as const;
  return batch(host.name, WHY, ...next.steps, wait);
}
