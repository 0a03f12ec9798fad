import type { Fitness } from '#core/etcd-fitness/fitness.js';
import type { MovedBase, TestMerge } from '#core/fleet/diff/moved-base.js';
import type { Explanation } from '#core/fleet/explain.js';
import type { Diagnostic } from '#core/messages/diagnostic.js';
import type { ClusterPlan, Plan } from '#core/plan/plan.js';
import type { FailedCheck } from '#core/state/observed/forecast.js';
import type { FleetStatus } from '#core/status/status-json.js';
import type { Legend } from './formats/legend.js';

/** The only input for the check run, job summary, terminal report and outputs. */
export interface RunReport {
  readonly plan: Plan;
  readonly dryRun: boolean;
  /** False while an apply is in progress. */
  readonly isFinished: boolean;
  /** A whole sentence that describes what the apply is waiting for. */
  readonly waitsFor: string | null;
  /** The first failure is reported as the cause. */
  readonly failures: readonly Failure[];
  /** The run was cancelled by a signal. */
  readonly cancelled: boolean;
  /** What the operator runs to continue an interrupted run, such as `"fleet-role apply"`. */
  readonly repeat?: string;
  /** The head is the working tree, including uncommitted edits. */
  readonly isWorkTree: boolean;
  /** Set by `move` and `demo` for an edit that is not in the user's repository. They give the next step themselves. */
  readonly isDraft?: boolean;
  /** All inventory files are identical at the base and the head. */
  readonly sameInventory: boolean;
  /** The run checks a pull request, directly or in a merge queue. */
  readonly isPullRequest?: boolean;
  /** The fleet repository's page, if it is on the workflow's GitHub server. Markdown links locations to it. */
  readonly repositoryUrl?: string | null;
  /** Hosts of the head's inventory that are in no cluster. */
  readonly outside: readonly string[];
  /** Set if the plan's head is the test merge of a pull request. */
  readonly testMerge?: TestMerge | null;
  /** Set if the inventory has changed on a pull request's base branch after the plan's base. */
  readonly movedBase: MovedBase | null;
  /** What the merge of a planned edit starts. Only a pull request has a `branch`, which is its base branch. */
  readonly merge?: { readonly effect: MergeEffect | null; readonly branch?: string } | undefined;
  /** The base of the edit, if an offline plan starts from an earlier commit because this one has not been applied. */
  readonly skippedBase?: string | null;
  /** An unapplied change that this pull request's merge would retry or revert; `unknown` if GitHub did not answer. */
  readonly unapplied?: UnappliedChange | 'unknown' | null | undefined;
  /** By cluster name, for the clusters that were assessed. */
  readonly fitness: ReadonlyMap<string, readonly Fitness[]>;
  /** The result of explain mode, which is shown instead of the plan. */
  readonly explanation: Explanation | null;
  /** The result of status mode, whose plan has no clusters. */
  readonly status?: FleetStatus;
  /** In status mode, by cluster name: the nodes that an apply may restart. */
  readonly mayRestart?: ReadonlyMap<string, readonly string[]>;
  /** In status mode: the forecasts of all clusters. */
  readonly failedChecks?: readonly FailedCheck[];
  /** Explains the placeholders of confidential values. It is set once those values have been replaced. */
  readonly legend?: Legend;
}

/** With `none`, the merge goes into the fleet branch, but starts no apply. */
export type MergeEffect = 'applies' | 'none' | 'other-branch';

export interface UnappliedChange {
  /** The commit that declared it. If there are several changes, this is the origin of the newest. */
  readonly origin: string;
  /** An apply on GitHub has begun since that commit. */
  readonly wasTried: boolean;
  /** Such an apply lacked a reviewed plan, and so will that of this merge. */
  readonly awaitsReview: boolean;
  /** If it is not, the change cannot be applied without this edit. */
  readonly isBaseValid: boolean;
  /** The clusters in which the merge retries it, each planned from the last applied commit. Empty for a revert. */
  readonly retried: readonly ClusterPlan[];
  /** The plans of the pull request's own edit. */
  readonly own: readonly ClusterPlan[];
  /** The plans from later commits, which the hosts may have reached, if they do something that the report's does not. */
  readonly alternatives: readonly ClusterPlan[];
}

/** A failed step or run. Its `cause` is one line. */
export interface Failure extends Pick<Diagnostic, 'cause' | 'fix'> {
  /** `ACTION HOST`; null for a failure outside a step, such as bad input or an internal error. */
  readonly step: string | null;
  /** The name of the cluster, if the command can cover several. */
  readonly cluster?: string;
  /** The host of the failed step. */
  readonly host?: string;
  /** Why the step failed. Unlike `cause`, it does not name the step. */
  readonly reason?: string;
  /** The operator's other choice besides `fix`. */
  readonly alternative?: string | undefined;
  /** Running the command again is not the fix, or not all of it, so a terminal prints `fix` in its place. */
  readonly isFinal?: boolean;
  /** The run has stopped before a step that the operator has yet to confirm, so there is nothing to fix. */
  readonly isUnconfirmed?: boolean;
  /** The step failed before any cancellation, and thus for a cause of its own. A cancelled run reports only these. */
  readonly precedesCancellation?: boolean;
}
