/** The base branch of a pull request has gone on, and changed files that the inventory is read from. */
export interface MovedBase {
  readonly branch: string;
  /** The commit that the plan compares with. */
  readonly mergeBase: string;
  /** The branch's commit when the event happened. */
  readonly tip: string;
  /** Paths from the repository root, sorted; at least one. */
  readonly files: readonly string[];
}
