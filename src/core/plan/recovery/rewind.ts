import { readLog } from '#core/diagnosis/advice/host-commands.js';
import { adviseLeavingCluster } from '#core/diagnosis/cluster/own-pod.js';
import { findClusterBlockers } from '#core/diagnosis/views/blockers.js';
import type { Note, Refusal } from '#core/operations/refusal.js';
import { APPLY, quoteCommands } from '#core/operations/remedy.js';
import type { Step } from '#core/operations/step.js';
import { estimateSpaceOfMember } from '#core/preflight/hosts.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { valueOr } from '#core/state/observed/known.js';
import { type HostProbes, measured } from '#core/state/observed/preflight-evidence.js';
import { checkCriticalFlags } from '#core/state/role-change/critical-flags.js';
import { listOf } from '#core/text/lists.js';
import { formatBytes } from '#core/text/sizes.js';
import { snapshotFirst } from '../etcd/snapshot.js';
import { step } from '../host-plan.js';
import { versionBlocker } from '../rules/host-blockers.js';
import { isWritable } from './access.js';
import { type ResetCheck, refuseReset } from './reset-refusals.js';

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

export const checkRewind: ResetCheck = (facts, survivor, request) => {
  if (!isAboutToRewind(facts)) return [];
  const checks = [
    checkReadinessKnown,
    checkCommit,
    checkLists,
    checkOutsideCluster,
    checkRolesApplied,
    checkNoneOutOfReach,
    checkCanRejoin,
    checkSpace,
  ];
  return checks.map((check) => check(facts, survivor, request)).find((refusals) => refusals.length > 0) ?? [];
};

/**
 * A server whose readiness probe keeps timing out would not count as healthy after the restore either. The servers that
 * have yet to rejoin would then stay stopped.
 */
const checkReadinessKnown: ResetCheck = (facts) => findClusterBlockers(facts, 'readiness');

/** The run's commit decides which servers rejoin, and is recorded as the last applied one afterwards. */
const checkCommit: ResetCheck = (facts) => findClusterBlockers(facts, 'commit');

const checkLists: ResetCheck = (facts) => findClusterBlockers(facts, 'lists');

/** The snapshot lacks the pod of this job, so its node would end the job even if k3s were not restarted there. */
const checkOutsideCluster: ResetCheck = ({ state: { intent } }) => {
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
const checkRolesApplied: ResetCheck = ({ hosts }) => {
  const changed = hosts.filter(({ desiredRole, runningRole, isMember, node }) => {
    if (desiredRole === 'server') return runningRole === 'agent';
    return isMember || (desiredRole === 'nobody' && node !== null);
  });
  if (changed.length === 0) return [];
  const text = `The role of ${listOf(changed)} differs from the inventory, and a restore changes no role. Revert that edit, or apply it first:`;
  return refuseReset('pending-change', changed, text, APPLY);
};

/** `force-unreachable` declares that the unreachable servers are powered off. A Ready Node shows that one is not. */
const checkNoneOutOfReach: ResetCheck = ({ hosts, state }) => {
  const running = hosts.filter((host) => host.current === null && host.isMember && host.node?.ready === true);
  if (running.length === 0 || !state.intent.forceUnreachable) return [];
  const text = `The server on ${listOf(running)} cannot be fenced, and its Node is still Ready. Restore SSH access, or power it off and wait a minute. Then run this again.`;
  return refuseReset('unreachable', running, text);
};

const checkCanRejoin: ResetCheck = (facts, survivor) => {
  const blocker = facts.members.voters.length > 1 ? versionBlocker(facts, survivor) : null;
  if (blocker !== null) return [blocker];
  // Servers join one at a time, so one that cannot would keep the healthy ones behind it out of service.
  const crashing = facts.hosts.filter((host) => host.desiredRole === 'server' && host.keepsExiting);
  if (crashing.length === 0) return findDifferingFlags(facts, survivor);
  const text = `k3s keeps exiting on ${listOf(crashing)}, which could keep the other servers from rejoining. Power off a server that you cannot repair. Otherwise, fix the error in its log:`;
  return refuseReset('unhealthy-voter', crashing, text, ...crashing.map(readLog));
};

/** Each server keeps its old datastore, so it needs the space of a new member beside it. */
const checkSpace: ResetCheck = (facts, _survivor, { evidence }) => {
  const probes: HostProbes = evidence.probes ?? new Map();
  const sizes = [...probes.values()].map((probe) => valueOr(probe, null)?.datastoreBytes ?? 0);
  const needed = estimateSpaceOfMember(Math.max(0, ...sizes));
  return facts.hosts
    .filter(({ name }) => probes.has(name))
    .flatMap((host) => {
      const disk = measured(probes, host.name, (probe) => probe.disk);
      if (disk.kind === 'unknown')
        return refuseReset(
          'unknown-state',
          [host],
          `The free disk space of ${host.name} could not be read: ${disk.why}. Fix that, then run this again.`,
        );
      const { freeBytes, path } = disk.value;
      const text = `${host.name} has ${formatBytes(freeBytes)} free in ${path}, and its new etcd member needs ${formatBytes(needed)}. Free some space, then run this again.`;
      return freeBytes < needed ? refuseReset('no-space', [host], text) : [];
    });
};

/** The servers that could not rejoin the survivor, which restarts with the flags in its files. */
export function findDifferingFlags(facts: Facts, survivor: HostFacts): readonly (Note & Refusal)[] {
  const hasToJoin = (host: HostFacts): boolean => !host.isHealthyVoter || isAboutToRewind(facts);
  const targets = [{ name: survivor.name, flags: survivor.service('server')?.criticalFlags ?? {} }];
  const joining = facts.hosts.filter(
    (host) => host.desiredRole === 'server' && host.runningRole !== 'agent' && isWritable(host) && hasToJoin(host),
  );
  return joining.flatMap((host) => {
    const { name, runsUnderSystemd } = host;
    const flags = host.service('server')?.criticalFlags;
    const problems = checkCriticalFlags({ name, runsUnderSystemd, flags }, targets);
    return problems.map(({ evidence, fix }) => ({
      code: 'setting-differs',
      message: `${evidence} ${fix}`,
      hosts: [name],
    }));
  });
}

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
