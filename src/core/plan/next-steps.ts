import { findClusterBlockers } from '#core/diagnosis/views/blockers.js';
import type { Refusal } from '#core/operations/refusal.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import { hostsToContact } from '#core/state/desired.js';
import { Facts, type SafetyRules } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isNodeOperation, type Run, runOf } from '#core/state/run-kind.js';
import { planApply, planDrift, planRejoin, planRollback } from './apply/apply-and-rejoin.js';
import { planStopManaging } from './apply/turn-off.js';
import { planDrain } from './drain.js';
import { restoreQuorum } from './etcd/restore-quorum.js';
import { FINISHED, type NextSteps, stop } from './host-plan.js';
import { planRecovery } from './recovery/steps.js';
import { checkRecoveries } from './recovery/unfinished.js';
import { planMaintenance } from './restart/maintenance/restart-and-upgrade.js';
import { planUpgradeRollback } from './restart/maintenance/roll-back.js';
import { checkCommandDeadline } from './restart/maintenance/unfinished.js';
import { sortInFixOrder } from './rules/fix-order.js';
import { planUncordon } from './uncordon.js';

// The entry point of the planner. It derives the facts from the desired and the observed state, and passes them to the
// planner for the kind of run, such as `planApply`.
//
// A run proceeds in rounds: it asks `nextSteps`, executes those steps, observes the hosts and asks again. It ends when
// the answer has no steps. The planner keeps no state of its own, so any run can resume an interrupted one.

/** The steps that may run now, and the changes that are refused. */
export function nextSteps(state: ClusterState, rules?: SafetyRules): NextSteps {
  const contacted = new Set(hostsToContact(state.desired).map(({ host }) => host.name));
  if (contacted.size === 0) return FINISHED;
  const facts = new Facts(state, rules);
  const hosts = facts.hosts.filter(({ name }) => contacted.has(name));
  // Without a login, no kind of run can tell whether it has anything to do.
  const noLogin = findClusterBlockers(facts, 'login');
  if (noLogin.length > 0) return stop(noLogin);
  // Any command would take the etcd of an unfinished migration for the cluster.
  const unfinishedMigration = findClusterBlockers(facts, 'migration');
  if (unfinishedMigration.length > 0) return stop(unfinishedMigration);
  const run = runOf(state);
  if (run.kind === 'recovery') return planRecovery(facts, run.request);
  const next = planRun(facts, hosts, run);
  // The operator reads the refusals from the top, so the one that has to be fixed first comes first.
  return { ...next, refused: sortInFixOrder(facts, next.refused, ({ remedy }) => remedy) };
}

function planRun(facts: Facts, hosts: readonly HostFacts[], run: Exclude<Run, { kind: 'recovery' }>): NextSteps {
  const recoveryRefusals = checkRecoveries(facts);
  if (recoveryRefusals.length > 0) return planBlockedByRecovery(facts, run, recoveryRefusals);

  // Before `restart` or `upgrade` restarts k3s or runs the operator's command on a host, it stores that step's time
  // limit in the cluster as a deadline. If the run is interrupted, the step may continue on the host until then.
  // Another `restart` or `upgrade` waits for the deadline itself. The runs below are refused until it has passed.
  // `recover` does not reach this check.
  if (run.kind === 'maintenance') return planMaintenance(facts, hosts, run.request);
  if (run.kind === 'upgrade-rollback') return planUpgradeRollback(facts, run.upgrade);
  const deadlineRefusals = checkCommandDeadline(facts);
  if (deadlineRefusals.length > 0) return stop(deadlineRefusals);

  switch (run.kind) {
    case 'apply':
      return planApply(facts, hosts);
    case 'rejoin':
      return planRejoin(facts, hosts, run.host);
    case 'drain':
    case 'uncordon': {
      const host = facts.host(run.host ?? '');
      if (host === undefined) throw new Error(`${run.host} is not in this cluster.`);
      return run.kind === 'drain' ? planDrain(facts, host) : planUncordon(facts, host);
    }
    case 'rollback':
      return planRollback(facts, hosts, run.hosts);
    case 'drift':
      return planDrift(facts, hosts);
    case 'disable':
      // The inventory does not set `fleet_role_enabled: true` for this cluster.
      return planStopManaging(facts, hosts);
  }
}

/**
 * Plans a run that is refused because of an earlier `fleet-role recover`, such as one that has not finished.
 *
 * There is one case in which such a run still has steps. Suppose that the cluster was recovered from n1 while n2 and n3
 * were off. n2 and n3 are then "superseded": their datastores date from before the recovery. If they come back while
 * n1 is stopped, only the old cluster responds. Starting n1 brings the recovered cluster back.
 */
function planBlockedByRecovery(facts: Facts, run: Run, refused: readonly Refusal[]): NextSteps {
  // Disabling fleet-role only removes files. The node operations (`restart`, `upgrade`, `drain` and `uncordon`) need a
  // cluster that works. These runs leave the repair of any outage to an apply.
  if (run.kind === 'disable' || isNodeOperation(facts.state.intent)) return stop(refused);

  const concernsOnlySupersededServers = refused.every(({ code }) => code === 'superseded');
  return concernsOnlySupersededServers ? { steps: restoreQuorum(facts), refused } : stop(refused);
}

/**
 * Whether the whole cluster matches the inventory. It asks what an apply would do, whatever the actual command is,
 * because a command such as `rejoin n2` can succeed while other hosts still await a change.
 */
export function isConverged(state: ClusterState): boolean {
  const asApply: ClusterState = { ...state, intent: { ...state.intent, mode: 'apply', host: null } };
  const { steps, refused } = nextSteps(asApply);
  return steps.length === 0 && refused.length === 0;
}
