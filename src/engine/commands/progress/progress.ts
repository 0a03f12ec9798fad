// `Progress` follows a run's steps and waits, and tells a view when a step has started, a phase has ended, or the run is
// waiting. The view decides how that looks in a log or terminal.

import type { Action, Step } from '#core/operations/step.js';
import type { PlannedStep } from '#core/plan/planned-step.js';
import { phaseEndedBy } from '#core/report/progress-phases.js';
import type { RunReport } from '#core/report/run-report.js';
import { describeStep } from '#core/report/step-descriptions.js';
import { formatDuration } from '#core/text/time.js';
import type { StepChange } from '#engine/reconcile/executor/step-tracker.js';

/** What is new in a run. An event without `waitsFor` ends the current wait. */
export interface ProgressEvent {
  readonly change?: StepChange | undefined;
  /** A whole sentence that describes what the run is waiting for. */
  readonly waitsFor?: string;
  /** If a step has several waits: the seconds from its start at which this one ends. */
  readonly waitLimit?: number | undefined;
}

/** Where progress appears. A view implements the events that it shows. */
export interface ProgressView {
  /** The plan, before its first step. */
  begin?(report: RunReport): void;
  /** A step has started. `total` is the number of steps in its cluster. */
  step?(step: PlannedStep, total: number): void;
  /** What a step or a phase is waiting for, once for each text. */
  wait?(text: string): void;
  /** A part of the run has ended, such as the observation or a node's drain. */
  phaseEnd?(text: string, seconds: number, ok: boolean): void;
  /** What is in progress, several times a second. Null once nothing is. */
  tick(activity: Activity | null): void;
}

export interface Activity {
  readonly text: string;
  /** The elapsed time and any time limit, such as `3m of 60m`. */
  readonly time: string;
}

/** In seconds. */
interface Timeouts {
  readonly stepTimeout: number;
}

const TICK_MILLISECONDS = 250;
/** The steps whose time limit is `step-timeout`. A drain is not one: each of its waits has a limit of its own. */
const BOUND_BY_STEP_TIMEOUT: readonly Action[] = [
  'await-ready',
  'await-voter',
  'await-workloads',
  'confirm-removed',
  'run-command',
  'settle',
  'snapshot',
];

interface RunningStep {
  readonly step: PlannedStep;
  readonly since: number;
}

interface Wait {
  readonly text: string;
  readonly since: number;
  /** In seconds. Undefined if whatever waits has named no limit. */
  readonly limit: number | undefined;
}

