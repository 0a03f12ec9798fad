// A snapshot brings back the last-applied record of its time, but the hosts stay as they are. For example, n3 was moved
// to n4 after the snapshot. The restored record would let a clone from before that move apply its commit, and so
// reverse the move. A restore therefore records its own commit, by which it has rebuilt the cluster.

import type { ClusterApi } from '#adapters/kubernetes/cluster.js';
import { OK, type StepResult } from '#core/operations/step-result.js';
import type { Facts } from '#core/state/facts.js';
import { formatHalted, formatTarget, runsOlderVersion, upgradesOnApply } from '#core/state/upgrade/progress.js';

/** The caller holds the lock. */
export async function replaceRestoredRecord(facts: Facts, cluster: ClusterApi): Promise<StepResult> {
  const { members, state } = facts;
  const { apiServers, record } = members;
  // The restore may be the way back from an upgrade whose version is still declared. No merge may repeat that upgrade.
  const outdated = record !== null && upgradesOnApply(facts) ? facts.hosts.filter(runsOlderVersion) : [];
  const haltedUpgrade = formatHalted(facts, formatTarget(outdated.map(({ host }) => host)));
  // A restart or an upgrade that was in progress at the time of the snapshot no longer describes the hosts.
  if (record?.maintenance !== undefined || outdated.length > 0) {
    const ended = await cluster.recordMaintenance(apiServers, null, { haltedUpgrade });
    if (!ended.ok) return ended;
  }
  // In an outage, nothing keeps a stale clone from restoring a snapshot whose commit is newer than its own.
  const mayBeNewer = state.intent.relation === 'behind' || state.intent.relation === 'unknown';
  return mayBeNewer ? OK : cluster.record(apiServers, true);
}
