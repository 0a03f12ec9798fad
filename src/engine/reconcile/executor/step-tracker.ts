import type { Note } from '#core/operations/refusal.js';
import type { Step } from '#core/operations/step.js';
import type { StepResult } from '#core/operations/step-result.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import type { PlannedStep } from '#core/plan/planned-step.js';

/** A step has started or ended. One that was set aside is `to-come` again. */
export interface StepChange {
  readonly cluster: string;
  readonly step: PlannedStep;
  /** The number of the cluster's steps, started or not. */
  readonly total: number;
}

/** Tracks the progress of a run's steps. A step moves from the remaining plan to the started steps when it starts. */
export class StepTracker {
  readonly #started: PlannedStep[] = [];
  readonly #interrupted: PlannedStep[] = [];
  readonly #onChange: (change: StepChange) => void;
  #remaining: ClusterPlan;
  /** How many steps had started when the cluster was last observed. */
  #observedCount = 0;

  constructor(plan: ClusterPlan, onChange: (change: StepChange) => void) {
    this.#remaining = plan;
    this.#onChange = onChange;
  }

  /** The steps that are running, done or failed, in the order in which they started. */
  get started(): readonly PlannedStep[] {
    return this.#started;
  }

  /** The plan from the latest observation, without the steps that have started since. */
  get remaining(): ClusterPlan {
    return this.#remaining;
  }

  /** The completed steps whose effect the latest observation does not show yet. */
  get doneSinceObservation(): readonly PlannedStep[] {
    return this.#started.slice(this.#observedCount).filter(({ state }) => state === 'done');
  }

  /** The started steps followed by the remaining ones, numbered from 1. A report may pass a subset as `started`. */
  listAll(started: readonly PlannedStep[] = this.#started): readonly PlannedStep[] {
    return [...started, ...this.#remaining.steps].map((step, index) => ({ ...step, number: index + 1 }));
  }

  /** How often the run has completed this step. */
  countDone(step: Step): number {
    return this.#started.filter((each) => each.state === 'done' && isSameStep(each, step)).length;
  }

  /** Replaces the remaining plan with that of a new observation. */
  replan(plan: ClusterPlan): void {
    for (const step of this.#interrupted.splice(0)) {
      // A plan with refusals may lack a step that is still needed.
      const isDone = plan.refusals.length === 0 && !plan.steps.some((each) => isSameStep(each, step));
      if (isDone) this.#started.push({ ...step, state: 'done' });
    }
    this.#remaining = plan;
    this.#observedCount = this.#started.length;
  }

  /** Replaces the remaining plan with another one from the same observation. */
  replacePlan(plan: ClusterPlan): void {
    this.#remaining = this.#started.slice(this.#observedCount).reduce(withoutStep, plan);
  }

  replaceRemainingNotes(notes: readonly Note[]): void {
    this.#remaining = { ...this.#remaining, notes };
  }

  /** Marks a step as running. Returns the entry to pass to `finish`. */
  start(step: PlannedStep): PlannedStep {
    this.#remaining = withoutStep(this.#remaining, step);
    const running: PlannedStep = { ...step, state: 'running' };
    this.#report(running, this.#started.push(running));
    return running;
  }

  finish(running: PlannedStep, result: StepResult): void {
    const index = this.#started.lastIndexOf(running);
    this.#started[index] = { ...running, state: result.ok ? 'done' : 'failed' };
    this.#report(this.#started[index], index + 1);
  }

  discard(running: PlannedStep): void {
    this.#started.splice(this.#started.lastIndexOf(running), 1);
    this.#report({ ...running, state: 'to-come' }, 0);
  }

  #report(step: PlannedStep, number: number): void {
    const { cluster, steps } = this.#remaining;
    this.#onChange({ cluster: cluster.name, step: { ...step, number }, total: this.#started.length + steps.length });
  }

  /** Sets aside a step whose outcome is unknown. It counts as done if the next observation no longer calls for it. */
  interrupt(running: PlannedStep): void {
    this.discard(running);
    this.#interrupted.push(running);
  }

  /** Adds a step that the cleanup has executed outside the plan. */
  addCleanupStep(step: Step, result: StepResult): void {
    this.#started.push({ ...step, number: 0, voters: null, state: result.ok ? 'done' : 'failed', isRollback: true });
  }
}

function withoutStep(plan: ClusterPlan, step: Step): ClusterPlan {
  const index = plan.steps.findIndex((each) => isSameStep(each, step));
  return index < 0 ? plan : { ...plan, steps: plan.steps.toSpliced(index, 1) };
}

/** A step's other fields, such as a member's name, may be predicted in the plan and observed only later. */
function isSameStep(one: Step, other: Step): boolean {
  return one.host === other.host && one.action === other.action && roleOf(one) === roleOf(other);
}

const roleOf = (step: Step): unknown => ('role' in step ? step.role : null);
