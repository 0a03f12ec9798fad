// An apply in progress looks like drift. So before a drift check reports anything serious, it waits until no run holds
// the cluster lock, and observes again. It writes nothing, so it cannot take the lock itself. Instead, it compares the
// lock's version before and after the observation: if that is unchanged, no run was at work in between.

import { LOCK_POLL_SECONDS, type LockState } from '#adapters/kubernetes/lock/cluster-lock.js';
import { type WaitOptions, waitFor } from '#adapters/os/wait.js';
import { UserError } from '#core/messages/errors.js';
import { optionToChange } from '#core/messages/option-names.js';
import { describeSwap } from '#core/state/role-controller.js';

export interface ConfirmOptions<T> extends Pick<WaitOptions, 'sleep' | 'signal'> {
  /** Reads the lock through the servers that responded in an observation. Null if the API is unavailable. */
  readonly readLock: (observation: T) => Promise<LockState | null>;
  readonly observe: () => Promise<T>;
  readonly lockTimeoutSeconds: number;
  readonly onWait: (text: string) => void;
}

/**
 * Replaces the observation `first` with one during which no run held the cluster lock.
 * @throws UserError if the cluster is still being changed after `lockTimeoutSeconds`.
 */
export async function confirmDrift<T>(first: T, options: ConfirmOptions<T>): Promise<T> {
  const { readLock, observe, sleep, signal, lockTimeoutSeconds, onWait } = options;
  const watch = new LockWatch(onWait);
  let observation = first;
  const tryToObserveUnlocked = async (attempt: number): Promise<boolean> => {
    if (signal.aborted) return true;
    const waitedSeconds = (attempt - 1) * LOCK_POLL_SECONDS;
    const before = await readLock(observation);
    // The API was never available, which the report has to show.
    if (before === null && attempt === 1) return true;

    if (before !== null) watch.update(before, waitedSeconds);
    const holder = watch.holderAt(waitedSeconds);
    // In the middle of a swap, the cluster differs from the inventory in ways that no apply may repair.
    if (before?.isSwap && (holder === null || waitedSeconds >= lockTimeoutSeconds))
      throw new UserError(`Cannot check drift. ${describeSwap(holder === null)}`);
    if (holder === null) {
      observation = await observe();
      const after = await readLock(observation);
      if (after?.version === before?.version) return true;
    }
    if (waitedSeconds >= lockTimeoutSeconds) {
      throw new UserError(
        `Cannot check drift while ${holder ?? 'another run'} is changing the cluster. Retry when it has finished, or increase ${optionToChange('lock-timeout')}.`,
      );
    }
    return false;
  };
  await waitFor(tryToObserveUnlocked, { sleep, signal, pauseSeconds: LOCK_POLL_SECONDS, until: Boolean });
  return observation;
}

/** Remembers the lock as it was last read. All times are in seconds since the wait began. */
class LockWatch {
  readonly #onWait: (text: string) => void;
  #lock: LockState | null = null;
  #renewedAt = 0;

  constructor(onWait: (text: string) => void) {
    this.#onWait = onWait;
  }

  update(lock: LockState, now: number): void {
    if (lock.version !== this.#lock?.version) this.#renewedAt = now;
    if (lock.holder && lock.holder !== this.#lock?.holder)
      this.#onWait(`Waiting for ${lock.holder} to release the lock.`);
    this.#lock = lock;
  }

  /** An apply can interrupt the API, so the last known holder counts until its Lease would expire. */
  holderAt(now: number): string | null {
    if (this.#lock === null || now - this.#renewedAt >= this.#lock.seconds) return null;
    return this.#lock.holder;
  }
}
