import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readFleet } from '../../../src/fleet/read-fleet.js';
import { makePlan } from '../../../src/plan/make-plan.js';
import type { ClusterPlan } from '../../../src/plan/plan.js';
import { type Base, planInputs } from '../../../src/plan/plan-inputs.js';
import { commitOf, NO_INPUTS } from '../../helpers/commit-files.js';
import { INTENT } from '../../model/explore.js';

interface Move {
  readonly id: string;
  readonly files: Readonly<Record<string, string>>;
  /** The same fleet after one server and one agent changed places; null where the fleet has no move. */
  readonly moved: Readonly<Record<string, string>> | null;
}

const said = (b: string, c: string): Readonly<Record<string, string>> => ({
  hosts: `[k3s]\na k3s_control_node=true\nb ${b}\nc ${c}\nd k3s_control_node=true\n`,
});
const BY_VARIABLE: Move = {
  id: 'by k3s_control_node',
  files: said('k3s_control_node=true', ''),
  moved: said('', 'k3s_control_node=true'),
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

test.each([...moves, BY_VARIABLE])(
  'plans a server that moves in the fleet $id, without any input and without a host',
  async (move) => {
    const [plan, ...others] = await planOf(move);
    expect(others).toEqual([]);
    expect(plan?.cluster.problems).toEqual([]);
    expect(plan?.refusals).toEqual([]);
    const kinds = plan?.changes.map(({ kind }) => kind).filter((kind) => kind !== 'join-url');
    expect(kinds?.toSorted()).toEqual(['demotion', 'promotion']);
    // Whoever moves a host has said so himself, and that is the cause.
    expect(plan?.cluster.warnings.map(({ code }) => code)).not.toContain('role-moved');
    expect(plan?.steps.length).toBeGreaterThan(5);
    // Nobody has turned the controller on in these fleets.
    expect(plan).toMatchObject({ preview: true, cluster: { controller: false } });
  },
);
