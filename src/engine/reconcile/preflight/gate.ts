// A run checks its whole plan before the first step, so that it does not stop halfway through a change. While a check
// blocks the plan, this gate lets only repairs through: the steps that return a broken host to service.
//
// A run that has been blocked stays limited to those repairs, even if the checks pass later. The operator may have seen
// a dry run that announced only the repairs, and an apply must not do more than its dry run shows. For example, a plan
// starts the stopped server n2 and promotes n4, which has too little disk space. The gate lets the start of n2 through.
// Even if n4 has enough space by then, its promotion is refused, and the operator has to run the apply again.
//
// There is one exception. A block sets no such limit while the plan has a retryable refusal, such as a server that is
// still starting. The run waits for that to clear. It may then carry out its whole plan, provided that the checks pass
// and that no other block has limited it to repairs.
//
// Hours can pass before a node's turn, so the checks that guard against a loss run again then, for that node alone.

import type { Refusal } from '#core/operations/refusal.js';
import type { Step } from '#core/operations/step.js';
import { displacesPods, isPrerequisite, restartsService } from '#core/operations/step-properties.js';
import type { NextSteps } from '#core/plan/host-plan.js';
import { preflightRefusals } from '#core/plan/rules/preflight.js';
import { isBlocked, NOT_RUN, type Preflight } from '#core/preflight/check.js';
import { Scope } from '#core/preflight/scope.js';
import { isPendingReplacement } from '#core/state/lost-hosts/dead-voters.js';
import { namesOf } from '#core/text/lists.js';

interface Checks {
  readonly all: (scope: Scope) => Promise<Preflight>;
  /** Checks only the join tokens again, and keeps the other results of `earlier`. */
  readonly tokens: (scope: Scope, earlier: Preflight) => Promise<Preflight>;
  /** Runs only the checks that guard against a loss. */
  readonly losses: (scope: Scope) => Promise<Preflight>;
}

interface CheckedPlan {
  readonly preflight: Preflight;
  /** The hosts that the plan drains, stops, starts or removes. */
  readonly changingHosts: ReadonlySet<string>;
  /** The checks ran during a `fleet-role restart` of all nodes, after it had restarted at least one server. */
  readonly followsServerRestart: boolean;
  /** The hosts that had been drained to replace a dead server when the checks ran. */
  readonly drainedReplacements: readonly string[];
}

/** Holds back the steps of an apply until the preflight checks have passed for its whole plan. */
export class PreflightGate {
  readonly #checks: Checks;
  /** Null until the checks have run. */
  #checked: CheckedPlan | null = null;
  /** Null until the run is limited to repairs. From then on, the only hosts that it may repair. It is set once. */
  #repairableHosts: readonly string[] | null = null;

  constructor(checks: Checks) {
    this.#checks = checks;
  }

  get latest(): Preflight {
    return this.#checked?.preflight ?? NOT_RUN;
  }

  /** The hosts that must not get their new role or release, even by a repair or a rollback. */
  get boundHosts(): readonly string[] {
    return this.latest.results.flatMap(({ effect, bindsRepair, hosts }) =>
      effect === 'blocks' && bindsRepair ? hosts : [],
    );
  }

  /** Runs the checks for the plan in `scope`, unless their earlier results still hold. */
  async check(scope: Scope): Promise<void> {
    const changingHosts = new Set(namesOf(scope.changing));
    const followsServerRestart = scope.restartedServers.length > 0;
    const drainedReplacements = listDrainedReplacements(scope);
    const earlier = this.#checked;
    let preflight: Preflight;
    if (earlier === null || !hasPassedFor(earlier, changingHosts)) {
      preflight = await this.#checks.all(scope);
    } else if (followsServerRestart && !earlier.followsServerRestart) {
      // The operator may be restarting the cluster after `k3s certificate rotate-ca`. A node whose join token names the
      // old CA would then fail to come back. The check can see the new CA only once a server has restarted with it.
      preflight = await this.#checks.tokens(scope, earlier.preflight);
    } else if (drainedReplacements.some((name) => !earlier.drainedReplacements.includes(name))) {
      // A drain can take hours, in which a job may fill the host's disk. The dead server's member is removed next.
      // Only that host's results count, because its drain may have used up a disruption budget for the moment.
      const fresh = await this.#checks.all(scope);
      preflight = blocksAnyOf(fresh, drainedReplacements) ? fresh : earlier.preflight;
    } else {
      return;
    }
    this.#checked = { preflight, changingHosts, followsServerRestart, drainedReplacements };
  }

