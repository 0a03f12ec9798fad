import type { Step } from '#core/operations/step.js';

/** The etcd voters before and after a step, by inventory name. A member outside the inventory has its node name. */
export interface Voters {
  readonly before: readonly string[];
  readonly after: readonly string[];
  /** The number of healthy voters after the step. */
  readonly healthy: number;
}

export type PlannedStep = Step & {
  /** Starts at 1 in each cluster. */
  readonly number: number;
  /** Null if the voters are unknown, or if the cluster joins a server outside the inventory. */
  readonly voters: Voters | null;
  readonly state: StepState;
  /** The step returns a node to service after its change has failed. */
  readonly isRollback?: boolean;
};

export type StepState = 'done' | 'running' | 'to-come' | 'failed';
