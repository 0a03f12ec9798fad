import { runningTime } from '#adapters/os/running-time.js';
import { type WaitOptions, waitFor } from '#adapters/os/wait.js';
import { bareOption } from '#core/messages/option-names.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';

export const POLL_SECONDS = 2.5;

/** Repeats `check` until it succeeds. A timeout reports its last failure. `pause` gives the seconds between checks. */
export async function poll(
  seconds: number,
  options: WaitOptions,
  check: () => Promise<StepResult>,
  pause: () => number = () => POLL_SECONDS,
): Promise<StepResult> {
  const { sleep, signal } = options;
  const deadline = runningTime(options) + seconds * 1000;
  const result = await waitFor(check, {
    sleep,
    signal,
    pauseSeconds: pause,
    until: ({ ok }) => ok || runningTime(options) >= deadline,
  });
  if (result.ok) return OK;
  if (signal.aborted) return failed('The run was cancelled while waiting.');
  const reason = `${result.reason}. The step timed out after ${seconds} seconds (${bareOption('step-timeout')}).`;
  return { ...result, reason, hasTimedOut: true };
}

/** The length of a wait, for a message. It is rounded down. */
export function formatMinutes(seconds: number): string {
  return `${Math.floor(seconds / 60)} min`;
}
