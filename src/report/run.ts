import type { Fitness } from '../fitness/fitness.js';
import type { MovedBase } from '../fleet/diff/moved-base.js';
import type { Explanation } from '../fleet/explain.js';
import type { Plan } from '../plan/plan.js';

/** One run as its readers see it: check run, job summary, terminal and outputs are made of this alone. */
export interface RunReport {
  readonly plan: Plan;
  readonly dryRun: boolean;
  /** False while an apply is still going on. */
  readonly isOver: boolean;
  /** What an apply waits for just now, in words: `2 jobs on mini-4, 3 min`. */
  readonly waitsFor: string | null;
  /** The first one stands for the run. */
  readonly failures: readonly Failure[];
  /** The run was cancelled (SIGINT, SIGTERM). */
  readonly cancelled: boolean;
  /** The head is what lies in the folder of whoever runs it, edits included that are not committed. */
  readonly isWorkTree: boolean;
  /** No file that the inventory is read from differs between base and head. */
  readonly sameInventory: boolean;
  /** Hosts of the head's inventory that are in no cluster. */
  readonly outside: readonly string[];
  /** A pull request whose base branch changed the inventory's files since the merge base. */
  readonly movedBase: MovedBase | null;
  /** By cluster: how fit its hosts are to be servers, where that was looked at. */
  readonly fitness: ReadonlyMap<string, readonly Fitness[]>;
  /** What mode explain was asked for; then it is shown instead of the plan. */
  readonly explanation: Explanation | null;
}

export interface Failure {
  /** `ACTION HOST`, or null when no step failed (bad input, our own error). */
  readonly step: string | null;
  /** One line. */
  readonly reason: string;
  /** What to do next; null when the reason says it. */
  readonly advice: string | null;
}
