// A batch is the steps that the planner permits on one observation. Each host takes its steps in order, and the hosts
// run in parallel.
//
// For example, a batch may install the guards on n1, n2 and n3. If that fails on n2, the other two still finish, and n2
// is left out of the later batches.

import type { Step } from '#core/operations/step.js';
import { endsK3s, isDisruptive, matchesAny, type StepSelector } from '#core/operations/step-properties.js';
import { failed, type StepResult } from '#core/operations/step-result.js';
import { workBefore } from '#core/plan/apply/pending-work.js';
import type { PlannedStep } from '#core/plan/planned-step.js';
import { simulateStep } from '#core/plan/simulate-run.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import type { Facts } from '#core/state/facts.js';
import type { HostObservation } from '#core/state/observed/host.js';
import type { DoneStep } from '#core/state/observed/observation.js';
import { hostLimit } from '../clients.js';
import { type ClusterRun, createStepContext } from './cluster-run.js';
import { executeStep } from './execute-step.js';
import { needsFreshEvidence } from './reused-answers.js';
import { recordPendingWork } from './run-record.js';
import { authorizeStep, needsAuthorization } from './step-authorization.js';

/** Ends the loop when a step keeps succeeding without having any effect. */
const MAX_REPEATS = 10;

/** These steps continue after a sleep by themselves, so their failure has another cause. */
const OUTLASTS_SLEEP: readonly StepSelector[] = [
  'drain',
  'await-voter',
  'await-ready',
  'await-workloads',
  'confirm-removed',
  'settle',
  'run-command',
];

/** What the hosts of one batch share. */
interface Batch {
  /** The lock cannot be verified, because the batch is what restores the API. */
  readonly isApiDown: boolean;
  /** The lock lists these nodes, so that the collection does not mark them as out of service when their k3s stops. */
  readonly nodesThatMayStop: readonly string[];
  /** The observations that are still current. A host is removed once a step has changed it. */
  readonly observations: Map<string, HostObservation>;
  readonly done: DoneStep[];
  /** The state after the steps that have started. It is shared so that voter counts follow the order of execution. */
  predicted: ClusterState;
}

/** Executes the steps, and then observes what they have changed. Failures go to the run's outcome. */
export async function executeBatch(run: ClusterRun, steps: readonly Step[], isApiDown: boolean): Promise<void> {
  const { view, options, outcome } = run;
  if (!checkConfirmation(run, steps)) return;
  if (!isApiDown && !(await recordPendingWork(run, workBefore(view.facts(), steps)))) return;

  const stepsByHost = Map.groupBy(steps, ({ host }) => host);
  const batch: Batch = {
    isApiDown,
    nodesThatMayStop: listNodesThatMayStop(view.facts(), stepsByHost),
    observations: new Map(view.assessment.observed.hosts),
    done: [],
    predicted: view.state,
  };
  await hostLimit(options).map(stepsByHost, ([host, ownSteps]) => executeStepsOfHost(run, batch, host, ownSteps));

  // GitHub kills a cancelled job within ten seconds, which an observation could use up.
  if (options.signal.aborted) return;
  await run.observer.observeAfterBatch({
    steps,
    done: batch.done,
    unchangedHosts: batch.observations,
    mayReuseAnswers: view.policy.reusesAnswers && run.lock.isHeld && outcome.failures.length === 0,
  });
}

/** Returns false, and fails the run, if the steps go beyond what the operator has confirmed. */
function checkConfirmation({ view, options, steps, outcome }: ClusterRun, batch: readonly Step[]): boolean {
  if (!view.policy.needsConfirmation || options.checkSteps === undefined) return true;
  const checked = options.checkSteps(batch, steps.remaining.steps);
  if (!checked.ok) outcome.fail({ kind: 'unconfirmed', reason: checked.reason });
  return checked.ok;
}

function listNodesThatMayStop(facts: Facts, stepsByHost: ReadonlyMap<string, readonly Step[]>): readonly string[] {
  return facts.hosts.flatMap(({ name, host, current, isCordonedByUs, hasFenceFile }) => {
    // A host that cannot be reached is left out, because the collection should release the pods of a lost machine.
    if (current === null) return [];
    const mayStop = isCordonedByUs || hasFenceFile || stepsByHost.get(name)?.some(endsK3s);
    return mayStop ? (host.nodeName ?? []) : [];
  });
}

/** Executes one host's steps in order, until one fails or may not start. */
async function executeStepsOfHost(run: ClusterRun, batch: Batch, host: string, steps: readonly Step[]): Promise<void> {
  // Once a host is fenced or stopped, it takes its other steps however long they last, to return to service.
  const firstDisruption = steps.find((step) => isDisruptive(step) || needsAuthorization(step));
  for (const [index, step] of steps.entries()) {
    // If this run has just stopped the only server, the lock cannot be verified until that server starts again. So
    // nothing holds back the start that follows a stop, not even a cancellation.
    if (!isStartAfterStop(step, steps[index - 1])) {
      if (run.options.signal.aborted) return;
      if (!batch.isApiDown) {
        const trustsRenewal = !needsFreshEvidence(step);
        const held = await run.lock.verifyOrAbort(batch.nodesThatMayStop, { trustsRenewal });
        if (!held.ok) return;
      }
      if (step === firstDisruption && run.observer.isOutdated) {
        postpone(run, batch, step);
        break;
      }
      if (!(await authorizeOrAbort(run, step))) return;
    }
    // If this machine has slept, the run goes on as a new one would: it observes and plans again.
    if (run.observer.hasSlept) break;

    const running = startStep(run, batch, step);
    const execute = (): Promise<StepResult> => executeStep(step, createStepContext(run, batch.observations));
    const result =
      rejectEndlessRepeat(run, step) ??
      (await (step.action === 'run-command' ? run.lock.lendDuring(execute) : execute()));
    if (!result.ok && run.observer.hasSlept && (await setAsideIfInterrupted(run, running))) break;
    if (!result.ok && (await hasAgentGoneOffline(run, step))) {
      run.steps.discard(running);
      break;
    }
    run.steps.finish(running, result);

    if (!result.ok) {
      handleFailure(run, batch, running, result.reason);
      // The only server has been stopped for its backup, so it starts again even if it could not be prepared for etcd.
      if ('toEtcd' in step) continue;
      break;
    }
    batch.done.push(step);
  }
  // A step that goes through the API can change the host too, so its observation is stale in any case.
  batch.observations.delete(host);
}

