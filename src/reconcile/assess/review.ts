// Decides which of an apply's role changes count as reviewed, for the input `require-reviewed-plan`. An apply carries out
// everything since the last applied commit, so each change is traced to its origin: the commit of the fleet branch that
// declared it. The pull request that brought in that commit must have shown the change.
//
// For example, the merge of pull request 7 promotes n4, and its apply is refused because n4 is asleep. The merge of pull
// request 8 changes no role, but its apply promotes n4. That is reviewed, because the plan of 7 showed it.

import { countInLostHosts } from '../../fleet/diff/lost-hosts.js';
import type { Cluster, Role } from '../../fleet/fleet.js';
import type { Repository } from '../../git/repository.js';
import type { PullRequestReview } from '../../github/reviewed-plan.js';
import type { Fleets } from '../../loading/read-fleets.js';
import { UserError } from '../../messages/errors.js';
import { findClusterAtBase, type PlanInput } from '../../plan/inputs/plan-inputs.js';
import type { Review } from '../../state/cluster-state.js';
import type { LastAppliedRecord } from '../../state/observed/last-applied-record.js';

export interface ReviewRequirement {
  /** `require-reviewed-plan: merges`: whoever pushes directly or starts a manual run has chosen the change. */
  readonly isOnlyForMerges: boolean;
  /** Finds the pull request that brought in the first of these commits. The others follow it, up to the head. */
  readonly findPullRequest: (commits: readonly string[]) => Promise<PullRequestReview>;
}

export interface History {
  readonly fleets: Fleets;
  readonly repository: Pick<Repository, 'firstParents'>;
}

type ReviewedChange = Role | 'nobody' | 'lost';
/** Reads one thing that a cluster declares about a host. */
type Declaration = (cluster: Cluster, host: string) => unknown;

const hostIn = (cluster: Cluster, name: string) => cluster.hosts.find((host) => host.name === name);
const declaredRole = (cluster: Cluster, host: string): Role | 'nobody' => hostIn(cluster, host)?.role ?? 'nobody';
const declaredAddress: Declaration = (cluster, host) => hostIn(cluster, host)?.connection.host;

export async function findReviewedChanges(
  input: PlanInput,
  record: LastAppliedRecord | null,
  { isOnlyForMerges, findPullRequest }: ReviewRequirement,
  history: History,
): Promise<Review> {
  const { cluster, hosts } = input.desired;
  const head = history.fleets.head.commit;
  const { removed = [], commits: unfinished = [], deferred = [] } = record?.pending ?? {};
  const earlier = [...unfinished.toReversed(), input.baseCommit ?? head, ...removed.map(({ commit }) => commit)];
  const ofHead = await findPullRequest([head]);
  const accepted = new Set<string>();
  const reasons = new Set<string>();

  const check = async (host: string, change: ReviewedChange, declarations: readonly Declaration[]): Promise<void> => {
    const origin = await findOrigin(cluster, host, declarations, earlier, history);
    // Without an origin, the apply repairs a host whose declaration has not changed. The head is then its only cause.
    const review = origin === null ? ofHead : await findPullRequest(origin);
    const isShown = [review, ofHead].some((each) => each.includes(cluster.name, host, change));
    // An earlier apply has demoted or added this host, and could not reach it.
    const wasDeferred = origin === null && change === 'agent' && deferred.includes(host);
    if (isShown || wasDeferred || (isOnlyForMerges && review.isDirectPush)) accepted.add(`${change} ${host}`);
    else if (origin !== null) reasons.add(review.reason);
  };

  try {
    for (const { host } of hosts) {
      // A host that keeps its role and gets another address is a new machine, which has to join.
      await check(host.name, declaredRole(cluster, host.name), [declaredRole, declaredAddress]);
      if (countInLostHosts(cluster, host.name) > 0) await check(host.name, 'lost', [countInLostHosts]);
    }
  } catch (error) {
    // The run may have drained a node by now, which a refusal returns to service and an exception would not.
    if (!(error instanceof UserError)) throw error;
    reasons.add(error.message);
  }
  return {
    includes: (_cluster, host, change) => accepted.has(`${change} ${host}`),
    reason: [...reasons].join(' ') || ofHead.reason,
    exemptsManualRuns: isOnlyForMerges,
  };
}

/**
 * The origin and the commits after it, for the first of the declarations that differs between the head and one of the
 * `earlier` commits. Null if none does.
 */
async function findOrigin(
  cluster: Cluster,
  host: string,
  declarations: readonly Declaration[],
  earlier: readonly string[],
  { fleets, repository }: History,
): Promise<readonly string[] | null> {
  for (const read of declarations) {
    const isAsAtHead = async (commit: string): Promise<boolean> => {
      const before = findClusterAtBase((await fleets.at(commit)).fleet, cluster, fleets.head);
      return before?.readable === true && read(before, host) === read(cluster, host);
    };
    for (const since of earlier) {
      if (since === fleets.head.commit || (await isAsAtHead(since))) continue;
      const commits = await repository.firstParents(fleets.head.commit, since);
      if (commits.length > 0) return commits.slice(0, await countLeading(commits, isAsAtHead)).toReversed();
    }
  }
  return null;
}

/**
 * Counts the commits at the start of the list that pass the test, which the first is known to do. Each test fetches a
 * commit, and a repository may have hundreds between two applies. So the stride doubles, and the last one is bisected.
 */
async function countLeading(commits: readonly string[], test: (commit: string) => Promise<boolean>): Promise<number> {
  let [passing, failing] = [0, commits.length];
  for (let stride = 1; failing - passing > 1; stride *= 2) {
    const index = Math.min(passing + stride, Math.floor((passing + failing) / 2));
    if (await test(commits[index] ?? '')) passing = index;
    else failing = index;
  }
  return failing;
}
