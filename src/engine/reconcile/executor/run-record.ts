// A run's writes to the last-applied record, which the cluster stores for the next run. The record has two parts: the
// last commit that was applied completely, and the pending work that later runs have begun or left undone.
//
// For example, before a run stops k3s on n3, it adds its commit and n3 to the pending work. If it is killed, the next
// run knows that it has to verify n3. If it finishes, it records its commit and clears that work.

import type { StepResult } from '#core/operations/step-result.js';
import { workAfterPartialRun, workAfterSuccess } from '#core/plan/apply/pending-work.js';
import { isConverged } from '#core/plan/next-steps.js';
import { unguardedServers } from '#core/plan/plan.js';
import type { NodeUpgrade } from '#core/state/cluster-state.js';
import { storedWork } from '#core/state/lost-hosts/deferred-work.js';
import { isSameWork, type PendingWork } from '#core/state/observed/last-applied-record.js';
import type { Workloads } from '#core/state/pods/workloads.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { findFailedNode, formatHalted } from '#core/state/upgrade/progress.js';
import { observe } from '../observe/observe-cluster.js';
import { replaceRestoredRecord } from '../recovery/restored-record.js';
import { adviseOnDivergence, verifyReplication } from '../recovery/verify-replication.js';
import { acquireLock, type ClusterRun } from './cluster-run.js';

/** At the end of a run, records the commit if the cluster matches it, or else the work that is still pending. */
export async function recordOutcome(run: ClusterRun): Promise<void> {
  const { outcome, view } = run;
  if (outcome.ending === 'finished') await checkReplicationAfterReset(run);
  // That check may have failed the run, so the ending is read again.
  if (outcome.ending === 'finished' && isConverged(view.state)) {
    await recordCommit(run);
    // If recording had to wait for the lock, the cluster was observed again, and may be refused by now.
    outcome.refusals = run.steps.remaining.refusals;
  } else if (outcome.allowed.continues) {
    await recordPendingWork(run, workAfterPartialRun(view.facts(), outcome.failedHosts));
  }
}

/**
 * The last writes of a run follow its last observation, so the API is read once more for the state record. A cancelled
 * job has no time for that, and passes on a state in which nothing is known about the cluster.
 */
export async function observeFinalState({ view, options }: ClusterRun, workloads?: Workloads): Promise<void> {
  if (options.onObserved === undefined) return;
  const { desired, observed } = view.state;
  const mayRead = !options.signal.aborted && view.facts().members.isApiUp;
  const last = mayRead
    ? await observe(desired, options, observed, observed.hosts)
    : { ...observed, servers: new Map() };
  options.onObserved({ ...view.state, observed: { ...last, workloads } });
}

/** A server can diverge whenever it joins after a recovery has reset the cluster, so every later run checks. */
async function checkReplicationAfterReset({ view, outcome, options }: ClusterRun): Promise<void> {
  const { recoveries, apiServers } = view.facts().members;
  if (recoveries.lastReset === null) return;
  const verified = await verifyReplication(apiServers, options);
  if (!verified.ok) outcome.fail({ kind: 'diverged', reason: `${verified.reason} ${adviseOnDivergence()}` });
}

/** A recovery replaces a restored record as soon as it has the lock, because it may be abandoned at any later step. */
export async function recordRestore(run: ClusterRun): Promise<void> {
  const facts = run.view.facts();
  if (facts.state.intent.recovery === undefined || !facts.members.recoveries.isRestoreUnfinished) return;
  const result = await replaceRestoredRecord(facts, run.options.cluster);
  failUnlessWritten(run, result, 'replace the restored apply record');
}

/**
 * A node can fail after its upgrade has been recorded as finished, or on a later release with which an apply repairs
 * it. It may work again by the next merge, whose apply would then see nothing wrong with the release, so the failure is
 * stored.
 */
export async function recordHaltedUpgrade(run: ClusterRun, upgrade: NodeUpgrade | null): Promise<void> {
  const { view, lock, options } = run;
  const facts = view.facts();
  // The repair of an only server may have taken the API down, and the record with it.
  if (!lock.isHeld || !facts.members.isApiUp) return;
  const record = currentMaintenance(facts);
  const failedInRepair = facts.state.intent.maintenance === undefined ? upgrade?.release : undefined;
  // While a node is in progress, the record itself shows the failure.
  const hasFinishedNodeFailed = record?.active === null && findFailedNode(facts) !== undefined;
  const failedLater = hasFinishedNodeFailed ? (record?.target ?? null) : null;
  const failed = failedInRepair ?? failedLater;
  if (failed === null || !(await lock.verifyOrAbort()).ok) return;
  const haltedUpgrade = formatHalted(facts, failed);
  const result = await options.cluster.recordMaintenance(facts.members.apiServers, record, { haltedUpgrade });
  failUnlessWritten(run, result, 'record the failed upgrade');
}

/** Stores the pending work if it has changed. Returns false after a failure, which ends the run. */
export async function recordPendingWork(run: ClusterRun, pending: PendingWork): Promise<boolean> {
  const { view, lock, observer, options } = run;
  const facts = view.facts();
  // A cluster without a record needs no pending work, because it cannot change roles, except by a recovery.
  const keepsPendingWork = facts.isAdopted && view.policy.recordsPendingWork;
  if (!lock.isHeld || !keepsPendingWork || isSameWork(pending, storedWork(facts))) return true;

  const held = await lock.verifyOrAbort(undefined, { trustsRenewal: true });
  if (!held.ok) return false;
  observer.noteRecordWrite();
  const result = await options.cluster.recordPending(facts.members.apiServers, pending);
  failUnlessWritten(run, result, 'record the change in progress');
  return result.ok;
}

/**
 * Records the commit of a converged cluster, so that the next run can use it as its base. If the commit disables
 * fleet-role, the record is deleted instead.
 */
async function recordCommit(run: ClusterRun): Promise<void> {
  const { view, lock, options } = run;
  const facts = view.facts();
  const { members, state } = facts;
  if (members.apiServers.length === 0 || !isConverged(view.state)) return;

  // The record vouches for the guards of every server, so the commit is not recorded until they are all active.
  const isEnabled = state.desired.cluster.isEnabled === true;
  if (isEnabled && unguardedServers(state).length > 0) {
    await recordPendingWork(run, workAfterPartialRun(facts, []));
    return;
  }

  const pending = workAfterSuccess(facts, view.assessment.input.baseCommit);
  const hasThisCommit = members.record?.commit === state.intent.head && isSameWork(pending, storedWork(facts));
  const isUpToDate = isEnabled ? hasThisCommit : members.record === null;
  if (isUpToDate) return;

  // A run without steps has no lock yet. Another run may apply a newer commit while this one waits, so start over.
  if (!lock.isHeld) {
    if (await acquireLock(run)) await recordCommit(run);
    return;
  }
  const held = await lock.verifyOrAbort();
  if (!held.ok) return;
  const result = await options.cluster.record(facts.members.apiServers, isEnabled, pending);
  failUnlessWritten(run, result, 'record the applied commit');
}

function failUnlessWritten({ outcome }: ClusterRun, result: StepResult, attempt: string): void {
  if (!result.ok) outcome.fail({ kind: 'not-recorded', reason: `Could not ${attempt}: ${result.reason}` });
}
