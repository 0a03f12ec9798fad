import type { ClusterAction, Step } from '#core/operations/step.js';
import type { LastAppliedRecord } from '#core/state/observed/last-applied-record.js';
import type { WorkloadWatch } from '#core/state/pods/workload-watch.js';
import type { LockOptions } from './lock/cluster-lock.js';

export type ClusterStep = Extract<Step, { readonly action: Exclude<ClusterAction['action'], 'snapshot'> }> & {
  /** The executor sets this if the collection's role controller must know that the server's downtime was planned. */
  readonly marksRestart?: boolean;
};

export interface ClusterOptions extends LockOptions {
  /** The record to store when the apply is complete. */
  readonly record: Pick<LastAppliedRecord, 'commit' | 'repository'>;
  /** Possible names of the runner pod in which fleet-role itself runs. */
  readonly runner: readonly string[];
  /** Label selector of the pods that may run jobs. */
  readonly runnerSelector: string;
  /** How long a drain waits for runner jobs to finish. */
  readonly drainTimeoutSeconds: number;
  /** How long any other wait may take. */
  readonly stepTimeoutSeconds: number;
}

export interface StepOptions extends ClusterOptions {
  readonly workloads: WorkloadWatch;
}
