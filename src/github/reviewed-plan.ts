// Stores and reads what the plan of a pull request showed, for the input `require-reviewed-plan`. The plan records a
// digest of each role change in its check run. After the merge, an apply finds the pull request of a commit, and looks
// up its own changes among those digests.

import { showsRoleChange } from '../operations/step-properties.js';
import type { Plan } from '../plan/plan.js';
import type { Review } from '../state/cluster-state.js';
import { describeApiError } from './api-errors.js';
import type { GitHub } from './client.js';
import { digest } from './hashes.js';

// A plan records its role changes in the `text` of its check run, which holds no user text. Later versions read
// this record, so its format is fixed.
const RECORD = /^<!-- fleet-role plan v1 pull=(\d+) inventory=(\w+) changes=([\w,]*) -->$/;

/** The record of the role and membership changes that a pull request's plan shows. */
export function recordPlan({ inventory, clusters }: Plan, pullRequest: number): string {
  const digests = clusters.flatMap(({ cluster, base, changes, steps }) => {
    // Without a readable base, every host counts as added, and the report says that the changes are unknown.
    if (base === null && steps.length === 0) return [];
    // An observed plan also shows repairs, in which the declared role stays the same.
    const repaired = new Set(steps.filter(showsRoleChange).map(({ host }) => host));
    return changes
      .filter(({ host, role }) => role.from !== role.to || repaired.has(host))
      .map(({ host, role }) => digest(cluster.name, host, role.to ?? 'nobody'))
      .concat((cluster.lostHosts ?? []).map((host) => digest(cluster.name, host, 'lost')));
  });
  return `<!-- fleet-role plan v1 pull=${pullRequest} inventory=${digest(inventory)} changes=${[...new Set(digests)].join(',')} -->`;
}

export interface ReviewQuery {
  readonly owner: string;
  readonly repo: string;
  /** A commit of the fleet branch, followed by the later ones that the run applies. */
  readonly commits: readonly string[];
  /** The name of the fleet branch. */
  readonly branch: string;
  readonly inventory: string | null;
  /** The GitHub App that owns this run's check run. Null means GitHub Actions. */
  readonly appId: number | null;
}

export interface PullRequestReview extends Review {
  /** GitHub has answered that no pull request brought in the commit. */
  readonly isDirectPush?: boolean;
}

/**
 * Reads what the plan showed of the pull request that brought in the first commit. If that cannot be determined, no
 * change counts as reviewed.
 */
export async function findReview(github: GitHub, query: ReviewQuery): Promise<PullRequestReview> {
  const { owner, repo, commits, branch, inventory, appId } = query;
  const [commit = ''] = commits;
  const { repos, checks } = github.rest;
  const page = { owner, repo, per_page: 100 };
  // The permission that the next request needs, for the advice if GitHub denies it.
  let permission = 'pull-requests: read';
  try {
    const pulls = await github.paginate(repos.listPullRequestsAssociatedWithCommit, { ...page, commit_sha: commit });
    // The list also has each pull request that merely contains the commit.
    const merged = pulls.filter((each) => each.merged_at && each.base.ref === branch);
    permission = 'contents: read';
    const mergeCommits = await Promise.all(merged.map(({ number }) => readMergeCommit(github, query, number)));
    // A rebase puts several commits on the branch, and the last of them counts as the merge.
    const mergeCommit = commits.find((each) => mergeCommits.includes(each));
    const pull = merged.find((_, index) => mergeCommits[index] === mergeCommit);
    if (pull === undefined) {
      const reason = `${commit.slice(0, 12)} is not the merge of a pull request into ${branch}.`;
      return { ...unreviewed(reason), isDirectPush: merged.length === 0 };
    }

    permission = 'checks: write';
    const runs = await github.paginate(checks.listForRef, { ...page, ref: pull.head.sha, filter: 'all' });
    const plans: { readonly name: string; readonly changes: string }[] = [];
    for (const { app, name, output } of runs.toSorted((a, b) => b.id - a.id)) {
      const [, pullNumber, inventoryDigest, changes = ''] = RECORD.exec(output.text ?? '') ?? [];
      const isTrusted = appId === null ? app?.slug === 'github-actions' : app?.id === appId;
      const isThisPlan = Number(pullNumber) === pull.number && inventoryDigest === digest(inventory);
      if (isTrusted && isThisPlan) plans.push({ name, changes });
    }
    if (plans.length === 0) {
      return unreviewed(`Pull request ${pull.number} has no recorded plan of ${inventory} on its last commit.`);
    }
    // A pull request displays only the latest check run of each name.
    const byName = [...Map.groupBy(plans, ({ name }) => name).values()];
    const shown = new Set(byName.flatMap(([latest]) => latest?.changes.split(',') ?? []));
    return {
      includes: (cluster, host, role) => shown.has(digest(cluster, host, role)),
      reason: `The plan of pull request ${pull.number} did not show this change.`,
    };
  } catch (error) {
    return unreviewed(`The reviewed plan could not be read. ${describeApiError(error, permission)}`);
  }
}

const MERGE_COMMIT = `query ($owner: String!, $repo: String!, $number: Int!) {
  repository(owner: $owner, name: $repo) { pullRequest(number: $number) { mergeCommit { oid } } }
}`;

interface MergeCommitResponse {
  readonly repository: { readonly pullRequest: { readonly mergeCommit: { readonly oid: string } | null } };
}

/** The commit that a merge put on the base branch. Since version 2026-03-10, the REST API's pull requests omit it. */
async function readMergeCommit(github: GitHub, { owner, repo }: ReviewQuery, number: number): Promise<string | null> {
  const { repository } = await github.graphql<MergeCommitResponse>(MERGE_COMMIT, { owner, repo, number });
  return repository.pullRequest.mergeCommit?.oid ?? null;
}

/** A review that includes no change. */
export function unreviewed(reason: string): Review {
  return { includes: () => false, reason };
}
