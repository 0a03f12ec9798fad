import type { RunReport } from '../report/run.js';
import type { CommandContext } from './context.js';
import { planObserved } from './plan.js';

/** Compares the hosts with the last applied commit. In drift mode, `assess` makes that commit the desired state. */
export function drift(context: CommandContext): Promise<RunReport> {
  return planObserved(context);
}
