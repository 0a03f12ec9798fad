import { runningTime } from '#adapters/os/running-time.js';
import { type WaitOptions, waitFor } from '#adapters/os/wait.js';
import type { StepResult } from '#core/operations/step-result.js';

/** How long a run tolerates API errors. An etcd leader election takes less time. */
export const API_OUTAGE_SECONDS = 30;
/** A drain tolerates them for longer, because a failure would waste a long wait for jobs. */
export const DRAIN_OUTAGE_SECONDS = 60;
export const API_RETRY_SECONDS = 5;

/**
 * Repeats an idempotent request during a brief API outage. A leader election or one slow server would otherwise fail a
 * run whose work on the hosts is complete. A cancelled run has time for one attempt only.
 */
export async function despiteOutage(options: WaitOptions, request: () => Promise<StepResult>): Promise<StepResult> {
  const { sleep, signal } = options;
  let deadline: number | undefined;
  const until = ({ ok }: StepResult): boolean => {
    deadline ??= runningTime(options) + API_OUTAGE_SECONDS * 1000;
    return ok || runningTime(options) >= deadline;
  };
  return waitFor(request, { sleep, signal, pauseSeconds: API_RETRY_SECONDS, until });
}
