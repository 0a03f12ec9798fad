import type { ClusterState } from '../state/cluster-state.js';
import { hostsToContact } from '../state/desired.js';
import { Facts, type SafetyRules } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { isNodeOperation, type Run, runOf } from '../state/run-kind.js';
import { planApply, planDrift, planRejoin, planRollback } from './apply/apply-and-rejoin.js';
import { planStopManaging } from './apply/stop-managing.js';
import { planDrain } from './drain.js';
import { restoreQuorum } from './etcd/restore-quorum.js';
import { type NextSteps, stop } from './host-plan.js';
import { checkRecoveries } from './recovery/blockers.js';
import { planRecovery } from './recovery/steps.js';
import { planMaintenance } from './restart/maintenance/restart-and-upgrade.js';
import { checkCommandDeadline } from './restart/maintenance/unfinished.js';
import { sortInFixOrder } from './rules/fix-order.js';
import { planUncordon } from './uncordon.js';

/** The steps that may run now. The function is pure and stateless, so any run can resume an interrupted one. */
export function nextSteps(state: ClusterState, rules?: SafetyRules): NextSteps {
  const contacted = new Set(hostsToContact(state.desired).map(({ host }) => host.name));
  if (contacted.size === 0) return { steps: [], refused: [] };
  const facts = new Facts(state, rules);
  const hosts = facts.hosts.filter(({ name }) => contacted.has(name));
  const run = runOf(state);
  if (run.kind === 'recovery') return planRecovery(facts, run.request);
  const next = planRun(facts, hosts, run);
  return { ...next, refused: sortInFixOrder(facts, next.refused, ({ remedy }) => remedy) };
}

function planRun(facts: Facts, hosts: readonly HostFacts[], run: Exclude<Run, { kind: 'recovery' }>): NextSteps {
  const { state } = facts;
  const ofRecovery = checkRecoveries(facts);
  if (ofRecovery.length > 0) {
    // If superseded servers are the only problem, the stopped servers of the recovered cluster may still be started.
    const isOnlySuperseded = ofRecovery.every(({ code }) => code === 'superseded');
    const mayRestore = isOnlySuperseded && run.kind !== 'disable' && !isNodeOperation(state.intent);
    return { steps: mayRestore ? restoreQuorum(facts) : [], refused: ofRecovery };
  }
  // A restart or an upgrade waits for the deadline of its own earlier run. Any other run is refused until then.
  if (run.kind === 'maintenance') return planMaintenance(facts, hosts, run.request);
  const inProgress = checkCommandDeadline(facts);
  if (inProgress.length > 0) return stop(inProgress);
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
      return planStopManaging(facts, hosts);
  }
}

/** Whether the whole cluster matches the inventory. A completed rejoin may leave changes to other hosts pending. */
export function isConverged(state: ClusterState): boolean {
  const { steps, refused } = nextSteps({ ...state, intent: { ...state.intent, mode: 'apply', host: null } });
  return steps.length === 0 && refused.length === 0;
}
