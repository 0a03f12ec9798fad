import type { Step } from '#core/operations/step.js';
import type { StepResult } from '#core/operations/step-result.js';
import type { PlanInput } from '#core/plan/inputs/plan-inputs.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import type { Preflight } from '#core/preflight/check.js';
import type { Scope } from '#core/preflight/scope.js';
import type { Assessment } from '../assess/assess.js';
import type { Clients } from '../clients.js';
import type { RunFailure } from './ending.js';
import type { StepChange } from './step-tracker.js';

/** Decides whether the `batch` may run, given the `remaining` plan. */
export type StepCheck = (batch: readonly Step[], remaining: readonly Step[]) => StepResult;

/** What a command passes to the executor, `applyCluster`. */
export interface ApplyOptions extends Clients {
  /** Once aborted, no new step starts. */
  readonly signal: AbortSignal;
  /**
   * Set if an operator has confirmed the plan at a prompt. It is called before each batch, except in a rollback, to
   * compare the steps with the confirmed ones. A failure ends the run.
   */
  readonly checkSteps?: StepCheck | undefined;
  /** How long to wait for a retryable refusal to clear. */
  readonly retryTimeoutSeconds: number;
  /** Observes the cluster again and re-evaluates the head, the base and the last-applied record. */
  readonly assess: (input: PlanInput) => Promise<Assessment>;
  /** Set by tests to replace the preflight checks. Defaults to `runPreflight` with these clients. */
  readonly preflight?: (scope: Scope) => Promise<Preflight>;
  /** Called as the run progresses. The whole `plan` is built only on demand, because it may have thousands of steps. */
  readonly progress: (plan: () => ClusterPlan, change?: StepChange) => void;
}

export interface ApplyResult {
  /** Includes both executed and remaining steps. */
  readonly plan: ClusterPlan;
  readonly failures: readonly RunFailure[];
}
