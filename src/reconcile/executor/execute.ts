// The executor. It carries out every command that the planner drives, on one cluster at a time.
//
// It does not work through a fixed list of steps. It asks the planner which steps may run now, executes that batch,
// observes the cluster, and asks again. So a run that was interrupted needs no saved position: the next run observes
// what is left to do.
//
// For example, a promotion of n4 begins with the step "drain n4". The loop first acquires the lock and observes again,
// because another run may have changed the cluster meanwhile. It then runs the preflight checks and drains n4. The next
// observation shows a drained node, so the planner answers with the steps that start the server.

import { describeWait } from '../../diagnosis/views/waits.js';
import type { Refusal } from '../../operations/refusal.js';
import type { NextSteps } from '../../plan/host-plan.js';
import { nextSteps } from '../../plan/next-steps.js';
import { Scope } from '../../preflight/scope.js';
import type { Assessment } from '../assess/assess.js';
import type { ApplyOptions, ApplyResult } from './apply-options.js';
import { acquireLock, type ClusterRun, createRun, releaseLock } from './cluster-run.js';
import { executeBatch } from './execute-batch.js';
import { listRunningAgents, rollBackRoleChanges, uncordonAbandonedNodes } from './run-cleanup.js';
import { noteFailureLogs, noteNodeStates, noteRemainingWork } from './run-notes.js';
import { buildFinalPlan, reportProgress } from './run-progress.js';
import { recordOutcome } from './run-record.js';

const REFUSAL_POLL_MILLISECONDS = 5000;

/**
 * Brings one cluster to its desired state, starting from the observation `first`. A host whose step fails is skipped
 * from then on, and the other hosts continue. Failed role changes are rolled back at the end.
 */
export async function applyCluster(first: Assessment, options: ApplyOptions): Promise<ApplyResult> {
  const run = createRun(first, options);
  let plan: ApplyResult['plan'];
  try {
    const formerAgents = listRunningAgents(run);
    run.outcome.refusals = await converge(run);
    await finish(run, formerAgents);
    plan = buildFinalPlan(run);
  } finally {
    await releaseLock(run);
  }
  return { plan, failures: run.outcome.failures };
}

/** Plans, executes and observes until no step is permitted, and returns the refusals that remain. */
async function converge(run: ClusterRun): Promise<readonly Refusal[]> {
  const { view, observer, outcome, lock } = run;
  const { clock, sleep, retryTimeoutSeconds } = run.options;
  let next = nextSteps(view.state);
  /** When the current wait for a refusal to clear ends. Null while the run is not waiting. */
  let retryDeadline: number | null = null;

  while (outcome.allowed.continues) {
    if (outcome.hasSkippedHosts && view.policy.afterFailure === 'halts') break;

    // 1. Plan. If the steps depend on answers that the last observation only reused, ask the servers and plan again.
    next = nextSteps(view.state);
    if (!observer.isFreshEnoughFor(next.steps)) {
      await observer.observeServers();
      continue;
    }
    next = await holdBackForPreflight(run, next);

    // 2. Execute. Acquiring the lock gives a new observation, so the first batch is planned once more under the lock.
    const batch = next.steps.filter(({ host }) => !outcome.isSkipped(host));
    if (batch.length > 0) {
      retryDeadline = null;
      // The lock needs the API. While the API is down, the plan only has steps that restore it.
      const isApiDown = view.facts().members.identity === null;
      if (lock.isHeld || isApiDown) await executeBatch(run, batch, isApiDown);
      else if (!(await acquireLock(run))) break;
      continue;
    }

    // 3. No step is left. A host that was not observed again may have failed meanwhile, so look before ending.
    if (outcome.hasSkippedHosts && view.policy.afterFailure !== 'waits') break;
    if (observer.hasReusedHosts) {
      await observer.observeAwakeHosts();
      continue;
    }

    // 4. Wait, if a refusal may clear by itself, as when a server is still starting.
    const wasWaiting = retryDeadline !== null;
    retryDeadline ??= clock() + retryTimeoutSeconds * 1000;
    if (!next.refused.some(({ retryable }) => retryable) || clock() >= retryDeadline) break;
    // Each progress report ends the wait that is shown and restarts its timer, so only the first pass sends one.
    if (!wasWaiting) reportProgress(run);
    run.options.onWait?.(describeWait(view.facts(), next.refused), retryTimeoutSeconds);
    await sleep(REFUSAL_POLL_MILLISECONDS);
    await observer.observeEverything();
  }
  return next.refused;
}

/** Leaves out the steps that the preflight checks block. The checks run only under the lock, and need the API. */
async function holdBackForPreflight({ view, steps, lock, preflight }: ClusterRun, next: NextSteps): Promise<NextSteps> {
  if (!lock.isHeld || !view.policy.runsPreflight || next.steps.length === 0) return next;
  const scope = new Scope(view.state, steps.remaining);
  if (scope.facts.members.identity === null) return next;
  return preflight.admit(scope, next);
}

/**
 * Cleans up and records the outcome. Each phase can fail or be cancelled, which changes what the later ones may do, so
 * each condition reads the outcome anew.
 */
async function finish(run: ClusterRun, formerAgents: readonly string[]): Promise<void> {
  const { outcome, view } = run;
  // The logs come first, because the rollback may delete the unit that failed.
  if (outcome.allowed.diagnoses) await noteFailureLogs(run);
  if (outcome.allowed.continues && view.policy.afterFailure === 'rolls-back')
    await rollBackRoleChanges(run, formerAgents, converge);
  if (outcome.allowed.uncordons) await uncordonAbandonedNodes(run);
  if (view.policy.recordsOutcome) await recordOutcome(run);
  if (view.policy.describesNodes && outcome.ending !== 'finished') noteNodeStates(run);
  if (outcome.ending === 'finished') await noteRemainingWork(run);
}
