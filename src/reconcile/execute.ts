import type { ClusterLock } from '../cluster/lock.js';
import { describeWait } from '../diagnosis/views/waits.js';
import type { Note, Refusal } from '../operations/refusal.js';
import type { Step } from '../operations/step.js';
import { endsK3s, isHostStep } from '../operations/step-properties.js';
import { failed, OK, type StepResult } from '../operations/step-result.js';
import type { NextSteps } from '../plan/host-plan.js';
import { maintenanceNotes } from '../plan/maintenance/unfinished.js';
import { makePlan, outlineOf } from '../plan/make-plan.js';
import { withObstaclesOfApply } from '../plan/next-apply.js';
import { isConverged, nextSteps } from '../plan/next-steps.js';
import { memberCountNotes, nodeStateNote } from '../plan/node-state.js';
import { demotionNotes } from '../plan/notes.js';
import { storedWork, workAfterPartialRun, workAfterSuccess, workBefore } from '../plan/pending-work.js';
import {
  type ClusterPlan,
  type PlannedStep,
  restoresApi,
  simulateStep,
  unguardedServers,
  withPreflight,
} from '../plan/plan.js';
import type { PlanInput } from '../plan/plan-inputs.js';
import { predict } from '../plan/predict.js';
import { isProvisioningNote, provisioningNotes } from '../plan/provisioning-notes.js';
import { abandonedDrains, hostsToRollBack, withRollback } from '../plan/rollback.js';
import type { Preflight } from '../preflight/check.js';
import { Scope } from '../preflight/scope.js';
import { awaitedReplacements, wasGivenUp } from '../state/dead-servers.js';
import { Facts } from '../state/facts.js';
import type { DoneStep, HostObservation, PendingWork } from '../state/observation.js';
import { isSameWork } from '../state/observation.js';
import { runOf } from '../state/run.js';
import type { ClusterState } from '../state/state.js';
import type { Assessment } from './assess.js';
import { CLEANUP, type Cleanup, type Ending, endingOf, type RunFailure } from './ending.js';
import { executeStep } from './execute-step.js';
import { readFailureLogs } from './failure-logs.js';
import { checkMandate, needsMandate } from './mandate.js';
import { type Clients, hostLimit, observe } from './observe.js';
import type { EarlierAnswers } from './observe-servers.js';
import { recheckTokens, runPreflight } from './preflight.js';
import { PreflightGate } from './preflight-gate.js';
import { DIVERGENCE_ADVICE, verifyReplication } from './replication.js';
import { needsFreshEvidence, ReusedAnswers } from './reused-answers.js';
import { RUN_POLICIES, type RunPolicy } from './run-policy.js';
import { strandedNotes } from './stranded.js';

export interface ApplyOptions extends Clients {
  /** Once aborted, no new step starts. */
  readonly signal: AbortSignal;
  /** Called before each batch, except in a rollback. A failure ends the run. */
  readonly checkSteps?: (batch: readonly Step[], remaining: readonly Step[]) => StepResult;
  /** How long to wait for a retryable refusal to clear. */
  readonly retryTimeoutSeconds: number;
  /** Observes the cluster again and re-evaluates the head, the base and the last-applied record. */
  readonly assess: (input: PlanInput) => Promise<Assessment>;
  /** Defaults to `runPreflight` with these clients. */
  readonly preflight?: (scope: Scope) => Promise<Preflight>;
  /** Receives the updated plan as the run progresses. */
  readonly progress: (plan: ClusterPlan) => void;
}

export interface ApplyResult {
  /** Includes both executed and remaining steps. */
  readonly plan: ClusterPlan;
  readonly failures: readonly RunFailure[];
}

const REFUSAL_POLL_MILLISECONDS = 5000;
/** Ends the loop when a step keeps succeeding without having any effect. */
const MAX_REPEATS = 10;

/**
 * Applies one cluster. Acquires the lock and reassesses, then plans, executes and observes in a loop until no permitted
 * step remains. A host whose step fails is skipped from then on, and the other hosts continue. Failed role
 * changes are rolled back at the end.
 */
export async function applyCluster(first: Assessment, options: ApplyOptions): Promise<ApplyResult> {
  const run = new ClusterRun(first, options);
  try {
    return await run.apply();
  } finally {
    await run.release();
  }
}

