const BRANCH_PREFIX = 'refs/heads/';

/** The full ref of a branch, which rules out a tag of the same name. `branch` may be a full ref already. */
export function branchRef(branch: string): string {
  return BRANCH_PREFIX + branchName(branch);
}

/** `main` for both `main` and `refs/heads/main`. */
export function branchName(branch: string): string {
  return branch.startsWith(BRANCH_PREFIX) ? branch.slice(BRANCH_PREFIX.length) : branch;
}

/** The ref of the fleet branch. If no branch is configured, it is HEAD, which on a remote is the default branch. */
export function fleetBranchRef(branch: string | null): string {
  return branch === null ? 'HEAD' : branchRef(branch);
}
