import { LOCK_POLL_SECONDS, type LockState } from '../cluster/lock.js';
import { UserError } from '../errors.js';
import { bareOption } from '../options.js';
import { type WaitOptions, waitFor } from '../wait.js';

export interface ConfirmOptions<T> extends Pick<WaitOptions, 'sleep' | 'signal'> {
  /** Reads the lock through the servers that responded in an observation. Null if the API is unavailable. */
  readonly readLock: (observation: T) => Promise<LockState | null>;
  readonly observe: () => Promise<T>;
  readonly lockTimeoutSeconds: number;
  readonly onWait: (text: string) => void;
}

/**
 * Replaces an observation with one during which no run held the cluster lock, because an apply in progress looks like
 * drift. It compares the lock's version before and after observing, and writes nothing.
 * @throws UserError if the cluster is still being changed after `lockSeconds`.
 */
export async function confirmDrift<T>(first: T, options: ConfirmOptions<T>): Promise<T> {
  const { readLock, observe, sleep, signal, lockTimeoutSeconds, onWait } = options;
  let observation = first;
  let previous: LockState | null = null;
  let renewedAt = 0;
  const isOver = async (attempt: number): Promise<boolean> => {
    if (signal.aborted) return true;
    const waited = (attempt - 1) * LOCK_POLL_SECONDS;
    const lock = await readLock(observation);
    // The API was never available, which the report has to show.
    if (lock === null && waited === 0) return true;
    if (lock !== null && lock.version !== previous?.version) renewedAt = waited;
    if (lock?.holder && lock.holder !== previous?.holder) onWait(`Waiting for ${lock.holder} to release the lock.`);
    // An apply can interrupt the API, so the last known holder counts until its Lease would expire.
    previous = lock ?? previous;
    const holder = previous !== null && waited - renewedAt < previous.seconds ? previous.holder : null;
    if (holder === null) {
      observation = await observe();
      if ((await readLock(observation))?.version === lock?.version) return true;
    }
    if (waited >= lockTimeoutSeconds) {
      throw new UserError(
        `Cannot check drift while ${holder ?? 'another run'} is changing the cluster. Retry when it has finished, or increase ${bareOption('lock-timeout')}.`,
      );
    }
    return false;
  };
  await waitFor(isOver, { sleep, signal, pauseSeconds: LOCK_POLL_SECONDS, until: Boolean });
  return observation;
}
