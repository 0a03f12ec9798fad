import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readFleet } from '#core/fleet/read-fleet.js';
import { planInputs } from '#core/plan/inputs/plan-inputs.js';
import { makePlan } from '#core/plan/make-plan.js';
import { commitOf, NO_INPUTS } from '../../helpers/commit-files.js';
import { propertyRuns } from '../../helpers/property-runs.js';
import { INTENT } from '../../model/requests.js';

// An edit may reassign a host name to another machine, so machines are identified by address.

/** An inventory entry. `at` is the last byte of its address. */
interface Listed {
  readonly name: number;
  readonly at: number;
  readonly isServer: boolean;
}

const machines = (minimum: number) =>
  fc
    .tuple(
      fc.shuffledSubarray([1, 2, 3, 4, 5, 6], { minLength: minimum }),
      fc.shuffledSubarray([1, 2, 3, 4, 5, 6]),
      fc.constantFrom(1, 3),
    )
    .map(([at, names, servers]) => {
      const all = [...names, ...[1, 2, 3, 4, 5, 6].filter((name) => !names.includes(name))];
      return at.map((each, index): Listed => ({ name: all[index] as number, at: each, isServer: index < servers }));
    });

const fleetWith = async (listed: readonly Listed[]) => {
  const group = (isServer: boolean) =>
    listed.filter((each) => each.isServer === isServer).map(({ name, at }) => `n${name} ansible_host=10.0.0.${at}\n`);
  const text = `[server]\n${group(true).join('')}[agent]\n${group(false).join('')}[all:vars]\ngithub_runner_cluster_role_controller=true\n`;
  return (await readFleet(commitOf({ 'hosts.ini': text }), NO_INPUTS, null)).fleet;
};

test('under any renaming, a plan ends at the declared server count and never drops below both counts', async () => {
  await fc.assert(
    fc.asyncProperty(machines(3), machines(3), async (before, after) => {
      const base = { commit: 'b', fleet: await fleetWith(before), unreadable: null };
      const [input] = planInputs(await fleetWith(after), base);
      if (input === undefined || !input.desired.cluster.valid) return;
      const { steps, refusals } = makePlan(input, INTENT, null);
      if (refusals.length > 0) return;
      const counts = steps.flatMap(({ voters }) => (voters === null ? [] : [voters.after.length]));
      const [oldCount, newCount] = [before, after].map((all) => all.filter(({ isServer }) => isServer).length) as [
        number,
        number,
      ];
      expect(Math.min(...counts, oldCount)).toBeGreaterThanOrEqual(Math.min(oldCount, newCount));
      if (counts.length > 0) expect(counts.at(-1)).toBe(newCount);
    }),
    { numRuns: propertyRuns(300), seed: 1 },
  );
});
