import type { StepResult } from '#core/operations/step-result.js';
import { isRead, type Kubectl } from '../kubectl/kubectl.js';

/**
 * Sends a write only if `confirmLock` succeeds. The executor verifies the lock before each step, but a laptop can sleep
 * in the middle of one, such as a drain, and another run can take the lock meanwhile.
 */
export function guardWrites(kubectl: Kubectl, confirmLock: () => Promise<StepResult>): Kubectl {
  return {
    host: kubectl.host,
    async run(calls, seconds) {
      if (calls.every(isRead)) return kubectl.run(calls, seconds);
      const held = await confirmLock();
      return held.ok ? kubectl.run(calls, seconds) : calls.map(() => ({ kind: 'unreachable', why: held.reason }));
    },
  };
}
