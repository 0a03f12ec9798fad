import { type Step, stopsIdleService } from '#core/operations/step.js';
import { matchesAny, type StepSelector } from '#core/operations/step-properties.js';
import type { HostFacts } from '#core/state/host-facts.js';

export class PlannedSteps {
  /** In the order in which they run. */
  readonly steps: readonly Step[];
  readonly #stepsByHost: ReadonlyMap<string, readonly Step[]>;

  constructor(steps: readonly Step[]) {
    this.steps = steps;
    this.#stepsByHost = Map.groupBy(steps, ({ host }) => host);
  }

  stepsOf({ name }: HostFacts): readonly Step[] {
    return this.#stepsByHost.get(name) ?? [];
  }

  /**
   * Whether the host has a step that matches any selector, which is an action or a predicate. Stopping an idle service
   * disrupts nothing, so such a step does not count.
   */
  has(host: HostFacts, ...selectors: readonly StepSelector[]): boolean {
    return this.stepsOf(host).some((step) => matchesAny(step, selectors) && !stopsIdleService(step));
  }
}
