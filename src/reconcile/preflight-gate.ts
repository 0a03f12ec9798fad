import type { Refusal } from '../operations/refusal.js';
import type { Step } from '../operations/step.js';
import { isPrerequisite } from '../operations/step-properties.js';
import type { NextSteps } from '../plan/host-plan.js';
import { isBlocked, NOT_RUN, type Preflight } from '../preflight/check.js';
import type { Scope } from '../preflight/scope.js';

interface Checks {
  readonly all: (scope: Scope) => Promise<Preflight>;
  readonly tokens: (scope: Scope, earlier: Preflight) => Promise<Preflight>;
}

/** Holds back the steps of an apply until the preflight checks have passed for its whole plan. */
export class PreflightGate {
  #latest: Preflight = NOT_RUN;
  /** The changing hosts of the plan that passed; null if none has. */
  #cleared: ReadonlySet<string> | null = null;
  /** Once a check has blocked the run: the hosts that it was waived for. A dry run shows these, so no other host changes. */
  #waivedFor: readonly string[] | null = null;
  /** Whether a server had restarted when the tokens were last checked. */
  #hasSeenRestart = false;
  readonly #checks: Checks;

  constructor(checks: Checks) {
    this.#checks = checks;
  }

  get latest(): Preflight {
    return this.#latest;
  }

  /** Runs the checks unless they have passed. They run again if the plan has grown, as when a host comes back. */
  async check(scope: Scope): Promise<void> {
    const names = scope.changing.map(({ name }) => name);
    const cleared = this.#cleared;
    const hasRestarted = scope.restartedServers.length > 0;
    if (cleared === null || names.some((name) => !cleared.has(name))) this.#latest = await this.#checks.all(scope);
    // `rotate-ca` changes only the datastore, so a token with the old CA looks right until a server has restarted.
    else if (hasRestarted && !this.#hasSeenRestart) this.#latest = await this.#checks.tokens(scope, this.#latest);
    else return;
    this.#hasSeenRestart = hasRestarted;
    this.#cleared = isBlocked(this.#latest) ? null : new Set(names);
  }

  /** Those of the `next` steps that may run, and the refusals that keep back the others. */
  async admit(scope: Scope, next: NextSteps): Promise<NextSteps> {
    await this.check(scope);
    if (isBlocked(this.#latest)) {
      const repaired = scope.repairedHosts;
      // A dry run says that the apply waits for such a refusal to clear, and then continues.
      if (!scope.refusals.some(({ retryable }) => retryable)) this.#waivedFor ??= repaired;
      const hosts = repaired.filter((name) => this.#waivedFor?.includes(name) ?? true);
      return { steps: repairSteps(next.steps, hosts), refused: scope.refusals };
    }
    if (this.#waivedFor === null) return next;
    const steps = repairSteps(next.steps, this.#waivedFor);
    return steps.length > 0 ? { ...next, steps } : { steps, refused: [...next.refused, refuseRest(next.steps)] };
  }
}

/** The steps of these hosts, and those that the planner takes before any other. */
function repairSteps(steps: readonly Step[], hosts: readonly string[]): readonly Step[] {
  return hosts.length === 0 ? [] : steps.filter((step) => hosts.includes(step.host) || isPrerequisite(step));
}

function refuseRest(steps: readonly Step[]): Refusal {
  const message =
    'A preflight check blocked this run, so it made only repairs. The checks pass now: run this again for the rest.';
  return { code: 'preflight', message, hosts: [...new Set(steps.map(({ host }) => host))] };
}
