/** The outcome of an operation that returns no value. `reason` is shown to the user. */
export type StepResult =
  /** `wasIdle`: the step found nothing to work on, so a report must not describe its effect. */
  | { readonly ok: true; readonly wasIdle?: true }
  | { readonly ok: false; readonly reason: string; readonly hasTimedOut?: true };

export const OK: StepResult = { ok: true };

export const IDLE: StepResult = { ok: true, wasIdle: true };

export function failed(reason: string): StepResult {
  return { ok: false, reason };
}
