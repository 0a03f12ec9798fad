// Finds the *origin* of a declaration: the commit with which the fleet branch came to declare something about a host as
// the head does. Each commit that is read costs a fetch, and a repository may have hundreds between two applies.

import type { Repository } from '#adapters/git/repository.js';
import type { Cluster } from '#core/fleet/fleet.js';
import { findClusterAtBase } from '#core/plan/inputs/plan-inputs.js';
import type { Fleets } from '#engine/revisions/read-fleets.js';

export interface History {
  readonly fleets: Fleets;
  readonly repository: Pick<Repository, 'firstParents' | 'parents'>;
}

/** Whether a commit declares the same as the head. Null if the cluster cannot be read there. */
export type MatchesHead = (commit: string) => Promise<boolean | null>;

export function compareWithHead(cluster: Cluster, read: (cluster: Cluster) => unknown, fleets: Fleets): MatchesHead {
  return async (commit) => {
    const { fleet } = await fleets.at(commit);
    const before = findClusterAtBase(fleet, cluster, fleets.head);
    if (fleet === null || before?.readable === false) return null;
    return before !== null && read(before) === read(cluster);
  };
}

/**
 * The origin among the first parents of `tip`, followed by the later commits up to `tip`. Empty without a history.
 * @param since an earlier commit that does not match the head, or else how many commits to search.
 */
export async function findOrigin(
  tip: string,
  since: string | number,
  matchesHead: MatchesHead,
  { repository }: History,
): Promise<readonly string[]> {
  const commits = await repository.firstParents(tip, since);
  // A typo and its correction declare nothing, so an unreadable commit counts as the last readable one before it.
  const matches = async (index: number): Promise<boolean> => {
    const commit = commits[index];
    return commit !== undefined && ((await matchesHead(commit)) ?? matches(index + 1));
  };
  // The origin is usually among the newest commits, so the stride doubles until it passes it. The rest is bisected.
  let [matching, differing] = [0, commits.length];
  for (let stride = 1; differing - matching > 1; stride *= 2) {
    const index = Math.min(matching + stride, Math.floor((matching + differing) / 2));
    if (await matches(index)) matching = index;
    else differing = index;
  }
  return commits.slice(0, differing).toReversed();
}
