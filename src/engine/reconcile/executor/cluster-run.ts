import { readAwake } from '#adapters/os/running-time.js';
import type { Note } from '#core/operations/refusal.js';
import { lastingApiServers } from '#core/plan/etcd/watched-servers.js';
import { Scope } from '#core/preflight/scope.js';
import type { Facts } from '#core/state/facts.js';
import type { HostObservation } from '#core/state/observed/host.js';
import { type Assessment, planAssessed } from '../assess/assess.js';
import { GivenUpHosts } from '../lost-hosts/given-up-hosts.js';
import { PreflightGate } from '../preflight/gate.js';
import { recheckLosses, recheckTokens, runPreflight } from '../preflight/run-checks.js';
import type { ApplyOptions } from './apply-options.js';
import { RunLock } from './run-lock.js';
import { RunObserver } from './run-observer.js';
import { RunOutcome } from './run-outcome.js';
import { RunView } from './run-view.js';
import type { Backup, StepContext } from './step-context.js';
import { type StepChange, StepTracker } from './step-tracker.js';

/** The state of the executor's run on one cluster. Each part owns one concern. */
export interface ClusterRun {
  readonly options: ApplyOptions;
  /** What the run knows about the cluster, as the planner sees it. */
  readonly view: RunView;
  /** Observes the cluster again, and updates the view and the remaining steps. */
  readonly observer: RunObserver;
  /** The steps that have started, and those that remain. */
  readonly steps: StepTracker;
  /** The failures and refusals, and what they still allow. */
  readonly outcome: RunOutcome;
  /** The lost hosts without which the run continues. */
  readonly givenUp: GivenUpHosts;
  readonly lock: RunLock;
  readonly preflight: PreflightGate;
  /** What the steps and the cleanup add to the report. */
  readonly notes: Note[];
  /** The run's etcd snapshots and SQLite backups that the record of a restart or an upgrade may name. */
  readonly backups: Backup[];
  /** By host, the taints that its first drain has found, if any. */
  readonly taintsAtDrain: Map<string, readonly string[]>;
  /** How often a step of each host has been put off, in batches that made no progress. */
  readonly postponements: Map<string, number>;
}

export function createRun(first: Assessment, options: ApplyOptions, onStep: (change: StepChange) => void): ClusterRun {
  const steps = new StepTracker(planAssessed(first), onStep);
  const outcome = new RunOutcome(options.signal);
  const givenUp = new GivenUpHosts();
  const view = new RunView(first, steps, outcome, givenUp);
  const observer = new RunObserver(view, steps, options);
  const lock = new RunLock(options.cluster, outcome);
  const preflight = new PreflightGate({
    all: options.preflight ?? ((scope) => readAwake(options, () => runPreflight(scope, options, { builds: true }))),
    tokens: (scope, earlier) => recheckTokens(scope, options, earlier),
    losses: (scope) => recheckLosses(scope, options),
  });
  return {
    options,
    view,
    observer,
    steps,
    outcome,
    givenUp,
    lock,
    preflight,
    notes: [],
    backups: [],
    taintsAtDrain: new Map(),
    postponements: new Map(),
  };
}

/** What `executeStep` needs of the run. A step may reuse `observations`, and removes those that it makes stale. */
export function createStepContext(run: ClusterRun, observations: Map<string, HostObservation>): StepContext {
  return {
    facts: run.view.facts(),
    clients: run.options,
    holdsLock: run.lock.isHeld,
    observations,
    notes: run.notes,
    backups: run.backups,
    taintsAtDrain: run.taintsAtDrain,
    verifyLock: (expectsOutage) => run.lock.verifyOrAbort(undefined, { expectsOutage }),
    hasSlept: () => run.observer.hasSlept,
    signal: run.options.signal,
  };
}

/**
 * Acquires the lock, and assesses the cluster again, because another run may have changed it meanwhile. Returns whether
 * the lock was acquired.
 */
export async function acquireLock(run: ClusterRun): Promise<boolean> {
  const { lock, view, observer, options } = run;
  const isAcquired = await lock.acquire(
    () => lastingApiServers(view.facts()),
    () => isBlockedByEtcdAlarm(run),
    findTimeOfOwnReset(view.facts()),
  );
  if (isAcquired) observer.adopt(await options.assess(view.assessment.input));
  return isAcquired;
}

/** When the recovery began that this run continues, in milliseconds. Undefined unless it has reset the cluster. */
function findTimeOfOwnReset({ members, state }: Facts): number | undefined {
  const { lastReset } = members.recoveries;
  return lastReset !== null && lastReset.id === state.intent.recovery?.id ? lastReset.id * 1000 : undefined;
}

/**
 * etcd rejects the lock's write during an alarm. The failed preflight check then explains more than the lock's error.
 */
async function isBlockedByEtcdAlarm({ preflight, view, steps }: ClusterRun): Promise<boolean> {
  await preflight.check(new Scope(view.state, steps.remaining));
  const alarms = preflight.latest.results.find(({ code }) => code === 'etcd-alarms');
  return alarms?.status === 'failure' && alarms.effect === 'blocks';
}

export async function releaseLock({ lock, outcome }: ClusterRun): Promise<void> {
  const released = await lock.release();
  if (released.ok) return;
  outcome.fail({
    kind: 'lock-not-released',
    reason: `Could not release the cluster lock: ${released.reason}. The lock expires within a minute.`,
  });
}
