import type { Fitness } from '../fitness/fitness.js';
import type { MovedBase } from '../fleet/diff/moved-base.js';
import type { Explanation } from '../fleet/explain.js';
import type { Plan } from '../plan/plan.js';
import type { FleetStatus } from '../status/status.js';
import type { Legend } from './legend.js';

/** The only input for the check run, job summary, terminal report and outputs. */
export interface RunReport {
  readonly plan: Plan;
  readonly dryRun: boolean;
  /** False while an apply is in progress. */
  readonly isFinished: boolean;
  /** A whole sentence that describes what the apply is waiting for. */
  readonly waitsFor: string | null;
  /** The seconds from the start of its step at which that wait ends, if the step has several waits. */
  readonly waitLimit?: number | undefined;
  /** The first failure is reported as the cause. */
  readonly failures: readonly Failure[];
  /** The run was cancelled by a signal. */
  readonly cancelled: boolean;
  /** The head is the working tree, including uncommitted edits. */
  readonly isWorkTree: boolean;
  /** The edit is not written yet. The command that writes it says how to apply it. */
  readonly isDraft?: boolean;
  /** All inventory files are identical at the base and the head. */
  readonly sameInventory: boolean;
  /** The run checks a pull request, directly or in a merge queue. */
  readonly isPullRequest?: boolean;
  /** The fleet repository's page, if it is on the workflow's GitHub server. */
  readonly repositoryUrl?: string | null;
  /** Hosts of the head's inventory that are in no cluster. */
  readonly outside: readonly string[];
  /** Set if the inventory changed on a pull request's base branch after the merge base. */
  readonly movedBase: MovedBase | null;
  /** By cluster name, for the clusters that were assessed. */
  readonly fitness: ReadonlyMap<string, readonly Fitness[]>;
  /** The result of explain mode, which is shown instead of the plan. */
  readonly explanation: Explanation | null;
  /** The result of status mode, whose plan has no clusters. */
  readonly status?: FleetStatus;
  /** Set once the confidential values have been replaced. */
  readonly legend?: Legend;
}

export interface Failure {
  /** `ACTION HOST`; null for a failure outside a step, such as bad input or an internal error. */
  readonly step: string | null;
  /** One line. */
  readonly reason: string;
  /** The fix; null if the reason includes it. */
  readonly advice: string | null;
  /** Running the command again is not the fix, or not all of it. */
  readonly isFinal?: boolean;
  /** The run had not been cancelled, so the failure has a cause of its own. */
  readonly precedesCancellation?: boolean;
}