class ClusterRun {
  #assessment: Assessment;
  /** The plan from the latest observation. A step moves to `#steps` when it starts. */
  #remaining: ClusterPlan;
  /** The state and the changes as observed before the first step. */
  #start: { readonly facts: Facts; readonly changes: ClusterPlan['changes'] };
  /** Kept between observations, because progress is reported twice for every step. */
  #outline: Pick<ClusterPlan, 'purpose' | 'impact' | 'changes'> | null = null;
  readonly #gate: PreflightGate;
  #lock: ClusterLock | null = null;
  #refused: readonly Refusal[] = [];
  readonly #options: ApplyOptions;
  readonly #steps: PlannedStep[] = [];
  /** How many of them preceded the latest observation. */
  #observedSteps = 0;
  /**
   * Between batches, only the hosts that were changed are observed again. Any other may have failed meanwhile, so the
   * run must not end on such an observation.
   */
  #reusesHosts = false;
  readonly #answers = new ReusedAnswers();
  readonly #failures: RunFailure[] = [];
  readonly #notes: Note[] = [];
  readonly #snapshots: string[] = [];
  /** Hosts whose step failed. A rollback starts with none. */
  readonly #skipped = new Set<string>();
  /** Why steps failed on lost hosts. The planner goes on without such a host. */
  readonly #stepFailures = new Map<string, string>();
  #rollback: readonly string[] | null = null;
  /** The run began by restoring the API, and has not been assessed since. */
  #lacksBase: boolean;

