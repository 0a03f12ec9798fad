// A run checks its whole plan before the first step, so that it does not stop halfway through a change. If a check
// blocks the plan, the run may still repair hosts that are broken, but nothing more, even if the check passes later.
//
// For example, the plan starts the stopped server n2 and promotes n4, which has too little disk space. The gate lets
// the start of n2 through. Even if n4 has enough space by then, its promotion is refused: a dry run showed it as
// blocked, so the operator has to run the apply again.

import type { Refusal } from '../../operations/refusal.js';
import type { Step } from '../../operations/step.js';
import { isPrerequisite } from '../../operations/step-properties.js';
import type { NextSteps } from '../../plan/host-plan.js';
import { isBlocked, NOT_RUN, type Preflight } from '../../preflight/check.js';
import type { Scope } from '../../preflight/scope.js';

interface Checks {
  /** Runs every check. */
  readonly all: (scope: Scope) => Promise<Preflight>;
  /** Checks only the join tokens again, and keeps the other results of `earlier`. */
  readonly tokens: (scope: Scope, earlier: Preflight) => Promise<Preflight>;
}

/** The results of the checks, and the plan that they were run for. */
interface CheckedPlan {
  readonly preflight: Preflight;
  readonly changingHosts: ReadonlySet<string>;
  /** The restart command had already restarted a server. */
  readonly followsServerRestart: boolean;
}

/** Holds back the steps of an apply until the preflight checks have passed for its whole plan. */
export class PreflightGate {
  readonly #checks: Checks;
  /** Null until the checks have run. */
  #checked: CheckedPlan | null = null;
  /** Once a check has blocked the run: the only hosts that it may still change. Null until then. */
  #repairOnly: readonly string[] | null = null;

  constructor(checks: Checks) {
    this.#checks = checks;
  }

  get latest(): Preflight {
    return this.#checked?.preflight ?? NOT_RUN;
  }

  /** Brings `latest` up to date for this plan, and repeats no check whose result still holds. */
  async check(scope: Scope): Promise<void> {
    const changingHosts = new Set(scope.changing.map(({ name }) => name));
    const followsServerRestart = scope.restartedServers.length > 0;
    const earlier = this.#checked;
    let preflight: Preflight;
    if (earlier === null || !hasPassedFor(earlier, changingHosts)) {
      preflight = await this.#checks.all(scope);
    } else if (followsServerRestart && !earlier.followsServerRestart) {
      // `rotate-ca` changes only the datastore, so a token with the old CA looks right until a server has restarted.
      preflight = await this.#checks.tokens(scope, earlier.preflight);
    } else {
      return;
    }
    this.#checked = { preflight, changingHosts, followsServerRestart };
  }

  /** Those of the `next` steps that may run, and the refusals that keep back the others. */
  async admit(scope: Scope, next: NextSteps): Promise<NextSteps> {
    await this.check(scope);
    if (isBlocked(this.latest)) return this.#admitWhileBlocked(scope, next);
    if (this.#repairOnly === null) return next;

    // The checks pass now, but they have blocked this run before.
    const repairs = selectRepairSteps(next.steps, this.#repairOnly);
    if (repairs.length > 0) return { ...next, steps: repairs };
    return { steps: [], refused: [...next.refused, refuseRemainingSteps(next.steps)] };
  }

  #admitWhileBlocked(scope: Scope, next: NextSteps): NextSteps {
    let hosts = scope.repairedHosts;
    // With a retryable refusal, a dry run says that the apply waits and then continues, so the run is not limited yet.
    const mayClear = scope.refusals.some(({ retryable }) => retryable);
    if (!mayClear) this.#repairOnly ??= hosts;
    // A dry run shows the hosts that needed a repair at first, so a host that breaks later is left alone.
    const repairOnly = this.#repairOnly;
    if (repairOnly !== null) hosts = hosts.filter((name) => repairOnly.includes(name));
    return { steps: selectRepairSteps(next.steps, hosts), refused: scope.refusals };
  }
}

/** False if a check failed, or if the plan has grown since, as when a host comes back. */
function hasPassedFor({ preflight, changingHosts }: CheckedPlan, hosts: ReadonlySet<string>): boolean {
  return !isBlocked(preflight) && [...hosts].every((name) => changingHosts.has(name));
}

/** The steps of these hosts, and those that the planner takes before any other. */
function selectRepairSteps(steps: readonly Step[], hosts: readonly string[]): readonly Step[] {
  if (hosts.length === 0) return [];
  return steps.filter((step) => hosts.includes(step.host) || isPrerequisite(step));
}

function refuseRemainingSteps(steps: readonly Step[]): Refusal {
  const message =
    'A preflight check blocked this run, so it made only repairs. The checks pass now: run this again for the rest.';
  return { code: 'preflight', message, hosts: [...new Set(steps.map(({ host }) => host))] };
}
