import { memoize } from '#core/cache/memoize.js';
import { buildPlanOutline, makePlan } from '#core/plan/make-plan.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import type { PlannedStep } from '#core/plan/planned-step.js';
import { restartsAgentAsPlanned } from '#core/plan/prediction/agent-restart-shortcut.js';
import { predict } from '#core/plan/prediction/predict-step.js';
import { withRollback } from '#core/plan/role-change/rollback.js';
import { planRound } from '#core/plan/simulate-run.js';
import type { ClusterState, NodeUpgrade } from '#core/state/cluster-state.js';
import { Facts } from '#core/state/facts.js';
import { runOf } from '#core/state/run-kind.js';
import { type Assessment, planAssessed } from '../assess/assess.js';
import type { GivenUpHosts } from '../lost-hosts/given-up-hosts.js';
import type { RunOutcome } from './run-outcome.js';
import { RUN_POLICIES, type RunPolicy } from './run-policy.js';
import type { StepTracker } from './step-tracker.js';

/** The cluster before the run's first step. Reports describe the run from here, however far it has come. */
interface StartingPoint {
  readonly facts: Facts;
  readonly changes: ClusterPlan['changes'];
}

/** What a report says that the run is for. */
type Outline = Pick<ClusterPlan, 'purpose' | 'impact' | 'changes'>;

export interface Rollback {
  readonly hosts: readonly string[];
  readonly upgrade?: NodeUpgrade;
}

/** One object for each observation, so that the planner answers it once. */
const stateOf = memoize(
  ({ input, intent, observed }: Assessment): ClusterState => ({ desired: input.desired, intent, observed }),
);

/** What a run knows about its cluster: the latest observation and the starting point. It contacts no host. */
export class RunView {
  /** What is being rolled back: the role changes of these hosts, or the upgrade of one. Null outside a rollback. */
  rollback: Rollback | null = null;
  readonly #steps: StepTracker;
  readonly #outcome: RunOutcome;
  readonly #givenUp: GivenUpHosts;
  #assessment: Assessment;
  #start: StartingPoint;
  /** The remaining plan was made from an earlier observation than the latest. */
  #hasKeptPlan = false;

  constructor(first: Assessment, steps: StepTracker, outcome: RunOutcome, givenUp: GivenUpHosts) {
    this.#assessment = first;
    this.#steps = steps;
    this.#outcome = outcome;
    this.#givenUp = givenUp;
    this.#start = { facts: this.facts(), changes: steps.remaining.changes };
  }

  get assessment(): Assessment {
    return this.#assessment;
  }

  get start(): StartingPoint {
    return this.#start;
  }

  /** The planner's input: the latest observation, with the goal adjusted to a failure or a rollback. */
  get state(): ClusterState {
    let state = stateOf(this.#assessment);
    const { failures, failedHosts } = this.#outcome;
    if (failures.length > 0) state = { ...state, intent: { ...state.intent, failedHosts } };
    if (this.rollback === null) return state;
    const { hosts, upgrade } = this.rollback;
    return upgrade ? { ...state, intent: { ...state.intent, revertsUpgrade: upgrade } } : withRollback(state, hosts);
  }

  /** How the executor treats this kind of run. A rollback has a policy of its own. */
  get policy(): RunPolicy {
    return RUN_POLICIES[runOf(this.state).kind];
  }

  facts(): Facts {
    return new Facts(this.state);
  }

  /** A cancelled run has no time to observe what its last steps have done, so this predicts their effect. */
  factsAfterSteps(): Facts {
    return new Facts(this.#steps.doneSinceObservation.reduce((state, step) => predict(step, state), this.state));
  }

  /**
   * Adopts a new observation, and plans the remaining steps from it. An upgrade of 100 agents makes 1,000 observations,
   * and simulating all remaining restarts after each would take quadratic time. So while agents restart as foreseen,
   * the plan is kept. It is only an outlook: the planner chooses each batch from the latest observation.
   */
  replan(latest: Assessment): void {
    // An observation has neither of these. The replacements for dead servers are searched for once, before the run.
    const { replacements } = this.#assessment.observed;
    const stepFailures = this.#givenUp.copyReasons();
    this.#assessment = { ...latest, observed: { ...latest.observed, replacements, stepFailures } };
    const { started, remaining } = this.#steps;
    const goesWell = started.length > 0 && this.rollback === null && this.#outcome.failures.length === 0;
    this.#hasKeptPlan = goesWell && restartsAgentAsPlanned(this.facts(), planRound(this.state), remaining);
    this.#steps.replan(this.#hasKeptPlan ? remaining : planAssessed(this.#assessment));
    if (started.length === 0) this.resetStart();
  }

  /** A run that is cancelled among its restarts must report the versions and notes of its latest observation. */
  updateKeptPlan(): void {
    if (this.#hasKeptPlan) this.#steps.replacePlan(planAssessed(this.#assessment));
    this.#hasKeptPlan = false;
  }

  /** Makes the latest observation the starting point. */
  resetStart(): void {
    this.#start = { facts: this.facts(), changes: this.#steps.remaining.changes };
  }

  /** Gives up a lost host. The starting point is planned again, so that reports do not promise that host's demotion. */
  giveUp(host: string, reason: string): void {
    this.#givenUp.add(host, reason);
    const { state } = this.#start.facts;
    const observed = { ...state.observed, stepFailures: this.#givenUp.copyReasons() };
    const { changes } = makePlan(this.#assessment.input, state.intent, observed);
    this.#start = { facts: new Facts({ ...state, observed }), changes };
  }

  /** The purpose and impact that all of the run's `steps` have at the starting point. */
  computeOutline(steps: readonly PlannedStep[]): Outline {
    return buildPlanOutline(this.#start.facts, this.#start.changes, this.#givenUp.omitHostSteps(steps));
  }
}
