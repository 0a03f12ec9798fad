import { getOctokit } from '@actions/github';
import { retry } from '@octokit/plugin-retry';
import { throttling } from '@octokit/plugin-throttling';
import type { Logger } from '../messages/logger.js';
import { option } from '../messages/option-names.js';
import { type ApiError, isRateLimit, RateLimitGate } from './rate-limit.js';

/** An authenticated REST and GraphQL client that retries transient errors and respects rate limits. */
export type GitHub = ReturnType<typeof getOctokit>;

const REQUEST_TIMEOUT_MS = 30_000;
/** The retry plugin's defaults, and 429, which must wait for the rate limit. */
const NOT_TRANSIENT = [400, 401, 403, 404, 410, 422, 429, 451];
/** The status with which the REST API reports each type of GraphQL error. */
const GRAPHQL_STATUS: ReadonlyMap<string | undefined, number> = new Map([
  ['FORBIDDEN', 403],
  ['INSUFFICIENT_SCOPES', 403],
  ['NOT_FOUND', 404],
  ['RATE_LIMIT', 429],
  ['RATE_LIMITED', 429],
]);

export interface ClientOptions {
  readonly baseUrl?: string;
  readonly logger?: Logger;
  /** Ends a wait for a rate limit. Requests are still sent afterwards, so that a cancelled run can report. */
  readonly signal?: AbortSignal;
  /** False disables the throttling plugin, which spaces writes a second apart. */
  readonly throttle?: boolean;
}

/** Creates a client for `baseUrl`, or GITHUB_API_URL by default. It honours the runner's proxy settings. */
export function connectGitHub(token: string, { baseUrl, logger, signal, throttle = true }: ClientOptions = {}): GitHub {
  const gate = new RateLimitGate(logger, signal);
  const onLimit = (seconds: number): void => gate.closeFor(seconds);
  return getOctokit(
    token,
    {
      ...(baseUrl !== undefined && { baseUrl }),
      throttle: throttle ? { onRateLimit: onLimit, onSecondaryRateLimit: onLimit } : { enabled: false },
      retry: { doNotRetry: NOT_TRANSIENT },
    },
    // Each plugin wraps those before it, so every attempt has its own timeout, which excludes the waits.
    (octokit) => {
      octokit.hook.before('request', ({ request }) => {
        Object.assign(request, { signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) });
      });
      octokit.hook.after('request', throwGraphqlError);
    },
    throttling,
    (octokit) => octokit.hook.wrap('request', (request, options) => gate.send(() => request(options))),
    retry,
  );
}

interface ApiResponse {
  readonly data?: { readonly errors?: readonly { readonly type?: string; readonly message: string }[] };
}

/**
 * GraphQL reports a missing permission or a rate limit in the body of a response with status 200. Throwing it as the
 * equivalent REST error gives it the same waits and the same advice.
 */
function throwGraphqlError(response: ApiResponse, request: object): void {
  for (const { type, message } of response.data?.errors ?? []) {
    const status = GRAPHQL_STATUS.get(type);
    if (status !== undefined) throw Object.assign(new Error(message), { status, request, response });
  }
}

/** Whether the token may not make the request, so that sending it again is pointless. */
export function isDenied(error: unknown): boolean {
  return [401, 403, 404].includes((error as ApiError).status ?? 0) && !isRateLimit(error as ApiError);
}

/** Describes an API error and its fix. `permission` is the token permission that the request needs. */
export function describeApiError(error: unknown, permission: string): string {
  const detail = (error as ApiError).message ?? String(error);
  if (isRateLimit(error as ApiError)) return `GitHub's rate limit was exceeded (${detail}). Retry later.`;
  if (isDenied(error)) {
    return `GitHub denied access (${detail}). Add "permissions: ${permission}" to the job and use github.token as the ${option('token')}. Pull requests from a fork get a read-only token.`;
  }
  return `${detail}.`;
}
