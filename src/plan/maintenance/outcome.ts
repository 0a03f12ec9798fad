import type { Facts } from '../../state/facts.js';
import { maintenanceOf } from '../../state/maintenance.js';
import type { PlannedStep } from '../planned-step.js';

/** The hosts that have had their turn, in this run or in one that it continues. */
export interface Outcome {
  readonly restarted: readonly string[];
  readonly unchanged: readonly string[];
}

/** `facts` is the state before the first of `steps`. Steps that are still to come do not count. */
export function outcomeOf(facts: Facts, steps: readonly PlannedStep[]): Outcome {
  const written = steps.flatMap((step) =>
    step.action === 'record-maintenance' && step.state === 'done' ? step.record : [],
  );
  const { finished = [], unchanged = [] } = written.at(-1) ?? maintenanceOf(facts) ?? {};
  return { restarted: finished.filter((name) => !unchanged.includes(name)), unchanged };
}
