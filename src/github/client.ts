import { getOctokit } from '@actions/github';
import { retry } from '@octokit/plugin-retry';

/** An authenticated REST client that retries transient errors. */
export type GitHub = ReturnType<typeof getOctokit>;

const REQUEST_TIMEOUT_MS = 30_000;

/** Creates a client for `baseUrl`, or GITHUB_API_URL by default. It honours the runner's proxy settings. */
export function connectGitHub(token: string, baseUrl?: string): GitHub {
  return getOctokit(
    token,
    baseUrl === undefined ? {} : { baseUrl },
    // Registered before `retry` so that each attempt has its own timeout.
    (octokit) => {
      octokit.hook.before('request', ({ request }) => {
        Object.assign(request, { signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) });
      });
    },
    retry,
  );
}

/** Describes an API error and its fix. `permission` is the token permission that the request needs. */
export function describeApiError(error: unknown, permission: string): string {
  const { status, message } = error as { status?: number; message?: string };
  const detail = message ?? String(error);
  if (status === 403 || status === 404) {
    return `GitHub denied access (${detail}). Add "permissions: ${permission}" to the job and use github.token as the token input. Pull requests from a fork or from Dependabot get a read-only token.`;
  }
  return `${detail}.`;
}
