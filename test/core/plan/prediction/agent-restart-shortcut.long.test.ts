import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { nextSteps } from '#core/plan/next-steps.js';
import { planSteps, simulateStep } from '#core/plan/simulate-run.js';
import { isAboutToAdopt } from '#core/state/adoption.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import { Facts } from '#core/state/facts.js';
import { HostFacts } from '#core/state/host-facts.js';
import { anyFleet, type Fleet, stateOf } from '../fleets.js';

afterEach(() => {
  vi.restoreAllMocks();
});

/** The plan if every round examines the whole cluster, as in an apply. */
function planRoundByRound(start: ClusterState) {
  const steps = [];
  let state = start;
  for (;;) {
    const next = nextSteps(state);
    if (next.steps.length === 0) {
      // A refused adoption takes no step.
      const isHeldBack = next.refused.length > 0 && isAboutToAdopt(new Facts(start));
      return { steps: isHeldBack ? [] : steps, refused: next.refused, observed: (isHeldBack ? start : state).observed };
    }
    for (const step of next.steps) {
      const { after, voters } = simulateStep(step, state);
      steps.push({ ...step, number: steps.length + 1, voters, state: 'to-come' });
      state = after;
    }
  }
}

test.each(await fc.sample(anyFleet, { seed: 1, numRuns: 80 }))('excerpts do not change the plan of %j', (fleet) => {
  const start = stateOf(fleet);
  const { steps, refused, end } = planSteps(start);
  expect({ steps, refused, observed: end.observed }).toEqual(planRoundByRound(start));
});

test.each<[string, (agents: number) => Partial<Fleet>]>([
  ['an offline adoption', () => ({ run: 'adoption', isLive: false })],
  ['an adoption', () => ({ run: 'adoption' })],
  ['a move of the bootstrap server', () => ({ run: 'move' })],
  ['a restart', () => ({ run: 'restart' })],
  ['an upgrade', () => ({ run: 'upgrade' })],
  [
    'a restart while every fifth agent sleeps',
    (agents) => ({ run: 'restart', quirks: Array.from({ length: agents / 5 }, (_, at) => [at * 5, 'asleep']) }),
  ],
])('with four times the agents, the plan of %s examines hosts about four times as often', (_, fleetOf) => {
  const [few, many] = [10, 40].map((agents) => {
    const state = stateOf({ servers: 3, agents, ...fleetOf(agents) });
    // Every check of a host reads its services.
    const reads = vi.spyOn(HostFacts.prototype, 'service');
    const { steps } = planSteps(state);
    const count = reads.mock.calls.length;
    reads.mockRestore();
    expect(steps.filter(({ action }) => action === 'restart-service').length).toBeGreaterThan(agents * 0.75);
    return count;
  });
  expect(many / few).toBeLessThan(4.5);
});
