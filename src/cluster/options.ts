import type { ClusterAction, Step } from '../operations/step.js';
import type { LastAppliedRecord } from '../state/observation.js';
import type { LockOptions } from './lock.js';

/** A step that is executed through the Kubernetes API. */
export type ClusterStep = Extract<Step, { readonly action: Exclude<ClusterAction['action'], 'snapshot'> }>;

export interface ClusterOptions extends LockOptions {
  /** The record to store when the apply is complete. */
  readonly record: Pick<LastAppliedRecord, 'commit' | 'repository'>;
  /** Possible names of this runner's pod. */
  readonly runner: readonly string[];
  /** Label selector of the pods that may run jobs. */
  readonly runnerSelector: string;
  /** Timeouts for runner jobs to finish, and for any other step. */
  readonly drainTimeoutSeconds: number;
  readonly stepTimeoutSeconds: number;
}

export interface StepOptions extends ClusterOptions {
  /**
   * The kube-system Deployments in the baseline of this run's last successful wait. k3s applies its manifests in the
   * background, so one can fail just after that wait. The next node's baseline would then no longer count it.
   */
  readonly recovered: Map<string, number>;
}
