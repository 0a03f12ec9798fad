import type { Kubectl } from './kubectl/kubectl.js';
import type { Watch } from './nodes/restart-watch.js';
import type { ClusterStep } from './options.js';

export interface StepContext {
  /** The servers that can take the step's requests, in order of preference. */
  readonly through: readonly Kubectl[];
  readonly step: ClusterStep;
  /** The node name of the step's host, or null if it is unknown. */
  readonly node: string | null;
  /** The servers whose own API a wait step checks. */
  readonly voters: readonly Kubectl[];
  /** The heartbeats and health checks that have been seen since the node's restart. */
  readonly watch: Watch;
  /** Aborted, with a sentence as its reason, when the run loses the cluster lock. Only a drain reads it. */
  readonly lockLoss?: AbortSignal;
}
