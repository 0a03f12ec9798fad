import { isHelmPod, type Pod } from './workloads.js';

// A container in a crash loop is ready between its crashes, so it has recovered only once it has outlasted its last run.
// For example, an operator that exits after two minutes does not work in the two and a half minutes after each restart.

/** The kubelet forgets a container's crashes after a run of this length. */
export const CRASH_LOOP_SECONDS = 600;

/** With `may-loop`, only time can tell a crash loop from a harmless crash. */
export type Health = 'works' | 'unready' | 'may-loop' | 'loops';

export function judgePod(pod: Pod, now: number, lastDrainAt = 0): Health {
  // A Helm pod has recovered only once it has finished.
  if (pod.waitingReason === 'CrashLoopBackOff' || (isHelmPod(pod) && pod.lastCrash !== null)) return 'loops';
  if (pod.lastCrash !== null && secondsToRecover(pod, now) > 0) {
    const { startedAt, endedAt, count } = pod.lastCrash;
    // Some containers exit whenever a server restarts, but only once for each drain. Crashes that are over an hour
    // apart need not have a common cause.
    if (count >= 3 && startedAt > lastDrainAt && endedAt - startedAt < 3_600_000) return 'loops';
    if (endedAt - startedAt < CRASH_LOOP_SECONDS * 1000) return 'may-loop';
  }
  return pod.ready ? 'works' : 'unready';
}

/** A liveness probe kills a container a little earlier or later each time, so this has a margin. */
export function secondsToRecover({ lastCrash: crash }: Pod, now: number): number {
  return crash === null ? 0 : (crash.restartedAt + crash.endedAt - crash.startedAt - now) / 1000 + 30;
}
