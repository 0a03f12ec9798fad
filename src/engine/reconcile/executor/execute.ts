// The executor. It carries out every command that the planner drives, on one cluster at a time.
//
// It does not work through a fixed list of steps. It asks the planner which steps may run now, executes that batch,
// observes the cluster, and asks again. So a run that was interrupted needs no saved position: the next run observes
// what is left to do.
//
// For example, these are the first passes of the loop in a promotion of n4:
//
//   Pass 1  The planner answers "drain n4". The run has no lock yet, so it only acquires the lock and observes again.
//   Pass 2  The planner answers "drain n4" again. Under the lock, the run makes the preflight checks and drains n4.
//   Pass 3  The observation shows a drained node, so the planner answers with the steps that start the server.
//
// A host on which a step fails is skipped from then on. What else follows depends on the kind of run, and is stated in
// its `policy.afterFailure`:
//
//   halts       No host gets a further step (restart, upgrade, drain and uncordon).
//   ends        The other hosts continue until they have no permitted step, and then the run ends (e.g. rejoin).
//   rolls-back  Like `ends`, but unfinished role changes are then rolled back (apply).
//   waits       Like `ends`, but the run also waits for refusals that may clear by themselves (recover).
//
// In any kind of run, a node on which a new k3s release does not come up then gets its previous one back.

import { runningTime } from '#adapters/os/running-time.js';
import { describeWait } from '#core/diagnosis/views/waits.js';
import type { Refusal } from '#core/operations/refusal.js';
import type { Step } from '#core/operations/step.js';
import { confirmationKey } from '#core/operations/step-properties.js';
import type { NextSteps } from '#core/plan/host-plan.js';
import { stopsWorkingCluster } from '#core/plan/recovery/rewind.js';
import { findUnfinishedUpgrade, hasReleaseFailed } from '#core/plan/restart/maintenance/roll-back.js';
import { planRound } from '#core/plan/simulate-run.js';
import { Scope } from '#core/preflight/scope.js';
import type { NodeUpgrade } from '#core/state/cluster-state.js';
import type { Workloads } from '#core/state/pods/workloads.js';
import type { Assessment } from '../assess/assess.js';
import type { ApplyOptions, ApplyResult } from './apply-options.js';
import { closeBaseline } from './close-baseline.js';
import { acquireLock, type ClusterRun, createRun, releaseLock } from './cluster-run.js';
import { executeBatch } from './execute-batch.js';
import {
  failIfDown,
  listRunningAgents,
  rollBackRoleChanges,
  rollBackUpgrade,
  uncordonAbandonedNodes,
} from './run-cleanup.js';
import { noteFailureLogs, noteNodeStates, noteRemainingWork } from './run-notes.js';
import { buildFinalPlan, reportProgress } from './run-progress.js';
import { observeFinalState, recordHaltedUpgrade, recordOutcome, recordRestore } from './run-record.js';

const REFUSAL_POLL_MILLISECONDS = 5000;

/** Brings one cluster to its desired state, starting from the observation in `first`. */
export async function applyCluster(first: Assessment, options: ApplyOptions): Promise<ApplyResult> {
  const run = createRun(first, options, (change) => reportProgress(run, change));
  let workloads: Workloads | undefined;
  let plan: ApplyResult['plan'];
  try {
    // A rollback needs to know which hosts were agents before the first step.
    const formerAgents = listRunningAgents(run);
    run.outcome.refusals = await converge(run);
    const failedUpgrade = await finish(run, formerAgents);
    workloads = await noteRemainingWork(run);
    plan = buildFinalPlan(run, failedUpgrade);
  } finally {
    await releaseLock(run);
  }
  await observeFinalState(run, workloads);
  return { plan, failures: run.outcome.failures };
}

/**
 * Plans, executes and observes until no step is permitted, and returns the refusals that remain.
 *
 * Each pass either ends the loop or gets a new observation. `observer` and the executed batches store that observation
 * in `view.state`, from which the next pass plans, and a failed step is recorded in `outcome`.
 *
 * To save time, the observation after a batch is partial. It copies the hosts that the batch did not touch from the
 * previous observation, and may copy the health of the servers too. Parts 1 to 3 replace those copies when it matters.
 */
async function converge(run: ClusterRun): Promise<readonly Refusal[]> {
  const { view, observer, outcome } = run;
  const { sleep, retryTimeoutSeconds } = run.options;
  let next: NextSteps | undefined;
  /** The time at which the run stops waiting for a refusal to clear. Null while the run is not waiting. */
  let retryDeadline: number | null = null;

  while (mayTakeSteps(run)) {
    // 1. Plan. A step such as a drain needs the servers' current health. If that was copied, read it and plan again.
    next = planRound(view.state);
    if (!observer.isFreshEnoughFor(next.steps)) {
      await observer.observeServers(next.steps);
      continue;
    }
    next = await holdBackForPreflight(run, next);

    // 2. If there are steps, execute them and observe their effect.
    const batch = next.steps.filter(({ host }) => !outcome.isSkipped(host));
    if (batch.length > 0) {
      retryDeadline = null;
      const { isLockUnavailable } = await executeOrAcquireLock(run, batch);
      if (isLockUnavailable) break;
      continue;
    }

    // 3. No step is left. A host whose observation was copied may have broken meanwhile, so look before ending.
    if (endsWithoutWaiting(run)) break;
    if (observer.hasReusedHosts) {
      // This skips the hosts that were unreachable, since each would only cost another timeout.
      await observer.observeAwakeHosts();
      continue;
    }

    // 4. Wait, if a refusal may clear by itself, as when a server is still starting.
    const isNewWait = retryDeadline === null;
    retryDeadline ??= runningTime(run.options) + retryTimeoutSeconds * 1000;
    const mayClear = next.refused.some(({ retryable }) => retryable);
    if (!mayClear || runningTime(run.options) >= retryDeadline) break;
    announceWait(run, next.refused, isNewWait);
    await sleep(REFUSAL_POLL_MILLISECONDS);
    await observer.observeEverything();
  }
  // If the run has been cancelled already, the loop has made no pass, and so no plan.
  return (next ?? planRound(view.state)).refused;
}

