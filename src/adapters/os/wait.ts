import { setTimeout } from 'node:timers/promises';
import type { Clocks } from './running-time.js';

export type Sleep = (milliseconds: number) => Promise<void>;

/** A run's time and its cancellation. */
export interface WaitOptions extends Clocks {
  /** Returns early when `signal` is aborted. */
  readonly sleep: Sleep;
  readonly signal: AbortSignal;
}

interface Wait<T> {
  readonly sleep: Sleep;
  /** The time between the end of one check and the start of the next. */
  readonly pauseSeconds: number | ((last: T, attempt: number) => number);
  /** Whether a result ends the wait. By default, every result but null does. */
  readonly until?: (result: T) => boolean;
  /** The greatest number of checks. */
  readonly attempts?: number;
  /** Once aborted, no pause starts. A pause that it cuts short is still followed by its check. */
  readonly signal?: AbortSignal;
}

/** Repeats `check` until the wait ends, and returns its last result. Attempts count from 1. */
export async function waitFor<T>(check: (attempt: number) => Promise<T>, wait: Wait<NoInfer<T>>): Promise<T> {
  const { sleep, pauseSeconds, until = (result) => result !== null, attempts = Infinity, signal } = wait;
  for (let attempt = 1; ; attempt += 1) {
    const result = await check(attempt);
    if (until(result) || attempt >= attempts || signal?.aborted) return result;
    const seconds = typeof pauseSeconds === 'number' ? pauseSeconds : pauseSeconds(result, attempt);
    if (seconds > 0) await sleep(seconds * 1000);
  }
}

type Schedule = Wait<unknown> & { readonly pauseSeconds: (last: unknown, attempt: number) => number };

const RETRY_PAUSE_SECONDS = [1, 2, 4, 8, 15, 30];

/** The schedule of a download, which is to outlast a brief outage of its server. */
export function retryForAMinute({ sleep, signal }: Pick<WaitOptions, 'sleep' | 'signal'>): Schedule {
  const pauseSeconds = (_: unknown, attempt: number): number => RETRY_PAUSE_SECONDS[attempt - 1] ?? 0;
  return { sleep, signal, attempts: RETRY_PAUSE_SECONDS.length + 1, pauseSeconds };
}

/** Sleeps in real time, and returns early when `signal` is aborted. */
export function realSleep(signal?: AbortSignal): Sleep {
  return (milliseconds) => setTimeout(milliseconds, undefined, { signal }).catch(() => {});
}
