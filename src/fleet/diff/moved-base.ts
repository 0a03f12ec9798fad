/** A pull request's base branch has new commits that change inventory files. */
export interface MovedBase {
  readonly branch: string;
  /** The commit that the plan compares with. */
  readonly mergeBase: string;
  /** The branch's commit when the event happened. */
  readonly tip: string;
  /** Paths from the repository root, sorted; at least one. */
  readonly files: readonly string[];
}
