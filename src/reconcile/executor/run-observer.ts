// Observing a large cluster is slow, and a run observes after every batch. So it asks again only what may have changed,
// and remembers what it has reused, so that neither a risky step nor the end of the run rests on an old answer.
//
// For example, after a batch on n4, only n4 and the servers' API are asked. If n7 has failed meanwhile, the run does
// not see that yet. Before it ends, it therefore observes n7 and all other hosts again.

import type { Step } from '../../operations/step.js';
import { restoresApi } from '../../plan/plan-steps.js';
import { listPendingReplacements } from '../../state/lost-hosts/dead-voters.js';
import type { HostObservation } from '../../state/observed/host.js';
import type { DoneStep } from '../../state/observed/observation.js';
import { observe } from '../observe/observe-cluster.js';
import type { EarlierAnswers } from '../observe/observe-servers.js';
import type { ApplyOptions } from './apply-options.js';
import { ReusedAnswers } from './reused-answers.js';
import type { RunView } from './run-view.js';
import type { StepTracker } from './step-tracker.js';

type HostObservations = ReadonlyMap<string, HostObservation>;

export interface FinishedBatch {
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
  /** The run began by restoring the API, and has not been able to read the last applied commit since. */
  #lacksBase: boolean;

  constructor(view: RunView, steps: StepTracker, options: ApplyOptions) {
    this.#view = view;
    this.#steps = steps;
    this.#options = options;
    this.#lacksBase = restoresApi(steps.remaining);
  }

  /** The latest observation took over some host that is not asleep from an earlier one. The run must not end on it. */
  get hasReusedHosts(): boolean {
    return this.#hasReusedHosts;
  }

  /** Whether these steps may run on the latest observation, which may have reused the servers' health. */
  isFreshEnoughFor(steps: readonly Step[]): boolean {
    return this.#answers.sufficeFor(steps);
  }

  /** The run is about to write the last-applied record, so the next observation must read it again. */
  noteRecordWrite(): void {
    this.#answers.noteRecordWrite();
  }

  /** Asks the servers' API everything again, and keeps the observations of the hosts. */
  observeServers(): Promise<void> {
    return this.#observe(this.#view.assessment.observed.hosts);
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
    if (nextStep === undefined) return this.#observe(this.#selectSleepingHosts(unchangedHosts), done);

    if (!mayReuseAnswers) return this.#observe(unchangedHosts, done);
    const answers = this.#answers.select(this.#view.assessment.observed, steps, nextStep, this.#options.clock());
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
    this.#view.replan({ ...assessment, observed });
    this.#answers.noteObservation(previous, reusedAnswers);
    this.#hasReusedHosts = this.#selectSleepingHosts(reusedHosts).size < reusedHosts.size;
    if (this.#lacksBase && this.#view.facts().members.identity !== null) await this.#assessAfterOutage();
  }

  /** Observes everything, and also compares the commits again. */
  async #assessAgain(newlyDone: readonly DoneStep[] = []): Promise<void> {
    const { input, observed: previous } = this.#view.assessment;
    const latest = await this.#options.assess(input);
    this.#view.replan({ ...latest, observed: { ...latest.observed, done: [...previous.done, ...newlyDone] } });
    this.#answers.noteObservation(previous, undefined);
    this.#hasReusedHosts = false;
  }

  /**
   * In an outage, the last applied commit cannot be read. Without it, a run would miss the hosts that an edit has
   * removed, and would report every other host as new.
   */
  async #assessAfterOutage(): Promise<void> {
    await this.#assessAgain();
    this.#view.resetStart();
    // An API that has only just come back may fail once more.
    this.#lacksBase = this.#view.facts().members.identity === null;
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
   * A host is asleep if it is unreachable and this run has not started k3s on it. Asking it again would only cost
   * another timeout, so even the last observation leaves it out.
   */
  #selectSleepingHosts(hosts: HostObservations): HostObservations {
    const facts = this.#view.facts();
    return new Map([...hosts].filter(([name, { kind }]) => kind === 'unreachable' && !facts.host(name)?.wasStarted));
  }
}
