import { getOctokit } from '@actions/github';
import { retry } from '@octokit/plugin-retry';

/** GitHub's REST API as one token sees it. What fails for a moment is repeated; what is refused throws at once. */
export type GitHub = ReturnType<typeof getOctokit>;

/** The longest that one attempt may take, in milliseconds. */
const PATIENCE = 30_000;

/** The API that `baseUrl` or else GITHUB_API_URL names, through the proxy of the runner's environment. */
export function connectGitHub(token: string, baseUrl?: string): GitHub {
  return getOctokit(
    token,
    baseUrl === undefined ? {} : { baseUrl },
    // Before `retry`, so that it holds for each attempt.
    (octokit) => {
      octokit.hook.before('request', ({ request }) => {
        Object.assign(request, { signal: AbortSignal.timeout(PATIENCE) });
      });
    },
    retry,
  );
}

/** Why GitHub did not do what was asked, with the way out; `permission` is what a token needs for it. */
export function describeApiError(error: unknown, permission: string): string {
  const { status, message } = error as { status?: number; message?: string };
  const said = message ?? String(error);
  if (status === 403 || status === 404) {
    return `The token may not do that: give the job "permissions: ${permission}" and the input token the job's own github.token. A pull request from a fork or by Dependabot never has it. (${said})`;
  }
  return `${said}.`;
}