  constructor(first: Assessment, options: ApplyOptions) {
    this.#assessment = first;
    this.#remaining = planOf(first);
    this.#start = { facts: this.#facts(), changes: this.#remaining.changes };
    this.#lacksBase = restoresApi(this.#remaining);
    this.#gate = new PreflightGate({
      all: options.preflight ?? ((scope) => runPreflight(scope, options, { builds: true })),
      tokens: (scope, earlier) => recheckTokens(scope, options, earlier),
    });
    this.#options = options;
  }

  #replan({ observed, ...rest }: Assessment): void {
    const { replacements } = this.#assessment.observed;
    const assessment = { ...rest, observed: { ...observed, replacements, stepFailures: new Map(this.#stepFailures) } };
    this.#assessment = assessment;
    this.#observedSteps = this.#steps.length;
    this.#remaining = planOf(assessment);
    this.#outline = null;
    if (this.#steps.length === 0) this.#start = { facts: this.#facts(), changes: this.#remaining.changes };
  }

  async release(): Promise<void> {
    const released = (await this.#lock?.release()) ?? OK;
    if (!released.ok)
      this.#failures.push({
        kind: 'lock-not-released',
        reason: `Could not release the cluster lock: ${released.reason}. The lock expires within a minute.`,
      });
  }

  get #state(): ClusterState {
    const { input, intent, observed } = this.#assessment;
    // Whatever broke one node would probably break the next, so a rollout ends at the first failure.
    const halt = this.#failures.length > 0 && { skipsRollout: true };
    const state = { desired: input.desired, intent: { ...intent, ...halt }, observed };
    return this.#rollback === null ? state : withRollback(state, this.#rollback);
  }

  get #policy(): RunPolicy {
    return RUN_POLICIES[runOf(this.#state).kind];
  }

  get #ending(): Ending {
    return endingOf(this.#options.signal.aborted, this.#failures, this.#refused);
  }

  /** The ending can change during the cleanup itself, so this is read before each part. */
  get #cleanup(): Cleanup {
    return CLEANUP[this.#ending];
  }

  async apply(): Promise<ApplyResult> {
    const agents = this.#facts().hosts.flatMap(({ name, runningRole }) => (runningRole === 'agent' ? name : []));
    this.#refused = await this.#converge();
    // The rollback may delete the unit that failed.
    if (this.#cleanup.diagnoses)
      this.#notes.push(...(await readFailureLogs(this.#facts(), this.#steps, this.#options.hosts)));
    if (this.#cleanup.continues && this.#policy.afterFailure === 'rolls-back') await this.#rollBack(agents);
    if (this.#cleanup.uncordons) await this.#uncordonAbandoned();
    if (this.#policy.recordsOutcome) await this.#recordOutcome();
    if (this.#policy.describesNodes && this.#ending !== 'finished') this.#noteNodeStates();
    if (this.#ending === 'finished') {
      this.#notes.push(...demotionNotes(this.#start.facts, this.#steps));
      this.#notes.push(...(await strandedNotes(this.#facts(), this.#gate.latest, this.#options)));
    }
    return this.#result(this.#refused);
  }

  /** A server can diverge whenever it joins after a reset, so every later run checks. */
  async #verifyReplication(): Promise<void> {
    const { recoveries, apiServers } = this.#facts().members;
    const verified = recoveries.lastReset === null ? OK : await verifyReplication(apiServers, this.#options);
    if (!verified.ok) this.#failures.push({ kind: 'diverged', reason: `${verified.reason} ${DIVERGENCE_ADVICE}` });
  }

  async #recordOutcome(): Promise<void> {
    if (this.#ending === 'finished') await this.#verifyReplication();
    if (this.#ending === 'finished' && isConverged(this.#state)) {
      await this.#record();
      // Waiting for the lock gives a newer observation.
      this.#refused = this.#remaining.refusals;
      return;
    }
    if (this.#cleanup.continues) await this.#recordPending(workAfterPartialRun(this.#facts(), this.#failedHosts));
  }

  /** Executes steps until none is permitted, and returns the refusals that remain. */
  async #converge(): Promise<readonly Refusal[]> {
    const { clock, sleep, retryTimeoutSeconds } = this.#options;
    let next = nextSteps(this.#state);
    let retryDeadline: number | null = null;
    while (this.#cleanup.continues) {
      if (this.#skipped.size > 0 && this.#policy.afterFailure === 'halts') break;
      next = nextSteps(this.#state);
      if (!this.#answers.sufficeFor(next.steps)) {
        await this.#observe(this.#assessment.observed.hosts);
        continue;
      }
      next = await this.#admit(next);
      const current = next.steps.filter(({ host }) => !this.#skipped.has(host));
      if (current.length > 0) {
        retryDeadline = null;
        // The lock needs the API. While the API is down, the plan only has steps that restore it.
        const isApiDown = this.#facts().members.identity === null;
        if (this.#lock !== null || isApiDown) await this.#executeBatch(current, isApiDown);
        else if (!(await this.#acquireLock())) break;
        continue;
      }
      if (this.#skipped.size > 0 && this.#policy.afterFailure !== 'waits') break;
      if (this.#reusesHosts) {
        await this.#observe(this.#sleepingHosts(this.#assessment.observed.hosts));
        continue;
      }
      const isWaiting = retryDeadline !== null;
      retryDeadline ??= clock() + retryTimeoutSeconds * 1000;
      if (!next.refused.some(({ retryable }) => retryable) || clock() >= retryDeadline) break;
      // A report ends the wait that is shown, which would restart its timer.
      if (!isWaiting) this.#reportProgress();
      this.#options.onWait?.(describeWait(this.#facts(), next.refused), retryTimeoutSeconds);
      await sleep(REFUSAL_POLL_MILLISECONDS);
      await this.#observe(new Map());
    }
    return next.refused;
  }

  /** Applies the preflight checks once the lock is held. */
  async #admit(next: NextSteps): Promise<NextSteps> {
    if (this.#lock === null || !this.#policy.runsPreflight || next.steps.length === 0) return next;
    const scope = new Scope(this.#state, this.#remaining);
    if (scope.facts.members.identity === null) return next;
    return this.#gate.admit(scope, next);
  }

  /** etcd rejects the lock's write during an alarm. The failed check then explains more than the lock's error. */
  async #reportLockFailure(reason: string): Promise<void> {
    await this.#gate.check(new Scope(this.#state, this.#remaining));
    const alarms = this.#gate.latest.results.find(({ code }) => code === 'etcd-alarms');
    if (alarms?.status !== 'failure' || alarms.effect !== 'blocks')
      this.#failures.push({ kind: 'lock-unavailable', reason });
  }

  async #rollBack(formerAgents: readonly string[]): Promise<void> {
    const names = hostsToRollBack(this.#facts(), this.#withoutGivenUp(this.#steps), formerAgents);
    if (names.length === 0) return;
    this.#rollback = names;
    this.#skipped.clear();
    const earlier = this.#failures.length;
    const refused = await this.#converge();
    this.#rollback = null;
    for (const reason of [
      ...this.#failures.slice(earlier).map((each) => each.reason),
      ...refused.map((each) => each.message),
    ]) {
      this.#notes.push({
        code: 'node-state',
        message: `The rollback did not finish. ${reason}`,
        hosts: names,
      });
    }
  }

  #noteNodeStates(): void {
    if (this.#failures.length + this.#steps.length === 0) return;
    // The nodes were observed before the wait for the lock, and its holder has gone on since.
    if (this.#steps.length === 0 && this.#lock === null) {
      const notes = this.#remaining.notes.filter(({ code }) => code !== 'maintenance-pending');
      this.#remaining = { ...this.#remaining, notes };
      return;
    }
    // A cancelled run has no time to observe what its last steps have done.
    const unobserved = this.#steps.slice(this.#observedSteps).filter(({ state }) => state === 'done');
    const facts = new Facts(unobserved.reduce((state, step) => predict(step, state), this.#state));
    const affected = facts.hosts.filter(
      (host) => this.#failedHosts.includes(host.name) || host.isCordonedByUs || host.did('drain'),
    );
    this.#notes.unshift(...affected.map((host) => nodeStateNote(facts, host)), ...memberCountNotes(facts));
    // The remaining plan predates those steps too, and may say that a node is still cordoned.
    const notes = this.#remaining.notes.flatMap((note) =>
      note.code === 'maintenance-pending' ? maintenanceNotes(facts) : note,
    );
    this.#remaining = { ...this.#remaining, notes };
  }

  get #failedHosts(): readonly string[] {
    return this.#failures.flatMap((each) => (each.kind === 'step' ? each.step.host : []));
  }

  #facts(): Facts {
    return new Facts(this.#state);
  }

  /** Returns whether the lock was acquired. */
  async #acquireLock(): Promise<boolean> {
    const acquired = await this.#options.cluster.acquire(() => this.#facts().members.apiServers);
    if (acquired.kind !== 'held') {
      if (acquired.kind === 'busy') this.#failures.push({ kind: 'lock-unavailable', reason: acquired.message });
      else if (acquired.kind !== 'cancelled') await this.#reportLockFailure(acquired.message);
      return false;
    }
    this.#lock = acquired.lock;
    this.#replan(await this.#options.assess(this.#assessment.input));
    return true;
  }

  /** Executes each host's steps in order, with hosts in parallel, then observes those hosts again. */
  async #executeBatch(steps: readonly Step[], isApiDown: boolean): Promise<void> {
    const checked = this.#policy.needsConfirmation ? this.#options.checkSteps?.(steps, this.#remaining.steps) : OK;
    if (checked?.ok === false) {
      this.#failures.push({ kind: 'unconfirmed', reason: checked.reason });
      return;
    }
    if (!isApiDown && !(await this.#recordPending(workBefore(this.#facts(), steps)))) return;
    const batches = Map.groupBy(steps, ({ host }) => host);
    const observations = new Map(this.#assessment.observed.hosts);
    const done: DoneStep[] = [];
    const nodes = this.#facts().hosts.flatMap(({ name, host, current, isCordonedByUs, hasFenceFile }) => {
      const mayStop = isCordonedByUs || hasFenceFile || batches.get(name)?.some(endsK3s);
      // The pods of a lost machine should be released.
      return mayStop && current !== null ? (host.nodeName ?? []) : [];
    });
    // All hosts share this state, so that voter counts follow the actual order of execution.
    let simulated = this.#state;
    await hostLimit(this.#options).map(batches, async ([name, batch]) => {
      for (const step of batch) {
        // If this run just stopped the only server, the lock cannot be verified until that server starts again.
        const isRestart =
          step.action === 'start-service' && done.findLast(({ host }) => host === name)?.action === 'stop-service';
        if (!isRestart && this.#options.signal.aborted) return;
        const trustsRenewal = !needsFreshEvidence(step);
        if (!isRestart && !isApiDown && !(await this.#verifyLock(nodes, trustsRenewal)).ok) return;
        if (!isRestart && !(await this.#hasMandate(step))) return;
        const planned = this.#remaining.steps.find((each) => isSame(each, step));
        this.#remaining = { ...this.#remaining, steps: this.#remaining.steps.filter((each) => each !== planned) };
        const { after, voters } = simulateStep(step, simulated);
        simulated = after;
        const entry: PlannedStep = {
          ...step,
          number: 0,
          voters,
          state: 'running',
          isRollback: this.#rollback !== null,
        };
        const index = this.#steps.push(entry) - 1;
        this.#reportProgress();
        const result = this.#exceedsRepeatLimit(step)
          ? failed(
              `The step ran ${MAX_REPEATS} times without a lasting effect. Check whether another tool is reverting changes on ${name}.`,
            )
          : await this.#executeStep(step, observations);
        this.#steps[index] = { ...entry, state: result.ok ? 'done' : 'failed' };
        this.#reportProgress();
        if (!result.ok && this.#mayGiveUp(step, done)) {
          this.#giveUp(name, result.reason);
          break;
        }
        if (!result.ok) {
          this.#failures.push({
            kind: 'step',
            step,
            reason: result.reason,
            precedesCancellation: !this.#options.signal.aborted,
          });
          this.#skipped.add(name);
          break;
        }
        done.push({ action: step.action, host: name });
      }
      // API steps can change the host too, so its observation is stale.
      observations.delete(name);
    });
    // GitHub kills a cancelled job within ten seconds, which an observation could use up.
    if (this.#options.signal.aborted) return;
    const isLastBatch = this.#remaining.steps.length === 0;
    if (this.#hasDrainedReplacement(done)) await this.#assessAgain(done);
    else if (isLastBatch) await this.#observe(this.#sleepingHosts(observations), done);
    else await this.#observe(observations, done, this.#earlierAnswers(steps));
  }

  /** Whether the failed step only shows that a lost host cannot be changed, as with a full disk. */
  #mayGiveUp(step: Step, done: readonly DoneStep[]): boolean {
    if (this.#options.signal.aborted || this.#stepFailures.has(step.host) || !isHostStep(step)) return false;
    const facts = this.#facts();
    const host = facts.host(step.host);
    if (host === undefined || this.#start.facts.host(step.host)?.isHealthyVoter) return false;
    // From this step on, the Node no longer shows a later run that the host was a server.
    const isCleaned = done.some((each) => each.host === step.host && each.action === 'clean-node');
    return !isCleaned && wasGivenUp(facts, host);
  }

  /** The run's purpose is stated from its first observation, and no longer includes the demotion of this host. */
  #giveUp(host: string, reason: string): void {
    this.#stepFailures.set(host, reason);
    const { state } = this.#start.facts;
    const observed = { ...state.observed, stepFailures: new Map(this.#stepFailures) };
    const { changes } = makePlan(this.#assessment.input, state.intent, observed);
    this.#start = { facts: new Facts({ ...state, observed }), changes };
  }

  /** Leaves out what the run had begun on the hosts that it has given up. */
  #withoutGivenUp(steps: readonly PlannedStep[]): readonly PlannedStep[] {
    return steps.filter((step) => !(this.#stepFailures.has(step.host) && isHostStep(step)));
  }

  /** A drain can take hours. Meanwhile, the dead server may return, or the fleet branch may withdraw its loss. */
  #hasDrainedReplacement(done: readonly DoneStep[]): boolean {
    const drained = done.filter(({ action }) => action === 'drain').map(({ host }) => host);
    if (drained.length === 0) return false;
    const facts = this.#facts();
    const awaited = facts.hosts.flatMap((host) => awaitedReplacements(facts, host));
    return awaited.some(({ name }) => drained.includes(name));
  }

  async #assessAgain(more: readonly DoneStep[] = []): Promise<void> {
    const { input, observed } = this.#assessment;
    const assessment = await this.#options.assess(input);
    this.#replan({ ...assessment, observed: { ...assessment.observed, done: [...observed.done, ...more] } });
    this.#answers.noteObservation(observed, undefined);
    this.#reusesHosts = false;
  }

  /** Without the lock, or after a failure, the observation after a batch asks everything again. */
  #earlierAnswers(batch: readonly Step[]): EarlierAnswers | undefined {
    if (!this.#policy.reusesAnswers || this.#lock === null || this.#failures.length > 0) return undefined;
    return this.#answers.select(this.#assessment.observed, batch, this.#remaining.steps[0], this.#options.clock());
  }

  /** A step without a mandate shows that the plan rests on an error, so it ends the run on every host. */
  async #hasMandate(step: Step): Promise<boolean> {
    if (this.#failures.some(({ kind }) => kind === 'no-mandate')) return false;
    if (!needsMandate(step)) return true;
    const { input, intent, observed } = this.#assessment;
    const facts = this.#facts();
    const target = { node: facts.host(step.host)?.host.nodeName ?? null, through: facts.members.apiServers };
    const state = { desired: input.desired, intent: { ...intent, rollsBack: this.#rollback ?? [] }, observed };
    const result = await checkMandate(step, target, state, this.#options);
    if (!result.ok) this.#failures.push({ kind: 'no-mandate', reason: result.reason });
    return result.ok;
  }

  #exceedsRepeatLimit(step: Step): boolean {
    return this.#steps.filter((each) => each.state === 'done' && isSame(each, step)).length >= MAX_REPEATS;
  }

  /** Records a lost lock as a fatal failure. Succeeds if the run has not acquired a lock. */
  async #verifyLock(nodes?: readonly string[], trustsRenewal = false): Promise<StepResult> {
    const result = this.#lock === null ? OK : await this.#lock.verify(nodes, { trustsRenewal });
    if (!result.ok && !this.#failures.some(({ kind }) => kind === 'lock-lost'))
      this.#failures.push({ kind: 'lock-lost', reason: result.reason });
    return result;
  }

  #executeStep(step: Step, observations: Map<string, HostObservation>): Promise<StepResult> {
    const holdsLock = this.#lock !== null;
    return executeStep(step, {
      facts: this.#facts(),
      clients: this.#options,
      holdsLock,
      observations,
      notes: this.#notes,
      snapshots: this.#snapshots,
      verifyLock: () => this.#verifyLock(),
      signal: this.#options.signal,
    });
  }

  async #observe(
    known: ReadonlyMap<string, HostObservation>,
    more: readonly DoneStep[] = [],
    answers?: EarlierAnswers,
  ): Promise<void> {
    const { input, observed } = this.#assessment;
    const earlier = { ...observed, done: [...observed.done, ...more] };
    this.#replan({
      ...this.#assessment,
      observed: await observe(input.desired, this.#options, earlier, known, answers),
    });
    this.#answers.noteObservation(observed, answers);
    this.#reusesHosts = this.#sleepingHosts(known).size < known.size;
    if (this.#lacksBase && this.#facts().members.identity !== null) await this.#assessAfterOutage();
  }

  /**
   * In an outage, the last applied commit cannot be read. Without it, a run would miss the hosts that an edit has
   * removed, and would report every other host as new.
   */
  async #assessAfterOutage(): Promise<void> {
    await this.#assessAgain();
    this.#start = { facts: this.#facts(), changes: this.#remaining.changes };
    // An API that has only just come back may fail once more.
    this.#lacksBase = this.#facts().members.identity === null;
  }

  /** A host that was asleep all along would only cost another timeout, so even the last observation leaves it out. */
  #sleepingHosts(hosts: ReadonlyMap<string, HostObservation>): ReadonlyMap<string, HostObservation> {
    const facts = this.#facts();
    return new Map([...hosts].filter(([name, { kind }]) => kind === 'unreachable' && !facts.host(name)?.wasStarted));
  }

  /** Lifts this run's cordons from nodes whose change was abandoned because of a failure, a refusal or a cancellation. */
  async #uncordonAbandoned(): Promise<void> {
    const { aborted } = this.#options.signal;
    const abandoned = abandonedDrains(this.#facts(), this.#steps, aborted);
    await hostLimit(this.#options).map(abandoned, async ({ name }) => {
      const step = { action: 'uncordon', host: name, why: 'The role change was abandoned.' } as const;
      const result = await this.#executeStep(step, new Map());
      this.#steps.push({ ...step, number: 0, voters: null, state: result.ok ? 'done' : 'failed', isRollback: true });
      if (!result.ok) this.#failures.push({ kind: 'step', step, reason: result.reason });
    });
    if (abandoned.length > 0 && !aborted) await this.#observe(this.#assessment.observed.hosts);
  }

  /** Returns false after a fatal failure. A cluster without a record cannot change roles, except by a recovery. */
  async #recordPending(pending: PendingWork): Promise<boolean> {
    const facts = this.#facts();
    const isRecorded = facts.isAdopted && this.#policy.recordsPendingWork;
    if (this.#lock === null || !isRecorded || isSameWork(pending, storedWork(facts))) return true;
    if (!(await this.#verifyLock(undefined, true)).ok) return false;
    this.#answers.noteRecordWrite();
    const result = await this.#options.cluster.recordPending(this.#facts().members.apiServers, pending);
    if (!result.ok)
      this.#failures.push({
        kind: 'not-recorded',
        reason: `Could not record the change in progress: ${result.reason}`,
      });
    return result.ok;
  }

  /** Records the commit once the cluster has converged, so that the next run can use it as its base. */
  async #record(): Promise<void> {
    const facts = this.#facts();
    const { members, state } = facts;
    if (members.apiServers.length === 0 || !isConverged(this.#state)) return;
    const isEnabled = state.desired.cluster.isEnabled === true;
    if (isEnabled && unguardedServers(state).length > 0) {
      await this.#recordPending(workAfterPartialRun(facts, []));
      return;
    }
    const pending = workAfterSuccess(facts, this.#assessment.input.baseCommit);
    const isCurrent = members.record?.commit === state.intent.head && isSameWork(pending, storedWork(facts));
    if (isEnabled ? isCurrent : members.record === null) return;
    if (this.#lock === null) {
      if (!(await this.#acquireLock())) return;
      // Another run may have applied a newer commit while this one waited.
      return this.#record();
    }
    if (!(await this.#verifyLock()).ok) return;
    const result = await this.#options.cluster.record(this.#facts().members.apiServers, isEnabled, pending);
    if (!result.ok)
      this.#failures.push({ kind: 'not-recorded', reason: `Could not record the applied commit: ${result.reason}` });
  }

  #reportProgress(): void {
    this.#options.progress(this.#plan([]));
  }

  /** The executed steps, followed by the remaining ones. */
  #plan(refusals: readonly Refusal[], executed: readonly PlannedStep[] = this.#steps): ClusterPlan {
    const steps = [...executed, ...this.#remaining.steps].map((step, index) => ({ ...step, number: index + 1 }));
    // A demotion that is still planned may never happen, so the result speaks only of those that did.
    const current = this.#remaining.notes.filter((note) => note.code !== 'leftover-keys' && !isProvisioningNote(note));
    const notes = [...current, ...provisioningNotes(this.#start.facts), ...this.#notes];
    this.#outline ??= outlineOf(this.#start.facts, this.#start.changes, this.#withoutGivenUp(steps));
    return withPreflight({ ...this.#remaining, ...this.#outline, steps, refusals, notes }, this.#gate.latest);
  }

  #result(refused: readonly Refusal[]): ApplyResult {
    // A host that has failed is not also reported as a refusal.
    const refusals = refused.filter(
      ({ hosts }) => hosts.length === 0 || !hosts.every((host) => this.#failedHosts.includes(host)),
    );
    this.#outline = null;
    // The step that showed a lost host to be unusable is no failure of the run. The note on that host has its error.
    const executed = this.#steps.filter(({ host, state }) => !(state === 'failed' && this.#stepFailures.has(host)));
    return { plan: this.#plan(withObstaclesOfApply(this.#state, refusals), executed), failures: this.#failures };
  }
}

function planOf({ input, intent, observed }: Assessment): ClusterPlan {
  return makePlan(input, intent, observed);
}

function isSame(one: Step, other: Step): boolean {
  return (
    one.action === other.action &&
    one.host === other.host &&
    JSON.stringify(roleOf(one)) === JSON.stringify(roleOf(other))
  );
}

function roleOf(step: Step): unknown {
  return 'role' in step ? step.role : null;
}
