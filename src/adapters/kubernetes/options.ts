import type { ClusterAction, Step } from '#core/operations/step.js';
import type { LastAppliedRecord } from '#core/state/observed/last-applied-record.js';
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
  /**
   * The ready pods of each kube-system Deployment, by baseline key, as of this run's last successful `awaitWorkloads`.
   * k3s applies its manifests in the background, so a Deployment can fail just after that wait. The next node's
   * baseline starts from these counts, because it would otherwise accept the failure as normal. While later
   * nodes await the repair of a bad release, this has every workload, so that the last of them waits for all.
   */
  readonly recovered: Map<string, number>;
  /** The ready pods that this run has seen on its finished nodes, by the keys of `groupPodsOnNodes`. */
  readonly seenReady: Record<string, number>;
  /** The trials that the new release has had in this run. */
  readonly trials: Set<string>;
}
