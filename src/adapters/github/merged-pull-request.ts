// Finds the pull request that brought a commit into the fleet branch.
//
// GitHub lists the pull requests of a commit from an index, which can be a minute behind a merge. Until then the list is
// empty, as it is for a direct push. The branch's merged pull requests do not depend on that index, and name their merge
// commits. That leaves only the earlier commits of a rebase, for which the index has to be awaited.

import { isDeepStrictEqual } from 'node:util';
import { realSleep, waitFor } from '#adapters/os/wait.js';
import type { Logger } from '#core/messages/logger.js';
import { needing } from './api-errors.js';
import type { GitHub } from './client.js';

export interface MergeQuery {
  readonly owner: string;
  readonly repo: string;
  /** A commit of the fleet branch, followed by the later ones that the run applies. */
  readonly commits: readonly string[];
  /** The name of the fleet branch. */
  readonly branch: string;
  readonly logger?: Logger;
  readonly signal?: AbortSignal;
}

interface MergedPullRequest {
  readonly number: number;
  /** The last commit of its own branch, which has its check runs. */
  readonly headRefOid: string;
  readonly mergedAt: string;
  /** A rebase puts several commits on the base branch, and this is the last of them. */
  readonly mergeCommit: { readonly oid: string } | null;
}

interface NoPullRequest {
  readonly reason: string;
  readonly isDirectPush: boolean;
}

const INDEX_PAUSE_SECONDS = 5;
const INDEX_WAIT_MINUTES = 3;

/** Throws an error whose message has the fix if a request fails. */
export async function findMergedPullRequest(
  github: GitHub,
  query: MergeQuery,
): Promise<MergedPullRequest | NoPullRequest> {
  const { commits, branch, logger, signal } = query;
  const commit = commits[0]?.slice(0, 12);
  const indexed = await listIndexed(github, query);
  const found = findFirstMerge(indexed, commits);
  if (found !== undefined) return found;

  const next = findFirstMerge(await listRecentMerges(github, query), commits);
  const distance = commits.indexOf(next?.mergeCommit?.oid ?? '');
  if (next !== undefined && distance === 0) return next;
  if (next === undefined || distance >= (await countMergedCommits(github, query, next.number))) {
    const reason = `${commit} is not the merge of a pull request into ${branch}.`;
    return { reason, isDirectPush: indexed.length === 0 };
  }

  logger?.info(`Waiting for GitHub to list the pull request of commit ${commit}.`);
  const late = await waitFor(async () => findFirstMerge(await listIndexed(github, query), commits) ?? null, {
    sleep: realSleep(signal),
    pauseSeconds: INDEX_PAUSE_SECONDS,
    attempts: 1 + (INDEX_WAIT_MINUTES * 60) / INDEX_PAUSE_SECONDS,
    ...(signal && { signal }),
  });
  const reason = `GitHub did not confirm within ${INDEX_WAIT_MINUTES} minutes that commit ${commit} is from pull request ${next.number}.`;
  return late ?? { reason, isDirectPush: false };
}

function findFirstMerge(
  pulls: readonly MergedPullRequest[],
  commits: readonly string[],
): MergedPullRequest | undefined {
  return commits.flatMap((commit) => pulls.filter(({ mergeCommit }) => mergeCommit?.oid === commit))[0];
}

/** The list also has each merged pull request that merely contains the commit. */
async function listIndexed(github: GitHub, query: MergeQuery): Promise<readonly MergedPullRequest[]> {
  const { owner, repo, commits, branch } = query;
  const request = { owner, repo, commit_sha: commits[0] ?? '', per_page: 100 };
  const pulls = await github
    .paginate(github.rest.repos.listPullRequestsAssociatedWithCommit, request)
    .catch(needing('pull-requests: read'));
  const merged = pulls.filter((each) => each.merged_at && each.base.ref === branch);
  // Since version 2026-03-10, the REST API's pull requests omit the merge commit.
  return Promise.all(merged.map(({ number }) => readPullRequest<MergedPullRequest>(github, query, number, FIELDS)));
}

const FIELDS = 'number headRefOid mergedAt mergeCommit { oid }';

const RECENT_MERGES = `query ($owner: String!, $repo: String!, $branch: String!) {
  repository(owner: $owner, name: $repo) {
    pullRequests(states: [MERGED], baseRefName: $branch, first: 100, orderBy: { field: UPDATED_AT, direction: DESC }) {
      nodes { ${FIELDS} }
    }
  }
}`;

async function listRecentMerges(
  github: GitHub,
  { owner, repo, branch }: MergeQuery,
): Promise<readonly MergedPullRequest[]> {
  const { repository } = await github
    .graphql<{ repository: { pullRequests: { nodes: MergedPullRequest[] } } }>(RECENT_MERGES, { owner, repo, branch })
    .catch(needing('contents: read'));
  return repository.pullRequests.nodes;
}

interface Authorship {
  readonly authoredDate: string;
  readonly messageHeadline: string;
}

interface Commits {
  readonly mergeCommit: Authorship;
  readonly commits: { readonly totalCount: number; readonly nodes: readonly { readonly commit: Authorship }[] };
}

const COMMIT_FIELDS = `mergeCommit { authoredDate messageHeadline }
  commits(last: 100) { totalCount nodes { commit { authoredDate messageHeadline } } }`;

/**
 * How many first parents a merge has added at most. GitHub does not report the method, but only a rebase ends with a copy
 * of one of the pull request's commits. It may have dropped others, such as empty ones.
 */
async function countMergedCommits(github: GitHub, query: MergeQuery, number: number): Promise<number> {
  const { mergeCommit, commits } = await readPullRequest<Commits>(github, query, number, COMMIT_FIELDS);
  return commits.nodes.some(({ commit }) => isDeepStrictEqual(commit, mergeCommit)) ? commits.totalCount : 1;
}

async function readPullRequest<T>(
  github: GitHub,
  { owner, repo }: MergeQuery,
  number: number,
  fields: string,
): Promise<T> {
  const query = `query ($owner: String!, $repo: String!, $number: Int!) {
    repository(owner: $owner, name: $repo) { pullRequest(number: $number) { ${fields} } }
  }`;
  const { repository } = await github
    .graphql<{ repository: { pullRequest: T } }>(query, { owner, repo, number })
    .catch(needing('contents: read'));
  return repository.pullRequest;
}
