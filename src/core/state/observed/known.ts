// A probe can fail, so an observed value is either known, or unknown with a reason that reports can quote.

/** A value that could not be observed. It never counts as healthy, absent or equal. */
export interface Unknown {
  readonly kind: 'unknown';
  readonly why: string;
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

/** A value is unknown because the host showed that the process which would report it is not running. */
interface NotRunning extends Unknown {
  readonly cause: 'not-running';
}

export function notRunning(why: string): NotRunning {
  return { ...unknown(why), cause: 'not-running' };
}

export function isNotRunning(fact: Unknown): boolean {
  return 'cause' in fact && fact.cause === 'not-running';
}
