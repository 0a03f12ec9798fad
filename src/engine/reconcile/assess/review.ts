// Decides which of an apply's role changes count as reviewed, for the input `require-reviewed-plan`. An apply carries out
// everything since the last applied commit, so each change is traced to its origin, the commit that declared it. The
// pull request that brought in that commit must have shown the change.
//
// For example, the merge of pull request 7 promotes n4, and its apply is refused because n4 is asleep. The merge of pull
// request 8 changes no role, but its apply promotes n4. That is reviewed, because the plan of 7 showed it. The
// check of 8 must also have announced that retry, which it has not if it ran before 7 was merged.

import { inferOutcome, type ListEarlierRuns } from '#adapters/github/earlier-runs.js';
import type { PullRequestReview } from '#adapters/github/reviewed-plan.js';
import { countInLostHosts } from '#core/fleet/diff/lost-hosts.js';
import type { Cluster, Host, Role } from '#core/fleet/fleet.js';
import { PREFIX } from '#core/fleet/variables.js';
import { UserError } from '#core/messages/errors.js';
import type { PlanInput } from '#core/plan/inputs/plan-inputs.js';
import type { Review } from '#core/state/cluster-state.js';
import type { LastAppliedRecord } from '#core/state/observed/last-applied-record.js';
import { compareWithHead, findOrigin, type History, type MatchesHead } from './origin.js';

/** Finds the pull request that brought in the first of these commits. The others follow it, up to the head. */
export type FindPullRequest = (commits: readonly string[], inventory: string | null) => Promise<PullRequestReview>;

export interface ReviewRequirement {
  /** `require-reviewed-plan: merges`: a direct push and a manual run need no review. */
  readonly isOnlyForMerges: boolean;
  readonly findPullRequest: FindPullRequest;
  /** Absent in a manual run, which the operator starts in order to retry. */
  readonly listEarlierRuns?: ListEarlierRuns | undefined;
}

interface OriginReview extends PullRequestReview {
  /** The origin, followed by the later commits. */
  readonly commits: readonly string[];
}

interface Search extends History, Pick<ReviewRequirement, 'findPullRequest'> {
  /** The commits that the hosts may still be at, newest first. */
  readonly earlier: readonly string[];
}

/** Reads one thing that a cluster declares about a host. */
type Declaration = (cluster: Cluster, host: string) => unknown;

const MAX_COMMITS = 1000;

const hostIn = (cluster: Cluster, name: string): Host | undefined => cluster.hosts.find((host) => host.name === name);
const declaredRole = (cluster: Cluster, host: string): Role | 'nobody' => hostIn(cluster, host)?.role ?? 'nobody';
const declaredAddress: Declaration = (cluster, host) => hostIn(cluster, host)?.connection.host;

/**
 * The edit since the last applied commit renames a removed variable. That can change roles, which no offline plan could
 * show. So a push changes none, even if the workflow requires no review.
 */
export function reviewNoChange(removedName: string, requirement: ReviewRequirement | undefined): Review {
  return {
    includes: () => false,
    reason: `No plan could show that, because the last applied commit has ${removedName}. To keep a host's role, set its ${PREFIX}node_role.`,
    exemptsManualRuns: requirement?.isOnlyForMerges ?? true,
  };
}

