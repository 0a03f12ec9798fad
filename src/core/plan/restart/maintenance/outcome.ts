import type { Facts } from '#core/state/facts.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import type { PlannedStep } from '../../planned-step.js';

/** The hosts that a restart or an upgrade has finished, in this run or in one that it continues. */
export interface Outcome {
  readonly restarted: readonly string[];
  /** The operator's command left k3s running there, which `allow-unchanged` permits. */
  readonly unchanged: readonly string[];
}

/** `facts` is the state before the first of `steps`. Steps that are still to come do not count. */
export function computeOutcome(facts: Facts, steps: readonly PlannedStep[]): Outcome {
  const written = steps.flatMap((step) =>
    step.action === 'record-maintenance' && step.state === 'done' ? step.record : [],
  );
  const latest = written.at(-1) ?? currentMaintenance(facts);
  const finished = latest?.finished ?? [];
  const unchanged = latest?.unchanged ?? [];
  return { restarted: finished.filter((name) => !unchanged.includes(name)), unchanged };
}
