import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readFleet } from '#core/fleet/read-fleet.js';
import { type Base, planInputs } from '#core/plan/inputs/plan-inputs.js';
import { makePlan } from '#core/plan/make-plan.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { commitOf, NO_INPUTS } from '../../../helpers/commit-files.js';
import { INTENT } from '../../../model/requests.js';

interface Move {
  readonly id: string;
  readonly files: Readonly<Record<string, string>>;
  /** The fleet after a server and an agent swap roles; null if the case has no swap. */
  readonly moved: Readonly<Record<string, string>> | null;
}

const inventoryWith = (b: string, c: string): Readonly<Record<string, string>> => ({
  hosts: `[k3s]\na k3s_control_node=true\nb ${b}\nc ${c}\nd k3s_control_node=true\n`,
});
const BY_VARIABLE: Move = {
  id: 'by k3s_control_node',
  files: inventoryWith('k3s_control_node=true', ''),
  moved: inventoryWith('', 'k3s_control_node=true'),
};

const moves = readFileSync(new URL('../cases/fleets.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Move)
  .filter(({ moved }) => moved !== null);

async function planOf({ files, moved }: Move): Promise<readonly ClusterPlan[]> {
  const before = await readFleet(commitOf(files, 'a'.repeat(40)), NO_INPUTS, null);
  const after = await readFleet(commitOf(moved ?? {}, 'b'.repeat(40)), NO_INPUTS, before.fleet.inventory);
  const base: Base = { commit: before.fleet.commit, fleet: before.fleet, unreadable: null };
  return planInputs(after.fleet, base, { preview: true }).map((input) =>
    makePlan(input, { ...INTENT, mode: 'plan' }, null),
  );
}

test.each([...moves, BY_VARIABLE])('plans a role swap in fleet $id offline and without inputs', async (move) => {
  const [plan, ...others] = await planOf(move);
  expect(others).toEqual([]);
  expect(plan?.cluster.problems).toEqual([]);
  expect(plan?.refusals).toEqual([]);
  const kinds = plan?.changes.map(({ kind }) => kind).filter((kind) => kind !== 'join-url');
  expect(kinds?.toSorted()).toEqual(['demotion', 'promotion']);
  // An explicit role change is not a side effect.
  expect(plan?.cluster.warnings.map(({ code }) => code)).not.toContain('role-moved');
  expect(plan?.steps.length).toBeGreaterThan(5);
  // fleet-role is not enabled in these fleets.
  expect(plan).toMatchObject({ preview: true, cluster: { isEnabled: false } });
});
