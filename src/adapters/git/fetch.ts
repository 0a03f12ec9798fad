import { setTimeout } from 'node:timers/promises';
import { messageOf, UserError } from '#core/messages/errors.js';
import type { Logger } from '#core/messages/logger.js';
import { GitError } from './git.js';
import type { Location } from './location.js';

/** A fetch failed without showing whether the commit exists. No plan can be based on that, so the run fails. */
export class FetchError extends UserError {}

export interface RetryOptions {
  readonly logger: Logger;
  /** Stops a fetch in progress. */
  readonly signal?: AbortSignal;
  /** Milliseconds to wait before each retry of a fetch. */
  readonly retryDelays?: readonly number[];
}

const RETRY_DELAYS = [500, 3_000, 10_000];

const MISSING_REF = /not our ref|couldn't find remote ref|no such remote ref|unadvertised object|invalid refspec/;

/** GitHub hides a repository from a token without access, but also, for some seconds, from a token that is new. */
const NOT_FOUND = /repository '.*' not found|(?:returned error:|HTTP) 404/;

/** Errors that point to a wrong name or to missing access. HTTP 408 and 429 do not. */
const NO_ACCESS = [
  /could not read (?:Username|Password)|Authentication failed|Permission denied|Host key verification failed/,
  /repository (?:'.*' )?not found|does not appear to be a git repository|transport '.*' not allowed/i,
  /(?:returned error:|HTTP) (?!408|429)[34]\d\d/,
];

/**
 * Runs `fetch`, and retries it after network and server errors, and after HTTP 404.
 * @throws GitError if the remote does not have the ref, and FetchError for any other failure.
 */
export async function retryFetch<T>(
  fetch: () => Promise<T>,
  { name, advice }: Location,
  { logger, signal, retryDelays = RETRY_DELAYS }: RetryOptions,
): Promise<T> {
  for (let attempt = 1; !signal?.aborted; attempt++) {
    try {
      return await fetch();
    } catch (error) {
      if (signal?.aborted) break;
      const problem = `Cannot fetch from ${name}: ${messageOf(error)}.`;
      if (!(error instanceof GitError)) throw new FetchError(problem);
      if (MISSING_REF.test(error.stderr)) throw error;
      const delay = retryDelays[attempt - 1];
      const mayPass = delay !== undefined && NOT_FOUND.test(error.stderr);
      if (!mayPass && NO_ACCESS.some((pattern) => pattern.test(error.stderr)))
        throw new FetchError(`${problem} ${advice}.`);
      if (delay === undefined) {
        throw new FetchError(
          `${problem} All ${attempt} attempts failed. Check the server and the network, then retry.`,
        );
      }
      logger.notice(`${problem} Retrying in ${delay / 1000} s.`);
      await setTimeout(delay, undefined, { signal }).catch(() => {});
    }
  }
  throw new FetchError(`The run was cancelled while fetching from ${name}.`);
}

/** For a `catch` that handles a missing commit, and must not mistake a failed fetch for one. */
export function rethrowFetchError(error: unknown): void {
  if (error instanceof FetchError) throw error;
}
