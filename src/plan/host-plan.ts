import type { Refusal } from '../operations/refusal.js';
import type { ClusterAction, HostAction, Step, StepAction } from '../operations/step.js';
import type { HostFacts } from '../state/host-facts.js';

/** The next steps for a host, or the reason why they are refused. The steps run in order, and the host is then observed again. */
export interface HostPlan {
  readonly steps: readonly Step[];
  readonly refused: Refusal | null;
}

export const NO_STEPS: HostPlan = { steps: [], refused: null };

export function proceed(steps: readonly Step[]): HostPlan {
  return { steps, refused: null };
}

export function step(host: HostFacts, action: HostAction | ClusterAction, why = host.reasonForSteps): Step {
  return { host: host.name, why, ...action };
}

/** The steps that can run now, and the refused changes. Both are empty if the cluster matches the inventory. */
export interface NextSteps {
  /** Steps for one host run in this order. Steps for different hosts are independent. */
  readonly steps: readonly Step[];
  readonly refused: readonly Refusal[];
}

export function stop(refused: readonly Refusal[]): NextSteps {
  return { steps: [], refused };
}

/** One batch. The cluster is observed again after it. */
export function batch(host: string, why: string, ...actions: readonly (StepAction | false)[]): NextSteps {
  return { steps: actions.flatMap((each): readonly Step[] => (each ? [{ ...each, host, why }] : [])), refused: [] };
}

/** etcd rejects a membership change until its voters have been connected for five seconds. */
export const SETTLE_AFTER_START = { action: 'settle', seconds: 5 } as const;
