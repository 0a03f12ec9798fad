// The fix that a report advises is often an apply, which does more than that fix: it also makes every other outstanding
// change, and may end with an upgrade. The report therefore names the nodes that it may restart.
//
// For example, an upgrade has stalled in a drain, and k3s later stops on n5. The apply that starts n5 goes on to
// upgrade all five nodes.

import { isUpgradeSettingInEffect } from '#core/fleet/diff/version-edits.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isAmong } from '#core/state/observed/last-applied-record.js';
import { continuesOnApply, findFailedNode, isHalted, runsOlderVersion } from '#core/state/upgrade/progress.js';
import { namesOf } from '#core/text/lists.js';
import { computeImpact } from '../outline/impact.js';
import { planSteps, type SimulatedRun } from '../simulate-run.js';
import { asPlainApply } from './plan-next-apply.js';

/**
 * The advice may begin with another fix, so a host also counts if its change is refused or deferred for now.
 * `simulated` is the run of `asPlainApply(current)`, if the caller has it already.
 */
export function listPossibleRestarts(current: ClusterState, simulated?: SimulatedRun): readonly string[] {
  const { cluster } = current.desired;
  if (!cluster.valid || cluster.isEnabled !== true) return [];
  const facts = new Facts(asPlainApply(current));
  const { steps, end } = simulated ?? planSteps(facts.state);
  // An apply that restores the API only then learns what else is outstanding.
  if (!facts.members.isApiUp) return steps.length > 0 ? namesOf(cluster.hosts) : [];

  // A plain apply is simulated without its rollout, which would restart the nodes that are outdated at its end.
  const atEnd = new Facts({ ...end, intent: { ...end.intent, rollout: current.intent.rollout } });
  const outdated = atEnd.hosts.filter(({ pendingActivation }) => pendingActivation !== null);
  const impact = computeImpact(facts, steps);
  const restarted = new Set([...impact.restarted, ...namesOf(outdated)]);
  const mayRestart = (host: HostFacts): boolean => {
    const runsOtherRole = host.isUp(host.desiredRole === 'server' ? 'agent' : 'server');
    if (runsOtherRole || restarted.has(host.name) || impact.stopped.includes(host.name)) return true;
    return isUpgradeSettingInEffect(cluster) && mayBeUpgraded(facts, host, restarted.size + impact.started.length > 0);
  };
  return namesOf(facts.hosts.filter((host) => !host.entry.leaving && mayRestart(host)));
}

/** An upgrade that has stopped at a node goes on once the steps of the apply have repaired that node. */
function mayBeUpgraded(facts: Facts, host: HostFacts, mayRepair: boolean): boolean {
  if (isAmong(host.declaredVersion, facts.members.record?.haltedUpgrade)) return false;
  if (isHalted(facts, host.declaredVersion) && !mayRepair && !continuesOnApply(facts)) return false;
  // A host shows its release only once it has joined.
  return runsOlderVersion(host) || host === findFailedNode(facts) || (host.node === null && host.isProvisioned);
}
