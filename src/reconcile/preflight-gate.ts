import type { Step } from '../operations/step.js';
import { isBlocked, NOT_RUN, type Preflight } from '../preflight/check.js';
import type { Scope } from '../preflight/scope.js';

/** Holds back the steps of an apply until the preflight checks have passed for its whole plan. */
export class PreflightGate {
  #latest: Preflight = NOT_RUN;
  /** The changing hosts of the plan that passed; null if none has. */
  #cleared: ReadonlySet<string> | null = null;
  readonly #run: (scope: Scope) => Promise<Preflight>;

  constructor(run: (scope: Scope) => Promise<Preflight>) {
    this.#run = run;
  }

  get latest(): Preflight {
    return this.#latest;
  }

  /** Runs the checks unless they have passed. They run again if the plan has grown, as when a host comes back. */
  async check(scope: Scope): Promise<void> {
    const names = scope.changing.map(({ name }) => name);
    const cleared = this.#cleared;
    if (cleared !== null && names.every((name) => cleared.has(name))) return;
    this.#latest = await this.#run(scope);
    this.#cleared = isBlocked(this.#latest) ? null : new Set(names);
  }

  /** Those of the `next` steps that may run. */
  async admit(scope: Scope, next: readonly Step[]): Promise<readonly Step[]> {
    await this.check(scope);
    return isBlocked(this.#latest) ? scope.repairSteps(next) : next;
  }
}
