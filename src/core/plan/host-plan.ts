import type { Refusal } from '#core/operations/refusal.js';
import type { ClusterAction, HostAction, Step, StepAction } from '#core/operations/step.js';
import type { HostFacts } from '#core/state/host-facts.js';

// The two results of the planner, and the functions that build them: a `HostPlan` for one host, and `NextSteps` for
// the whole cluster. Each covers one round. The steps run, the cluster is observed, and the planner is asked again.

/** The next steps for a host, which run in order, or the reason why they are refused. */
export interface HostPlan {
  readonly steps: readonly Step[];
  readonly refused: Refusal | null;
}

export const NO_STEPS: HostPlan = { steps: [], refused: null };

export function proceed(steps: readonly Step[]): HostPlan {
  return { steps, refused: null };
}

export function refuseHost(refused: Refusal): HostPlan {
  return { steps: [], refused };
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

/** An answer with neither steps nor refusals ends the run successfully. */
export const FINISHED: NextSteps = { steps: [], refused: [] };

export function runSteps(steps: readonly Step[]): NextSteps {
  return { steps, refused: [] };
}

/** No further step runs. Without a refusal, that means that the run is complete. */
export function stop(refused: readonly Refusal[]): NextSteps {
  return { steps: [], refused };
}

/** Steps on one host that run without an observation between them. */
export function batch(host: string, why: string, ...actions: readonly StepAction[]): NextSteps {
  return runSteps(actions.map((action) => ({ ...action, host, why })));
}

/** etcd rejects a membership change until its voters have been connected for five seconds. */
export const SETTLE_AFTER_START = { action: 'settle', seconds: 5 } as const;
