import type { RecordObservation } from '../plan/observation.js';
import type { ClusterAction, Step } from '../plan/step.js';
import type { LockOptions } from './lock.js';

/** A step that goes through the API. */
export type ClusterStep = Extract<Step, { readonly action: Exclude<ClusterAction['action'], 'snapshot'> }>;

export interface ClusterOptions extends LockOptions {
  /** What is written down when an apply is complete. */
  readonly record: RecordObservation;
  /** Names by which the pod of this runner may be known. */
  readonly runner: readonly string[];
  /** Label selector of the pods that may run jobs. */
  readonly runnerSelector: string;
  /** The longest wait for jobs, and for any other step. */
  readonly drainSeconds: number;
  readonly stepSeconds: number;
}