/**
 * Executes the batch, unless the run has yet to acquire the lock. In that case it acquires the lock and observes again
 * instead, because another run may have changed the cluster meanwhile. The next pass then plans the batch anew.
 */
async function executeOrAcquireLock(run: ClusterRun, batch: readonly Step[]): Promise<{ isLockUnavailable: boolean }> {
  // The lock is stored in the cluster. Steps that run without its API, such as those that restore it, need no lock.
  const stopsApi = stopsWorkingCluster(run.view.facts(), batch);
  if (stopsApi && run.lock.isHeld) {
    await releaseLock(run);
    return { isLockUnavailable: false };
  }
  const isApiDown = stopsApi || !run.view.facts().members.isApiUp;
  if (run.lock.isHeld || isApiDown) {
    const steps = run.observer.isOutdated ? await planAgain(run, batch) : batch;
    if (steps.length > 0) await executeBatch(run, steps, isApiDown);
    return { isLockUnavailable: false };
  }
  const isAcquired = await acquireLock(run);
  if (isAcquired) await recordRestore(run);
  return { isLockUnavailable: !isAcquired };
}

/**
 * Renews an outdated observation. Returns the batch if the planner's answer has stayed the same, and otherwise no step,
 * so that the next pass starts over. It must not always start over: the preflight checks are repeated while they block
 * the run, and slow ones would outdate each observation before the repairs that they permit.
 */
async function planAgain({ view, observer, outcome }: ClusterRun, batch: readonly Step[]): Promise<readonly Step[]> {
  // GitHub kills a cancelled job within ten seconds, which an observation could use up.
  if (!outcome.allowed.continues) return [];
  const summarize = (steps: readonly Step[]): string =>
    [view.facts().members.isApiUp, ...steps.map(confirmationKey)].join();
  const before = summarize(planRound(view.state).steps);
  await observer.renew(batch);
  const { steps } = planRound(view.state);
  if (summarize(steps) !== before) return [];
  const admitted = new Set(batch.map(confirmationKey));
  return steps.filter((step) => admitted.has(confirmationKey(step)));
}

/** Whether any host may get a further step. */
function mayTakeSteps({ outcome, view }: ClusterRun): boolean {
  // A cancellation, or a failure that concerns the whole cluster such as a lost lock, ends every kind of run.
  if (!outcome.allowed.continues) return false;
  if (outcome.hasSkippedHosts && view.policy.afterFailure === 'halts') return false;
  return true;
}

/** A host whose step has failed may be out of service, so most runs then go straight to their cleanup. */
function endsWithoutWaiting({ outcome, view }: ClusterRun): boolean {
  return outcome.hasSkippedHosts && view.policy.afterFailure !== 'waits';
}

function announceWait(run: ClusterRun, refusals: readonly Refusal[], isNewWait: boolean): void {
  // A progress report resets the elapsed time that the user sees, so it is sent only when the wait begins.
  if (isNewWait) reportProgress(run);
  run.options.onWait?.(describeWait(run.view.facts(), refusals), run.options.retryTimeoutSeconds);
}

/** Leaves out the steps that the preflight checks block. The checks run only under the lock, and need the API. */
async function holdBackForPreflight({ view, steps, lock, preflight }: ClusterRun, next: NextSteps): Promise<NextSteps> {
  if (!lock.isHeld || !view.policy.runsPreflight || next.steps.length === 0) return next;
  const scope = new Scope(view.state, steps.remaining);
  if (!scope.facts.members.isApiUp) return next;
  return preflight.admit(scope, next);
}

/**
 * Cleans up and records the outcome. `outcome.allowed` and `outcome.ending` are getters, which follow the failures so
 * far. For example, if the lock is lost during the rollback, `allowed.uncordons` turns false, because the cordons may
 * then belong to another run. Returns the upgrade whose release has failed in this run, if there is one.
 */
async function finish(run: ClusterRun, formerAgents: readonly string[]): Promise<NodeUpgrade | null> {
  const { outcome, view, steps } = run;
  view.updateKeptPlan();
  const upgrade = findUnfinishedUpgrade(view.start.facts, view.facts(), steps.started);
  const isNodeDown = upgrade && outcome.allowed.continues && outcome.ending !== 'finished' && failIfDown(run, upgrade);
  // The logs come first, because the rollback may delete the unit that failed.
  if (outcome.allowed.diagnoses) await noteFailureLogs(run);
  if (outcome.allowed.continues && isNodeDown) await rollBackUpgrade(run, upgrade, converge);
  if (outcome.allowed.continues && view.policy.afterFailure === 'rolls-back')
    await rollBackRoleChanges(run, formerAgents, converge);
  if (outcome.allowed.uncordons) await uncordonAbandonedNodes(run);
  if (view.policy.recordsOutcome) await recordOutcome(run);
  const failed = upgrade && hasReleaseFailed(view.start.facts, upgrade, outcome.failedHosts) ? upgrade : null;
  if (outcome.allowed.continues && outcome.ending !== 'finished') await recordHaltedUpgrade(run, failed);
  if (view.policy.describesNodes && outcome.ending !== 'finished') noteNodeStates(run);
  if (outcome.ending === 'finished') await closeBaseline(run);
  return failed;
}
