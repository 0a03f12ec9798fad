import type { Repository } from '../git/repository.js';
import type { BaseSpec } from '../github/events.js';
import { selectPullRequestCommits } from './pull-request.js';

export interface BaseCommit {
  /** Null if there is no base, or if it cannot be found. */
  readonly commit: string | null;
  /** Why a base that should exist cannot be found. */
  readonly unreadable: string | null;
  /** Set for a pull request. Its `testMerge` is read in place of the head, unless it is null. */
  readonly pullRequest?: { readonly branch: string; readonly tip: string; readonly testMerge: string | null };
}

/**
 * Finds the commit that `head` is compared with.
 * @param fleetBranch null for the default branch.
 */
export async function resolveBase(
  repository: Repository,
  base: BaseSpec,
  head: string,
  fleetBranch: string | null,
): Promise<BaseCommit> {
  const found = (commit: string | null): BaseCommit => ({ commit, unreadable: null });
  switch (base.kind) {
    case 'ref':
      return found(await repository.resolve(base.ref, 'base-ref'));
    case 'fork': {
      const tip =
        fleetBranch === null ? await repository.defaultBranch() : await repository.resolve(fleetBranch, 'branch');
      if (tip === null) return found(head);
      return found((await repository.mergeBase(tip, head)) ?? head);
    }
    case 'pull-request': {
      const { tip, ...selected } = await selectPullRequestCommits(repository, base, head);
      const pullRequest = { branch: base.branch, tip, testMerge: selected.head === head ? null : selected.head };
      if (selected.base !== null) return { ...found(selected.base), pullRequest };
      // This throws if the reason is that the remote did not supply the base branch.
      await repository.files(tip);
      const why = `The merge base of the pull request with ${base.branch} cannot be found.`;
      return { commit: null, unreadable: why };
    }
    case 'record': {
      // Until the cluster's record of its last applied commit is read, the commit before the push serves as the base,
      // provided that it is an ancestor.
      const { before } = base;
      const isAncestor = before !== null && (await repository.isAncestor(before, head)) === 'yes';
      return found(isAncestor ? before : null);
    }
  }
}