export async function findReviewedChanges(
  input: PlanInput,
  record: LastAppliedRecord | null,
  { isOnlyForMerges, findPullRequest, listEarlierRuns }: ReviewRequirement,
  { fleets, repository }: History,
): Promise<Review> {
  const { cluster, hosts } = input.desired;
  const { commit: head, inventory } = fleets.head;
  const deferred = record?.pending?.deferred ?? [];
  const search = { fleets, repository, findPullRequest, earlier: listPossibleBases(input, record, head) };
  const ofHead = await findPullRequest([head], inventory);
  const accepted = new Set<string>();
  const reasons = new Set<string>();

  // If merges follow each other closely, the last job applies them all. That is no retry, so a job that was superseded or
  // still running at the time of this merge does not count.
  const hadFailed = async ({ commits, isDirectPush = false }: OriginReview): Promise<boolean> => {
    const earlier = commits.filter((each) => each !== head);
    if (listEarlierRuns === undefined || ofHead.mergedAt === undefined || earlier.length === 0) return false;
    const mergedAt = Date.parse(ofHead.mergedAt);
    let hasRuns = false;
    for (const commit of earlier) {
      const runs = await listEarlierRuns(commit);
      if (runs === null) return true;
      const outcome = inferOutcome(runs.filter(({ conclusion, time }) => conclusion !== null && time < mergedAt));
      if (outcome !== 'none') return outcome !== 'applied';
      hasRuns ||= inferOutcome(runs) !== 'none';
    }
    // The check run of a failed apply may have expired. That of a pull request's plan would have expired before it.
    return isDirectPush && !hasRuns;
  };

  const check = async (host: string, change: Role | 'nobody' | 'lost', declarations: readonly Declaration[]) => {
    const comparisons = declarations.map((read) => compareWithHead(cluster, (each) => read(each, host), fleets));
    const ofOrigin = await findReviewOfEdit(comparisons, search);
    // Without an origin, the apply repairs a host whose declaration has not changed. The head is then its only cause.
    const review = ofOrigin ?? ofHead;
    const isShown = [review, ofHead].some((each) => each.includes(cluster.name, host, change));
    // An earlier apply has demoted or added this host, and could not reach it.
    const wasDeferred = ofOrigin === null && change === 'agent' && deferred.includes(host);
    const isReviewed = isShown || wasDeferred || (isOnlyForMerges && review.isDirectPush);
    const isExpected = ofHead.includes(cluster.name, host, change) || ofHead.announces?.(cluster.name, host, change);
    if (!isReviewed) {
      if (ofOrigin !== null) reasons.add(ofOrigin.reason);
    } else if (ofOrigin !== null && !isExpected && (await hadFailed(ofOrigin))) {
      reasons.add(
        `${ofHead.reason} The change is from commit ${ofOrigin.commits[0]?.slice(0, 12)}, whose apply has not succeeded.`,
      );
    } else accepted.add(`${change} ${host}`);
  };

  try {
    for (const { host } of hosts) {
      // A host that keeps its role and gets another address may be a new machine, which has to join.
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
 * The hosts among `demoted` whose archive the run may delete, whether or not the workflow requires a review. A check
 * predicts the deletion from a state record, which may be outdated, and the owner relies on what it has said.
 */
export async function findAnnouncedDeletions(
  input: PlanInput,
  record: LastAppliedRecord | null,
  demoted: readonly string[],
  history: Omit<Search, 'earlier'>,
): Promise<readonly string[]> {
  const { cluster } = input.desired;
  const { commit: head, inventory } = history.fleets.head;
  const search = { ...history, earlier: listPossibleBases(input, record, head) };
  const announced: string[] = [];
  try {
    for (const host of demoted) {
      const matchesHead = compareWithHead(cluster, (each) => declaredRole(each, host), history.fleets);
      let ofOrigin = await findReviewOfEdit([matchesHead], search);
      // A lost server is demoted at its return, when the edit has long been applied.
      if (record?.pending?.deferred.includes(host))
        ofOrigin ??= await findReviewOfOrigin(head, MAX_COMMITS, matchesHead, search);
      const reviews = [await history.findPullRequest([head], inventory), ...(ofOrigin ? [ofOrigin] : [])];
      const hasNoCheck = reviews.every(({ isDirectPush }) => isDirectPush);
      if (hasNoCheck || reviews.some((each) => each.includes(cluster.name, host, 'purge'))) announced.push(host);
    }
  } catch (error) {
    // The history could not be fetched. The demotion goes on, and keeps the archive.
    if (!(error instanceof UserError)) throw error;
  }
  return announced;
}

function listPossibleBases(
  { baseCommit }: PlanInput,
  record: LastAppliedRecord | null,
  head: string,
): readonly string[] {
  const { removed = [], commits: unfinished = [] } = record?.pending ?? {};
  const recorded = [...unfinished.toReversed(), baseCommit ?? head, ...removed.map(({ commit }) => commit)];
  return recorded.filter((commit) => commit !== head);
}

/** Traces the first of the declarations that an earlier commit does not share with the head. Null if there is none. */
async function findReviewOfEdit(comparisons: readonly MatchesHead[], search: Search): Promise<OriginReview | null> {
  for (const matchesHead of comparisons) {
    for (const since of search.earlier) {
      if (await matchesHead(since)) continue;
      const review = await findReviewOfOrigin(search.fleets.head.commit, since, matchesHead, search);
      if (review !== null) return review;
    }
  }
  return null;
}

async function findReviewOfOrigin(
  tip: string,
  since: string | number,
  matchesHead: MatchesHead,
  search: Search,
): Promise<OriginReview | null> {
  const commits = await findOrigin(tip, since, matchesHead, search);
  const [origin] = commits;
  if (origin === undefined) return null;
  // A plan is recorded under the path that the inventory had then.
  const inventory = (await search.fleets.at(origin)).fleet?.inventory ?? null;
  const review = { ...(await search.findPullRequest(commits, inventory)), commits };
  if (!review.isDirectPush) return review;
  // After `git pull` and a push, the former commits of the fleet branch are behind the second parent of a merge.
  const [, merged] = await search.repository.parents(origin);
  if (merged === undefined || !(await matchesHead(merged))) return review;
  return (await findReviewOfOrigin(merged, since, matchesHead, search)) ?? review;
}
