import { fleetBranchRef } from '#adapters/git/refs.js';
import type { CommitFiles, Repository } from '#adapters/git/repository.js';
import type { BaseSpec, RunContext } from '#adapters/github/events.js';
import type { Settings } from '#core/settings/settings.js';
import { selectPullRequestCommits } from './pull-request.js';
import { readWorkTree, type WorkTree } from './work-tree.js';

/** The head and the base of a run, before their inventories are read. */
export interface Commits extends WorkTree {
  /** The head that the event names. It differs from `files` if those are the test merge of a pull request. */
  readonly requested: CommitFiles;
  readonly base: BaseCommit;
  /** The tip of the fleet branch as it is now, if that has superseded the head. A clone may have several. */
  readonly newerCommits: () => Promise<readonly string[]>;
}

interface BaseCommit {
  /** Null if there is no base, or if it cannot be found. */
  readonly commit: string | null;
  /** Why a base that should exist cannot be found. */
  readonly unreadable: string | null;
  /** Set for a pull request. Its `testMerge` is read in place of the head, unless it is null. */
  readonly pullRequest?: { readonly branch: string; readonly tip: string; readonly testMerge: string | null };
}

export async function selectCommits(
  repository: Repository,
  event: Pick<RunContext, 'head' | 'base' | 'isOnOtherBranch'>,
  settings: Settings,
): Promise<Commits> {
  const { files: requested, ignoredInventory } = await listHeadFiles(repository, event.head, settings);
  const base = await resolveBase(repository, event.base, requested.commit, settings.branch);
  const files = base.pullRequest?.testMerge ? await repository.files(base.pullRequest.testMerge) : requested;
  const isFromFleetBranch = settings.ref === null && !event.isOnOtherBranch && event.base.kind === 'record';
  const newerCommits = async (): Promise<readonly string[]> => {
    const tips = (await repository.branchTips(settings.branch)).filter((tip) => tip !== files.commit);
    // If the head was taken from the fleet branch, any other tip is newer, even after a force push has dropped the head.
    if (repository.isRemote && isFromFleetBranch) return tips;
    const ancestry = await Promise.all(tips.map((tip) => repository.isAncestor(files.commit, tip)));
    return tips.filter((_, index) => ancestry[index] === 'yes');
  };
  return { requested, files, ignoredInventory, base, newerCommits };
}

/** A null `head` selects the working tree, or the tip of the fleet branch if the repository has no working tree. */
async function listHeadFiles(repository: Repository, head: string | null, settings: Settings): Promise<WorkTree> {
  if (head === null && repository.hasWorkTree) return readWorkTree(repository, settings);
  const inputToBlame = settings.ref === null && settings.branch !== null ? 'branch' : 'ref';
  const commit = await repository.resolve(head ?? fleetBranchRef(settings.branch), inputToBlame);
  return { files: await repository.files(commit), ignoredInventory: null };
}

/**
 * Finds the commit that `head` is compared with.
 * @param fleetBranch null for the default branch.
 */
async function resolveBase(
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