/**
 * A host may have waited long for its turn: behind the drains of twenty other agents, or for an API that could not
 * confirm the lock. Its disruption is then left to the next batch. If that keeps happening without progress, it fails.
 */
function postpone({ postponements, outcome }: ClusterRun, { done }: Batch, step: Step): void {
  const count = done.length > 0 ? 0 : (postponements.get(step.host) ?? 0) + 1;
  postponements.set(step.host, count);
  if (count < MAX_REPEATS) return;
  const reason = `The Kubernetes API is so slow that ${MAX_REPEATS} observations were outdated before the step could start. Check the load on the servers.`;
  outcome.failAndSkipHost(step, reason);
}

/**
 * A step that has failed after a sleep of this machine may say nothing about its host. The sleep may have ended its
 * connection, or have let another run take the lock, which is then the run's failure. Returns whether it is such a step.
 */
async function setAsideIfInterrupted({ options, lock, steps }: ClusterRun, running: PlannedStep): Promise<boolean> {
  if (options.cluster.lockLoss.aborted) {
    await lock.verifyOrAbort();
    steps.discard(running);
    return true;
  }
  if (options.signal.aborted || matchesAny(running, OUTLASTS_SLEEP)) return false;
  steps.interrupt(running);
  return true;
}

/**
 * The pods of a laptop that falls asleep neither terminate nor start, so its drain or the wait for its workloads fails.
 * k3s is untouched there, or was seen to work, so a restart or an upgrade goes on, and leaves that agent to a later run.
 */
async function hasAgentGoneOffline({ view, options }: ClusterRun, step: Step): Promise<boolean> {
  const { host } = view.facts().host(step.host) ?? {};
  const waitsForPods = matchesAny(step, ['drain', 'await-workloads']);
  if (!waitsForPods || host?.role !== 'agent' || view.state.intent.maintenance?.host !== null) return false;
  if (options.signal.aborted) return false;
  const observed = await options.hosts.observe(host);
  return observed.kind === 'unreachable' && !observed.answersSsh;
}

/** The migration to etcd configures the server between its stop and its start, so that step is a part of the start. */
function isStartAfterStop(step: Step, previous: Step | undefined): boolean {
  if (previous === undefined) return false;
  if (step.action === 'start-service') return previous.action === 'stop-service' || 'toEtcd' in previous;
  return 'toEtcd' in step && previous.action === 'stop-service';
}

/** If `authorizeStep` rejects a step, the planner has a bug, so no further step starts on any host. */
async function authorizeOrAbort({ view, outcome, options }: ClusterRun, step: Step): Promise<boolean> {
  if (outcome.hasFailure('not-authorized')) return false;
  if (!needsAuthorization(step)) return true;
  const facts = view.facts();
  const target = { node: facts.host(step.host)?.host.nodeName ?? null, apiServers: facts.members.apiServers };
  // The check gets the declared roles, and not those that a rollback has put in their place.
  const { input, intent, observed } = view.assessment;
  const state = { desired: input.desired, intent: { ...intent, rollsBack: view.rollback?.hosts ?? [] }, observed };
  const result = await authorizeStep(step, target, state, options);
  if (!result.ok) outcome.fail({ kind: 'not-authorized', reason: result.reason });
  return result.ok;
}

/** Reports the step as running, with the voters before and after it. */
function startStep(run: ClusterRun, batch: Batch, step: Step): PlannedStep {
  const { after, voters } = simulateStep(step, batch.predicted);
  batch.predicted = after;
  const isRollback = run.view.rollback !== null;
  return run.steps.start({ ...step, number: 0, voters, state: 'to-come', isRollback });
}

/** A failure if the step has already succeeded too often. Null if it may run. */
function rejectEndlessRepeat({ steps }: ClusterRun, step: Step): StepResult | null {
  if (steps.countDone(step) < MAX_REPEATS) return null;
  return failed(
    `The step ran ${MAX_REPEATS} times without a lasting effect. Check whether another tool is reverting changes on ${step.host}.`,
  );
}

/** A failure on a lost host gives that host up. Any other is a failure of the run. */
function handleFailure(
  { view, givenUp, outcome, options }: ClusterRun,
  batch: Batch,
  step: Step,
  reason: string,
): void {
  const givesUp = !options.signal.aborted && givenUp.mayGiveUp(step, view.facts(), view.start.facts, batch.done);
  if (givesUp) view.giveUp(step.host, reason);
  else outcome.failAndSkipHost(step, reason);
}