  /** Returns those of the `next` steps that may run, and the refusals that keep back the others. */
  async admit(scope: Scope, next: NextSteps): Promise<NextSteps> {
    const earlier = this.#checked;
    await this.check(scope);
    if (isBlocked(this.latest)) return this.#admitWhileBlocked(scope, next);
    if (this.#repairableHosts === null) return this.#checked === earlier ? this.#admitTurn(scope, next) : next;

    // The checks pass now, but an earlier result has limited this run to repairs.
    const repairs = selectRepairSteps(next.steps, this.#repairableHosts);
    if (repairs.length > 0) return { ...next, steps: repairs };
    return { steps: [], refused: [...next.refused, refuseRemainingSteps(next.steps)] };
  }

  /**
   * Checks a node before its drain, whose evictions would remove the evidence. A drain can take an hour, so a restart
   * is checked once more. The run waits for a refusal to clear, because the API may be slow after a server's restart,
   * and Longhorn may not have begun to rebuild the previous node's replicas.
   */
  async #admitTurn({ facts, steps, refusals }: Scope, next: NextSteps): Promise<NextSteps> {
    const isDue = (step: Step): boolean =>
      displacesPods(step) && (restartsService(step) || !facts.host(step.host)?.did('drain'));
    const due = next.steps.filter(isDue).map(({ host }) => host);
    if (due.length === 0) return next;
    const scope = new Scope(facts.state, { steps: steps.filter(({ host }) => due.includes(host)), refusals });
    const refused = preflightRefusals(await this.#checks.losses(scope));
    if (refused.length === 0) return next;
    return {
      steps: next.steps.filter(({ host }) => !due.includes(host)),
      refused: [...next.refused, ...refused.map((refusal): Refusal => ({ ...refusal, retryable: true }))],
    };
  }

  #admitWhileBlocked(scope: Scope, next: NextSteps): NextSteps {
    const brokenHosts = scope.hostsAllowedToRepair;
    const hasRetryableRefusal = scope.refusals.some(({ retryable }) => retryable);
    // The first block without a retryable refusal limits the run to the hosts that are broken at that moment.
    if (this.#repairableHosts === null && !hasRetryableRefusal) this.#repairableHosts = brokenHosts;

    const held = this.boundHosts.filter((name) => wouldChangeRoleOrRelease(scope, next.steps, name));
    const hostsToRepair = brokenHosts.filter((name) => this.#mayRepair(name) && !held.includes(name));
    return { steps: selectRepairSteps(next.steps, hostsToRepair), refused: scope.refusals };
  }

  /** A host that breaks after the run was limited is left alone, because the dry run did not show its repair. */
  #mayRepair(host: string): boolean {
    return this.#repairableHosts === null || this.#repairableHosts.includes(host);
  }
}

/** Whether the earlier checks passed, and covered all these hosts. A plan can gain a host that was unreachable. */
function hasPassedFor({ preflight, changingHosts }: CheckedPlan, hosts: ReadonlySet<string>): boolean {
  return !isBlocked(preflight) && [...hosts].every((name) => changingHosts.has(name));
}

function listDrainedReplacements({ facts, joining }: Scope): readonly string[] {
  return namesOf(joining.filter((host) => host.did('drain') && isPendingReplacement(facts, host)));
}

/** A host whose repair is bound may still be fenced and stopped, but neither leaves etcd nor gets its new role. */
function wouldChangeRoleOrRelease(scope: Scope, steps: readonly Step[], name: string): boolean {
  const isPrepared = steps.some(({ action, host }) => action === 'prepare-service' && host === name);
  const isUpgraded = scope.steps.some((step) => step.host === name && 'version' in step && step.version);
  return isPrepared || isUpgraded || scope.facts.host(name)?.isMember === true;
}

function blocksAnyOf({ results }: Preflight, names: readonly string[]): boolean {
  return results.some(({ effect, hosts }) => effect === 'blocks' && hosts.some((name) => names.includes(name)));
}

/**
 * The steps of the hosts to repair, and the prerequisites on any host, such as installing the guards or saving a
 * snapshot. The planner takes prerequisites before all other steps, so a repair could not start without them.
 */
function selectRepairSteps(steps: readonly Step[], hosts: readonly string[]): readonly Step[] {
  if (hosts.length === 0) return [];
  return steps.filter((step) => hosts.includes(step.host) || isPrerequisite(step));
}

function refuseRemainingSteps(steps: readonly Step[]): Refusal {
  const message =
    'A preflight check blocked this run, so it made only repairs. The checks pass now: run this again for the rest.';
  return { code: 'preflight', message, hosts: [...new Set(steps.map(({ host }) => host))] };
}
