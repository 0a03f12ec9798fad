// Observing a large cluster is slow, and a run observes after every batch. So it asks again only what may have changed,
// and remembers what it has reused, so that neither a risky step nor the end of the run rests on an old answer.
//
// For example, after a batch on n4, only n4 and the servers' API are asked. If n7 has failed meanwhile, the run does
// not see that yet. Before it ends, it therefore observes n7 and all other hosts again. It does the same before its
// next step once the last complete observation is a minute old, or dates from before a sleep of this machine.
// While nodes restart one after another, a complete observation leaves out the idle agents (see idle-agents.ts).

import { sleptFromNow } from '#adapters/os/running-time.js';
import type { Step } from '#core/operations/step.js';
import { restoresApi } from '#core/plan/simulate-run.js';
import { listPendingReplacements } from '#core/state/lost-hosts/dead-voters.js';
import type { HostObservation } from '#core/state/observed/host.js';
import type { DoneStep } from '#core/state/observed/observation.js';
import { isNodeOperation } from '#core/state/run-kind.js';
import type { Assessment } from '../assess/assess.js';
import { observe } from '../observe/observe-cluster.js';
import type { EarlierAnswers } from '../observe/observe-servers.js';
import type { ApplyOptions } from './apply-options.js';
import { listIdleAgents } from './idle-agents.js';
import { ReusedAnswers } from './reused-answers.js';
import type { RunView } from './run-view.js';
import type { StepTracker } from './step-tracker.js';

/** A drain can take an hour, and the preflight checks can build images for minutes. Any host may fail meanwhile. */
const MAX_AGE_MILLISECONDS = 60_000;

type HostObservations = ReadonlyMap<string, HostObservation>;

interface FinishedBatch {
  readonly steps: readonly Step[];
  /** Those of the steps that succeeded. */
  readonly done: readonly DoneStep[];
  /** The observations that the batch has not made stale. */
  readonly unchangedHosts: HostObservations;
  /** False without the lock, or after a failure. The servers are then asked everything again. */
  readonly mayReuseAnswers: boolean;
}

/**
 * Observes the cluster again during a run. Every observation updates the view, which plans the remaining steps anew.
 */
export class RunObserver {
  readonly #view: RunView;
  readonly #steps: StepTracker;
  readonly #options: ApplyOptions;
  readonly #answers = new ReusedAnswers();
  #hasReusedHosts = false;
  /** The hosts whose observations are enough only for as long as they are idle agents. */
  #skipped: readonly string[] = [];
  /**
   * When the last complete observation ended: one that asked the servers and every host that is not asleep. With many
   * hosts or SSH timeouts, it may itself take longer than the age limit, so its start would leave no time for a step.
   */
  #completedAt: number;
  #hasSlept: () => boolean;
  /** The run began by restoring the API, and has not been able to read the last applied commit since. */
  #lacksBase: boolean;

  constructor(view: RunView, steps: StepTracker, options: ApplyOptions) {
    this.#view = view;
    this.#steps = steps;
    this.#options = options;
    // Only the start of the first observation is known. The operator may have left the prompt open since.
    this.#completedAt = view.assessment.observed.time ?? options.clock();
    this.#hasSlept = sleptFromNow(options);
    this.#lacksBase = restoresApi(steps.remaining);
  }

  /** The latest observation took over some host that is not asleep from an earlier one. The run must not end on it. */
  get hasReusedHosts(): boolean {
    return this.#hasReusedHosts;
  }

  /** This machine has slept since the last complete observation, so no step may rest on it. */
  get hasSlept(): boolean {
    return this.#hasSlept();
  }

  /** Some part of the latest observation may be over the age limit. `renew` replaces it. */
  get isOutdated(): boolean {
    const age = this.#options.clock() - this.#completedAt;
    // If the clock has been set back, the age is unknown.
    return this.hasSlept || age < 0 || age >= MAX_AGE_MILLISECONDS;
  }

  /** Whether these steps may run on the latest observation, which may have reused the servers' health. */
  isFreshEnoughFor(steps: readonly Step[]): boolean {
    return this.#answers.sufficeFor(steps) && this.#listMissedHosts(steps).length === 0;
  }

  #listMissedHosts(steps: readonly Step[]): readonly string[] {
    if (this.#skipped.length === 0 || steps.length === 0) return [];
    const idle = listIdleAgents(this.#view.facts(), steps);
    return this.#skipped.filter((name) => !idle.has(name));
  }

  /** The run is about to write the last-applied record, so the next observation must read it again. */
  noteRecordWrite(): void {
    this.#answers.noteRecordWrite();
  }

  /** Replaces the latest observation with that of an assessment, which has just asked every host and server. */
  adopt(latest: Assessment): void {
    this.#view.replan(latest);
    this.#answers.noteObservation(undefined);
    this.#hasReusedHosts = false;
    this.#skipped = [];
    this.#noteCompletion();
  }

  #noteCompletion(): void {
    this.#completedAt = this.#options.clock();
    this.#hasSlept = sleptFromNow(this.#options);
  }

