import { getOctokit } from '@actions/github';
import { retry } from '@octokit/plugin-retry';
import { throttling } from '@octokit/plugin-throttling';
import type { Logger } from '#core/messages/logger.js';
import { RateLimitGate } from './rate-limit.js';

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

interface ClientOptions {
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
