// A host that is declared lost may still answer SSH, so the planner first tries to demote it like any other host. If a
// step then fails on it, that is no failure of the run: the host is given up, and the planner continues as if it were
// unreachable.
//
// For example, the lost server n3 has a full disk, so the step that fences it fails. The run gives n3 up, removes its
// etcd member through the other servers, and succeeds.

import type { Step } from '#core/operations/step.js';
import { isHostStep } from '#core/operations/step-properties.js';
import type { PlannedStep } from '#core/plan/planned-step.js';
import type { Facts } from '#core/state/facts.js';
import { wasGivenUp } from '#core/state/lost-hosts/giving-up.js';
import type { DoneStep } from '#core/state/observed/observation.js';

/** The lost hosts that a run has given up after a failed step. */
export class GivenUpHosts {
  readonly #reasons = new Map<string, string>();

  /** Why the step failed, by host. The planner reads this copy as the observation's `stepFailures`. */
  copyReasons(): ReadonlyMap<string, string> {
    return new Map(this.#reasons);
  }

  /**
   * Whether the failed step only shows that a lost host cannot be changed. `start` is the state before the run's first
   * step, and `done` has the steps of the current batch, which `now` does not show yet.
   */
  mayGiveUp(failedStep: Step, now: Facts, start: Facts, done: readonly DoneStep[]): boolean {
    const name = failedStep.host;
    if (this.#reasons.has(name) || !isHostStep(failedStep)) return false;
    const host = now.host(name);
    if (host === undefined || start.host(name)?.isHealthyVoter) return false;
    // After `clean-node`, the Node no longer shows a later run that the host was a server, so this run must fail.
    const isNodeCleaned = done.some((step) => step.host === name && step.action === 'clean-node');
    return !isNodeCleaned && wasGivenUp(now, host);
  }

  add(host: string, reason: string): void {
    this.#reasons.set(host, reason);
  }

  /** Leaves out what the run had begun on these hosts. The steps that go through the API, such as a removal, stay. */
  omitHostSteps(steps: readonly PlannedStep[]): readonly PlannedStep[] {
    return steps.filter((step) => !(this.#reasons.has(step.host) && isHostStep(step)));
  }

  /** Leaves out the failed steps of these hosts. The report has their errors in its note on each host. */
  omitFailedSteps(steps: readonly PlannedStep[]): readonly PlannedStep[] {
    return steps.filter((step) => !(this.#reasons.has(step.host) && step.state === 'failed'));
  }
}
