import type { RunFailure } from '../../reconcile/executor/ending.js';
import type { Failure } from '../../report/run-report.js';
import { describeStep } from '../../report/step-descriptions.js';

// What to do after a failure. Each command chooses the advice that fits how it resumes.

/** For apply and rejoin. */
export const RETRY_COMMIT =
  'Fix the cause and run the same commit again. The next run observes the hosts and performs only the remaining steps.';
/** For drain, uncordon and purge-keys. */
export const RETRY_COMMAND = 'Fix the cause and run the same command again.';
/** For restart and upgrade. */
export const RESUME_MAINTENANCE =
  'Fix the cause and run the same command again. It continues without restarting the finished nodes.';

/** Words a failure of the executor for the report. */
export function toFailure(failure: RunFailure, advice: string): Failure {
  if (failure.kind !== 'step') {
    // Running the command again does not repair servers that hold different data.
    return { step: null, cause: failure.reason, fix: advice, isFinal: failure.kind === 'diverged' };
  }
  const { step, reason, precedesCancellation = false } = failure;
  return {
    step: `${step.action} ${step.host}`,
    cause: `${describeStep(step)}: ${reason}`,
    fix: advice,
    precedesCancellation,
  };
}
