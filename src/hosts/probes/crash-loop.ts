import type { ServiceObservation, ServiceState } from '../../state/observed/host.js';

/** Longer than the interval at which a service on probation is observed, so that no restart goes unnoticed. */
const JUST_STARTED_SECONDS = 10;
/** A process that has lived this long is not about to exit again. */
const STABLE_SECONDS = 60;

type Stability = Pick<ServiceObservation, 'isCrashLooping' | 'isOnProbation'>;

interface RestartHistory {
  readonly state: ServiceState;
  /** k3s has exited, and systemd or Docker is waiting to start it again. */
  readonly awaitsRestart: boolean;
  readonly restarts: number;
  /** The age of the current process; NaN if it is not known. */
  readonly ageSeconds: number;
}

/**
 * Decides whether k3s is in a crash loop. The restart count alone proves nothing, because it outlives the fault, so the
 * age of the process counts too. After five restarts, for example, a running k3s is in a crash loop if it is 3 seconds
 * old, on probation at 30 seconds, and stable at 90.
 */
export function assessStability({ state, awaitsRestart, restarts, ageSeconds }: RestartHistory): Stability {
  if (state !== 'running' && state !== 'starting') return { isCrashLooping: false };
  const hasCrashedWithin = (seconds: number): boolean => restarts > 1 && Math.abs(ageSeconds) < seconds;
  const loopSeconds = state === 'running' ? JUST_STARTED_SECONDS : STABLE_SECONDS;
  if (awaitsRestart || hasCrashedWithin(loopSeconds)) return { isCrashLooping: true };
  if (hasCrashedWithin(STABLE_SECONDS)) return { isCrashLooping: false, isOnProbation: true };
  return { isCrashLooping: false };
}
