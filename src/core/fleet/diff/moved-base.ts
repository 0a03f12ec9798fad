// What a plan has to know about a pull request whose base branch has got new commits.

/** The plan is that of GitHub's test merge, a commit that has the pull request merged into its base branch. */
export interface TestMerge {
  readonly branch: string;
  readonly pullRequestHead: string;
  /** The files of the inventory that differ between the test merge and the pull request's head. */
  readonly files: readonly LinesAtHead[];
}

export interface LinesAtHead {
  readonly path: string;
  /** For each line of the test merge, its number in the pull request's head. Null if the head lacks that line. */
  readonly lines: readonly (number | null)[];
}

/** The base branch has changes of inventory files that the plan does not include. */
export interface MovedBase {
  readonly branch: string;
  /** Paths from the repository root, sorted; at least one. */
  readonly files: readonly string[];
}
