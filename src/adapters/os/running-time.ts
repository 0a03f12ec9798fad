// Tells the time in which this process has run from the time in which it has not, as while its laptop was asleep.
//
// A time limit counts only running time, because nothing was asked in the rest. The age of an observation, and a time
// that other machines read, are measured on the wall clock. For example, a laptop sleeps for an hour in the second
// minute of a drain. The drain has then waited for two minutes, but what it last saw is an hour old.
//
// The monotonic clock cannot tell the two apart: it stands still during sleep on Linux, but not on macOS, and it counts
// the time after Ctrl-Z on both. A timer that fires late shows every such gap.

const TICK_MILLISECONDS = 1000;
/** A busy machine delays a timer by less than this. */
const MAX_GAP_MILLISECONDS = 10_000;

export interface Clocks {
  /** The wall clock, in milliseconds since 1970. */
  readonly clock: () => number;
  /** The milliseconds of `clock` in which the process has not run. A simulated clock has none. */
  readonly timeAsleep?: (() => number) | undefined;
}

/** Supplies `timeAsleep`, until `stop` is called. A clock that is set forward or back counts as a sleep too. */
export function watchForSleep(clock: () => number): { readonly timeAsleep: () => number; readonly stop: () => void } {
  let seenAt = clock();
  let total = 0;
  const timeAsleep = (): number => {
    const now = clock();
    if (Math.abs(now - seenAt) > MAX_GAP_MILLISECONDS) total += now - seenAt;
    seenAt = now;
    return total;
  };
  const timer = setInterval(timeAsleep, TICK_MILLISECONDS).unref();
  return { timeAsleep, stop: () => clearInterval(timer) };
}

/** The clock for time limits, in milliseconds. Only the difference between two readings has a meaning. */
export function runningTime({ clock, timeAsleep }: Clocks): number {
  return clock() - (timeAsleep?.() ?? 0);
}

/** Returns a function that says whether the process has slept since this call. */
export function sleptFromNow({ timeAsleep }: Pick<Clocks, 'timeAsleep'>): () => boolean {
  const before = timeAsleep?.();
  return () => timeAsleep?.() !== before;
}

/** Repeats a read during which the process has slept. Its answer is outdated, and its failure shows nothing. */
export async function readAwake<T>(
  clocks: Pick<Clocks, 'timeAsleep'>,
  read: (isRepeat: boolean) => Promise<T>,
): Promise<T> {
  for (let isRepeat = false; ; isRepeat = true) {
    const hasSlept = sleptFromNow(clocks);
    const result = await read(isRepeat);
    if (!hasSlept()) return result;
  }
}

/** Like `AbortSignal.timeout`, but a sleep uses up one tick at most. Until `cancel`, it keeps the process alive. */
export function runningTimeout(seconds: number): { readonly signal: AbortSignal; readonly cancel: () => void } {
  const timeout = new AbortController();
  let timer: NodeJS.Timeout;
  const wait = (milliseconds: number): void => {
    const rest = milliseconds - TICK_MILLISECONDS;
    timer = rest > 0 ? setTimeout(wait, TICK_MILLISECONDS, rest) : setTimeout(() => timeout.abort(), milliseconds);
  };
  wait(seconds * 1000);
  return { signal: timeout.signal, cancel: () => clearTimeout(timer) };
}
