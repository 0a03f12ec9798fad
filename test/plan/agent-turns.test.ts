import fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { simulateAgentTurns } from '../../src/plan/agent-turns.js';
import { nextSteps } from '../../src/plan/next-steps.js';
import { planSteps, simulateStep } from '../../src/plan/plan.js';
import { HostFacts } from '../../src/state/host-facts.js';
import type { ClusterState } from '../../src/state/state.js';
import { sweepRuns } from '../helpers/sweeps.js';
import { anyFleet, type Fleet, stateOf } from './fleets.js';

afterEach(() => {
  vi.restoreAllMocks();
});

/** The plan if every round examines the whole cluster, as in an apply. */
function planRoundByRound(start: ClusterState, onRound: (state: ClusterState, steps) => void) {
  const steps = [];
  let state = start;
  for (;;) {
    const next = nextSteps(state);
    if (next.steps.length === 0) return { steps, refused: next.refused, observed: state.observed };
    onRound(state, next.steps);
    for (const step of next.steps) {
      const { after, voters } = simulateStep(step, state);
      steps.push({ ...step, number: steps.length + 1, voters, state: 'to-come' });
      state = after;
    }
  }
}

test('turns that are planned in excerpts give the steps, refusals and end state of the whole cluster', () => {
  const numRuns = sweepRuns(120);
  let withExcerpts = 0;
  fc.assert(
    fc.property(anyFleet, (fleet) => {
      const start = stateOf(fleet);
      let usesExcerpts = false;
      const expected = planRoundByRound(start, (state, next) => {
        usesExcerpts ||= simulateAgentTurns(state, next) !== null;
      });
      const { steps, refused, end } = planSteps(start);
      expect({ steps, refused, observed: end.observed }).toEqual(expected);
      if (usesExcerpts) withExcerpts++;
    }),
    { seed: 1, numRuns },
  );
  expect(withExcerpts).toBeGreaterThan(numRuns / 4);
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
