// The fix that a status or a drift check advises is often an apply, which does more than that fix: it also makes every
// other outstanding change, and may end with an upgrade. The report therefore names the nodes that it may restart.
//
// For example, an upgrade has stalled in a drain, and k3s later stops on n5. The apply that starts n5 goes on to
// upgrade all five nodes.

import { isUpgradeSettingInEffect } from '../../fleet/diff/version-edits.js';
import type { ClusterState } from '../../state/cluster-state.js';
import { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { continuesOnApply, isHalted, runsOlderVersion } from '../../state/upgrade/progress.js';
import { namesOf } from '../../text/lists.js';
import { computeImpact } from '../outline/impact.js';
import { planSteps } from '../simulate-run.js';
import { asPlainApply } from './plan-next-apply.js';

/** The advice may begin with another fix, so a host also counts if its change is refused or deferred for now. */
export function listPossibleRestarts(current: ClusterState): readonly string[] {
  if (!current.desired.cluster.valid || current.desired.cluster.isEnabled !== true) return [];
  const plain = asPlainApply(current);
  const state = { ...plain, intent: { ...plain.intent, skipsRollout: current.intent.skipsRollout === true } };
  const facts = new Facts(state);
  const { restarted } = computeImpact(facts, planSteps(state).steps);
  const mayRestart = (host: HostFacts): boolean =>
    restarted.includes(host.name) ||
    host.isUp(host.desiredRole === 'server' ? 'agent' : 'server') ||
    mayBeUpgraded(facts, host);
  return namesOf(facts.hosts.filter((host) => !host.entry.leaving && mayRestart(host)));
}

function mayBeUpgraded(facts: Facts, host: HostFacts): boolean {
  if (!isUpgradeSettingInEffect(facts.state.desired.cluster)) return false;
  // Only a Node shows the running release. The API may be down, or the host may have yet to join.
  if (host.node === null) return facts.members.nodes === null || host.isProvisioned;
  return runsOlderVersion(host) && (!isHalted(facts, host.declaredVersion) || continuesOnApply(facts));
}