  /** Asks the servers' API everything again, and keeps those observations of hosts that are enough for `steps`. */
  observeServers(steps: readonly Step[] = []): Promise<void> {
    const missed = new Set(this.#listMissedHosts(steps));
    return this.#observe(new Map([...this.#view.assessment.observed.hosts].filter(([name]) => !missed.has(name))));
  }

  /** A complete observation for these steps. */
  renew(steps: readonly Step[]): Promise<void> {
    const { hosts } = this.#view.assessment.observed;
    return this.#observeExceptIdle(steps, hosts, this.#selectSleepingHosts(hosts));
  }

  #observeExceptIdle(
    steps: readonly Step[],
    hosts: HostObservations,
    asleep: HostObservations,
    done: readonly DoneStep[] = [],
  ): Promise<void> {
    const idle = listIdleAgents(this.#view.facts(), this.hasSlept ? [] : steps);
    const kept = [...hosts].filter(([name]) => idle.has(name));
    this.#skipped = kept.map(([name]) => name);
    return this.#observe(new Map([...asleep, ...kept]), done);
  }

  /** Observes everything but the hosts that are asleep. */
  observeAwakeHosts(): Promise<void> {
    return this.#observe(this.#selectSleepingHosts(this.#view.assessment.observed.hosts));
  }

  observeEverything(): Promise<void> {
    return this.#observe(new Map());
  }

  observeAfterBatch({ steps, done, unchangedHosts, mayReuseAnswers }: FinishedBatch): Promise<void> {
    // A drain can take hours. Meanwhile, the dead server may return, or the fleet branch may withdraw its loss.
    if (this.#hasDrainedReplacement(done)) return this.#assessAgain(done);

    const [nextStep] = this.#steps.remaining.steps;
    const asleep = (): HostObservations => this.#selectSleepingHosts(unchangedHosts);
    if (nextStep === undefined) return this.#observe(asleep(), done);
    if (steps.some((step) => this.#precedesRestartChecks(step)))
      return this.#observeExceptIdle(steps, unchangedHosts, new Map(), done);
    if (this.isOutdated) return this.#observeExceptIdle(steps, unchangedHosts, asleep(), done);

    if (!mayReuseAnswers) return this.#observe(unchangedHosts, done);
    const answers = this.#answers.select(this.#view.assessment.observed, steps, nextStep);
    return this.#observe(unchangedHosts, done, answers);
  }

  /** Observes every host but the `reusedHosts`, and the servers. `newlyDone` is added to the run's completed steps. */
  async #observe(
    reusedHosts: HostObservations,
    newlyDone: readonly DoneStep[] = [],
    reusedAnswers?: EarlierAnswers,
  ): Promise<void> {
    const { assessment } = this.#view;
    const previous = assessment.observed;
    const history = { ...previous, done: [...previous.done, ...newlyDone] };
    const observed = await observe(assessment.input.desired, this.#options, history, reusedHosts, reusedAnswers);
    const asleep = this.#selectSleepingHosts(reusedHosts);
    this.#hasReusedHosts = asleep.size < reusedHosts.size;
    this.#skipped = this.#skipped.filter((name) => reusedHosts.has(name));
    const isComplete = new Set([...asleep.keys(), ...this.#skipped]).size === reusedHosts.size;
    // Only an assessment looks up the etcd leader. A restart needs it until its first step has stored the order.
    const leader = history.done.length === 0 ? previous.leader : undefined;
    this.#view.replan({ ...assessment, observed: { ...observed, leader } });
    // Planning blocks the process, which for a very large cluster can look like a sleep. That must not outdate its basis.
    if (isComplete && !reusedAnswers?.keepsHealth) this.#noteCompletion();
    this.#answers.noteObservation(reusedAnswers);
    if (this.#lacksBase && this.#view.facts().members.isApiUp) await this.#assessAfterOutage();
  }

  /** Observes everything, and also compares the commits again. */
  async #assessAgain(newlyDone: readonly DoneStep[] = []): Promise<void> {
    const { input, observed: previous } = this.#view.assessment;
    const latest = await this.#options.assess(input);
    this.adopt({ ...latest, observed: { ...latest.observed, done: [...previous.done, ...newlyDone] } });
  }

  /**
   * In an outage, the last applied commit cannot be read. Without it, a run would miss the hosts that an edit has
   * removed, and would report every other host as new.
   */
  async #assessAfterOutage(): Promise<void> {
    await this.#assessAgain();
    this.#view.resetStart();
    // An API that has only just come back may fail once more.
    this.#lacksBase = !this.#view.facts().members.isApiUp;
  }

  /** A node's restart is checked after its drain, which can take hours. */
  #precedesRestartChecks(step: Step): boolean {
    if (step.action !== 'drain') return false;
    const facts = this.#view.facts();
    return isNodeOperation(facts.state.intent) || facts.host(step.host)?.pendingActivation != null;
  }

  /** Whether the batch has drained an agent that is to replace a dead server. */
  #hasDrainedReplacement(done: readonly DoneStep[]): boolean {
    const drained = done.filter(({ action }) => action === 'drain').map(({ host }) => host);
    if (drained.length === 0) return false;
    const facts = this.#view.facts();
    const replacements = facts.hosts.flatMap((host) => listPendingReplacements(facts, host));
    return replacements.some(({ name }) => drained.includes(name));
  }

  /**
   * A host is asleep if it is unreachable, this run has not started k3s on it, and no step remains for it, such as the
   * deletion of its Node. Asking it again would only cost another timeout, so even the last observation leaves it out.
   */
  #selectSleepingHosts(hosts: HostObservations): HostObservations {
    const facts = this.#view.facts();
    const hostsWithSteps = new Set(this.#steps.remaining.steps.map(({ host }) => host));
    const isLeftAlone = (name: string): boolean => !facts.host(name)?.wasStarted && !hostsWithSteps.has(name);
    return new Map([...hosts].filter(([name, { kind }]) => kind === 'unreachable' && isLeftAlone(name)));
  }
}
