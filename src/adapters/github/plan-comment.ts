import type { Logger } from '#core/messages/logger.js';
import { describeApiError, isDenied } from './api-errors.js';
import type { GitHub } from './client.js';

interface PlanCommentOptions {
  readonly github: GitHub;
  readonly logger: Logger;
  readonly owner: string;
  readonly repo: string;
  readonly pullRequest: number;
  /** A stable key that distinguishes this job's comment from those of other inventories. */
  readonly key: string;
  readonly markdown: string;
  /** If false, no comment is created, but an earlier one is still corrected. */
  readonly isRelevant: boolean;
}

/** Creates or edits the pull request's plan comment. API errors are logged as warnings. */
export async function syncPlanComment(options: PlanCommentOptions): Promise<void> {
  const { github, logger, owner, repo, pullRequest, key, markdown, isRelevant } = options;
  const { issues } = github.rest;
  // Encoding prevents the key from closing the HTML comment.
  const marker = `<!-- fleet-role plan of ${encodeURIComponent(key)} -->`;
  const body = `${marker}\n${markdown}`;
  const thread = { owner, repo, issue_number: pullRequest };
  try {
    const comments = await github.paginate(issues.listComments, { ...thread, per_page: 100 });
    const marked = comments.filter((comment) => comment.body?.startsWith(marker));
    // Anyone can copy the marker, and a token with write access can edit anyone's comment.
    const login = marked.length === 0 ? null : await ownLogin(github);
    const own = marked.find(({ user }) => user?.login === login);
    if (own === undefined) {
      if (isRelevant) await issues.createComment({ ...thread, body });
    } else if (own.body !== body) {
      await issues.updateComment({ owner, repo, comment_id: own.id, body });
    }
  } catch (error) {
    logger.warning(
      `Cannot comment on the pull request. ${describeApiError(error, 'pull-requests: write')} The plan is in the job summary.`,
    );
  }
}

/** The account that the token writes as. REST identifies only users; GraphQL also identifies apps. */
async function ownLogin(github: GitHub): Promise<string> {
  const lookups = [
    async () => (await github.rest.users.getAuthenticated()).data.login,
    async () => (await github.graphql<{ viewer: { login: string } }>('{ viewer { login } }')).viewer.login,
  ];
  for (const lookup of lookups) {
    try {
      return await lookup();
    } catch (error) {
      if (!isDenied(error)) throw error;
    }
  }
  return 'github-actions[bot]';
}
