import { adviseLeavingCluster } from '../../diagnosis/cluster/own-pod.js';
import { findClusterBlockers } from '../../diagnosis/views/blockers.js';
import type { Refusal } from '../../operations/refusal.js';
import { APPLY, quoteCommands } from '../../operations/remedy.js';
import type { Step } from '../../operations/step.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { listOf } from '../../text/lists.js';
import { snapshotFirst } from '../etcd/snapshot.js';
import { step } from '../host-plan.js';
import { versionBlocker } from '../rules/host-blockers.js';
import { type ResetCheck, refuseReset } from './refusals.js';

// A rewind restores a snapshot although the cluster has quorum, for example after a namespace was deleted by mistake.
// It differs from any other restore only until it has stopped the servers, and this file has those differences.
//
// In an outage, one recovered server is better than none, so a recovery goes ahead with problems that it can settle
// later. A rewind has a working cluster to lose, and an API to ask, so it checks more before its first step.

/** Whether the run is a recovery that has yet to stop the cluster that responds. */
export function isAboutToRewind({ members, state }: Facts): boolean {
  const request = state.intent.recovery;
  if (request === undefined || !request.rewinds || request.abandons) return false;
  return members.isApiUp && members.recoveries.lastReset?.id !== request.id;
}

export const checkRewind: ResetCheck = (facts, survivor) => {
  if (!isAboutToRewind(facts)) return [];
  const checks = [checkCommit, checkLists, checkOutsideCluster, checkRolesApplied, checkNoneOutOfReach, checkCanRejoin];
  return checks.map((check) => check(facts, survivor)).find((refusals) => refusals.length > 0) ?? [];
};

type RewindCheck = (facts: Facts, survivor: HostFacts) => readonly Refusal[];

/** The run's commit decides which servers rejoin, and is recorded as the last applied one afterwards. */
const checkCommit: RewindCheck = (facts) => findClusterBlockers(facts, 'commit');

const checkLists: RewindCheck = (facts) => findClusterBlockers(facts, 'lists');

/** The snapshot lacks the pod of this job, so its node would end the job even if k3s were not restarted there. */
const checkOutsideCluster: RewindCheck = ({ state: { intent } }) => {
  if (intent.runnerUnknown !== undefined) {
    const text = `The pods could not be listed (${intent.runnerUnknown}), so this job may run in one of them. ${adviseLeavingCluster(intent)}`;
    return refuseReset('unknown-state', [], text);
  }
  if (intent.runsOn.length === 0) return [];
  const text = `This job runs in a pod of this cluster, which the restore would end. ${adviseLeavingCluster(intent)}`;
  return refuseReset('runs-on-node', [], text);
};

/**
 * A recovery changes no role. It would stop a server that the inventory demotes, and leave it stopped. It would also
 * record the commit, after which no apply would know of a host that this commit removes.
 */
const checkRolesApplied: RewindCheck = ({ hosts }) => {
  const changed = hosts.filter(({ desiredRole, runningRole, isMember, node }) => {
    if (desiredRole === 'server') return runningRole === 'agent';
    return isMember || (desiredRole === 'nobody' && node !== null);
  });
  if (changed.length === 0) return [];
  const text = `The role of ${listOf(changed)} differs from the inventory, and a restore changes no role. Revert that edit, or apply it first:`;
  return refuseReset('pending-change', changed, text, APPLY);
};

/** `force-unreachable` declares that the unreachable servers are powered off. A Ready Node shows that one is not. */
const checkNoneOutOfReach: RewindCheck = ({ hosts, state }) => {
  const running = hosts.filter((host) => host.current === null && host.isMember && host.node?.ready === true);
  if (running.length === 0 || !state.intent.forceUnreachable) return [];
  const text = `The server on ${listOf(running)} cannot be fenced, and its Node is still Ready. Restore SSH access, or power it off and wait a minute. Then run this again.`;
  return refuseReset('unreachable', running, text);
};

const checkCanRejoin: RewindCheck = (facts, survivor) => {
  const blocker = facts.members.voters.length > 1 ? versionBlocker(facts, survivor) : null;
  return blocker === null ? [] : [blocker];
};

/** Saves the present state, preferably on the survivor, because the other servers' snapshots move with their datastores. */
export function planLastSnapshot(facts: Facts, survivor: HostFacts): readonly Step[] {
  if (!isAboutToRewind(facts) || facts.hosts.some((host) => host.did('snapshot'))) return [];
  const why = 'The restore discards the present state of the cluster.';
  return survivor.isHealthyVoter ? [step(survivor, { action: 'snapshot' }, why)] : snapshotFirst(facts, why);
}

/** What a rewind costs besides the writes, in sentences. */
export function describeDisruption({ hosts }: Facts): readonly string[] {
  const sentences = ['The API will be down, and k3s restarts on every node without a drain, which ends running jobs.'];
  const takenOut = hosts.filter((host) => host.isTakenOut);
  if (takenOut.length > 0) sentences.push(`Although taken out, ${listOf(takenOut)} may return to service.`);
  const crashing = hosts.filter((host) => host.desiredRole === 'server' && host.keepsExiting);
  if (crashing.length > 0)
    sentences.push(
      `k3s keeps exiting on ${listOf(crashing)}. Unless etcd's data is the cause, the run will fail there.`,
    );
  return [...sentences, 'The present state is saved in a new snapshot first.'];
}

/** Names the snapshot that a rewind has saved first, and says how to return to it. */
export function describeUndo({ state }: Facts, host: string, path: string): string {
  const saved = `The state before the restore is saved on ${host}`;
  if (host !== state.intent.host) return `${saved}: ${path}. That file moves with the datastore when ${host} rejoins.`;
  const undo = quoteCommands({
    kind: 'recover',
    host,
    snapshot: path.replace(/.*\/server\/db\/snapshots\//, ''),
    allowRollback: true,
  });
  return `${saved}. To return to it once the restore has finished, run ${undo}.`;
}

/**
 * Whether these steps begin to stop a working cluster. The lock is stored there, so it cannot outlast them. The markers,
 * which were written under the lock, keep other runs out from here on.
 */
export function stopsWorkingCluster(facts: Facts, steps: readonly Step[]): boolean {
  return isAboutToRewind(facts) && steps.some(({ action }) => action !== 'snapshot' && action !== 'mark-recovery');
}
