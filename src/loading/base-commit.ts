import type { MovedBase } from '../fleet/diff/moved-base.js';
import { CommitError, type Repository } from '../git/repository.js';
import type { BaseSpec } from '../github/events.js';
import { changedFiles, type FleetAtCommit } from './fleet-reader.js';

export interface BaseCommit {
  /** Null if there is no base, or if it cannot be found. */
  readonly commit: string | null;
  /** Why a base that should exist cannot be found. */
  readonly unreadable: string | null;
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
    case 'merge-base': {
      const commit = await repository.mergeBase(base.tip, head);
      if (commit !== null) return found(commit);
      // This throws if the reason is that the remote did not supply the base branch.
      await repository.files(base.tip);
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

/** The inventory files that changed on a pull request's base branch since the merge base; null if there are none. */
export async function findBaseBranchChanges(
  repository: Repository,
  base: BaseSpec,
  atBase: FleetAtCommit,
): Promise<MovedBase | null> {
  const mergeBase = atBase.files.commit;
  if (base.kind !== 'merge-base' || base.tip === mergeBase) return null;
  try {
    const files = changedFiles(atBase.paths, atBase.files, await repository.files(base.tip));
    return files.length === 0 ? null : { branch: base.branch, mergeBase, tip: base.tip, files };
  } catch (error) {
    if (error instanceof CommitError) return null;
    throw error;
  }
}
