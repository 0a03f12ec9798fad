import type { Payload } from '#adapters/github/events.js';

/** An event that triggers a workflow in `octo/fleet`. */
export interface ActionEvent {
  /** GITHUB_EVENT_NAME */
  readonly name: string;
  /** The content of the file at GITHUB_EVENT_PATH. */
  readonly payload: Payload;
  /** GITHUB_SHA */
  readonly sha: string;
  /** GITHUB_REF */
  readonly ref: string;
}

const repository = { default_branch: 'main' };

/** A push to a branch or tag. `before: null` creates the ref. GitHub also runs workflows for a deleted branch. */
export function pushEvent(given: {
  readonly before: string | null;
  readonly after: string;
  readonly ref?: string;
  readonly deleted?: boolean;
}): ActionEvent {
  const { before, after: id, ref = 'refs/heads/main', deleted = false } = given;
  const payload = { before: before ?? '0'.repeat(40), deleted, head_commit: deleted ? null : { id }, repository };
  return { name: 'push', payload, sha: id, ref };
}

/** A pull request. Set `headRepository` to another repository for a fork, or to null for a deleted fork. */
export function pullRequestEvent(given: {
  readonly headSha: string;
  readonly baseSha: string;
  /** GitHub's test merge of the two. */
  readonly mergeSha?: string;
  readonly baseBranch?: string;
  readonly number?: number;
  readonly headRepository?: string | null;
  readonly action?: string;
  readonly name?: string;
}): ActionEvent {
  const { headSha, baseSha, headRepository = 'octo/fleet', action = 'opened', name = 'pull_request' } = given;
  const { number = 7, mergeSha = 'e'.repeat(40) } = given;
  const pull = {
    number,
    head: { sha: headSha, repo: headRepository === null ? null : { full_name: headRepository } },
    base: { sha: baseSha, ref: given.baseBranch ?? 'main', repo: { full_name: 'octo/fleet' } },
  };
  // GITHUB_SHA is the merge commit that GitHub creates for the run.
  return { name, payload: { action, pull_request: pull, repository }, sha: mergeSha, ref: `refs/pull/${number}/merge` };
}

export function mergeGroupEvent(headSha: string, baseSha: string): ActionEvent {
  const ref = `refs/heads/gh-readonly-queue/main/pr-7-${baseSha}`;
  return {
    name: 'merge_group',
    payload: { merge_group: { base_sha: baseSha, base_ref: 'refs/heads/main' }, repository },
    sha: headSha,
    ref,
  };
}

/** An event without a specific payload, such as a manual dispatch. */
export function plainEvent(name: string, sha: string, ref = 'refs/heads/main'): ActionEvent {
  return { name, payload: { repository }, sha, ref };
}

/** A scheduled run: always on the default branch, which its payload does not name. */
export function scheduleEvent(sha: string): ActionEvent {
  return { name: 'schedule', payload: {}, sha, ref: 'refs/heads/main' };
}

/** The environment variables that GitHub sets for this event, except the server URLs. */
export function environmentOf({ name, sha, ref }: ActionEvent): Record<string, string> {
  return {
    GITHUB_ACTIONS: 'true',
    GITHUB_EVENT_NAME: name,
    GITHUB_REF: ref,
    GITHUB_REPOSITORY: 'octo/fleet',
    GITHUB_RUN_ATTEMPT: '1',
    GITHUB_RUN_ID: '4711',
    GITHUB_SERVER_URL: 'https://github.com',
    GITHUB_SHA: sha,
    GITHUB_WORKFLOW_REF: `octo/fleet/.github/workflows/fleet-role.yml@${ref}`,
    RUNNER_NAME: 'runner-of-the-test',
  };
}