/** Turns a run's events into those of a view. Points in time are in milliseconds since 1970. */
export class Progress {
  readonly #view: ProgressView;
  readonly #timeouts: Timeouts;
  /** The texts of the `during` calls in progress, with the innermost last. */
  readonly #phases: string[] = [];
  /** By the step's key, which is its host and its action. */
  readonly #runningSteps = new Map<string, RunningStep>();
  /** The texts of the waits that have been shown. */
  readonly #announced = new Set<string>();
  /** The number of steps of each cluster that has begun. */
  readonly #stepTotals = new Map<string, number>();
  #wait: Wait | null = null;
  #phaseStart = Date.now();
  #lastStepEnd = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(view: ProgressView, timeouts: Timeouts) {
    this.#view = view;
    this.#timeouts = timeouts;
  }

  /** Shows `text` while `work` runs and no step does. `done` is the line that remains afterwards, if any. */
  async during<T>(
    text: string,
    work: () => Promise<T>,
    done?: string | ((result: T) => string | undefined),
  ): Promise<T> {
    if (this.#phases.length === 0) this.#startTicking();
    this.#phases.push(text);
    try {
      const result = await work();
      const line = typeof done === 'function' ? done(result) : done;
      if (line !== undefined) this.#endPhase(line, true);
      return result;
    } finally {
      this.#phases.pop();
      if (this.#phases.length === 0) this.#stopTicking();
    }
  }

  update(report: () => RunReport, { change, waitsFor, waitLimit }: ProgressEvent): void {
    if (change !== undefined) {
      const key = `${change.step.host} ${change.step.action}`;
      if (change.step.state === 'running') this.#startStep(key, change, report);
      else this.#finishStep(key, change.step);
    }
    this.wait(waitsFor ?? null, waitLimit);
  }

  /** A null `text` ends the wait. Another text continues it, so its timer keeps running. `limit` is in seconds. */
  wait(text: string | null, limit?: number): void {
    if (text === null) {
      this.#wait = null;
      return;
    }
    this.#wait = { text, limit, since: this.#wait?.since ?? Date.now() };
    if (!this.#announced.has(text)) this.#view.wait?.(text);
    this.#announced.add(text);
  }

  #startTicking(): void {
    this.#phaseStart = Date.now();
    this.#timer = setInterval(() => this.#view.tick(this.#describeActivity()), TICK_MILLISECONDS).unref();
  }

  #stopTicking(): void {
    clearInterval(this.#timer);
    this.#wait = null;
    this.#view.tick(null);
  }

  #startStep(key: string, { cluster, step, total: plannedSteps }: StepChange, report: () => RunReport): void {
    const isFirstOfRun = this.#stepTotals.size === 0;
    const isFirstOfCluster = !this.#stepTotals.has(cluster);
    const endsWaitBetweenSteps = this.#runningSteps.size === 0 && this.#wait !== null;
    if (isFirstOfRun) this.#view.begin?.(report());
    if (isFirstOfCluster) this.#endPhase(`Checked ${cluster}`, true);
    else if (endsWaitBetweenSteps) this.#endPhase(`Waited for ${cluster} to settle`, true);

    // The plan is recomputed after every batch, and is shorter while a change is refused. The total never shrinks.
    const total = Math.max(this.#stepTotals.get(cluster) ?? 0, plannedSteps);
    this.#stepTotals.set(cluster, total);
    this.#runningSteps.set(key, { step, since: Date.now() });
    this.#view.step?.(step, total);
  }

  #finishStep(key: string, step: PlannedStep): void {
    this.#runningSteps.delete(key);
    if (step.state === 'to-come') return;
    this.#lastStepEnd = Date.now();
    // A step that succeeds gets a line only if it is the last of a phase.
    const text = step.state === 'failed' ? `Failed step: ${describeStep(step)}` : phaseEndedBy(step);
    if (text !== null) this.#endPhase(`${step.isRollback ? 'Rollback: ' : ''}${text}`, step.state === 'done');
  }

  #endPhase(text: string, ok: boolean): void {
    this.#view.phaseEnd?.(text, (Date.now() - this.#phaseStart) / 1000, ok);
    this.#phaseStart = Date.now();
  }

  #describeActivity(): Activity {
    const [running] = this.#runningSteps.values();
    const since = running?.since ?? this.#wait?.since ?? Math.max(this.#phaseStart, this.#lastStepEnd);
    const elapsed = (Date.now() - since) / 1000;
    const limit = this.#findTimeLimit(running?.step);
    let time = formatDuration(elapsed);
    if (limit && elapsed < limit) time += ` of ${formatDuration(limit)}`;
    return { text: this.#describeWork(running?.step), time };
  }

  /** The most specific description that there is: the wait, or else the oldest running step, or else the phase. */
  #describeWork(step: Step | undefined): string {
    if (this.#wait !== null) return this.#wait.text;
    if (step === undefined) return this.#phases.at(-1) ?? '';
    const others = this.#runningSteps.size - 1;
    return others === 0 ? describeStep(step) : `${describeStep(step)} and ${others} more`;
  }

  /** In seconds. Null if no limit is known. */
  #findTimeLimit(step: Step | undefined): number | null {
    const { stepTimeout } = this.#timeouts;
    if (this.#wait?.limit !== undefined) return this.#wait.limit;
    if (step !== undefined) return BOUND_BY_STEP_TIMEOUT.includes(step.action) ? stepTimeout : null;
    const isWaitBetweenSteps = this.#wait !== null && this.#stepTotals.size > 0;
    return isWaitBetweenSteps ? stepTimeout : null;
  }
}
