// Defines a crash loop, for both runtimes: k3s has exited more than once since it was started, and the last exit is
// recent. k3s can exit once on a race at its start and then work, so a single exit is only a reason to keep watching.

import { realSleep, waitFor } from '#adapters/os/wait.js';
import type { ServiceObservation, ServiceState } from '#core/state/observed/host.js';

/** Longer than the interval at which a service on probation is observed, so that no restart goes unnoticed. */
const JUST_STARTED_SECONDS = 10;
/** A process that has lived this long is not about to exit again. */
const STABLE_SECONDS = 60;
/** How long to watch a new process for an early exit. One that is still joining after that counts as started. */
const START_SECONDS = 20;
/** A new process that has been running for this long has started. */
const STEADY_SECONDS = 4;

type Stability = Pick<ServiceObservation, 'isCrashLooping' | 'isOnProbation'>;

export interface RestartHistory {
  readonly state: ServiceState;
  /** k3s has exited, and systemd or Docker is waiting to start it again. `restarts` does not include that restart. */
  readonly awaitsRestart: boolean;
  readonly restarts: number;
}

const countExits = ({ restarts, awaitsRestart }: RestartHistory): number => restarts + Number(awaitsRestart);

/**
 * The restart count alone proves nothing, because it outlives the fault, so the age of the process counts too. That is
 * NaN if it is not known. After five restarts, for example, a running k3s is in a crash loop if it is 3 seconds old, on
 * probation at 30 seconds, and stable at 90.
 */
export function assessStability(history: RestartHistory & { readonly ageSeconds: number }): Stability {
  const { state, awaitsRestart, ageSeconds } = history;
  if (state !== 'running' && state !== 'starting') return { isCrashLooping: false };
  const exits = countExits(history);
  const hasExitedWithin = (seconds: number): boolean => awaitsRestart || (exits > 0 && Math.abs(ageSeconds) < seconds);
  const loopSeconds = state === 'running' ? JUST_STARTED_SECONDS : STABLE_SECONDS;
  if (exits > 1 && hasExitedWithin(loopSeconds)) return { isCrashLooping: true };
  if (hasExitedWithin(STABLE_SECONDS)) return { isCrashLooping: false, isOnProbation: true };
  return { isCrashLooping: false };
}

/**
 * Reads a service every second after its start, which has reset its restart count. Returns false if k3s is in a crash
 * loop. A single exit doubles the times of the watch. A slower crash loop is left to the steps that wait for the node.
 */
export async function survivesStart(read: () => Promise<RestartHistory>): Promise<boolean> {
  const sleep = realSleep();
  let [exits, steady, seconds] = [0, 0, 0];
  const isCrashLooping = async (): Promise<boolean> => {
    const history = await read();
    steady = history.state === 'running' && countExits(history) === exits ? steady + 1 : 0;
    exits = countExits(history);
    seconds += 1;
    return assessStability({ ...history, ageSeconds: 0 }).isCrashLooping === true;
  };
  const hasStarted = (): boolean => steady >= STEADY_SECONDS * (1 + exits) || seconds >= START_SECONDS * (1 + exits);
  await sleep(1000);
  return !(await waitFor(isCrashLooping, { sleep, pauseSeconds: 1, until: (loops) => loops || hasStarted() }));
}
