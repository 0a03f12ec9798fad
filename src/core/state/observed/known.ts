// A probe can fail, so an observed value is either known, or unknown with a reason that reports can quote.

/** A value that could not be observed. It never counts as healthy, absent or equal. */
export interface Unknown {
  readonly kind: 'unknown';
  readonly why: string;
  /**
   * - `not-running`: the host showed that the process which would report the value is not running.
   * - `outage`: the server of a download has failed every attempt.
   */
  readonly cause?: 'not-running' | 'outage';
}

/** The result of an observation that can fail. */
export type Known<T> = { readonly kind: 'known'; readonly value: T } | Unknown;

export function known<T>(value: T): Known<T> {
  return { kind: 'known', value };
}

export function unknown(why: string): Unknown {
  return { kind: 'unknown', why };
}

export function valueOr<T, F>(fact: Known<T>, fallback: F): T | F {
  return fact.kind === 'known' ? fact.value : fallback;
}

export function notRunning(why: string): Unknown {
  return { ...unknown(why), cause: 'not-running' };
}

export function isNotRunning({ cause }: Unknown): boolean {
  return cause === 'not-running';
}

export function outage(why: string): Unknown {
  return { ...unknown(why), cause: 'outage' };
}
