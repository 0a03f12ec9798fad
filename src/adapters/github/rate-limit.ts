import { setTimeout } from 'node:timers/promises';
import type { Logger } from '#core/messages/logger.js';

/** The hourly quota can take much longer to reset, and a report must not delay an apply for that long. */
const MAX_WAIT_SECONDS = 120;
const MAX_RETRIES = 2;
/** GitHub's advice for a rate limit that names no delay. */
const DEFAULT_WAIT_SECONDS = 60;

export interface ApiError {
  readonly status?: number;
  readonly message?: string;
  readonly response?: { readonly headers: Readonly<Record<string, string | undefined>> };
}

/** GitHub uses status 403 both for rate limits and for missing permissions. */
export function isRateLimit({ status, message = '', response }: ApiError): boolean {
  if (status !== 403) return status === 429;
  return /rate limit/i.test(message) || response?.headers['retry-after'] !== undefined;
}

/**
 * Holds back all of a client's requests while a rate limit lasts. The throttling plugin's own retries delay only the
 * rejected request, cannot be cancelled, and ignore `Retry-After` unless the message names a secondary limit.
 */
export class RateLimitGate {
  readonly #logger: Logger | undefined;
  readonly #signal: AbortSignal | undefined;
  /** The time, as from `Date.now`, before which no request is sent. */
  #opensAt = 0;
  #lastError: unknown;

  constructor(logger?: Logger, signal?: AbortSignal) {
    this.#logger = logger;
    this.#signal = signal;
  }

  closeFor(seconds: number): void {
    this.#opensAt = Math.max(this.#opensAt, Date.now() + seconds * 1000);
  }

  /** Sends a request once the limit has passed. Throws the limit's error if the wait is too long or is cancelled. */
  async send<T>(request: () => T | Promise<T>): Promise<T> {
    for (let retries = 0; ; retries++) {
      await this.#wait();
      const opensAt = this.#opensAt;
      try {
        return await request();
      } catch (error) {
        this.#lastError = error;
        const isLimited = isRateLimit(error as ApiError);
        const retryAfter = Number((error as ApiError).response?.headers['retry-after']);
        if (retryAfter >= 0) this.closeFor(retryAfter);
        // The throttling plugin may have closed the gate already, with a delay from GitHub's other headers.
        else if (isLimited && this.#opensAt === opensAt) this.closeFor(DEFAULT_WAIT_SECONDS);
        if (!isLimited || retries === MAX_RETRIES) throw error;
      }
    }
  }

  async #wait(): Promise<void> {
    const seconds = Math.ceil((this.#opensAt - Date.now()) / 1000);
    if (seconds <= 0) return;
    if (seconds > MAX_WAIT_SECONDS || this.#signal?.aborted) throw this.#lastError;
    this.#logger?.info(`Waiting ${seconds} s for GitHub's rate limit.`);
    await setTimeout(seconds * 1000, undefined, { signal: this.#signal }).catch(() => Promise.reject(this.#lastError));
  }
}
