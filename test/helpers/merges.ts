// The git commands with which GitHub merges the branch of a pull request into `main`.

export const MERGE_METHODS = ['merge', 'squash', 'rebase'] as const;
export type MergeMethod = (typeof MERGE_METHODS)[number];

/** Makes the test merge that a `pull_request` event passes as GITHUB_SHA, and prints it. Fails on a conflict. */
export function testMergeCommand(number: number, branch: string): string {
  return `tree=$(git merge-tree --write-tree main ${branch})
    commit=$(git commit-tree -m 'Test merge' -p main -p ${branch} "$tree")
    git update-ref refs/pull/${number}/merge "$commit"
    echo "$commit"`;
}

/** What the merge button does. Every method makes new commits, even where `main` could be fast-forwarded. */
export function mergeCommands(number: number, branch: string, method: MergeMethod): string {
  const commands = {
    merge: `git merge -q --no-ff -m 'Merge pull request #${number}' ${branch}`,
    squash: `git merge -q --squash ${branch}; git commit -q --allow-empty -m 'Squash (#${number})'`,
    rebase: `GIT_COMMITTER_NAME=GitHub git cherry-pick --keep-redundant-commits main..${branch}`,
  };
  return `git switch -q main; { ${commands[method]}; } >/dev/null 2>&1`;
}
