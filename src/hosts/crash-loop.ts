import type { ServiceState } from '../state/observation.js';

/** A process that has lived this long is not about to exit again. One that is not ready yet gets more time. */
const STABLE_SECONDS = { running: 10, starting: 60 };

export interface RestartHistory {
  readonly state: ServiceState;
  /** k3s has exited, and systemd or Docker is waiting to start it again. */
  readonly awaitsRestart: boolean;
  readonly restarts: number;
  /** The age of the current process; NaN if it is not known. */
  readonly ageSeconds: number;
}

/** The restart count alone proves nothing, because it outlives the fault. */
export function isCrashLooping({ state, awaitsRestart, restarts, ageSeconds }: RestartHistory): boolean {
  if (state !== 'running' && state !== 'starting') return false;
  return awaitsRestart || (restarts > 1 && Math.abs(ageSeconds) < STABLE_SECONDS[state]);
}
